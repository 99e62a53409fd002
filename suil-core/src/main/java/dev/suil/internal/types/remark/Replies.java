package dev.suil.internal.types.remark;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Command;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The replies to questions. Several are asked at the same time, because each mostly waits for a service. */
public final class Replies extends BuiltInSource<Question, Replies.Reply> {

    static final Replies INSTANCE = new Replies();

    private static final int AT_ONCE = 8;

    /** The number of a question, and then a line of its output or its status. */
    private static final Pattern LINE = Pattern.compile("([0-9]{1,6})(?: (.*)|=([0-9]{1,3}))", Pattern.DOTALL);

    /** @param lines what the command printed, without empty lines */
    public record Reply(boolean failed, List<String> lines) {
        public static final Reply NONE = new Reply(false, List.of());
    }

    private Replies() {
        super("reply");
    }

    @Override
    public String script(List<Question> keys) {
        StringBuilder script = new StringBuilder(Bundled.script(Replies.class, "question.sh"));
        for (int lane = 0; lane < Math.min(AT_ONCE, keys.size()); lane++) {
            script.append(lane == 0 ? "{\n" : "} &\n{\n");
            for (int i = lane; i < keys.size(); i += AT_ONCE) {
                Command command = keys.get(i).command();
                String line = command.shell() ? command.line() : command.isolated();
                script.append(
                        "suil_ask " + i + " " + Sh.words(List.of(keys.get(i).user(), line)) + "\n");
            }
        }
        return script.append("}\nwait\n").toString();
    }

    @Override
    public Map<Question, Reply> parse(byte[] output, List<Question> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<Question, List<String>> printed = new LinkedHashMap<>();
        Map<Question, Reply> replies = new LinkedHashMap<>();
        while (replies.size() < keys.size()) {
            Matcher line = LINE.matcher(answer.next());
            if (!line.matches() || Integer.parseInt(line.group(1)) >= keys.size()) {
                throw answer.wrong();
            }
            Question question = keys.get(Integer.parseInt(line.group(1)));
            List<String> lines = printed.computeIfAbsent(question, first -> new ArrayList<>());
            if (line.group(3) != null) {
                replies.put(
                        question,
                        new Reply(
                                !line.group(3).equals("0"),
                                lines.stream().distinct().toList()));
            } else if (!line.group(2).isBlank()) {
                lines.add(line.group(2).strip());
            }
        }
        answer.end();
        return replies;
    }

    @Override
    public Object shown(Reply value) {
        return new TreeMap<>(Map.of("failed", value.failed(), "lines", value.lines()));
    }
}
