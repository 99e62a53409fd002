package dev.suil.internal.types.compose;

import static dev.suil.internal.types.compose.ComposeYaml.at;
import static dev.suil.internal.types.compose.ComposeYaml.items;
import static dev.suil.internal.types.compose.ComposeYaml.keys;
import static dev.suil.internal.types.compose.ComposeYaml.text;

import dev.suil.data.Value;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Something in a compose file that a compose program ignores or gets wrong, while it reports success.
 *
 * @param refused if not, the application still ends up as declared, and the message is only a warning
 */
record ComposeLimit(Set<Program> programs, String message, boolean refused) {

    /** The compose programs that have limits. The old ones are those of Debian 12. */
    enum Program {
        OLD_PODMAN_COMPOSE,
        PODMAN_COMPOSE,
        OLD_DOCKER_COMPOSE,
        OTHER
    }

    private static final Set<Program> PODMAN = Set.of(Program.OLD_PODMAN_COMPOSE, Program.PODMAN_COMPOSE);
    private static final Set<Program> OLD_PODMAN = Set.of(Program.OLD_PODMAN_COMPOSE);

    /** @param started the services that get a container */
    static List<ComposeLimit> of(@Nullable Value root, Set<String> started) {
        List<ComposeLimit> limits = new ArrayList<>();
        for (String name : started) {
            Value service = at(at(root, "services"), name);
            if (!items(at(service, "configs")).isEmpty()) {
                limits.add(
                        new ComposeLimit(PODMAN, Messages.text("ComposeLimit.configs", "podman-compose", name), true));
                limits.add(new ComposeLimit(
                        Set.of(Program.OLD_DOCKER_COMPOSE),
                        Messages.text("ComposeLimit.configs", "docker-compose 1", name),
                        true));
            }
            if (waits(service, "service_completed_successfully")) {
                limits.add(new ComposeLimit(PODMAN, Messages.text("ComposeLimit.job", name), true));
            }
            if (waits(service, "service_healthy")) {
                limits.add(new ComposeLimit(PODMAN, Messages.text("ComposeLimit.healthy", name), false));
            }
        }
        if (at(root, "include") != null) {
            limits.add(new ComposeLimit(OLD_PODMAN, Messages.text("ComposeLimit.include"), true));
        }
        Value networks = at(root, "networks");
        if (keys(networks).stream().anyMatch(name -> hasOptions(at(networks, name)))) {
            limits.add(new ComposeLimit(OLD_PODMAN, Messages.text("ComposeLimit.network"), true));
        }
        return List.copyOf(limits);
    }

    private static boolean waits(@Nullable Value service, String condition) {
        Value needed = at(service, "depends_on");
        return keys(needed).stream()
                .anyMatch(other -> text(at(needed, other), "condition").equals(condition));
    }

    private static boolean hasOptions(@Nullable Value network) {
        return !ComposeParts.isExternal(network)
                && (!text(network, "driver").matches("bridge|")
                        || ComposeYaml.isTrue(at(network, "enable_ipv6"))
                        || !keys(at(network, "driver_opts")).isEmpty()
                        || !items(at(at(network, "ipam"), "config")).isEmpty());
    }
}
