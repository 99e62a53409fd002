package dev.suil.cli.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends a file of several MiB to a real host, while something goes wrong. */
@Tag(Tier.SUBJECT)
@Tag(Subject.CONNECTIONS)
@Needs(hosts = "web-01")
final class RealNodesLargeFileTest {

    private static final String HOST = "web-01.example.com";
    private static final int SIZE = 6 << 20;

    private RealNodes nodes;
    private ExampleSite site;
    private Path source;

    @BeforeEach
    void site(@TempDir Path scratch) throws IOException {
        nodes = RealNodes.of(HOST);
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/roles/large.yaml", "modules: [large]\n")
                .file("modules/large/module.yaml", "resources: [{file: /srv/disk/large, source: large}]\n")
                .file("modules/large/files/large", "x".repeat(SIZE))
                .node(nodes.host(HOST), "large", "deploy");
        source = site.folder().resolve("modules/large/files/large");
        nodes.shell(HOST, "mkdir -p /srv/disk; mount -t tmpfs -o size=16m disk /srv/disk; echo old >/srv/disk/large");
    }

    @AfterEach
    void heal() {
        if (nodes != null) {
            nodes.script("heal", HOST);
            nodes.shell(HOST, "umount -l /srv/disk; rmdir /srv/disk");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"file: /srv/disk/large", "archive: /srv/disk, format: tar"})
    void fullDiskLeavesTheOldFile(String resource) {
        site.file("modules/large/module.yaml", "resources: [{" + resource + ", source: large}]\n");
        nodes.shell(HOST, "mount -o remount,size=2m /srv/disk");

        assertLeftAlone(apply(), "No space left on device");
    }

    @Test
    void fileThatChangesOnTheWayLeavesTheOldFile() throws IOException {
        nodes.script("slow", HOST, "1ms", "--rate", "8000");
        CompletableFuture<SuilCommand.Result> result = CompletableFuture.supplyAsync(this::apply);
        RealNodes.await(
                "the first bytes",
                () -> !nodes.shell(HOST, "find /srv/disk -path '*/new/large' -size +0")
                        .isEmpty());

        Files.writeString(source, "y", StandardOpenOption.WRITE);

        assertLeftAlone(result.join(), "files/large: the file changed during this run");
    }

    @Test
    void slowTransferOutlastsItsTimeouts() {
        site.node(nodes.host(HOST), "large", "deploy", "  confirm: 10");
        nodes.script("slow", HOST, "20ms", "--rate", "1400");

        SuilCommand.Result result = site.apply("--all", "--timeout", "4", "--json");

        assertThat(result.out().lines().filter(line -> line.contains("transfer_progressed")))
                .hasSizeGreaterThan(5);
        assertThat(nodes.shell(HOST, "wc -c </srv/disk/large")).isEqualTo(Integer.toString(SIZE));
    }

    private SuilCommand.Result apply() {
        return site.suil().run(ExampleSite.applyArguments("--all"));
    }

    private void assertLeftAlone(SuilCommand.Result result, String message) {
        assertThat(result.exit()).as(result.all()).isNotZero();
        assertThat(result.all()).contains(message);
        assertThat(nodes.shell(HOST, "ls -A /srv/disk; cat /srv/disk/large")).isEqualTo("large\nold");
    }
}
