package dev.suil.internal.types;

import dev.suil.resource.Operation;
import dev.suil.resource.Sh;

/** The scripts that change a systemd unit. */
public final class SystemdScripts {

    /**
     * {@code suil_unit VERB} runs systemctl for {@code $unit}. If the unit file has changed since systemd read it,
     * systemd reads it again first. If the unit fails, the output ends with the unit's own log. This includes a unit
     * that fails immediately after starting: for a simple service, systemctl does not wait to see that.
     */
    private static final String COMMON = """
            suil_said() {
              journalctl -q --sync 2>/dev/null || :
              journalctl -q --no-pager -o cat -n 10 _SYSTEMD_UNIT="$unit" 2>/dev/null || :
              # It did not run before, and would be started again and again.
              [ "${verb:-}" != start ] || systemctl --no-ask-password stop -- "$unit" 2>/dev/null </dev/null || :
              exit 1
            }
            suil_unit() {
              if [ "$(systemctl show -p NeedDaemonReload -- "$unit")" = NeedDaemonReload=yes ]; then
                systemctl daemon-reload
              fi
              systemctl --no-ask-password "$1" -- "$unit" </dev/null || suil_said
              case $1 in start|restart|reload-or-restart)
                [ "$(systemctl show -p Type -- "$unit")" != Type=simple ] || sleep 0.2
                case $(systemctl show -p ActiveState,SubState -- "$unit") in *=failed*|*=auto-restart*)
                  echo "$unit was started and failed at once" >&2
                  suil_said
                esac
              esac
            }
            """;

    private SystemdScripts() {}

    /**
     * Restarts {@code service} or reloads its configuration. The verb is {@code restart} or {@code reload-or-restart}.
     */
    public static String again(String verb, String service) {
        return "name=$(systemctl show -p Id -- " + Sh.quote(service) + ")\nunit=${name#Id=}\n" + COMMON + "suil_unit "
                + verb + "\n";
    }

    /**
     * Runs systemctl with {@code verb}. A missing unit counts as stopped and disabled. To enable or disable a unit,
     * systemctl needs the unit's own name and refuses an alias.
     */
    static Operation operation(String verb, String unit) {
        return Operation.of(verb + " " + unit, "unit=" + Sh.quote(unit) + "\nverb=" + verb + "\n" + COMMON + """
                case $verb in stop|disable)
                  [ "$(systemctl show -p LoadState -- "$unit")" != LoadState=not-found ] || exit 0
                esac
                case $verb in enable|disable)
                  name=$(systemctl show -p Id -- "$unit")
                  unit=${name#Id=}
                esac
                suil_unit "$verb"
                if [ "$verb" = disable ] && [ "$(systemctl is-enabled -- "$unit")" = enabled-runtime ]; then
                  systemctl --no-ask-password --runtime disable -- "$unit" </dev/null
                  if [ "$(systemctl is-enabled -- "$unit")" = enabled-runtime ]; then
                    echo "$unit is enabled by a generator at every boot: mask it instead" >&2
                    exit 1
                  fi
                fi
                if [ "$verb" = unmask ] && [ "$(systemctl show -p LoadState -- "$unit")" = LoadState=masked ]; then
                  path=$(systemctl show -p FragmentPath -- "$unit")
                  echo "$unit is masked by the distribution (${path#FragmentPath=}): write your own unit file in /etc/systemd/system" >&2
                  exit 1
                fi
                """);
    }
}
