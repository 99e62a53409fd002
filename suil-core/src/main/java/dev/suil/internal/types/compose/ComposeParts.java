package dev.suil.internal.types.compose;

import static dev.suil.internal.types.compose.ComposeYaml.at;
import static dev.suil.internal.types.compose.ComposeYaml.canonical;
import static dev.suil.internal.types.compose.ComposeYaml.isTrue;
import static dev.suil.internal.types.compose.ComposeYaml.items;
import static dev.suil.internal.types.compose.ComposeYaml.keys;
import static dev.suil.internal.types.compose.ComposeYaml.oneOrMore;
import static dev.suil.internal.types.compose.ComposeYaml.shortOr;
import static dev.suil.internal.types.compose.ComposeYaml.text;

import dev.suil.data.Value;
import dev.suil.internal.types.contract.PathFacts;
import dev.suil.resource.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the {@link ComposePart parts} of a compose file. */
final class ComposeParts {

    private static final List<String> MOUNTED = List.of("configs", "secrets");

    private final Set<ComposePart> parts = new LinkedHashSet<>();
    private final ComposeProject project;
    private final @Nullable Value root;
    private final @Nullable Value services;

    private ComposeParts(ComposeProject project, @Nullable Value root) {
        this.project = project;
        this.root = root;
        this.services = at(root, "services");
    }

    static List<ComposePart> of(ComposeProject project, @Nullable Value root) {
        ComposeParts all = new ComposeParts(project, root);
        all.file("project", ComposePart.ALL, ".env");
        keys(all.services).forEach(all::service);
        all.networks();
        all.volumes();
        items(at(root, "include")).forEach(all::included);
        all.stopOrder();
        return List.copyOf(all.parts);
    }

    /** A {@code known} service is in this file. An {@code idle} one must have no container. */
    private void service(String name) {
        Value service = at(services, name);
        add("service", name, "known", "-");
        if ((text(service, "scale") + text(at(service, "deploy"), "replicas")).matches("0+")) {
            add("service", name, "idle", "count");
        } else if (!items(at(service, "profiles")).isEmpty()) {
            add("service", name, "idle", "profile");
        }
        List<Value> layers = withExtended(service);
        StringBuilder definitions = new StringBuilder();
        for (Value layer : layers) {
            oneOrMore(at(layer, "env_file")).forEach(file -> file("service", name, shortOr(file, "path")));
            for (String section : MOUNTED) {
                for (Value used : items(at(layer, section))) {
                    Value definition = at(at(root, section), shortOr(used, "source"));
                    definitions.append(canonical(definition));
                    file("service", name, text(definition, "file"));
                    if (at(definition, "environment") != null) {
                        file("service", name, ".env");
                    }
                }
            }
            String other = text(at(layer, "extends"), "file");
            if (!other.isEmpty()) {
                MOUNTED.forEach(section -> definitions.append(canonical(at(root, section))));
                file("service", name, other);
                file("build", name, other);
            }
        }
        definition("service", name, definitions.toString());
        build(name, layers);
    }

    /** The service, and those in this file that it extends. */
    private List<Value> withExtended(@Nullable Value service) {
        List<Value> layers = new ArrayList<>();
        for (Value layer = service;
                layer != null && layers.size() <= keys(services).size(); ) {
            layers.add(layer);
            Value base = at(layer, "extends");
            layer = at(base, "file") == null ? at(services, shortOr(base, "service")) : null;
        }
        return layers;
    }

    /** An image is built if a {@code recipe} exists, or is {@code -}. The folder's {@code skip} paths hold data. */
    private void build(String name, List<Value> layers) {
        List<Value> builds = all(layers, "build");
        boolean elsewhere = all(layers, "extends").stream().anyMatch(base -> at(base, "file") != null);
        if (builds.isEmpty() && !elsewhere) {
            return;
        }
        String image = first(layers, "image");
        definition(
                "build",
                name,
                image + builds.stream().map(ComposeYaml::canonical).toList());
        file("build", name, ".env");
        String written = builds.stream()
                .map(build -> shortOr(build, "context"))
                .filter(context -> !context.isEmpty())
                .findFirst()
                .orElse(elsewhere ? "" : ".");
        Optional<String> context = path(project.folder(), written);
        String dockerfile = first(builds, "dockerfile");
        List<String> recipes = (dockerfile.isEmpty() ? Stream.of("Dockerfile", "Containerfile") : Stream.of(dockerfile))
                .flatMap(file -> context.flatMap(folder -> path(folder, file)).stream())
                .toList();
        recipes.forEach(recipe -> add("build", name, "file", recipe));
        if (!first(layers, "pull_policy").equals("always")) {
            boolean sure = image.isEmpty()
                    || recipes.isEmpty()
                    || !first(builds, "dockerfile_inline").isEmpty();
            (sure ? List.of("-") : recipes).forEach(recipe -> add("build", name, "recipe", recipe));
        }
        context.ifPresent(folder -> context(name, folder));
    }

