package dev.suil.internal.types.selinux;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The booleans, ports and file contexts of SELinux. */
final class SelinuxStates extends PerKeySource<SelinuxStates.Question, SelinuxStates.State> {

    static final SelinuxStates INSTANCE = new SelinuxStates();

    private static final Pattern LINE = Pattern.compile("on (yes|no) (yes|no) (\\S+) (\\S+) (\\S+)");

    /** @param type the type that the policy must know; empty for none */
    record Question(SelinuxKey key, String type) {
        @Override
        public String toString() {
            return key.id().toString();
        }
    }

    /**
     * A setting. A value that does not exist, or is not known, is empty.
     *
     * @param tools whether the program that changes it is installed
     * @param known whether the policy has the boolean or the type
     * @param local the value that an administrator has set
     * @param stored the value at the next boot, which may be that of the policy
     * @param now the running value of a boolean, or the wrong type of the path that a file context names
     */
    record State(boolean enabled, boolean tools, boolean known, String local, String stored, String now) {
        static final State DISABLED = new State(false, true, true, "", "", "");
    }

    private SelinuxStates() {
        super("selinux");
    }

    static Fact<Question, State> of(SelinuxKey key, String type) {
        return new Fact<>(INSTANCE, new Question(key, type));
    }

    /** Defines {@code suil_local}. */
    static String local() {
        return Bundled.script(SelinuxStates.class, "selinux-local.sh");
    }

    /** Defines {@code suil_read}, which needs {@link #local}. */
    static String reading() {
        return Bundled.script(SelinuxStates.class, "selinux-read.sh");
    }

    @Override
    public String script(List<Question> keys) {
        StringBuilder script = new StringBuilder(local() + reading());
        for (Question question : keys) {
            SelinuxKey key = question.key();
            String root = key.root().orElse("");
            script.append(Sh.words(List.of("suil_read", key.kind(), key.name(), key.variant(), question.type(), root)))
                    .append('\n');
        }
        return script.toString();
    }

    @Override
    protected State read(AnswerReader answer, Question key) {
        String text = answer.next();
        if (text.equals("off")) {
            return State.DISABLED;
        }
        Matcher line = LINE.matcher(text);
        if (!line.matches()) {
            throw answer.wrong();
        }
        return new State(
                true,
                line.group(1).equals("yes"),
                line.group(2).equals("yes"),
                value(line.group(3)),
                value(line.group(4)),
                value(line.group(5)));
    }

    private static String value(String word) {
        return word.equals("-") ? "" : word;
    }

    @Override
    public Object shown(State state) {
        return !state.enabled() ? "disabled" : state.stored().isEmpty() ? "absent" : state.stored();
    }
}
