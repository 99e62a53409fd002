package dev.suil.internal.resolve;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.resolve.merge.References;
import dev.suil.internal.resolve.phase.Phases;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.ReadyModules;
import dev.suil.internal.workspace.phase.PhaseDefinition;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The top-level data keys that are used by a lookup, a reference, a phase or an export. */
public final class UsedKeys {

    private static final String DEPLOYMENT = "deployment";

    private final Set<String> names = new TreeSet<>(Set.of(DEPLOYMENT, RoleDefaults.PLAYS));
    private final Set<KeyPath> paths = new HashSet<>();
    private final Set<List<String>> referred = new HashSet<>();
    private final Set<List<String>> labels = new HashSet<>();
    private final String exports;
    private final Set<String> shared = new HashSet<>();
    private final Set<KeyPath> facts = new HashSet<>();

    /** @param layers the layers to search for lookups and references */
    public UsedKeys(CommonFile common, Collection<Layer> layers) {
        for (Layer layer : layers) {
            if (RoleDefaults.isFile(layer.file())) {
                add("", KeyPath.of(RoleDefaults.VARS));
            }
            for (int i = 0; i < layer.data().size(); i++) {
                addLookedUp(layer.data().key(i), layer.data().value(i));
            }
        }
        for (PhaseDefinition phase : common.phases()) {
            names.addAll(Phases.names(phase));
        }
        exports = String.join(
                "\n",
                common.exports().values().stream()
                        .map(export -> export instanceof Scalar jq ? jq.text() : "")
                        .toList());
    }

    public boolean has(String key) {
        return names.contains(key)
                || Pattern.compile("(?<![\\w-])" + Pattern.quote(key) + "(?![\\w-])")
                        .matcher(exports)
                        .find();
    }

    /**
     * Whether the key is in a module that is not part of the workspace. Such a module may have data for other modules,
     * which only some workspaces use.
     */
    public static boolean isForOthers(Origin key) {
        return key.file().startsWith("/") || key.file().startsWith(ReadyModules.PLACE);
    }

    /** Whether a lookup or a reference reads {@code path}, a part of it, or a value that contains it. */
    boolean reads(KeyPath path) {
        KeyPath keys = withoutPositions(path);
        return paths.stream()
                .map(UsedKeys::withoutPositions)
                .anyMatch(read -> read.isPrefixOf(keys) || keys.isPrefixOf(read));
    }

    /** Whether a lookup or a reference has the key at {@code path} in its own path. */
    boolean names(KeyPath path) {
        return paths.stream().map(UsedKeys::withoutPositions).anyMatch(withoutPositions(path)::isPrefixOf);
    }

    /** The paths that references read. */
    public Set<List<String>> referred() {
        return referred;
    }

    /** Whether a lookup selects nodes by this value of a label. */
    public boolean selects(String label, String value) {
        return labels.contains(List.of(label, value));
    }

    private static KeyPath withoutPositions(KeyPath path) {
        List<String> keys = path.segments();
        return new KeyPath(keys.stream().filter(key -> !key.matches("\\d+")).toList());
    }

    /** Whether a lookup or a reference below another top-level key reads {@code key}. */
    public boolean isShared(String key) {
        return shared.contains(key);
    }

    /** Whether a lookup reads a fact. */
    boolean readsFacts() {
        return !facts.isEmpty();
    }

    /** Whether a lookup reads this fact of a module, or a part of it. */
    public boolean readsFact(String module, String name) {
        return facts.stream().anyMatch(KeyPath.of(module, name)::isPrefixOf);
    }

    private void add(String reader, KeyPath path) {
        String key = path.segments().get(0);
        names.add(key);
        paths.add(path);
        if (!key.equals(reader)) {
            shared.add(key);
        }
    }

    /** A ready module that asks whether its node has another module has no use for the data of that one. */
    private static boolean asksForModule(String reader, LookupMarker marker) {
        return marker.optional()
                && marker.self() == LookupMarker.Self.ONLY
                && isForOthers(marker.origin())
                && !marker.field().segments().get(0).equals(reader);
    }

    /** @param reader the top-level key above {@code value} */
    private void addLookedUp(String reader, Written value) {
        if (value instanceof Value) {
            return;
        }
        Contents.leaves(value).forEach(leaf -> {
            if (leaf instanceof LookupMarker marker) {
                marker.labels().forEach((label, selected) -> labels.add(List.of(label, selected)));
                if (marker.fact()) {
                    facts.add(marker.field());
                } else if (asksForModule(reader, marker)) {
                    paths.add(marker.field());
                } else {
                    add(reader, marker.field());
                }
            } else if (leaf instanceof Reference reference) {
                for (KeyPath path : reference.paths()) {
                    add(reader, path);
                    if (!References.isOfNode(path)) {
                        referred.add(path.segments());
                    }
                }
            }
        });
    }
}
