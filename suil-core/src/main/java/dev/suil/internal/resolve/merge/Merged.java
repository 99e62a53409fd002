package dev.suil.internal.resolve.merge;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.secret.PlainSecrets;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.WrittenMapping;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.workspace.Layer;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The result of merging layers. Immutable. Compared by identity, like layers. */
public final class Merged {

    private final Entries<Written> data;
    private final List<Problem> problems;
    private final List<Problem> warnings;

    private final List<IdleValue> idle;

    private Merged(Entries<Written> data, List<Problem> problems, List<Problem> warnings, List<IdleValue> idle) {
        this.idle = idle;
        this.data = data;
        this.problems = problems;
        this.warnings = warnings;
    }

    /** The empty result, before any layer is merged. */
    public static Merged nothing() {
        return new Merged(Entries.empty(), List.of(), List.of(), List.of());
    }

    /** Returns this result with {@code layer} merged over it. */
    public Merged over(Layer layer) {
        Problems found = new Problems();
        Merge merge = new Merge(found);
        Entries<Written> merged = merge.merge(data, layer.data());
        found.addAll(layer.problems());
        List<Problem> texts = new ArrayList<>();
        undecrypted(new WrittenMapping(layer.data(), Origin.file(layer.file())), new ArrayList<>(), texts);
        return new Merged(merged, joined(problems, found.list()), joined(warnings, texts), joined(idle, merge.idle()));
    }

    /** Like {@link #over}, for values whose own layers have had their warnings. */
    public Merged adding(Layer layer) {
        Problems found = new Problems();
        return with(new Merge(found).merge(data, layer.data()), found.list(), List.of());
    }

    private static <T> List<T> joined(List<T> below, List<T> above) {
        return above.isEmpty()
                ? below
                : Stream.concat(below.stream(), above.stream()).toList();
    }

    /** Returns a copy with additional problems. */
    public Merged with(List<Problem> more) {
        return more.isEmpty() ? this : new Merged(data, joined(problems, more), warnings, idle);
    }

    /** Returns a copy with other data, and with additional problems and warnings. */
    public Merged with(Entries<Written> other, List<Problem> moreProblems, List<Problem> moreWarnings) {
        return new Merged(other, joined(problems, moreProblems), joined(warnings, moreWarnings), idle);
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

    /** The values in the layers that may not have the effect that their author expects. */
    public List<IdleValue> idle() {
        return idle;
    }

    /** Adds a warning for each string that looks like an encrypted value. A program would get it as it is. */
    private static void undecrypted(Written tagged, List<String> path, List<Problem> found) {
        Written value = Contents.untagged(tagged);
        Entries<? extends Written> entries = Contents.entries(value);
        if (value instanceof Scalar scalar && PlainSecrets.looksEncrypted(scalar.text())) {
            found.add(PlainSecrets.notDecrypted(scalar, new KeyPath(path)));
        } else if (Contents.isList(value)) {
            Contents.items(value).forEach(item -> undecrypted(item, path, found));
        }
        for (int i = 0; entries != null && i < entries.size(); i++) {
            path.add(entries.key(i));
            undecrypted(entries.value(i), path, found);
            path.remove(path.size() - 1);
        }
    }
}