    /** What containers can write to changes all the time, so it does not count. */
    private void context(String name, String folder) {
        List<String> written = keys(services).stream()
                .flatMap(service -> items(at(at(services, service), "volumes")).stream())
                .filter(mount -> !isTrue(at(mount, "read_only")) && !text(mount).matches(".*:.*[:,]ro(,.*)?"))
                .map(mount -> text(mount).contains(":") ? text(mount).split(":", 2)[0] : text(mount, "source"))
                .filter(source -> source.startsWith(".") || source.startsWith("/"))
                .flatMap(source -> path(project.folder(), source).stream())
                .toList();
        if (written.stream().noneMatch(data -> (folder + "/").startsWith(data + "/"))) {
            add("build", name, "folder", folder);
            written.stream()
                    .filter(data -> data.startsWith(folder + "/"))
                    .forEach(data -> add("build", name, "skip", data.substring(folder.length() + 1)));
        }
    }

    /** A {@code used} network is one that the application creates. An {@code internal} one must be so afterwards. */
    private void networks() {
        Value networks = at(root, "networks");
        for (String key : keys(networks)) {
            Value network = at(networks, key);
            if (isExternal(network)) {
                continue;
            }
            String name = engineName(key, network);
            StringBuilder settings = new StringBuilder();
            keys(network).stream()
                    .filter(setting -> !setting.equals("name") && !setting.equals("external"))
                    .sorted()
                    .forEach(setting -> settings.append(setting).append(canonical(at(network, setting))));
            definition("network", name, settings.toString());
            if (!name.equals(ComposePart.ALL) && isJoined(key)) {
                add("network", name, "used", "-");
                if (isTrue(at(network, "internal"))) {
                    add("network", name, "internal", "-");
                }
            }
        }
    }

    private boolean isJoined(String network) {
        return keys(services).stream()
                .map(service -> at(at(services, service), "networks"))
                .anyMatch(joined -> joined == null
                        ? network.equals("default")
                        : keys(joined).contains(network)
                                || items(joined).stream()
                                        .anyMatch(one -> text(one).equals(network)));
    }

    private void volumes() {
        Value volumes = at(root, "volumes");
        for (String key : keys(volumes)) {
            Value volume = at(volumes, key);
            String name = engineName(key, volume);
            Value options = at(volume, "driver_opts");
            if (!isExternal(volume) && !name.equals(ComposePart.ALL)) {
                String driver = text(volume, "driver").replaceFirst("^local$", "");
                add("volume", name, "text", digest(driver + (keys(options).isEmpty() ? "" : canonical(options))));
            }
        }
    }

    /** Only the compose program reads such a file, so anything may have changed with it. */
    private void included(Value include) {
        add("project", ComposePart.ALL, "includes", "-");
        add("build", ComposePart.ALL, "text", digest(canonical(at(root, "include"))));
        add("build", ComposePart.ALL, "recipe", "-");
        for (Value file : oneOrMore(text(include).isEmpty() ? at(include, "path") : include)) {
            Stream.of("service", "build", "network").forEach(kind -> file(kind, ComposePart.ALL, text(file)));
        }
    }

    /** Each {@code stop} has the services that no remaining one depends on. */
    private void stopOrder() {
        Set<String> rest = new TreeSet<>(keys(services));
        while (true) {
            Set<String> needed = new TreeSet<>();
            for (String name : rest) {
                Value others = at(at(services, name), "depends_on");
                needed.addAll(keys(others));
                items(others).forEach(other -> needed.add(text(other)));
            }
            List<String> free =
                    rest.stream().filter(name -> !needed.contains(name)).toList();
            if (free.isEmpty()) {
                return;
            }
            add("project", ComposePart.ALL, "stop", String.join(" ", free));
            free.forEach(rest::remove);
        }
    }

    static boolean isExternal(@Nullable Value definition) {
        Value external = at(definition, "external");
        return isTrue(external) || !keys(external).isEmpty() || text(external).contains("$");
    }

    private String engineName(String key, @Nullable Value definition) {
        String name = text(definition, "name").isEmpty() ? project.name() + "_" + key : text(definition, "name");
        return ComposeFile.SERVICE.matcher(name).matches() ? name : ComposePart.ALL;
    }

    private void definition(String kind, String name, String text) {
        if (!text.isEmpty()) {
            add(kind, name, "text", digest(text));
        }
        if (text.contains("$")) {
            file(kind, name, ".env");
        }
    }

    private void file(String kind, String name, String written) {
        path(project.folder(), written).ifPresent(path -> add(kind, name, "file", path));
    }

    private void add(String kind, String name, String mark, String value) {
        parts.add(new ComposePart(kind, name, mark, value));
    }

    /** The absolute path; empty for a URL, and for a path that only the compose program can complete. */
    private static Optional<String> path(String folder, String written) {
        if (!written.matches("[^~$\\p{Cntrl}][^$\\p{Cntrl}]*") || written.matches("\\w+://.*|git@.*")) {
            return Optional.empty();
        }
        String path = PathFacts.resolved("/", written.startsWith("/") ? written : folder + "/" + written);
        return path.equals("/") ? Optional.empty() : Optional.of(path);
    }

    private static List<Value> all(List<Value> layers, String key) {
        return layers.stream()
                .flatMap(layer -> Stream.ofNullable(at(layer, key)))
                .toList();
    }

    private static String first(List<Value> layers, String key) {
        return all(layers, key).stream().findFirst().map(ComposeYaml::text).orElse("");
    }

    private static String digest(String text) {
        return Bytes.of(text).sha256();
    }
}
