package dev.suil.internal.types.system;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The other names that {@code /etc/fstab} has for a swap file or device: its UUID, its label or a link. */
final class SwapNames extends BuiltInSource<String, SwapNames.Names> {

    static final SwapNames INSTANCE = new SwapNames();

    private SwapNames() {
        super("swap-names");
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
    public Map<String, Names> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<String, Names> found = new LinkedHashMap<>();
        for (String key : keys) {
            String names = answer.next("names").strip();
            found.put(key, names.isEmpty() ? Names.NONE : new Names(List.of(names.split(" "))));
        }
        answer.end();
        return found;
    }

    @Override
    public Object shown(Names value) {
        return value.names();
    }
}
