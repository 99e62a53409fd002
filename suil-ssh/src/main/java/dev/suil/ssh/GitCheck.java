package dev.suil.ssh;

import dev.suil.OpenWorkspace;
import dev.suil.OpenWorkspace.Checked;
import dev.suil.SuilException;
import dev.suil.WorkspaceSecrets;
import dev.suil.internal.files.CheckoutGaps;
import dev.suil.internal.files.GitFromFiles;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.validate.CheckResult;
import dev.suil.problem.Problem;
import dev.suil.ssh.internal.git.GitFromProgram;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks a workspace as {@code suil validate} does. It runs {@code git}, which {@link OpenWorkspace#check} never does. */
public final class GitCheck {

    private GitCheck() {}

    /**
     * The result of {@link OpenWorkspace#check}, with Git's warnings about the needed files.
     *
     * @throws SuilException if a needed file is in a stale submodule, or outside a sparse checkout
     */
    public static Checked of(OpenWorkspace workspace) {
        CheckoutGaps gaps = new CheckoutGaps(
                WorkspaceFacade.layered(workspace).data().revision(),
                new GitFromProgram(ChildEnvironment.of(workspace.root())));
        Checked checked =
                gaps.after(() -> workspace instanceof WorkspaceFacade own ? own.checkFiles() : ofWrapper(workspace));
        return with(
                checked,
                checked.unchecked(),
                Stream.concat(gaps.warnings().stream(), checked.warnings().stream())
                        .distinct()
                        .toList());
    }

    /** Like {@link #of}, with a warning for each value that looks like an unencrypted secret, as in {@code --strict}. */
    public static Checked strict(OpenWorkspace workspace) {
        Checked checked = of(workspace);
        Stream<Problem> plain = WorkspaceSecrets.of(workspace.root()).findPlain().stream()
                .filter(found -> checked.warnings().stream()
                        .noneMatch(
                                known -> known.code() == found.code() && Objects.equals(known.place(), found.place())));
        return with(
                checked,
                checked.unchecked(),
                Stream.concat(checked.warnings().stream(), plain).toList());
    }

    /** A wrapper may add checks of its own. Git's answers replace what its check could not tell without Git. */
    private static Checked ofWrapper(OpenWorkspace workspace) {
        Checked checked = workspace.check();
        GitFromFiles files = new GitFromFiles();
        CheckoutGaps gaps =
                new CheckoutGaps(WorkspaceFacade.layered(workspace).data().revision(), files);
        gaps.require();
        return with(
                checked, without(checked.unchecked(), files.unchecked()), without(checked.warnings(), gaps.warnings()));
    }

    private static Checked with(Checked checked, List<String> unchecked, List<Problem> warnings) {
        return new CheckResult(checked.nodes(), checked.modules(), unchecked, checked.problems(), warnings);
    }

    private static <T> List<T> without(List<T> all, List<T> dropped) {
        return all.stream().filter(one -> !dropped.contains(one)).toList();
    }
}
