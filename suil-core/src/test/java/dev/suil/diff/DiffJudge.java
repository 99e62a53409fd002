package dev.suil.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.module.ModuleFacts;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.types.contract.RunHandlers;
import dev.suil.internal.types.packages.PackageResource;
import dev.suil.resource.NodeContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Judges a diff. It declares each node by itself as a run does, with its true facts and newly loaded modules. */
final class DiffJudge {
    static final List<String> NODES = List.of("a", "b", "c");

    private final Path scratch;
    private int copies;

    DiffJudge(Path scratch) {
        this.scratch = scratch;
    }

    private static Map<String, Object> host(String node) {
        long n = NODES.contains(node) ? NODES.indexOf(node) : number(node);
        return new TreeMap<>(Map.of(
                "hostname",
                node,
                "cpus",
                2 + 2 * n,
                "memory",
                1024 * (n + 1),
                "init",
                "systemd",
                "addresses",
                n < 3
                        ? List.of("10.0.0.1", "10.0.0.2", "::1").subList(0, (int) n + 1)
                        : List.of("10.0.1." + n, "10.0.2." + n, "fd00::" + n),
                "ipv4",
                Map.of("address", "10.0.1." + n)));
    }

    /** A node that is renamed from web-02 to web-02b keeps its host. */
    private static int number(String node) {
        return 10 + Math.floorMod(node.replaceFirst("b$", "").hashCode(), 89);
    }

    /** The files of a text in which each starts with a line "== PATH". */
    static Map<String, String> files(String text) {
        Map<String, String> files = new LinkedHashMap<>();
        Stream.of(text.split("(?m)^== "))
                .skip(1)
                .map(file -> file.split("\n", 2))
                .forEach(file -> files.put(file[0], file[1]));
        return files;
    }

    private static Map<String, Object> facts(String node) {
        return Map.of(
                "key",
                "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIIM1dvSHgkcj7SVEXMZJ+rMFKVBfRwf85dY9hPE2vM" + number(node),
                "kind",
                node.equals("b") ? "rare" : "usual",
                "names",
                node.equals("a") ? List.of() : List.of("x", node));
    }

    OpenWorkspace open(Map<String, String> files, boolean saved) throws IOException {
        return open(files, node -> saved);
    }

    /** A workspace gets {@link #NODES} unless it has a node web-01. */
    OpenWorkspace open(Map<String, String> files, Predicate<String> saved) throws IOException {
        Map<String, String> all = new HashMap<>(files);
        all.putIfAbsent("data/common.yaml", "");
        List<String> nodes = !all.containsKey("data/nodes/web-01.yaml")
                ? NODES
                : all.keySet().stream()
                        .filter(path -> path.startsWith("data/nodes/"))
                        .map(path -> path.replaceAll(".*/|\\.yaml", ""))
                        .toList();
        for (String node : nodes) {
            all.putIfAbsent("data/nodes/" + node + ".yaml", "role: web");
            all.put(
                    "facts/" + node + "/suil.yaml",
                    "{family: debian, release: '12', distribution: debian, codename: bookworm}");
            if (saved.test(node)) {
                all.put("facts/" + node + "/host.yaml", RecordJson.line(host(node)));
                all.put(
                        "facts/" + node + "/facts.yaml",
                        RecordJson.line(Map.of("m", facts(node), "backup-client", facts(node))));
            }
        }
        Path root = scratch.resolve("w" + copies++);
        for (Map.Entry<String, String> file : all.entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.writeString(root.resolve(file.getKey()), file.getValue() + "\n");
        }
        return Suil.open(root, WorkspaceOptions.defaults().withCache(scratch.resolve("cache")));
    }

    /** Checks the law for the nodes of {@code run}, and returns the diff. */
    WorkspaceDiff check(Map<String, String> old, Map<String, String> now, boolean saved, Run run) throws IOException {
        return check(old, now, node -> saved, run);
    }

