package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** What runs, or will run, in the name of a user who is to be removed. */
public final class UserActivity extends PerKeySource<String, UserActivity.Activity> {

    public static final UserActivity INSTANCE = new UserActivity();

    /** The shell functions that the read and the removal share. */
    static final String FUNCTIONS = Bundled.script(UserActivity.class, "user-processes.sh");

    private UserActivity() {
        super("activity");
    }

    /**
     * @param sharing the other users with the same ID. If there are any, no processes or units are listed
     * @param processes the names of the user's processes
     * @param units the system services that run as the user
     * @param linger true if systemd starts the user's own services at boot
     * @param home the user's own home, which the next user with that ID would own; empty for none
     */
    public record Activity(
            Set<String> sharing,
            Set<String> processes,
            Set<String> units,
            boolean crontab,
            boolean linger,
            String home) {

        public static final Activity NONE = new Activity(Set.of(), Set.of(), Set.of(), false, false, "");
    }

    static Fact<String, Activity> of(String name) {
        return new Fact<>(INSTANCE, name);
    }

    @Override
    public String script(List<String> keys) {
        return "set -- " + Sh.words(keys) + "\n" + FUNCTIONS + Bundled.script(UserActivity.class, "user-activity.sh");
    }

    @Override
    protected Activity read(AnswerReader answer, String key) {
        Set<String> sharing = words(answer.next("sharing:"));
        Set<String> processes = words(answer.next("processes:"));
        Set<String> units = words(answer.next("units:"));
        Set<String> starts = words(answer.next("starts:"));
        return new Activity(
                sharing, processes, units, starts.contains("crontab"), starts.contains("linger"), answer.next("home:"));
    }

    private static Set<String> words(String line) {
        return line.isBlank() ? Set.of() : new TreeSet<>(List.of(line.strip().split(" +")));
    }

    @Override
    public Object shown(Activity activity) {
        return Map.of(
                "processes", List.copyOf(activity.processes()),
                "crontab", activity.crontab(),
                "linger", activity.linger());
    }
}
