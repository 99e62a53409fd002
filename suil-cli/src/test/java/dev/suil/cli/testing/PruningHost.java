package dev.suil.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A workspace with one node, whose host is a folder. {@code HOST} in a module stands for that folder. */
public abstract class PruningHost {

    @TempDir
    protected Path folder;

    protected Path host;
    protected EmbeddedNode node;

    @BeforeEach
    protected void host() throws IOException {
        host = Files.createDirectory(folder.resolve("host"));
        node = EmbeddedNode.builder().root(host).start();
        named("ours");
        write("data/nodes/a.yaml", "role: web");
        write("data/roles/web.yaml", "modules: [m]");
    }

    @AfterEach
    protected void stop() throws IOException {
        node.close();
    }

    /** @param name empty for none */
    protected void named(String name) throws IOException {
        Map<String, Object> deployment = new LinkedHashMap<>(node.deployment());
        deployment.put("workspace", name);
        deployment.put("confirm", false);
        write("data/common.yaml", "deployment: " + new ObjectMapper().writeValueAsString(deployment));
    }

    protected void resources(String... items) throws IOException {
        module("m", "resources: [" + String.join(", ", items) + "]");
    }

    protected void module(String name, String text) throws IOException {
        write("modules/" + name + "/module.yaml", text.replace("HOST", host.toString()));
    }

    protected Path workspace() {
        return folder.resolve("workspace");
    }

    protected void write(String name, String text) throws IOException {
        Path file = workspace().resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text + "\n");
    }

    protected String apply() {
        return suil(0, "apply --all --confirm");
    }

    protected String prune() {
        return suil(0, "apply --all --confirm --prune");
    }

    /** Returns the output with {@code HOST} for the folder, and without line breaks. */
    protected String suil(int exit, String arguments) {
        SuilCommand.Result result =
                SuilCommand.in(workspace(), folder).line("suil " + arguments.replace("HOST", host.toString()));
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all().replace(host.toString(), "HOST").replaceAll("\\s+", " ");
    }
}