    /** @param saved the nodes whose facts the diff has */
    WorkspaceDiff check(Map<String, String> old, Map<String, String> now, Predicate<String> saved, Run run)
            throws IOException {
        OpenWorkspace trueBefore = open(old, true);
        OpenWorkspace trueAfter = open(now, true);
        OpenWorkspace before = open(old, saved);
        OpenWorkspace after = open(now, saved);
        WorkspaceDiff diff = WorkspaceDiff.of(before, after, run, null);
        assertThat(diff.problems()).isEmpty();
        // One edit of DiffTruthTest changes a key that nothing reads.
        assertThat(diff.warnings()).allMatch(warning -> warning.message().contains("does not read the key 'unread'"));
        for (Node one : trueAfter.resolve(run).nodes()) {
            String node = one.name();
            Map<List<String>, List<Object>> was =
                    WorkspaceFacade.layered(trueBefore).nodeNames().contains(node)
                            ? declared(trueBefore, node)
                            : Map.of();
            Map<List<String>, List<Object>> is = declared(trueAfter, node);
            List<List<String>> real = Stream.concat(was.keySet().stream(), is.keySet().stream())
                    .filter(subject -> !Objects.equals(was.get(subject), is.get(subject)))
                    .toList();
            List<Difference> rows = diff.differences().stream()
                    .filter(row -> row.nodes().contains(node) && !row.module().isEmpty())
                    .toList();
            assertThat(real.stream().filter(subject -> rows.stream().noneMatch(row -> covers(row, subject))))
                    .as("missing for %s", node)
                    .isEmpty();
            assertThat(rows.stream()
                            .filter(row ->
                                    row.doubt().isEmpty() && !real.contains(List.of(row.module(), row.subject()))))
                    .as("not true for %s", node)
                    .isEmpty();
            if (saved.test(node)) {
                assertThat(rows.stream().map(DiffJudge::content))
                        .containsExactlyInAnyOrderElementsOf(
                                WorkspaceDiff.of(before, after, Run.node(node), null).differences().stream()
                                        .filter(row -> !row.module().isEmpty())
                                        .map(DiffJudge::content)
                                        .toList());
            }
        }
        for (Difference row : diff.differences()) {
            assertThat((List<?>) row.toJava().get("causes"))
                    .map(cause -> (Map<?, ?>) cause)
                    .map(cause -> new Origin((String) cause.get("file"), (Integer) cause.get("line"), 0))
                    .as("causes of %s", row)
                    .isNotEmpty()
                    .allMatch(cause -> !text(old, cause).equals(text(now, cause)));
        }
        return diff;
    }

    private static List<Object> content(Difference row) {
        return List.of(row.subject(), row.details());
    }

    /** Edits keep the numbers of the other lines. */
    private static String text(Map<String, String> files, Origin cause) {
        String text = files.getOrDefault(cause.file(), "");
        return cause.line() == 0
                ? text
                : text.lines().skip(cause.line() - 1L).findFirst().orElse("");
    }

    private static boolean covers(Difference row, List<String> subject) {
        int unknown = row.subject().indexOf('<');
        return row.module().equals(subject.get(0))
                && (row.subject().equals(subject.get(1))
                        || (row.doubt().isPresent()
                                && (row.subject().startsWith("module ")
                                        || (unknown > 0
                                                && subject.get(1)
                                                        .startsWith(
                                                                row.subject().substring(0, unknown))))));
    }

    /** The resources themselves, not their fields, by module and subject. */
    private static Map<List<String>, List<Object>> declared(OpenWorkspace workspace, String name) {
        Node node = workspace.resolve(Run.node(name)).nodes().get(0);
        NodeContext context =
                new NodeContext(name, node.role(), node.os().orElse(null), host(name)).labelled(node.labels());
        Map<List<String>, List<Object>> all = new HashMap<>();
        new ModuleLoader(WorkspaceFacade.layered(workspace))
                .load(node.moduleNames(), true)
                .modules()
                .forEach((module, code) -> {
                    Declarations declared = ModuleFacts.of(code)
                            .assuming(facts(name))
                            .declare(
                                    node.config(module).orElse(new Mapping(Entries.empty(), Origin.file(""))),
                                    Secret::digest,
                                    context,
                                    false);
                    for (DeclaredResource one : declared.resources()) {
                        List<String> subjects = one.resource() instanceof PackageResource packages
                                ? packages.names().stream()
                                        .map(each -> "package " + each)
                                        .toList()
                                : one.resource() instanceof RunHandlers
                                        ? List.of()
                                        : List.of(one.resource().id().toString());
                        subjects.forEach(
                                subject -> all.computeIfAbsent(List.of(module, subject), any -> new ArrayList<>())
                                        .add(List.of(one.resource(), one.notifies(), one.optional())));
                    }
                    declared.handlers()
                            .forEach((handler, operation) -> all.put(
                                    List.of(module, "handler " + handler),
                                    Arrays.asList(
                                            operation.script(),
                                            operation.user(),
                                            declared.rollsBack().get(handler))));
                });
        return all;
    }
}
