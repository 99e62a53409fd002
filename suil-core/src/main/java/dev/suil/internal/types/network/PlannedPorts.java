package dev.suil.internal.types.network;

import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.List;
import java.util.Map;

/**
 * The ports that declared containers publish. A resource reads one such fact for each port, so that the firewall knows
 * it before the container runs. The host is asked nothing.
 */
public final class PlannedPorts extends BuiltInSource<String, Boolean> {

    private static final PlannedPorts INSTANCE = new PlannedPorts();

    private PlannedPorts() {
        super("ports.planned");
    }

    /** @param ports such as {@code 8080/tcp} or {@code 8000-8010/udp} */
    public static Fact<String, Boolean> of(String ports) {
        return new Fact<>(INSTANCE, ports);
    }

    static List<String> in(Facts facts) {
        return facts.all().stream()
                .filter(fact -> fact.source() == INSTANCE)
                .map(fact -> String.valueOf(fact.key()))
                .toList();
    }

    @Override
    public String script(List<String> keys) {
        return "echo end\n";
    }

    @Override
    public Map<String, Boolean> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        answer.matching("end");
        answer.end();
        return byKey(keys, key -> true);
    }
}
