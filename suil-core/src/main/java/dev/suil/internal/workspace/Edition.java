package dev.suil.internal.workspace;

import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import org.jspecify.annotations.Nullable;

/** The key {@code edition} of {@code data/common.yaml}. A later edition has better defaults. */
public enum Edition {
    FIRST,
    SECOND;

    static final String KEY = "edition";

    /** Whether the ready modules need no entry in {@code modules.yaml}. */
    public boolean hasReadyModules() {
        return this != FIRST;
    }

    /** The edition of a folder, which need not be a workspace. {@link CommonFile} reports what is wrong with it. */
    static Edition of(@Nullable ReadFile common) {
        if (common != null && OwnCode.firstCause(common.problems()) != null) {
            throw new SuilException(common.problems()); // the source may answer the next call
        }
        return common == null ? FIRST : read(Contents.child(common.root(), KEY), new Problems());
    }

    static Edition read(@Nullable Written value, Problems problems) {
        if (value == null || value instanceof Scalar scalar && scalar.isNull()) {
            return FIRST;
        }
        String word = value instanceof Scalar scalar ? scalar.text() : Kinds.one(value);
        if (!word.equals("1") && !word.equals("2")) {
            problems.add(
                    Problem.of(ProblemCode.WORKSPACE_BAD_VALUE, value.origin(), Messages.text("Edition.unknown", word))
                            .withPath(KeyPath.of(KEY))
                            .withHint(Messages.text("Edition.unknownHint")));
        }
        return word.equals("2") ? SECOND : FIRST;
    }
}
