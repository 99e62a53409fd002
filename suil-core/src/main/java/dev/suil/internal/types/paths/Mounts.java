package dev.suil.internal.types.paths;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks if an {@code /etc/fstab} entry is mounted at its path, or in use if it is a swap area. */
public final class Mounts extends PerKeySource<Mounts.Key, Mounts.State> {

    public static final Mounts INSTANCE = new Mounts();

    /** Options that the kernel reports for every file system, and that the user may rely on. */
    private static final List<String> FLAGS = List.of("ro", "noexec", "nosuid", "nodev");

    private static final Pattern OCTAL = Pattern.compile("\\\\([0-3][0-7]{2})");

    private Mounts() {
        super("mount", StandardCharsets.UTF_8);
    }

    /**
     * Asks what is mounted at a path.
     *
     * @param path absolute
     * @param entry the line from {@code /etc/fstab}, with single spaces; empty to accept any file system
     */
    public record Key(String path, String entry) {

        String field(int number) {
            String[] fields = entry.split(" ", -1);
            return number < fields.length ? fields[number] : "";
        }

        /** The folder or file that a bind mount shows at the path; empty for other entries. */
        String bound() {
            List<String> options = List.of(field(3).split(","));
            return options.contains("bind") || options.contains("rbind") ? text(field(0)) : "";
        }

        @Override
        public String toString() {
            return path;
        }
    }

    /** What is mounted at a path. */
    public enum State {
        NOTHING,
        /** A different file system from the one in the entry. This is reported only if it is certain. */
        ANOTHER,
        /** The entry's file system is mounted, but one of its options is missing. */
        OTHER_OPTIONS,
        AS_DECLARED
    }

    /** Asks if {@code entry} is mounted at {@code path}. */
    public static Fact<Key, State> of(String path, String entry) {
        return new Fact<>(INSTANCE, new Key(path, entry));
    }

    /** Escapes {@code text} as a field in {@code /proc/mounts} or {@code /etc/fstab}, with white space in octal. */
    public static String field(String text) {
        return text.replace("\\", "\\134")
                .replace(" ", "\\040")
                .replace("\t", "\\011")
                .replace("\n", "\\012");
    }

    /** Unescapes a {@link #field}. */
    public static String text(String field) {
        return OCTAL.matcher(field)
                .replaceAll(
                        octal -> Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(octal.group(1), 8))));
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder(Bundled.script(Mounts.class, "mounts.sh"));
        for (Key key : keys) {
            List<String> words = List.of(field(key.path()), key.path(), key.bound(), key.field(2));
            script.append("suil_mounted ").append(Sh.words(words)).append('\n');
        }
        return script.toString();
    }

    @Override
    protected State read(AnswerReader answer, Key key) {
        String[] is = answer.next().split(" ", -1);
        if (is.length != 3 || !is[2].matches("yes|no")) {
            throw answer.wrong();
        }
        return state(key, is[0], List.of(is[1].split(",")), is[2].equals("yes"));
    }

    private static State state(Key key, String type, List<String> options, boolean bound) {
        if (type.equals("-")) {
            return State.NOTHING;
        } else if (key.entry().isEmpty() || type.equals("autofs")) {
            return State.AS_DECLARED;
        }
        boolean named = !List.of("none", "auto", "bind").contains(key.field(2))
                && key.bound().isEmpty();
        if (!bound || named && key.field(2).equals("tmpfs") != type.equals("tmpfs")) {
            return State.ANOTHER;
        }
        List<String> wanted = List.of(key.field(3).split(","));
        return FLAGS.stream().allMatch(flag -> !wanted.contains(flag) || options.contains(flag))
                ? State.AS_DECLARED
                : State.OTHER_OPTIONS;
    }

    @Override
    public Object shown(State state) {
        return state != State.NOTHING;
    }
}
