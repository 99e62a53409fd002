package dev.suil.internal.module.declared;

import dev.suil.internal.types.service.SystemdScripts;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.Optional;
import java.util.regex.Pattern;

/** The handlers that every module has: {@code reload SERVICE}, {@code restart SERVICE} and {@code reboot}. */
public final class BuiltInHandlers {

    /** The name of the handler that reboots the node. */
    public static final String REBOOT = "reboot";

    private static final Pattern SERVING = Pattern.compile("(?i)(?<![a-z])(reload|restart)(?![a-z])");

    private BuiltInHandlers() {}

    /** Whether the failure of a handler with this name makes suil roll back, unless its definition says otherwise. */
    public static boolean rollsBack(String name) {
        return SERVING.matcher(name).find();
    }

    /** The operation of the built-in handler {@code notify}; empty if there is no such handler. */
    public static Optional<Operation> find(String notify) {
        if (notify.equals(REBOOT)) {
            return Optional.of(Operation.of(REBOOT, REBOOT));
        }
        int space = notify.indexOf(' ');
        if (space < 0) {
            return Optional.empty();
        }
        String service = notify.substring(space + 1).strip();
        if (service.isEmpty() || service.indexOf(' ') >= 0 || service.startsWith("-")) {
            return Optional.empty();
        }
        return switch (notify.substring(0, space)) {
            case "reload" -> Optional.of(Operation.of(notify, script(service, "reload-or-restart", "reload")));
            case "restart" -> Optional.of(Operation.of(notify, script(service, "restart", "restart")));
            default -> Optional.empty();
        };
    }

    /** Like {@link #find}, for a handler that an earlier apply left pending. A missing service is ignored. */
    public static Optional<Operation> findPending(String notify) {
        return find(notify)
                .map(operation -> notify.equals(REBOOT)
                        ? operation
                        : Operation.of(
                                notify,
                                """
                        if command -v systemctl >/dev/null 2>&1; then
                          systemctl daemon-reload
                          [ "$(systemctl show -p LoadState -- %s)" != LoadState=not-found ] || exit 0
                        fi
                        """.formatted(Sh.quote(notify.substring(notify.indexOf(' ') + 1)
                                                .strip()))
                                        + operation.script()));
    }

    /** Like {@link #find}, for a resource that is pruned. A service that does not run is not started. */
    public static Optional<Operation> findIfRunning(String notify) {
        String service = Sh.quote(notify.substring(notify.indexOf(' ') + 1).strip());
        return find(notify)
                .map(operation -> Operation.of(notify, """
                if [ -e /run/openrc/softlevel ]; then rc-service %s status >/dev/null 2>&1 || exit 0
                elif command -v systemctl >/dev/null 2>&1; then systemctl is-active -q -- %s || exit 0
                fi
                """.formatted(service, service) + operation.script()));
    }

    /** Starts a service, unless it runs. */
    public static Operation startIfDown(String service) {
        String name = Sh.quote(service);
        return Operation.of("start " + service, """
                if [ -e /run/openrc/softlevel ]; then ! rc-service %s status >/dev/null 2>&1 || exit 0
                elif command -v systemctl >/dev/null 2>&1; then ! systemctl is-active -q -- %s || exit 0
                fi
                """.formatted(name, name) + script(service, "restart", "restart"));
    }

    /** The script detects the init system on the node, since an earlier operation may install the service. */
    private static String script(String service, String systemd, String other) {
        String name = Sh.quote(service);
        return """
                if [ ! -e /run/openrc/softlevel ] && command -v systemctl >/dev/null 2>&1
                then
                %selif command -v rc-service >/dev/null 2>&1
                then rc-service %s %s
                else service %s %s
                fi
                """.formatted(SystemdScripts.again(systemd, service), name, other, name, other);
    }
}
