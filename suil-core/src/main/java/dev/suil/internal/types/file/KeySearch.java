package dev.suil.internal.types.file;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.internal.types.removal.Precious;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.util.List;

/** Whether files hold a private key. The host searches them, so no content is sent. */
public final class KeySearch extends PerKeySource<String, Boolean> {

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
    protected Boolean read(AnswerReader answer, String key) {
        return answer.isYes();
    }
}
