import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.CancelledException;
import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.data.Value;
import dev.suil.export.Exports;
import dev.suil.json.DirectoryJson;
import dev.suil.json.ProblemsJson;
import dev.suil.json.PublicJson;
import dev.suil.module.Resources;
import dev.suil.phase.PhaseRule;
import dev.suil.resource.Resource;
import dev.suil.testkit.ModuleTest;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import dev.suil.workspace.LayerSource;
import dev.suil.workspace.OsFacts;
import java.io.*;
import java.nio.file.Path;
import java.util.*;

/** The Java examples and calls in the documents of 5ae3d9c5, with the names of the recorded workspace. */
public class DocumentedCalls {

    record Greeting(String text) {}

    public static void main(String[] arguments) throws IOException {
        print(Path.of(arguments[0]), Path.of(arguments[1]), System.out);
    }

    public static void print(Path workspace, Path cache, PrintStream out) throws IOException {
        Directory directory = Suil.resolve(workspace, Run.role("web").seeingWorkspace());
        OpenWorkspace opened = Suil.open(workspace);
        Directory all = opened.resolve(Run.all());
        Run narrow = Run.all().limit("w*").set("site.port=443").where(n -> n.get("site.port", int.class) < 1024);
        out.println(names(opened.resolve(narrow)));

        Run phased = Run.all()
                .phases(List.of(PhaseRule.of("canary", n -> n.role().equals("web")), PhaseRule.rest("main")));
        out.println(names(opened.resolve(phased)));
        List<PhaseRule> rules = List.of(PhaseRule.rest("wide").inParallel(2));
        opened.resolve(Run.all().phases(rules)).plan().keySet().forEach(phase -> out.println(phase.parallel()));

        Node node = directory.node("web").orElseThrow();
        int port = node.get("site.port", int.class);
        Optional<String> user = node.find("site.user", String.class);
        List<String> databases = node.list("site.databases", String.class);
        Greeting greeting = node.config("greeting", Greeting.class);
        Value value = node.get("site.port", Value.class);
        out.println(List.of(port, user, databases, greeting, value, value.origin(), node.os().family()));

        DirectoryJson.write(opened.resolve(Run.node("db")), out);
        JsonGenerator generator = new JsonFactory().createGenerator(out);
        PublicJson.write(node.get("site.password", Value.class), generator);
        generator.flush();
        out.println();
        out.println(Exports.evaluate(all, opened.exports()));
        try {
            opened.resolve(Run.node("missing"));
        } catch (SuilException e) {
            ByteArrayOutputStream json = new ByteArrayOutputStream();
            ProblemsJson.write(e.problems(), json);
            out.println(json.toString(UTF_8).contains("\"code\""));
        } catch (CancelledException e) {
            out.println("cancelled");
        }

        OsFacts os = new OsFacts("redhat", "9.4", "rocky", null, "x86_64");
        Directory known = opened.resolve(Run.all(), Map.of("db", os));
        Node probed = all.probed("db", os);
        out.println(List.of(known.node("db").orElseThrow().os().asMap(), probed.os().major(), os.asMap(), os.major()));
        out.println(opened.resolveProvisionally(Run.node("db")).nodes().get(0).provisional());

        LayerSource cmdb = new LayerSource() {
            public Set<String> names(String folder) throws IOException {
                return folder.equals("data/nodes") ? Set.of("extra.yaml") : Set.of();
            }

            public Optional<Text> read(String path) throws IOException {
                return Optional.of("{\"role\": \"db\"}")
                        .filter(json -> path.equals("data/nodes/extra.yaml"))
                        .map(json -> new Text("cmdb:" + path, json.getBytes(UTF_8)));
            }
        };
        out.println(Suil.open(workspace, cache, List.of(cmdb)).nodeNames());
        List<LayerSource> sources = List.of(cmdb);
        out.println(Suil.open(workspace, cache, sources).nodeNames());

        out.println(ModuleTest.of(workspace.resolve("modules/site")).check());
    }

    private static List<String> names(Directory directory) {
        return directory.nodes().stream().map(node -> node.phase() + "/" + node.name()).toList();
    }

    static void onlyCompiled(Resources resources, Resource own, TestWorkspace workspace, EmbeddedNode node) {
        resources.file("/srv/a").content(resources.template("a")).mode("0644").notifies("reload greeter");
        resources.packages("hello");
        resources.item("type", "name").set("field", new String(resources.moduleFile("name"), UTF_8));
        resources.add(own);
        resources.problem("path", "message" + resources.node().facts());
        ModuleTest.of(workspace, "hello").apply(node);
    }
}
