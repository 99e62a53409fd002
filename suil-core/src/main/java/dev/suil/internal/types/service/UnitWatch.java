package dev.suil.internal.types.service;

import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.resource.Sh;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Asks a host which units have crashed since its apply began. The host answers when each process that has started since
 * then has reached the given age.
 *
 * @param units by their full names
 * @param daemons those of them that must not end, not even with status 0
 * @param excused the parts that had failed before the apply
 */
public record UnitWatch(Set<String> units, Set<String> daemons, Set<String> excused, Duration age) {

    /**
     * @param part the unit itself, or the one of its parts that has crashed
     * @param follows the units with which systemd restarts that part
     */
    public record Crash(String unit, String part, List<String> follows, List<String> log) {

        /** Whether a restart of {@code service} has started it. */
        public boolean isStartedWith(String service) {
            return service().equals(service) || follows.contains(SystemdUnitName.full(service));
        }

        /** The unit's name in a handler. */
        public String service() {
            return inHandler(unit);
        }

        /** The part's name in a handler. */
        public String partName() {
            return inHandler(part);
        }

        private static String inHandler(String name) {
            return name.replaceFirst("\\.service$", "");
        }
    }

    /** A script that lists the running services, except those that start on demand and end by themselves. */
    public static String running() {
        return Bundled.script(UnitWatch.class, "running-services.sh");
    }

    public String script() {
        return script(Bundled.script(UnitWatch.class, "apply-watch.sh"));
    }

    /** A script that waits for {@code age}, and reports the units that have ended without a request to systemd. */
    public String ended() {
        return script(Bundled.script(UnitWatch.class, "signal-watch.sh"));
    }

    private String script(String main) {
        return StateFolder.paths() + "age=" + age.toMillis()
                + " suil_daemons=" + Sh.quote(String.join(" ", daemons))
                + " suil_excused=" + Sh.quote(String.join(" ", excused))
                + "\nset -- " + Sh.words(List.copyOf(units)) + "\n"
                + UnitHealth.JUDGE + SystemdScripts.WATCH + main;
    }

    public List<Crash> parse(String output) {
        List<Crash> crashes = new ArrayList<>();
        for (String block : output.split("(?m)^crashed ", -1)) {
            String[] names = block.lines().findFirst().orElse("").split(" ", -1);
            if (names.length == 2 && units.contains(names[0])) {
                List<String> lines = block.lines().toList();
                crashes.add(new Crash(
                        names[0],
                        names[1],
                        AnswerReader.marked("follows ", lines),
                        AnswerReader.marked("log ", lines)));
            }
        }
        return crashes;
    }
}
