package dev.suil.internal.types.service;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Bytes;
import java.util.List;
import java.util.Map;

/** The entries of Ansible's cron module in the crontabs of users. No line of a crontab leaves the host. */
final class AnsibleEntries extends PerKeySource<AnsibleEntry, AnsibleEntries.State> {

    static final AnsibleEntries INSTANCE = new AnsibleEntries();

    private AnsibleEntries() {
        super("crontab");
    }

    /**
     * @param refused true if the crontab program does not list the user's crontab
     * @param sha256 of the job's line; of all such lines if the name is there several times
     * @param variables the names of the variables that the crontab sets for the job
     */
    record State(boolean exists, boolean refused, String sha256, List<String> variables) {
        static final State NONE = new State(false, false, "", List.of());

        boolean holds(String line) {
            return Bytes.of(line + "\n").sha256().equals(sha256);
        }
    }

    static String functions() {
        return Bundled.script(AnsibleEntries.class, "ansible-entry.sh");
    }

    @Override
    public String script(List<AnsibleEntry> keys) {
        StringBuilder script = new StringBuilder(functions());
        keys.forEach(key -> script.append(key.call("show_entry")));
        return script.toString();
    }

    @Override
    protected State read(AnswerReader answer, AnsibleEntry key) {
        String line = answer.matching("none|refused|job [0-9a-f]{64}( [\\w ]+)?");
        if (line.equals("none")) {
            return State.NONE;
        } else if (line.equals("refused")) {
            return new State(true, true, "", List.of());
        }
        List<String> words = List.of(line.split(" ", -1));
        return new State(
                true, false, words.get(1), words.stream().skip(2).distinct().toList());
    }

    /** The digest would let a reader guess a short secret. */
    @Override
    public Object shown(State state) {
        return Map.of("exists", state.exists());
    }
}
