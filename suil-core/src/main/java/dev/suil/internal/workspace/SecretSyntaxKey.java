package dev.suil.internal.workspace;

import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.files.Revision;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The key {@code secret_syntax} of {@code data/common.yaml}, which says how suil writes encrypted values. */
public final class SecretSyntaxKey {

    static final String NAME = "secret_syntax";

    private SecretSyntaxKey() {}

    /**
     * The syntax of a folder, which need not be a valid workspace.
     *
     * @throws SuilException if the key has an unknown value
     */
    public static SecretSyntax of(Path folder) {
        ReadFile common = new WorkspaceFiles(new Revision(folder), folder, Map.of(), List.of()).common();
        Problems problems = new Problems();
        SecretSyntax syntax = read(common == null ? null : Contents.child(common.root(), NAME), problems);
        SuilException.throwIfAny(problems.list());
        return syntax;
    }

    static SecretSyntax read(@Nullable Written value, Problems problems) {
        if (value == null || (value instanceof Scalar scalar && scalar.isNull())) {
            return SecretSyntax.BRACKETS;
        }
        String word = value instanceof Scalar scalar ? scalar.text() : Kinds.one(value);
        if (!word.equals("yaml") && !word.equals("brackets")) {
            problems.add(Problem.of(
                            ProblemCode.WORKSPACE_BAD_VALUE,
                            value.origin(),
                            Messages.text("SecretSyntaxKey.unknown", word))
                    .withPath(KeyPath.of(NAME))
                    .withHint(Messages.text("SecretSyntaxKey.unknownHint")));
        }
        return word.equals("yaml") ? SecretSyntax.YAML : SecretSyntax.BRACKETS;
    }
}
