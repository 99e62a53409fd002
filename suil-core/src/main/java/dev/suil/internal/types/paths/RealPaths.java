package dev.suil.internal.types.paths;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Where paths lead, through links and through a home such as {@code ~ann}. They need not exist. */
public final class RealPaths extends BuiltInSource<String, RealPaths.Names> {

    public static final RealPaths INSTANCE = new RealPaths();

    private RealPaths() {
        super("real paths");
    }

    /**
     * @param expanded the path with the user's home in place of {@code ~NAME}
     * @param real the path without links
     */
    public record Names(String expanded, String real) {}

    public static Fact<String, Names> of(String path) {
        return new Fact<>(INSTANCE, path);
    }

    @Override
    public String script(List<String> keys) {
        return OtherUsers.ENTER + OtherUsers.FOLLOW + "set -- " + Sh.words(keys) + "\n"
                + Bundled.script(RealPaths.class, "real-paths.sh");
    }

    @Override
    public Map<String, Names> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        List<String> paths = answer.names("at ");
        if (paths.size() != 2 * keys.size()) {
            throw answer.wrong();
        }
        answer.end();
        Map<String, Names> found = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            found.put(keys.get(i), new Names(paths.get(2 * i), paths.get(2 * i + 1)));
        }
        return found;
    }

    @Override
    public Object shown(Names names) {
        return names.real();
    }
}
