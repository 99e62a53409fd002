package dev.suil.internal.json;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.ResolvedPhase;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.lookup.Environments;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DirectoryJsonTest {

    private static final Origin HERE = new Origin("data/nodes/a.yaml", 1, 1);
    private static final Mapping EMPTY = new Mapping(Entries.empty(), HERE);

    @Test
    void completeDirectoryIsPrinted() throws IOException {
        Node node = node(
                "web-01.example.com",
                new OsFacts("debian", "12", "debian", null, "x86_64"),
                mapping("ssh_host", Scalar.text("192.0.2.10", HERE)),
                mapping("base", EMPTY, "nginx", mapping("port", new Scalar(Scalar.Type.INTEGER, "80", HERE))));
        Directory directory = new ResolvedRun(
                Run.role("web").limit("web-*").limit("label.dc=fra"),
                List.of(
                        new ResolvedPhase("first", 2, 0, List.of()),
                        new ResolvedPhase("main", 1, 0, List.of("web-01.example.com"))),
                List.of(node),
                List.of("web-01.example.com"),
                List.of(),
                List.of(),
                null);
        assertThat(text(out -> DirectoryJson.write(directory, false, out))).isEqualTo("""
                        {
                          "run": {
                            "role": "web",
                            "limit": [
                              "web-*",
                              "label.dc=fra"
                            ]
                          },
                          "phases": [
                            {
                              "name": "first",
                              "parallel": 2,
                              "nodes": []
                            },
                            {
                              "name": "main",
                              "parallel": 1,
                              "nodes": [
                                "web-01.example.com"
                              ]
                            }
                          ],
                          "nodes": [
                            {
                              "name": "web-01.example.com",
                              "role": "web",
                              "phase": "main",
                              "labels": {
                                "dc": "fra"
                              },
                              "os": {
                                "family": "debian",
                                "release": "12",
                                "distribution": "debian",
                                "arch": "x86_64"
                              },
                              "provisional": false,
                              "modules": [
                                "base",
                                "nginx"
                              ],
                              "required_by": {
                                "base": "nginx"
                              },
                              "deployment": {
                                "ssh_host": "192.0.2.10"
                              },
                              "config": {
                                "base": {},
                                "nginx": {
                                  "port": 80
                                }
                              }
                            }
                          ]
                        }
                        """);
    }

    @Test
    void unknownOsIsPrintedAsNullAndMarksTheNodeProvisional() throws IOException {
        assertThat(config(Run.node("a"), node("a", null, EMPTY, EMPTY)))
                .contains("\"os\": null,", "\"provisional\": true,", "\"node\": \"a\"");
    }

    @Test
    void fullRunPrintsItsScopeAndOverrides() throws IOException {
        assertThat(config(Run.all().scope(Run.Scope.WORKSPACE).set("a.b=1")).replaceAll("\\s", ""))
                .startsWith("{\"run\":{\"all\":true,\"scope\":\"workspace\",\"set\":[\"a.b=1\"]},");
    }

    @Test
    void nodesArePrintedByName() throws IOException {
        assertThat(text(out -> DirectoryJson.writeNames(new TreeMap<>(Map.of("a", "db", "b", "web")), List.of(), out))
                        .replaceAll("\\s", ""))
                .isEqualTo("{\"nodes\":[{\"name\":\"a\",\"role\":\"db\"},{\"name\":\"b\",\"role\":\"web\"}]}");
    }

    @Test
    void problemHasEveryFieldWithNullForMissingValues() throws IOException {
        Problem full = Problem.of(ProblemCode.MERGE_TYPE_MISMATCH, new Origin("data/a.yaml", 3, 5), "no")
                .withNode("n")
                .withPath(KeyPath.of("app", "a.b"))
                .withOther(new Origin("data/b.yaml", 7, 1))
                .withHint("do");
        Problem bare = Problem.of(ProblemCode.WORKSPACE_MISSING_FILE, Origin.file("data/c.yaml"), "gone");
        Problem placeless = Problem.of(ProblemCode.SELECTOR_NOTHING, null, "none");
        assertThat(text(out -> ProblemsJson.write(List.of(full, bare, placeless), out))
                        .replaceAll("\\s", ""))
                .isEqualTo(
                        "{\"problems\":["
                                + "{\"code\":\"merge.type-mismatch\",\"message\":\"no\",\"file\":\"data/a.yaml\",\"line\":3,"
                                + "\"column\":5,\"node\":\"n\",\"nodes\":0,\"path\":\"app.\\\"a.b\\\"\","
                                + "\"other\":{\"file\":\"data/b.yaml\",\"line\":7,\"column\":1},\"hint\":\"do\"},"
                                + "{\"code\":\"workspace.missing-file\",\"message\":\"gone\",\"file\":\"data/c.yaml\","
                                + "\"line\":null,\"column\":null,\"node\":null,\"nodes\":0,\"path\":null,\"other\":null,\"hint\":null},"
                                + "{\"code\":\"selector.nothing\",\"message\":\"none\",\"file\":null,"
                                + "\"line\":null,\"column\":null,\"node\":null,\"nodes\":0,\"path\":null,\"other\":null,\"hint\":null}]}");
    }

    private interface Writing {
        void to(OutputStream out) throws IOException;
    }

    private static String config(Run run, Node... nodes) throws IOException {
        return text(out -> DirectoryJson.write(
                new ResolvedRun(run, List.of(), List.of(nodes), List.of(), List.of(), List.of(), null), false, out));
    }

    private static String text(Writing writing) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writing.to(out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static Node node(String name, @Nullable OsFacts os, Mapping deployment, Mapping config) {
        return new ResolvedNode(
                name,
                "web",
                "main",
                Map.of("dc", "fra"),
                Optional.ofNullable(os),
                List.of(
                        new NodeModule("base", "nginx", Set.of(), "base"),
                        new NodeModule("nginx", null, Set.of(), "nginx")),
                deployment,
                config,
                config,
                List.of(),
                Environments.ANY,
                name,
                null);
    }

    private static Mapping mapping(Object... keysAndValues) {
        ArrayEntries.Builder<Value> entries = new ArrayEntries.Builder<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            entries.add((String) keysAndValues[i], HERE, (Value) keysAndValues[i + 1]);
        }
        return new Mapping(entries.build(), HERE);
    }
}
