package dev.suil.internal.types.source;

import dev.suil.internal.text.Bundled;
import dev.suil.internal.types.base.AnswerReader;
import dev.suil.resource.FactSource;
import dev.suil.resource.Sh;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tells whether anything in a folder has changed, without reading its files. */
public final class TreePrints implements FactSource<TreePrints.Key, String> {

    public static final TreePrints INSTANCE = new TreePrints();

    private TreePrints() {}

    /** @param last the file in the folder that suil writes after all others */
    public record Key(String path, String last) {}

    @Override
    public String name() {
        return "tree print";
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder(Bundled.script(TreePrints.class, "tree-prints.sh"));
        keys.forEach(key -> script.append("suil_print " + Sh.words(List.of(key.path(), key.last())) + " || exit 1\n"));
        return script.toString();
    }

    @Override
    public Map<Key, String> parse(byte[] output, List<Key> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        Map<Key, String> prints = new LinkedHashMap<>();
        for (Key key : keys) {
            String print = answer.next();
            if (!print.matches("absent|empty|[0-9a-f]{32}( newer)?")) {
                throw answer.wrong();
            }
            prints.put(key, print);
        }
        answer.end();
        return prints;
    }

    @Override
    public Object shown(String print) {
        return print;
    }
}
