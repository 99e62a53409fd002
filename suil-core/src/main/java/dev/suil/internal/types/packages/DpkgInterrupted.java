package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import java.util.List;
import java.util.Map;

/**
 * True if dpkg was interrupted. It then refuses all work until the unfinished packages are configured. If dpkg is
 * running at this moment, it was not interrupted.
 */
public final class DpkgInterrupted extends BuiltInSource<String, Boolean> {

    public static final DpkgInterrupted INSTANCE = new DpkgInterrupted();

    /** The only fact that this source provides. */
    public static final Fact<String, Boolean> FACT = new Fact<>(INSTANCE, "dpkg");

    private DpkgInterrupted() {
        super("package.dpkg-interrupted");
    }

    @Override
    public String script(List<String> keys) {
        return Bundled.script(DpkgInterrupted.class, "dpkg-interrupted.sh");
    }

    @Override
    public Map<String, Boolean> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        boolean interrupted = answer.isYes();
        answer.end();
        return byKey(keys, key -> interrupted);
    }
}
