package dev.suil.internal.resolve.merge;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.secret.PlainSecrets;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Layer;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The result of merging layers. Immutable. Compared by identity, like layers. */
public final class Merged {

    private final Entries<Written> data;
    private final List<Problem> problems;
    private final List<Problem> warnings;

    private Merged(Entries<Written> data, List<Problem> problems, List<Problem> warnings) {
        this.data = data;
        this.problems = problems;
        this.warnings = warnings;
    }

    /** The empty result, before any layer is merged. */
    public static Merged nothing() {
        return new Merged(Entries.empty(), List.of(), List.of());
    }

    /** Returns this result with {@code layer} merged over it. */
    public Merged over(Layer layer) {
        Problems found = new Problems();
        Entries<Written> merged = new Merge(found).merge(data, layer.data());
        found.addAll(layer.problems());
        return new Merged(merged, joined(problems, found.list()), joined(warnings, SuspiciousStrings.find(layer)));
    }

    /** Like {@link #over}, for values whose own layers have had their warnings. */
    public Merged adding(Layer layer) {
        Problems found = new Problems();
        return with(new Merge(found).merge(data, layer.data()), found.list(), List.of());
    }

    private static List<Problem> joined(List<Problem> below, List<Problem> above) {
        return above.isEmpty()
                ? below
                : Stream.concat(below.stream(), above.stream()).toList();
    }

    /** Returns a copy with additional problems. */
    public Merged with(List<Problem> more) {
        return more.isEmpty() ? this : new Merged(data, joined(problems, more), warnings);
    }

    /** Returns a copy with other data, and with additional problems and warnings. */
    public Merged with(Entries<Written> other, List<Problem> moreProblems, List<Problem> moreWarnings) {
        return new Merged(other, joined(problems, moreProblems), joined(warnings, moreWarnings));
    }

    /** The merged data: module configurations and {@code deployment}, without tags. */
    public Entries<Written> data() {
        return data;
    }

    /** The problems found while reading and merging the layers. */
    public List<Problem> problems() {
        return problems;
    }

    /** Probable mistakes in the layers. */
    public List<Problem> warnings() {
        return warnings;
    }

    /** Finds strings that look like templates or encrypted values. The host would get them unchanged. */
    private static final class SuspiciousStrings {

        /**
         * Matches Jinja or Hiera syntax. Apache and curl also use percent signs with braces, so only Hiera's own
         * keywords count.
         */
        private static final Pattern TEMPLATE =
                Pattern.compile("\\{[{%]|%\\{(?:(?:lookup|alias|hiera|literal|scope)\\(|(?:facts|trusted)\\.|::)");

        private final List<String> path = new ArrayList<>();
        private final List<Problem> found = new ArrayList<>();

        private SuspiciousStrings() {}

        /** Returns a warning for each suspicious string in {@code layer}. */
        static List<Problem> find(Layer layer) {
            SuspiciousStrings search = new SuspiciousStrings();
            search.entries(layer.data());
            return search.found;
        }

        private void entries(Entries<? extends Written> entries) {
            for (int i = 0; i < entries.size(); i++) {
                path.add(entries.key(i));
                if (isTemplate(entries.key(i))) {
                    found.add(Problem.of(
                                    ProblemCode.WORKSPACE_TEMPLATE,
                                    entries.keyOrigin(i),
                                    Messages.text("Merged.templateInKey"))
                            .withPath(new KeyPath(path))
                            .withHint(Messages.text("Merged.templateInKeyHint")));
                }
                value(entries.value(i));
                path.remove(path.size() - 1);
            }
        }

        private void value(Written value) {
            if (value instanceof Scalar scalar) {
                if (isTemplate(scalar.text())) {
                    found.add(Problem.of(
                                    ProblemCode.WORKSPACE_TEMPLATE,
                                    scalar.origin(),
                                    Messages.text("Merged.templateInData"))
                            .withPath(new KeyPath(path))
                            .withHint(Messages.text("Merged.templateInDataHint")));
                } else if (PlainSecrets.looksEncrypted(scalar.text())) {
                    found.add(PlainSecrets.notDecrypted(scalar, new KeyPath(path)));
                }
            } else if (value instanceof Reference reference) {
                if (reference.paths().isEmpty() && reference.text().contains("{{ ")) {
                    found.add(Problem.of(
                                    ProblemCode.WORKSPACE_TEMPLATE,
                                    reference.origin(),
                                    Messages.text("Merged.referenceWithoutPath"))
                            .withPath(new KeyPath(path))
                            .withHint(Messages.text("ReferenceReader.hint")));
                }
            } else if (value instanceof Tagged tagged) {
                value(tagged.value());
            } else if (value instanceof LookupMarker) {
                return; // its format contains braces
            } else if (Contents.isListLike(value)) {
                Contents.items(value).forEach(this::value);
            } else {
                Entries<? extends Written> inside = Contents.entries(value);
                if (inside != null) {
                    entries(inside);
                }
            }
        }

        private static boolean isTemplate(String text) {
            return text.indexOf('{') >= 0 && TEMPLATE.matcher(text).find();
        }
    }
}
