package dev.suil.internal.types.database;

import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.stream.Stream;

/** The addresses to which the node resolves a host name. There are none if it cannot. */
final class HostAddresses extends PerKeySource<String, List<String>> {

    private static final HostAddresses INSTANCE = new HostAddresses();

    private HostAddresses() {
        super("host.resolved");
    }

    static Fact<String, List<String>> of(String name) {
        return new Fact<>(INSTANCE, name);
    }

    @Override
    public String script(List<String> keys) {
        return "for name in " + Sh.words(keys) + "; do\n" + """
                  getent ahosts -- "$name" 2>/dev/null | awk '!seen[$1]++ { all = all " " $1 } END { print "addresses:" all }'
                done
                """;
    }

    @Override
    protected List<String> read(AnswerReader answer, String key) {
        return Stream.of(answer.next("addresses:").split(" ")).skip(1).sorted().toList();
    }
}
