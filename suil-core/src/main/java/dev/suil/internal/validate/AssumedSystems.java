package dev.suil.internal.validate;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleSupport;
import dev.suil.internal.module.ModuleValues;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.workspace.DataFiles;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.OsCache;
import dev.suil.internal.workspace.ReadyModules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the OS with which {@code validate} checks a node that was never read. That is Debian 12, unless the workspace
 * shows that the node is made for another system.
 */
final class AssumedSystems {

    private static final Pattern OF_MODULE = Pattern.compile(".*/data/os/([^/]+)/([^/]+)\\.ya?ml");

    private final LayeredWorkspace workspace;
    private final ModuleChecks modules;
    private final Map<String, OsFacts> chosen = new TreeMap<>();

    /** A node of NixOS, and one without a host, get no OS. */
    AssumedSystems(LayeredWorkspace workspace, Directory directory, ModuleChecks modules) {
        this.workspace = workspace;
        this.modules = modules;
        Map<List<String>, Optional<OsFacts>> byModules = new HashMap<>();
        for (Node node : directory.nodes()) {
            if (node.provisional() && DeploymentReader.hasHost(node)) {
                byModules
                        .computeIfAbsent(ModuleChecks.code(node), any -> supported(node))
                        .ifPresent(os -> chosen.put(node.name(), os));
            }
        }
    }

    /** By node. */
    Map<String, OsFacts> chosen() {
        return chosen;
    }

    private Optional<OsFacts> supported(Node node) {
        List<LoadedModule> own = modules.of(node);
        if (ModuleChecks.hasPreparedType(own)) {
            return Optional.empty();
        }
        Stream<OsFacts> named = own.stream()
                .filter(module -> !module.usedTypes().isEmpty())
                .flatMap(module -> module.supports().systems().stream())
                .map(name -> name.split("/", 2))
                .flatMap(name -> system(name[0], name.length > 1 ? name[1] : null).stream());
        return Stream.concat(Stream.of(OsCache.ASSUMED), named)
                .filter(os -> ModuleSupport.of(node, os, own).isComplete())
                .findFirst();
    }

    /**
     * Gives another OS to the nodes that fail, if they pass with one that the workspace names.
     *
     * @param passing checks the workspace with some systems, and returns its correct nodes and its problems
     * @return whether an OS has changed
     */
    boolean retry(Directory checked, Function<Map<String, OsFacts>, Directory> passing) {
        Map<String, OsFacts> before = Map.copyOf(chosen);
        Set<String> failing = new TreeSet<>(chosen.keySet());
        checked.nodes().forEach(node -> failing.remove(node.name()));
        for (OsFacts os : failing.isEmpty() ? List.<OsFacts>of() : named()) {
            Map<String, OsFacts> all = new TreeMap<>(chosen);
            all.replaceAll((node, old) -> os);
            Directory tried = failing.isEmpty() || all.equals(before) ? checked : passing.apply(all);
            if (tried.problems().isEmpty()) {
                chosen.putAll(all);
                break;
            }
            tried.nodes().stream().map(Node::name).filter(failing::remove).forEach(node -> chosen.put(node, os));
        }
        return !chosen.equals(before);
    }

    /** The systems of the nodes that were read, and those in the paths and conditions that the user has written. */
    private List<OsFacts> named() {
        DataFiles files = DataFiles.of(workspace.data().layers().files());
        Stream<OsFacts> saved = workspace.nodeNames().stream().flatMap(node -> workspace.savedOs(node).stream());
        Stream<OsFacts> ofLayers = workspace.data().common().hierarchy().patterns().stream()
                .filter(pattern -> pattern.placeholders().stream().anyMatch(LayerPattern.OS::contains))
                .flatMap(
                        pattern -> files.all().stream().flatMap(path -> Stream.ofNullable(files.values(pattern, path))))
                .flatMap(values -> system(values).stream());
        Stream<OsFacts> ofModules = workspace.osLayers().stream()
                .filter(layer -> layer.data().size() > 0
                        && !layer.data().keyOrigin(0).file().startsWith(ReadyModules.PLACE))
                .map(layer -> OF_MODULE.matcher(layer.file()))
                .filter(Matcher::matches)
                .flatMap(path -> system(path.group(1), path.group(2)).stream());
        Stream<OsFacts> ofConditions = modules.all().stream()
                .flatMap(module -> ModuleValues.of(module).uses().stream())
                .filter(use -> use.isOf(List.of("os", "family")) || use.isOf(List.of("os", "distribution")))
                .flatMap(use -> use.literals().stream())
                .flatMap(name -> system(name.toString(), null).stream());
        return Stream.of(saved, ofLayers, ofModules, ofConditions)
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    private static Optional<OsFacts> system(Map<String, String> values) {
        return system(
                        values.getOrDefault("distribution", values.getOrDefault("family", "debian")),
                        values.getOrDefault("release", values.get("major")))
                .filter(any -> values.values().stream().allMatch(Names::isName))
                .map(os -> new OsFacts(
                        os.family(),
                        os.release(),
                        os.distribution(),
                        values.getOrDefault("codename", os.codename()),
                        values.getOrDefault("arch", os.arch())));
    }

    /** @param release null for any */
    private static Optional<OsFacts> system(String name, @Nullable String release) {
        String any = switch (name) {
            case "debian" -> OsCache.ASSUMED.release();
            case "ubuntu" -> "24.04";
            default -> "9";
        };
        return OsFacts.named(name + "/" + Objects.requireNonNullElse(release, any));
    }
}
