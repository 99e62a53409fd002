package dev.suil.internal.yaml;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.secret.SopsFiles;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.data.WrittenMapping;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads YAML files. Never throws because of the content of a file: the result contains its problems. */
public final class YamlReader {

    /** A file needs a second pass if {@code !ENC[...]} is in a comment or a string. Only contrived files need more. */
    private static final int MAX_PASSES = 10;

    private YamlReader() {}

    /** Reads a layer: its top level must be a mapping, or empty. It may contain merge tags, lookups and secrets. */
    public static ReadFile readLayer(byte[] bytes, String file) {
        return readLayer(bytes, file, new SharedTexts());
    }

    /**
     * Like {@link #readLayer(byte[], String)}, for one of many files.
     *
     * @param texts the strings that these files share
     */
    public static ReadFile readLayer(byte[] bytes, String file, SharedTexts texts) {
        return layer(read(bytes, file, TagSet.LAYER, texts));
    }

    /** Reads the data of a module from outside the workspace. Other people write it, so it cannot use {@code !ENV}. */
    public static ReadFile readExternalLayer(byte[] bytes, String file, SharedTexts texts) {
        return layer(read(bytes, file, TagSet.EXTERNAL_LAYER, texts));
    }

    private static ReadFile layer(ReadFile read) {
        Written root = read.root();
        Optional<Origin> sops = SopsFiles.metadata(root);
        if (sops.isPresent()) {
            return new ReadFile(null, List.of(SopsFiles.notLayer(sops.get())));
        }
        if (root == null || root instanceof Mapping || root instanceof WrittenMapping) {
            return read;
        }
        if (Contents.isNull(root)) {
            return new ReadFile(new Mapping(Entries.empty(), root.origin()), read.problems(), true);
        }
        String what = root instanceof Tagged tagged ? "a " + tagged.tag() + " " + Kinds.of(root) : Kinds.one(root);
        List<Problem> problems = new ArrayList<>(read.problems());
        problems.add(
                Problem.of(ProblemCode.YAML_TOP_LEVEL, root.origin(), Messages.text("YamlReader.expectedMapping", what))
                        .withHint(Messages.text("YamlReader.mappingHint")));
        return new ReadFile(null, problems);
    }

    /**
     * Reads a file in which merge tags and lookups are not allowed, such as {@code requires.yaml} or
     * {@code module.yaml}. Its top level can have any type.
     */
    public static ReadFile readPlain(byte[] bytes, String file) {
        return readPlain(bytes, file, new SharedTexts());
    }

    /**
     * Like {@link #readPlain(byte[], String)}, for one of many files.
     *
     * @param texts the strings that these files share
     */
    public static ReadFile readPlain(byte[] bytes, String file, SharedTexts texts) {
        ReadFile read = read(bytes, file, TagSet.PLAIN, texts);
        Written root = read.root();
        return root != null && Contents.isNull(root)
                ? new ReadFile(new Mapping(Entries.empty(), root.origin()), read.problems(), true)
                : read;
    }

    /**
     * Reads an Ansible file, by the rules of YAML 1.1. Its top level can have any type. An encrypted value is a string
     * that starts with {@code $ANSIBLE_VAULT;}.
     */
    public static ReadFile readAnsible(byte[] bytes, String file) {
        return read(SourceText.decode(bytes, file), TagSet.ANSIBLE);
    }

    /**
     * Reads the value of {@code --set PATH=VALUE}. It can have any type, and contain merge tags, lookups and secrets.
     * An empty string is an empty value.
     *
     * @param source the name shown in locations instead of a file name
     */
    public static ReadFile readValue(String text, String source) {
        return read(SourceText.of(text, source), TagSet.LAYER);
    }

    /**
     * Finds the secrets in any file, with their locations in the text. They are encrypted, or marked with
     * {@code !SECRET} while the file is edited.
     */
    public static ReadSecrets readSecrets(byte[] bytes, String file) {
        SourceText source = SourceText.decode(bytes, file);
        List<SecretSpan> spans = new ArrayList<>();
        ReadFile read = read(source, TagSet.EDITED, spans);
        return new ReadSecrets(source.text(), read.root(), spans, read.problems());
    }

    private static ReadFile read(byte[] bytes, String file, TagSet tags, SharedTexts texts) {
        @Nullable Written simple = BlockReader.read(bytes, file, tags, texts);
        return simple != null ? new ReadFile(simple, List.of()) : read(SourceText.decode(bytes, file), tags);
    }

    /** Reads a file with the library, even if it is simple. */
    static ReadFile read(SourceText source, TagSet tags) {
        return read(source, tags, new ArrayList<>());
    }

    /** @param spans receives the secrets in the file */
    private static ReadFile read(SourceText source, TagSet tags, List<SecretSpan> spans) {
        @Nullable Problem flaw = source.flaw();
        if (flaw != null) {
            return new ReadFile(null, List.of(flaw));
        }
        if (source.text().isEmpty()) {
            return new ReadFile(new Scalar(Scalar.Type.NULL, "", new Origin(source.file(), 1, 1)), List.of());
        }
        TagForms forms = TagForms.find(source.text());
        @Nullable ReadFile last = null;
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            EventSource events = new EventSource(source, forms);
            spans.clear();
            ReadFile read = new TreeBuilder(events, tags, spans).read();
            int reached = events.indexReached();
            // An error inside a form that was just restored comes from restoring it. The error from the previous pass
            // is the real one.
            if (last != null && last.root() == null && reached != Integer.MAX_VALUE && forms.isRestored(reached)) {
                return last;
            }
            if (!forms.restoreAllBut(events.formsSeen(), reached)) {
                return read;
            }
            last = read;
        }
        Problem problem = Problem.of(
                        ProblemCode.YAML_LIMIT,
                        Origin.file(source.file()),
                        Messages.text("YamlReader.tooManyEncLookalikes"))
                .withHint(Messages.text("YamlReader.oneLineHint"));
        return new ReadFile(null, List.of(problem));
    }
}
