package dev.suil.internal.types.compose;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.compose.ComposeLimit.Program;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import java.util.List;
import java.util.stream.Stream;

/** Reads which compose program an application gets. That is slow, so it is asked only if the programs differ for its files. */
final class ComposePrograms extends PerKeySource<ComposeStates.Key, Program> {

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
    protected Program read(AnswerReader answer, ComposeStates.Key key) {
        String line = answer.next();
        return Stream.of(Program.values())
                .filter(program -> program.name().equals(line))
                .findAny()
                .orElseThrow(answer::wrong);
    }

    @Override
    public Object shown(Program program) {
        return program.name();
    }
}
