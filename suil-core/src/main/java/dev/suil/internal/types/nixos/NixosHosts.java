package dev.suil.internal.types.nixos;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The systems on a NixOS host, and the store paths that it still needs for the desired system. The key is the desired
 * system.
 */
public final class NixosHosts extends PerKeySource<BuiltSystem, NixosHosts.Systems> {

    public static final NixosHosts INSTANCE = new NixosHosts();

    /** The link to the selected generation. */
    public static final String PROFILE = "/nix/var/nix/profiles/system";

    /** The name of the handler that activates this generation. */
    public static final String ACTIVATE = "activate nixos";

    /** The name of the handler that checks the units after a reboot. */
    public static final String CHECK = "check nixos units";

    /** The parts of a system that only a reboot replaces. */
    public static final List<String> BOOT_PARTS = List.of("kernel", "initrd", "modules", "parameters", "init");

    /**
     * The state of a host. A path is empty if there is no such system.
     *
     * @param profile the system of the selected generation
     * @param running the active system
     * @param inhibitors those of the active system; none if it is the desired one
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
            SwitchInhibitors inhibitors,
            List<String> booted,
            boolean willActivate,
            boolean willReboot,
            long free,
            List<String> closure,
            List<String> missing) {

        /** A NixOS host without any system. */
        public static final Systems NONE = new Systems(
                true, true, "", "", SwitchInhibitors.NONE, List.of(), false, false, 0, List.of(), List.of());

        /** Returns the host's state after {@code system} is selected as its generation. */
        public Systems selected(String system) {
            return new Systems(
                    hasNix, isNixos, system, running, inhibitors, booted, true, willReboot, free, closure, List.of());
        }
    }

    private NixosHosts() {
        super("nixos", StandardCharsets.UTF_8);
    }

    public static Fact<BuiltSystem, Systems> of(BuiltSystem wanted) {
        return new Fact<>(INSTANCE, wanted);
    }

    @Override
    public String script(List<BuiltSystem> keys) {
        StringBuilder script = new StringBuilder(boot() + "system_profile=" + PROFILE + " activation="
                + Sh.quote(ACTIVATE) + "\n" + Bundled.script(NixosHosts.class, "nixos-host.sh"));
        for (BuiltSystem key : keys) {
            List<String> call = new ArrayList<>(List.of("suil_nixos", key.path()));
            call.addAll(key.closure().keySet());
            script.append(Sh.words(call)).append('\n');
        }
        return script.toString();
    }

    @Override
    protected Systems read(AnswerReader answer, BuiltSystem key) {
        return new Systems(
                answer.isYes(),
                answer.isYes(),
                answer.next(),
                answer.next(),
                SwitchInhibitors.parse(answer.next()),
                BOOT_PARTS.stream().map(part -> answer.next()).toList(),
                answer.isYes(),
                answer.isYes(),
                1024 * Long.parseLong(answer.matching("[0-9]{1,15}")),
                paths(answer),
                paths(answer));
    }

    private static List<String> paths(AnswerReader answer) {
        return Stream.generate(() -> answer.matching("end|/nix/store/[^/]+"))
                .takeWhile(line -> !line.equals("end"))
                .toList();
    }

    @Override
    public Object shown(Systems host) {
        return new TreeMap<>(Map.of("profile", host.profile(), "running", host.running(), "booted", host.booted()));
    }

    /** Defines {@code suil_boot SYSTEM}, which prints a line for each of {@link #BOOT_PARTS}. */
    public static String boot() {
        return Bundled.script(NixosHosts.class, "nixos-boot.sh");
    }
}
