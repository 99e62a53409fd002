package dev.suil.internal.types.file;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.internal.types.removal.Precious;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Whether files hold a private key. The host searches them, so no content is sent. */
public final class KeySearch extends BuiltInSource<String, Boolean> {

    public static final KeySearch INSTANCE = new KeySearch();

    private static final int CHUNK = 200;

    private KeySearch() {
        super("private key");
    }

    /** False for anything but a regular file. True if the file cannot be searched. */
    public static Fact<String, Boolean> in(String path) {
        return new Fact<>(INSTANCE, path);
    }

    @Override
    public String script(List<String> keys) {
        StringBuilder script = new StringBuilder("key_marks=" + Sh.quote(String.join("\n", Precious.KEY)) + "\n")
                .append(Bundled.script(KeySearch.class, "private-keys.sh"));
        for (int from = 0; from < keys.size(); from += CHUNK) {
            script.append("suil_private_keys ")
                    .append(Sh.words(keys.subList(from, Math.min(keys.size(), from + CHUNK))))
                    .append('\n');
        }
        return script.toString();
    }

    @Override
    public Map<String, Boolean> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        Map<String, Boolean> found = new LinkedHashMap<>();
        for (String key : keys) {
            String word = answer.next();
            if (!word.equals("yes") && !word.equals("no")) {
                throw answer.wrong();
            }
            found.put(key, word.equals("yes"));
        }
        answer.end();
        return found;
    }
}
