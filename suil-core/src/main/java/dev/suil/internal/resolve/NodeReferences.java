package dev.suil.internal.resolve;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Written;
import dev.suil.internal.resolve.merge.Merged;
import dev.suil.internal.resolve.merge.References;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the references of a node, and decides what a broken one means. In the node's modules and its
 * {@code deployment} it is an error. In other data it is a warning, until a lookup reads it.
 */
final class NodeReferences {

    private static final String DEPLOYMENT = "deployment";

    private NodeReferences() {}

    /**
     * The data of a node without references.
     *
     * @param elsewhere the problems in data that the node itself does not use
     * @param untilOs the problems that may go away when the node's OS is known
     */
    record Resolved(Merged merged, List<Problem> elsewhere, Set<Problem> untilOs) {
        Resolved(Merged merged) {
            this(merged, List.of(), Set.of());
        }
    }

    static Resolved resolve(Merged merged, NodeFiles node, WorkspaceData data) {
        References references = new References(
                merged.data(),
                node.name(),
                node.role(),
                node.labels(),
                data.nodeLayers().nearKeys());
        Entries<Written> resolved = references.resolve();
        if (resolved == null) {
            return new Resolved(merged);
        } else if (references.broken().isEmpty()
                // The missing values may be in the file that cannot be read.
                || merged.problems().stream().anyMatch(problem -> problem.path() == null)) {
            return new Resolved(merged.with(resolved, List.of(), List.of()));
        }
        List<Problem> errors = new ArrayList<>();
        List<Problem> warnings = new ArrayList<>();
        List<Problem> elsewhere = new ArrayList<>();
        Set<Problem> untilOs = new HashSet<>();
        for (References.Broken broken : references.broken()) {
            boolean waits = node.os() == null && mayComeWithOs(broken.missing(), node, data);
            Problem problem =
                    waits ? broken.problem().withHint(Messages.text("NodeReferences.unknownOsHint")) : broken.problem();
            String key = Objects.requireNonNull(problem.path()).segments().get(0);
            if (key.equals(DEPLOYMENT) || has(node, key)) {
                errors.add(problem);
            } else {
                elsewhere.add(problem);
                if (!waits && !UsedKeys.isForOthers(Objects.requireNonNull(problem.place()))) {
                    warnings.add(problem);
                }
            }
            // The OS is read over the connection, so the connection cannot wait for it.
            if (waits && !key.equals(DEPLOYMENT)) {
                untilOs.add(problem);
            }
        }
        return new Resolved(merged.with(resolved, errors, warnings), elsewhere, untilOs);
    }

    private static boolean has(NodeFiles node, String module) {
        return node.modules().stream().anyMatch(one -> one.name().equals(module));
    }

    /** Whether an OS layer has the value, or it belongs to a module that is only required on some systems. */
    private static boolean mayComeWithOs(@Nullable KeyPath missing, NodeFiles node, WorkspaceData data) {
        if (missing == null) {
            return false;
        }
        String key = missing.segments().get(0);
        return data.osLayers().have(missing)
                || (!has(node, key)
                        && node.modules().stream()
                                .map(module -> data.layers().requires(module.code()))
                                .anyMatch(
                                        requires -> requires.value().anywhere().containsKey(key)));
    }
}
