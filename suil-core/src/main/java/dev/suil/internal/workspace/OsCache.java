package dev.suil.internal.workspace;

import dev.suil.OsFacts;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code facts/<node>/suil.yaml}, the last known facts about a node's OS. Values can be missing; each is checked.
 */
public final class OsCache {

    /** The folder that contains one folder for each node. */
    public static final String FOLDER = "facts";

    /** The OS that suil assumes for a node that it has never read. */
    public static final OsFacts ASSUMED = new OsFacts("debian", "12", "debian", "bookworm", "x86_64");

    private OsCache() {}

    /** The path of a node's cache in the workspace. */
    public static String file(String node) {
        return FOLDER + "/" + node + "/suil.yaml";
    }

    /** The cached facts of {@code node}; null if there are none that can be used. */
    public static @Nullable OsFacts read(WorkspaceFiles files, String node, Problems problems) {
        ReadFile read = files.facts(file(node));
        if (read == null) {
            return null;
        }
        read.problems().forEach(problem -> problems.add(problem.withNode(node)));
        if (!(read.root() instanceof Mapping mapping)) {
            return null;
        }
        Entries<Value> entries = mapping.entries();
        @Nullable Problem newer = newerFormat(entries, node);
        if (newer != null) {
            problems.add(newer);
            return null;
        }
        String family = value(entries, "family", node, problems);
        String release = value(entries, "release", node, problems);
        String distribution = value(entries, "distribution", node, problems);
        String codename = value(entries, "codename", node, problems);
        String arch = value(entries, "arch", node, problems);
        return family == null || release == null ? null : new OsFacts(family, release, distribution, codename, arch);
    }

    /** A warning if a source of the program has another OS for the node than the one that suil has read from its host. */
    public static Optional<Problem> overridden(WorkspaceFiles files, String node, OsFacts used) {
        ReadFile read = files.factsOfSource(file(node));
        if (read == null || !(read.root() instanceof Mapping mapping)) {
            return Optional.empty();
        }
        String family = value(mapping.entries(), "family", node, new Problems());
        String release = value(mapping.entries(), "release", node, new Problems());
        return family == null
                        || family.equals(used.family())
                                && (used.release().equals(release)
                                        || used.major().equals(release))
                ? Optional.empty()
                : Optional.of(Problem.of(
                                ProblemCode.WORKSPACE_UNUSED_FILE,
                                mapping.origin(),
                                Messages.text("OsCache.overridden", family, release, used.family(), used.release()))
                        .withNode(node)
                        .withOther(Origin.file(file(node)))
                        .withHint(Messages.text("OsCache.overriddenHint")));
    }

    /** The problem if the node's facts have a newer format; otherwise null. This file states it for all of them. */
    public static @Nullable Problem newerFormat(Entries<Value> entries, String node) {
        if (!(entries.get("format") instanceof Scalar number)) {
            return null;
        }
        @Nullable String version = entries.get("suil") instanceof Scalar scalar ? scalar.text() : null;
        try {
            StoredFormat format = new StoredFormat(Long.parseLong(number.text()), version);
            return format.isNewer() ? format.refusal(file(node)).withNode(node) : null;
        } catch (NumberFormatException e) {
            return null; // another program wrote the file, and uses this key for something else
        }
    }

    private static @Nullable String value(Entries<Value> entries, String key, String node, Problems problems) {
        if (!(entries.get(key) instanceof Scalar scalar) || scalar.isNull()) {
            return null;
        }
        if (!Names.isOsValue(scalar.text())) {
            problems.add(Problem.of(
                            ProblemCode.OS_BAD_VALUE,
                            scalar.origin(),
                            Messages.text("OsCache.invalidValue", scalar.text(), key))
                    .withNode(node)
                    .withPath(KeyPath.of(key))
                    .withHint(Messages.text("OsCache.invalidValueHint")));
            return null;
        }
        return scalar.text();
    }
}
