package dev.suil.internal.types.compose;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.compose.ComposeLimit.Program;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads which compose program an application gets. That is slow, so only a file with a {@link ComposeLimit} asks. */
final class ComposePrograms extends BuiltInSource<ComposeStates.Key, Program> {

    static final ComposePrograms INSTANCE = new ComposePrograms();

    private ComposePrograms() {
        super("compose program");
    }

    @Override
    public String script(List<ComposeStates.Key> keys) {
        StringBuilder script = new StringBuilder("suil_program() (\nname=$1 engine=${2:-}\n")
                .append(Bundled.script(ComposePrograms.class, "compose-read.sh"))
                .append(Bundled.script(ComposePrograms.class, "compose-program.sh"))
                .append("suil_find_engine\nsuil_choose_program\nsuil_program_kind\n) </dev/null\n");
        keys.forEach(key -> script.append("suil_program " + key.name() + " " + key.engine() + " || exit 1\n"));
        return script.toString();
    }

    @Override
    public Map<ComposeStates.Key, Program> parse(byte[] output, List<ComposeStates.Key> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        Map<ComposeStates.Key, Program> programs = new LinkedHashMap<>();
        for (ComposeStates.Key key : keys) {
            String line = answer.next();
            programs.put(
                    key,
                    Stream.of(Program.values())
                            .filter(program -> program.name().equals(line))
                            .findAny()
                            .orElseThrow(answer::wrong));
        }
        answer.end();
        return programs;
    }

    @Override
    public Object shown(Program program) {
        return program.name();
    }
}
