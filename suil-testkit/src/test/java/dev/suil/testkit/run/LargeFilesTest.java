package dev.suil.testkit.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.resource.Bytes;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.internal.event.Events.NodeEnded;
import dev.suil.ssh.internal.event.Events.OperationStarted;
import dev.suil.ssh.internal.event.Events.ResourcePlanned;
import dev.suil.ssh.internal.event.Events.TransferProgressed;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies files that are sent as streams, over SSH. */
@Tag(Tier.VERIFY)
final class LargeFilesTest {

    private static final int SIZE = 2 << 20;

    @TempDir
    Path folder;

    private EmbeddedNode node;
    private Path source;
    private Path target;
    private final List<RunEvent> events = new ArrayList<>();
    private Consumer<RunEvent> watcher = event -> {};

    @BeforeEach
    void start() throws IOException {
        node = EmbeddedNode.start();
        target = Files.createDirectory(node.root().resolve("srv")).resolve("large");
        List<String> lines = new ArrayList<>(List.of("role: web", "deployment:"));
        node.deployment().forEach((key, value) -> lines.add("  " + key + ": '" + value + "'"));
        TestWorkspace.empty()
                .role("web", "modules: [site]")
                .node("web-01", lines.toArray(String[]::new))
                .knownOs("web-01", "debian", "12")
                .module("site", "module.yaml", "resources: [{file: " + target + ", source: large}]")
                .file("modules/site/files/large", random(1))
                .writeTo(folder.resolve("workspace"));
        source = folder.resolve("workspace/modules/site/files/large");
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    @Test
    void largeFileIsPlannedByItsDigestAndSentOnceWithProgress() {
        assertThat(apply().result()).isEqualTo(NodeResult.CHANGED);

        assertThat(target).hasSameBinaryContentAs(source);
        assertThat(of(ResourcePlanned.class).get(0).step().changes())
                .extracting(change -> change.diff().orElse(null))
                .contains("binary: nothing -> " + SIZE + " bytes, sha256:"
                        + Bytes.of(random(1)).sha256() + "\n");
        assertThat(of(TransferProgressed.class))
                .endsWith(new TransferProgressed("web-01", "site", "file " + target, "write " + target, SIZE, SIZE));
        assertThat(apply().result()).isEqualTo(NodeResult.UNCHANGED);
    }

    @Test
    void fileThatChangesWhileItIsSentLeavesTheOldFile() throws IOException {
        Files.writeString(target, "old");
        watcher = event -> {
            try {
                if (event instanceof OperationStarted) {
                    Files.write(source, random(2));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };

        NodeEnded ended = apply();

        assertThat(ended.result()).isEqualTo(NodeResult.FAILED);
        assertThat(ended.message()).contains("files/large: the file changed during this run");
        assertThat(target).hasContent("old");
        assertThat(target.resolveSibling(".").toFile().list()).containsExactly("large");
    }

    private static byte[] random(int seed) {
        byte[] bytes = new byte[SIZE];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private NodeEnded apply() {
        events.clear();
        SuilRun.of(
                        Suil.open(
                                folder.resolve("workspace"),
                                WorkspaceOptions.defaults().withCache(folder.resolve("cache"))),
                        Run.all(),
                        RunSettings.defaults())
                .apply(event -> {
                    events.add(event);
                    watcher.accept(event);
                });
        return of(NodeEnded.class).get(0);
    }

    private <T extends RunEvent> List<T> of(Class<T> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
