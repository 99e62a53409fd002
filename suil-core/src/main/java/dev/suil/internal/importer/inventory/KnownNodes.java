package dev.suil.internal.importer.inventory;

import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.importer.playbook.ImportedHost;
import dev.suil.internal.importer.playbook.PlaybookDraft;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.data.BareWords;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The nodes and modules that a workspace has at one moment, with their data as it is written. */
public final class KnownNodes {

    /** @param layers the paths at which it looks for a layer */
    record Known(String role, List<String> modules, Entries<Written> data, List<String> layers) {

        @Nullable
        Written get(KeyPath path) {
            return Contents.entriesOrNone(data.get(path.segments().get(0)))
                    .get(path.segments().get(1));
        }

        /** The modules of each of its plays. */
        Map<String, List<String>> plays() {
            Map<String, List<String>> plays = new LinkedHashMap<>();
            Entries<? extends Written> written = Contents.entriesOrNone(data.get(RoleDefaults.PLAYS));
            for (int i = 0; i < written.size(); i++) {
                plays.put(
                        written.key(i),
                        Contents.leaves(written.value(i)).map(Written::toString).toList());
            }
            return plays;
        }
    }

    private final Path workspace;
    private final @Nullable WorkspaceData data;
    private final @Nullable Set<String> folders;
    private final Lazy<Map<String, Known>> nodes = new Lazy<>(this::read);

    /** @param data null for a folder that is no workspace yet */
    public KnownNodes(Path workspace, @Nullable WorkspaceData data) {
        this.workspace = workspace;
        this.data = data;
        this.folders = data == null ? null : Set.copyOf(data.layers().files().names("modules"));
    }

    private Map<String, Known> read() {
        Map<String, Known> all = new LinkedHashMap<>();
        if (data != null) {
            for (String name : data.nodeNames()) {
                LoadedNode node = data.load(name, Map.of());
                // A module is missing if its folder was deleted for a new draft.
                if (node.problems().stream().noneMatch(problem -> problem.code() == ProblemCode.MODULE_UNKNOWN)) {
                    SuilException.throwIfAny(node.problems());
                }
                all.put(
                        name,
                        new Known(
                                node.role(),
                                node.modules().stream().map(NodeModule::name).toList(),
                                data.nodeLayers().merge(node.files(), List.of()).data(),
                                data.nodeLayers().explain(node.files(), List.of()).stream()
                                        .map(layer ->
                                                YamlFiles.asYaml(layer.lookup().file()))
                                        .toList()));
            }
        }
        return all;
    }

    /** @throws SuilException if a node cannot be read */
    Map<String, Known> nodes() {
        return nodes.get();
    }

    WorkspaceData data() {
        return Objects.requireNonNull(data);
    }

    boolean hasAny(Collection<String> names) {
        return names.stream().anyMatch(nodes()::containsKey);
    }

    /** A new folder would take the place of a ready module or a Git module of that name. */
    public boolean has(String module) {
        return (folders == null
                        ? Files.exists(workspace.resolve("modules").resolve(module), LinkOption.NOFOLLOW_LINKS)
                        : folders.contains(module))
                || (data != null
                        && data.modules().isFromElsewhere(module)
                        && nodes().values().stream()
                                .anyMatch(node -> node.modules().contains(module)));
    }

    boolean hasDefaults(String module) {
        return has(module) && YamlFiles.exists(workspace, "modules/" + module + "/" + RoleDefaults.FILE);
    }

    /** Whether an import has written the module, in this release or an earlier one. */
    boolean isDraft(String module) {
        return hasDefaults(module) || text(module, "data/main.yaml").contains("!REF \"{vars}\"");
    }

    /** A file of a module; empty if there is none. */
    String text(String module, String file) {
        try {
            return TextFiles.read(workspace.resolve(YamlFiles.stored(workspace, "modules/" + module + "/" + file)));
        } catch (IOException e) {
            return "";
        }
    }

    /** Whether two values are equal. Secrets count as equal, because each encryption gives other bytes. */
    static boolean isSame(@Nullable Written one, @Nullable Written other) {
        if (one == null || other == null) {
            return one == null && other == null;
        }
        Entries<? extends Written> left = Contents.entries(one);
        Entries<? extends Written> right = Contents.entries(other);
        if (left != null && right != null) {
            return left.size() == right.size()
                    && left.keys().stream().allMatch(key -> isSame(left.get(key), right.get(key)));
        } else if (Contents.isList(one) && Contents.isList(other)) {
            List<? extends Written> items = Contents.items(other);
            return Contents.items(one).size() == items.size()
                    && IntStream.range(0, items.size())
                            .allMatch(i -> isSame(Contents.items(one).get(i), items.get(i)));
        } else if (one instanceof Scalar first && other instanceof Scalar second) {
            Boolean truth = BareWords.truth(first);
            return first.equals(second)
                    || first.text().equals(second.text())
                    || (truth != null
                            && second.equals(new Scalar(Scalar.Type.BOOLEAN, truth.toString(), first.origin())));
        }
        return (one instanceof Secret && other instanceof Secret) || one.equals(other);
    }

    /** @param names the name of each host's node */
    PlaybookDraft.Workspace forHosts(List<ImportedHost> hosts, Map<String, String> names) {
        Map<String, ImportedHost> byName = hosts.stream().collect(Collectors.toMap(ImportedHost::name, host -> host));
        return new PlaybookDraft.Workspace() {
            @Override
            public boolean has(String module) {
                return KnownNodes.this.has(module);
            }

            @Override
            public boolean hasDefaults(String module) {
                return KnownNodes.this.hasDefaults(module);
            }

            @Override
            public boolean says(String module, String text) {
                return text(module, "module.yaml").contains(text);
            }

            @Override
            public Map<String, List<String>> plays(String host) {
                return Optional.ofNullable(nodes().get(names.get(host)))
                        .map(Known::plays)
                        .orElse(Map.of());
            }

            /**
             * Nothing is added to {@code vars} for a play, because the modules that are there would see it. A value that an
             * earlier import has put there for this play stands for it, also after an edit.
             */
            @Override
            public boolean allows(String host, String play, String name, Value value) {
                Known node = nodes().get(names.get(host));
                Written own = node == null ? null : node.get(KeyPath.of(RoleDefaults.VARS, name));
                if (node == null || own == null) {
                    return node == null;
                }
                Value ofInventory =
                        Objects.requireNonNull(byName.get(host)).variables().get(name);
                List<String> modules = node.plays().get(play);
                return (ofInventory == null ? isSame(own, value) : value.equals(own))
                        || (modules != null
                                && !isSame(own, ofInventory)
                                // A parameter shows that the value in 'vars' is that of another play.
                                && modules.stream()
                                        .flatMap(module -> Stream.ofNullable(node.get(KeyPath.of(module, name))))
                                        .allMatch(seen -> seen.origin().equals(own.origin())));
            }
        };
    }
}
