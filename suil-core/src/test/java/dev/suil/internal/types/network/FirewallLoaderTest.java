package dev.suil.internal.types.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.support.text.Bundled;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules that the loader gives to a stand-in for {@code nft}. RealNodesComposeTest tries them on a kernel. */
@Tag(Tier.VERIFY)
final class FirewallLoaderTest {

    @TempDir
    private Path folder;

    @Test
    void withoutFromNothingIsFilteredOnItsWayToAContainer() throws Exception {
        Files.writeString(folder.resolve("web.nft"), "tcp dport { 80 } accept\n");

        assertThat(loaded()).containsExactly("include \"table\"");
    }

    @Test
    void everyItemAcceptsBeforeALimitedPortIsClosed() throws Exception {
        Files.writeString(folder.resolve("db.nft"), "ip6 saddr 2001:db8::1 udp dport { 53, 90-99 } accept\n");
        Files.writeString(folder.resolve("office.nft"), "ip saddr 192.0.2.1 accept\n");
        Files.writeString(folder.resolve("own.nft"), "ip protocol vrrp accept\n");

        assertThat(loaded())
                .containsSequence(
                        "chain published {",
                        "ip6 saddr 2001:db8::1 meta l4proto udp ct original proto-dst { 53, 90-99 } accept",
                        "ip saddr 192.0.2.1 accept",
                        "meta l4proto udp ct original proto-dst { 53, 90-99 } reject",
                        "}")
                .contains("oifname \"podman*\" ct state new ct status dnat jump published");
    }

    private List<String> loaded() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("table"), "  type filter hook input priority 0; policy drop;\n  reject\n");
        String script = "table=table folder=. digest=digest\nnft() { [ \"$1\" != -f ] || cat; }\nsha256sum() { cat; }\n"
                + Bundled.script(FirewallDefault.class, "firewall-load.sh");
        Process shell = new ProcessBuilder("sh", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
