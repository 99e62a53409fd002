package dev.suil.internal.types.system;

import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code update-alternatives} link groups on Debian and RPM systems. The key is a group name, such as
 * {@code editor}.
 */
public final class Alternatives extends PerKeySource<String, Alternatives.Group> {

    public static final Alternatives INSTANCE = new Alternatives();

    /** The selection when the group picks its path by priority. */
    public static final String AUTO = "auto";

    private static final String FUNCTIONS = """
            suil_alternatives() { LC_ALL=C update-alternatives --display "$1" </dev/null 2>/dev/null; echo end; }
            """;

    /** Matches {@code editor - auto mode}, or {@code editor - status is auto.} on RPM systems. */
    private static final Pattern MODE = Pattern.compile(".+ - (?:status is )?(auto|manual)(?: mode|[.])");

    private static final Pattern PATH = Pattern.compile("(/.+) - .*priority -?\\d+");
    private static final String CURRENT = "link currently ";
    private static final String POINTS_TO = "points to ";
    private static final String BEST = "link best version is ";

    /**
     * A link group.
     *
     * @param selected a path, {@link #AUTO}, or a description if it is neither
     * @param paths the paths that can be selected
     */
    public record Group(String selected, List<String> paths) {

        public static final Group ABSENT = new Group("absent", List.of());

        public boolean exists() {
            return !paths.isEmpty();
        }
    }

    private Alternatives() {
        super("alternatives", StandardCharsets.UTF_8);
    }

    /** The fact for the link group {@code name}. */
    public static Fact<String, Group> of(String name) {
        return new Fact<>(INSTANCE, name);
    }

    @Override
    public String script(List<String> keys) {
        StringBuilder script = new StringBuilder(FUNCTIONS);
        keys.forEach(
                key -> script.append("suil_alternatives ").append(Sh.quote(key)).append('\n'));
        return script.toString();
    }

    @Override
    protected Group read(AnswerReader answer, String key) {
        String first = answer.next();
        if (first.equals("end")) {
            return Group.ABSENT;
        }
        Matcher mode = MODE.matcher(first);
        if (!mode.matches()) {
            throw answer.wrong();
        }
        String current = "";
        String best = "";
        List<String> paths = new ArrayList<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            Matcher path = PATH.matcher(line);
            String about = line.strip();
            if (path.matches()) {
                paths.add(path.group(1));
            } else if (about.startsWith(CURRENT)) {
                current = about.substring(CURRENT.length()).replace(POINTS_TO, "");
            } else if (about.startsWith(BEST)) {
                best = about.substring(BEST.length());
            }
        }
        if (mode.group(1).equals(AUTO)) {
            // Debian reports auto mode even if the link itself was changed by hand.
            current = best.isEmpty() || best.equals(current) ? AUTO : current + ", changed by hand";
        }
        return new Group(current, List.copyOf(paths));
    }

    @Override
    public Object shown(Group group) {
        return group.selected();
    }
}
