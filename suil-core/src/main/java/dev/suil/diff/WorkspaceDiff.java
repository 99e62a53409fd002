package dev.suil.diff;

import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.internal.diff.FleetComparison;
import dev.suil.internal.diff.UnseenInput;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How the declarations of two workspaces differ. It says nothing about the hosts, which may differ from both. Only suil
 * implements this interface.
 */
public interface WorkspaceDiff {

    /** Compares all nodes. */
    static WorkspaceDiff of(OpenWorkspace before, OpenWorkspace after) {
        return of(before, after, Run.all(), null);
    }

    /**
     * Compares the nodes of a run, both with the facts that {@code after} has saved. This runs the code of modules in Java.
     *
     * @param os the OS of the nodes that have no saved one; null to assume Debian 12. What depends on that only may change
     * @throws SuilException if the run selects no node in either workspace
     */
    static WorkspaceDiff of(OpenWorkspace before, OpenWorkspace after, Run run, @Nullable OsFacts os) {
        return FleetComparison.of(
                WorkspaceFacade.layered(before), WorkspaceFacade.layered(after), run, os, UnseenInput.NONE);
    }

    /** How many nodes either workspace has in the run. */
    int compared();

    /** Risks and removals first, then what most nodes share. */
    List<Difference> differences();

    /** The nodes with a difference, sorted. */
    SortedSet<String> nodes();

    /** The errors in the new workspace. What they concern is not compared. */
    List<Problem> problems();

    /**
     * What could not be read in the old workspace, so that what it concerns may change; and the likely mistakes in the
     * edited lines of the new one.
     */
    List<Problem> warnings();

    /**
     * Returns a diff with only the differences that {@code keep} accepts. Its report has all their risks and access, and
     * all problems and warnings stay.
     */
    WorkspaceDiff filter(Predicate<? super Difference> keep);

    /** The document of {@code suil diff --json}, in plain maps and lists. Jackson writes this. */
    Map<String, @Nullable Object> toJava();

    /** Writes {@link #toJava} as JSON and flushes {@code out}, but does not close it. */
    void write(OutputStream out) throws IOException;
}
