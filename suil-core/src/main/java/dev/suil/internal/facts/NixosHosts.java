package dev.suil.internal.facts;

import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The systems on a NixOS host, and the store paths that it still needs for the desired system. The key is the desired
 * system.
 */
public final class NixosHosts implements FactSource<BuiltSystem, NixosHosts.Systems> {

    public static final NixosHosts INSTANCE = new NixosHosts();

    /** The link to the selected generation. */
    public static final String PROFILE = "/nix/var/nix/profiles/system";

    /** The name of the handler that activates this generation. */
    public static final String ACTIVATE = "activate nixos";

    /** The name of the handler that checks the units after a reboot. */
    public static final String CHECK = "check nixos units";

    /** The parts of a system that only a reboot replaces. */
    public static final List<String> BOOT_PARTS = List.of("kernel", "initrd", "modules", "parameters", "init");

    /** Defines {@code suil_boot SYSTEM}, which prints a line for each of {@link #BOOT_PARTS}. */
    public static final String BOOT = """
            suil_target() { if [ -e "$1" ]; then readlink -f "$1"; else echo; fi; }
            suil_boot() {
              for part in kernel initrd kernel-modules; do suil_target "$1/$part"; done
              for part in kernel-params init-interface-version; do cat "$1/$part" 2>/dev/null | tr -d '\\n'; echo; done
            }
            """;

    private static final String FUNCTIONS = BOOT + """
            suil_if() { if "$@" >/dev/null 2>&1; then echo yes; else echo no; fi; }
            suil_is_nixos() { [ -e /etc/NIXOS ] || grep -qE '^ID="?nixos' /etc/os-release; }
            suil_pending() { grep -q "/$1\\$" "${SUIL_NODE_STATE:-/var/lib/suil}/owed"; }
            suil_will_reboot() { suil_pending reboot && [ -e "${SUIL_NODE_STATE:-/run/suil}/reboot" ]; }
            suil_nixos() {
              wanted=$1 profile=$(suil_target %s) running=$(suil_target /run/current-system)
              shift
              nix=$(suil_if command -v nix-store)
              echo "$nix"
              suil_if suil_is_nixos
              printf '%%s\\n' "$profile" "$running"
              suil_boot /run/booted-system
              suil_if suil_pending '%s'
              suil_if suil_will_reboot
              { df -Pk /nix/store || df -Pk /; } 2>/dev/null | { read -r _; read -r _ _ _ free _; echo "$free"; }
              [ "$nix" = no ] || [ -z "$running" ] || [ "$running" = "$wanted" ] || nix-store -qR "$running" || exit
              echo end
              # Nix would create a store that does not exist yet.
              if [ "$nix" = no ] || [ ! -d /nix/var/nix/db ]; then
                for path do echo "$path"; done
              elif [ "$profile" != "$wanted" ]; then
                nix-store --check-validity --print-invalid "$@" || exit
              fi
              echo end
            }
            """.formatted(PROFILE, ACTIVATE);

    /**
     * The state of a host. A path is empty if there is no such system.
     *
     * @param profile the system of the selected generation
     * @param running the active system
     * @param booted the {@link #BOOT_PARTS} that the host booted with
     * @param willActivate whether the activation is pending
     * @param willReboot whether a reboot is pending
     * @param free the free bytes for the store
     * @param closure the paths of the active system; empty if it is the desired one
     * @param missing the paths of the desired system that the host does not have
     */
    public record Systems(
            boolean hasNix,
            boolean isNixos,
            String profile,
            String running,
            List<String> booted,
            boolean willActivate,
            boolean willReboot,
            long free,
            List<String> closure,
            List<String> missing) {

        /** A NixOS host without any system. */
        public static final Systems NONE =
                new Systems(true, true, "", "", List.of(), false, false, 0, List.of(), List.of());

        /** Returns the host's state after {@code system} is selected as its generation. */
        public Systems selected(String system) {
            return new Systems(hasNix, isNixos, system, running, booted, true, willReboot, free, closure, List.of());
        }
    }

    private NixosHosts() {}

    public static Fact<BuiltSystem, Systems> of(BuiltSystem wanted) {
        return new Fact<>(INSTANCE, wanted);
    }

    @Override
    public String name() {
        return "nixos";
    }

    @Override
    public String script(List<BuiltSystem> keys) {
        StringBuilder script = new StringBuilder(FUNCTIONS);
        for (BuiltSystem key : keys) {
            List<String> call = new ArrayList<>(List.of("suil_nixos", key.path()));
            call.addAll(key.closure().keySet());
            script.append(Sh.words(call)).append('\n');
        }
        return script.toString();
    }

    @Override
    public Map<BuiltSystem, Systems> parse(byte[] output, List<BuiltSystem> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<BuiltSystem, Systems> hosts = new LinkedHashMap<>();
        for (BuiltSystem key : keys) {
            hosts.put(
                    key,
                    new Systems(
                            isYes(answer),
                            isYes(answer),
                            answer.next(),
                            answer.next(),
                            BOOT_PARTS.stream().map(part -> answer.next()).toList(),
                            isYes(answer),
                            isYes(answer),
                            1024 * Long.parseLong(line(answer, "[0-9]{1,15}")),
                            paths(answer),
                            paths(answer)));
        }
        answer.end();
        return hosts;
    }

    private static boolean isYes(AnswerReader answer) {
        return line(answer, "yes|no").equals("yes");
    }

    private static List<String> paths(AnswerReader answer) {
        return Stream.generate(() -> line(answer, "end|/nix/store/[^/]+"))
                .takeWhile(line -> !line.equals("end"))
                .toList();
    }

    private static String line(AnswerReader answer, String pattern) {
        String line = answer.next();
        if (!line.matches(pattern)) {
            throw answer.wrong();
        }
        return line;
    }

    @Override
    public Object shown(Systems host) {
        return new TreeMap<>(Map.of("profile", host.profile(), "running", host.running(), "booted", host.booted()));
    }
}
