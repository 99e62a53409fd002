package dev.suil.internal.types.system;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The other names that {@code /etc/fstab} has for a swap file or device: its UUID, its label or a link. */
final class SwapNames extends PerKeySource<String, SwapNames.Names> {

    static final SwapNames INSTANCE = new SwapNames();

    private SwapNames() {
        super("swap-names", StandardCharsets.UTF_8);
    }

    /** @param names as they are written in {@code /etc/fstab} */
    public record Names(List<String> names) {
        public static final Names NONE = new Names(List.of());
    }

    static Fact<String, Names> of(String path) {
        return new Fact<>(INSTANCE, path);
    }

    @Override
    public String script(List<String> keys) {
        StringBuilder script = new StringBuilder(Bundled.script(SwapNames.class, "swap-names.sh"));
        keys.forEach(key -> script.append("suil_names ").append(Sh.quote(key)).append('\n'));
        return script.toString();
    }

    @Override
    protected Names read(AnswerReader answer, String key) {
        String names = answer.next("names").strip();
        return names.isEmpty() ? Names.NONE : new Names(List.of(names.split(" ")));
    }

    @Override
    public Object shown(Names value) {
        return value.names();
    }
}
