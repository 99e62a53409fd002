package dev.suil.internal.types.file;

import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.internal.types.fields.Validators;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.NewContent;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The files that a host kept when suil first replaced them. Their content is never shown. */
public final class Originals extends PerKeySource<String, Originals.Original> {

    public static final Originals INSTANCE = new Originals();

    private Originals() {
        super("original");
    }

    /**
     * @param sha256 null if the host has no original
     * @param content null if there is none, or it is too large
     * @param path the resolved path under which the host keeps it; null for the declared one
     */
    public record Original(
            @Nullable String sha256,
            @Nullable Bytes content,
            @Nullable String path) {

        public Original from(String resolved) {
            return new Original(sha256, content, resolved);
        }
    }

    public static Fact<String, Original> of(String path) {
        return new Fact<>(INSTANCE, path);
    }

    /** The operation that puts the original of {@code path} back. */
    public static Operation restore(String path, Original original, Attributes attributes) {
        String kept = original.path() == null ? "$path\"" : "\"" + Sh.quote(original.path());
        String copy = "cat \"${SUIL_NODE_STATE:-/var/lib/suil}/originals" + kept + " > \"$tmp\"\n";
        return new Effect.PlacedFile(
                        path,
                        false,
                        new NewContent.Produced(copy),
                        attributes,
                        attributes.or("0600"),
                        Validators.of(path, null))
                .operation(Messages.text("Originals.restore", path));
    }

    @Override
    public String script(List<String> keys) {
        return StateFolder.paths() + Bundled.script(Originals.class, "original.sh") + "for path in " + Sh.words(keys)
                + "; do suil_original \"$path\"; done\n";
    }

    @Override
    protected Original read(AnswerReader answer, String key) {
        String sum = answer.next();
        if (sum.equals("none")) {
            return new Original(null, null, null);
        }
        String content = answer.next();
        if (!sum.matches("[0-9a-f]{64}")) {
            throw answer.wrong();
        }
        try {
            return new Original(
                    sum,
                    content.equals("-") ? null : Bytes.of(Base64.getDecoder().decode(content)),
                    null);
        } catch (IllegalArgumentException e) {
            throw answer.wrong();
        }
    }

    @Override
    public Object shown(Original value) {
        return value.sha256() != null;
    }
}
