package dev.suil.internal.types.system;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** The hostname of a node. */
public final class Hostnames extends BuiltInSource<String, Hostnames.Names> {

    public static final Hostnames INSTANCE = new Hostnames();

    /** The only fact that this source provides. */
    public static final Fact<String, Names> FACT = new Fact<>(INSTANCE, "hostname");

    private Hostnames() {
        super("hostname");
    }

    /**
     * The configured and current hostnames.
     *
     * @param file the content of {@code /etc/hostname}, which is the name after the next boot; empty if the file is
     *     missing
     * @param kernel the current name
     */
    public record Names(String file, String kernel) {}

    @Override
    public String script(List<String> keys) {
        return Bundled.script(Hostnames.class, "hostnames.sh");
    }

    @Override
    public Map<String, Names> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Names names = new Names(answer.next("file "), answer.next("kernel "));
        answer.end();
        return byKey(keys, key -> names);
    }

    @Override
    public Object shown(Names names) {
        return Map.of("file", names.file(), "kernel", names.kernel());
    }
}
