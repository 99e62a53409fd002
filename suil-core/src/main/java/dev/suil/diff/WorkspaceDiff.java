package dev.suil.diff;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.internal.check.diff.DiffJson;
import dev.suil.internal.check.diff.DifferenceList;
import dev.suil.internal.check.diff.FleetComparison;
import dev.suil.internal.check.diff.UnseenInput;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * How the declarations of two workspaces differ. It says nothing about the hosts, which may differ from both.
 *
 * @param compared how many nodes either workspace has in the run
 * @param differences risks and removals first, then what most nodes share
 * @param problems the errors in the new workspace. What they concern is not compared
 * @param warnings what could not be read in the old workspace, so that what it concerns may change; and misspelt names
 *     of labels in the new one
 */
public record WorkspaceDiff(
        int compared, List<Difference> differences, List<Problem> problems, List<Problem> warnings) {

    public WorkspaceDiff {
        differences = differences instanceof DifferenceList ? differences : List.copyOf(differences);
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
    }

    /** Compares all nodes. */
    public static WorkspaceDiff of(OpenWorkspace before, OpenWorkspace after) {
        return of(before, after, Run.all(), null);
    }

    /**
     * Compares the nodes of a run, both with the facts that {@code after} has saved. This runs the code of modules in Java.
     *
     * @param os the OS of the nodes that have no saved one; null to assume Debian 12. What depends on that only may change
     * @throws SuilException if the run selects no node in either workspace
     */
    public static WorkspaceDiff of(OpenWorkspace before, OpenWorkspace after, Run run, @Nullable OsFacts os) {
        return FleetComparison.of(
                WorkspaceFacade.layered(before), WorkspaceFacade.layered(after), run, os, UnseenInput.NONE);
    }

    /** The nodes with a difference, sorted. */
    public SortedSet<String> nodes() {
        SortedSet<String> nodes = new TreeSet<>();
        differences.forEach(difference -> nodes.addAll(difference.nodes()));
        return nodes;
    }

    /** Writes the document of {@code suil diff --json}, and flushes {@code out}, which stays open. */
    public void write(OutputStream out) throws IOException {
        JsonOutput.document(out, json -> {
            json.writeStartObject();
            DiffJson.fields(this, json);
            json.writeEndObject();
        });
    }

    @JsonValue
    Map<String, @Nullable Object> json() {
        return JsonTrees.object(json -> DiffJson.fields(this, json));
    }
}
