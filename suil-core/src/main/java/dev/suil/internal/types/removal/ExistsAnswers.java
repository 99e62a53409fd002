package dev.suil.internal.types.removal;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Command;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Runs the {@code exists} functions of custom types. Programs report "not there" and "cannot ask" with any status, so
 * the answer includes the error output. That output is never shown or stored.
 */
final class ExistsAnswers extends PerKeySource<Command, ExistsAnswers.Reply> {

    static final ExistsAnswers INSTANCE = new ExistsAnswers();

    private ExistsAnswers() {
        super("exists", StandardCharsets.UTF_8);
    }

    record Reply(int status, String errors) {}

    @Override
    public String script(List<Command> keys) {
        StringBuilder script = new StringBuilder(Bundled.script(ExistsAnswers.class, "exists-answer.sh"));
        keys.forEach(key -> script.append("suil_exists ").append(key.isolated()).append('\n'));
        return script.toString();
    }

    @Override
    protected Reply read(AnswerReader answer, Command key) {
        String[] parts = answer.next().split(" ", 2);
        if (parts.length != 2 || !parts[0].matches("[0-9]{1,3}")) {
            throw answer.wrong();
        }
        return new Reply(Integer.parseInt(parts[0]), parts[1].strip());
    }

    @Override
    public boolean dependsOnAnything() {
        return true;
    }

    @Override
    public Object shown(Reply reply) {
        return reply.status();
    }
}
