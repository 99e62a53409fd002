package dev.suil.internal.types.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.resource.Bytes;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finds changed files of an application in real shells. */
final class ComposeInputsOnNodeTest {

    private static final String APP = "it's `my` app/";

    private static final String FILE = """
            services:
              web: {build: ., volumes: ["./data:/data"]}
              db: {image: db, env_file: ../db.env}
            """;

    @TempDir
    Path folder;

    private ComposeInputs.Key key;

    @BeforeEach
    void createFiles() throws IOException {
        ComposeProject project = new ComposeProject("shop", folder.resolve(APP).toString(), "");
        key = new ComposeEdits("shop", ComposeFile.of(project, Bytes.of(FILE)).parts())
                .fact()
                .key();
        for (String file : List.of("db.env", APP + "Dockerfile", APP + "src/run", "shop/applied/sums")) {
            write(file, "one");
        }
        write(APP + ".dockerignore", "/logs/\n*.md\n");
    }

    @OnEveryNode
    void contentAndModeCountButDataDoesNot(LocalNode node) throws IOException {
        String inputs = "name=shop parts=" + Sh.quote(ComposePart.lines(key.parts())) + "\n"
                + Bundled.script(ComposeInputs.class, "compose-inputs.sh") + "suil_inputs\n";
        Files.write(folder.resolve("shop/applied/inputs"), run(node, inputs));
        for (String ignored : List.of("data/orders", "logs/today", ".git/HEAD")) {
            write(APP + ignored, "new");
        }
        write("db.env", "one");
        assertThat(changed(node)).isEmpty();

        Files.setPosixFilePermissions(folder.resolve(APP + "src/run"), PosixFilePermissions.fromString("rwx------"));
        assertThat(changed(node)).containsExactly("build web");

        Files.delete(folder.resolve("db.env"));
        assertThat(changed(node)).containsExactlyInAnyOrder("build web", "service db");
    }

    @OnEveryNode
    void withoutDigestsOnlyFilesNewerThanTheLastApplyCount(LocalNode node) throws IOException {
        Instant applied = Instant.now().plusSeconds(60);
        Files.setLastModifiedTime(folder.resolve("shop/applied/sums"), FileTime.from(applied));
        assertThat(changed(node)).isEmpty();

        for (String file : List.of("db.env", APP + "src/run")) {
            Files.setLastModifiedTime(folder.resolve(file), FileTime.from(applied.plusSeconds(60)));
        }
        assertThat(changed(node)).containsExactlyInAnyOrder("build web", "service db");
    }

    private Set<String> changed(LocalNode node) {
        String script = ComposeInputs.INSTANCE.script(List.of(key)).replace("/var/lib/suil/compose", folder.toString());
        return Objects.requireNonNull(ComposeInputs.INSTANCE
                        .parse(run(node, script), List.of(key))
                        .get(key))
                .changed();
    }

    private static byte[] run(LocalNode node, String script) {
        LocalNode.Output output = node.run(Operation.of("read", script));
        assertThat(output.status()).as(output.toString()).isZero();
        assertThat(output.err()).isEmpty();
        return output.out();
    }

    private void write(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, text);
    }

    @Test
    @Tag(Tier.VERIFY)
    void stateFolderFollowsTheEnvironment() throws IOException {
        List<String> names = List.of("moved");
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", ComposeControls.INSTANCE.script(names));
        shell.environment().put("SUIL_NODE_STATE", folder.toString());

        assertThat(ComposeControls.INSTANCE.parse(shell.start().getInputStream().readAllBytes(), names))
                .containsEntry("moved", new ComposeControls.Control(folder + "/compose/moved", ""));
    }
}
