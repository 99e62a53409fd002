package dev.suil.cli.modules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Redis without persistence loses its keys when it restarts, so it restarts only for another redis.conf. */
@Tag(Tier.SUBJECT)
@Tag(Subject.MODULES)
@Needs(hosts = "web-01", packages = "redis-server")
final class RealNodesRedisCacheTest {

    private static final String HOST = "web-01.example.com";

    private final RealNodes nodes = RealNodes.of(HOST);
    private ExampleSite site;

    @BeforeEach
    void cache(@TempDir Path scratch) {
        nodes.resetWith("redis-server", HOST);
        site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(HOST))
                .file("modules.yaml", "modules:\n  redis: {builtin: true}\n")
                .node(nodes.host(HOST), "server", "deploy", "  workspace: ours");
        apply(0, "memory: 64mb");
    }

    @Test
    void rejectedSettingDoesNotMakeTheNextLimitRestartIt() {
        rejectThenLimit(96);

        nodes.shell(HOST, "systemctl restart redis-server");
        rejectThenLimit(32);
    }

    @Test
    void newSettingRestartsItAndSoDoesItsRollback() {
        redis("SET color green");
        assertThat(apply(0, "settings: {databases: 4}")).contains("a new redis.conf restarts it");
        assertThat(redis("CONFIG GET databases")).endsWith("4");

        nodes.shell(HOST, "install -o redis /dev/null /etc/redis/users.acl");
        assertThat(apply(1, "password: new, settings: {databases: 8, aclfile: /etc/redis/users.acl}"))
                .contains("rolled back");
        assertThat(redis("CONFIG GET databases")).endsWith("4");
    }

    private void rejectThenLimit(int megabytes) {
        redis("SET color green");
        assertThat(apply(1, "settings: {maxmemory-polcy: allkeys-lru}")).contains("maxmemory-polcy");

        String output = apply(0, "memory: " + megabytes + "mb");

        assertThat(redis("GET color")).isEqualTo("green");
        assertThat(redis("CONFIG GET maxmemory")).endsWith(String.valueOf(megabytes << 20));
        assertThat(output).doesNotContain("loses its keys");
    }

    private String apply(int exit, String keys) {
        site.file("data/roles/server.yaml", "modules: [redis]\nredis: {persistence: none, " + keys + "}\n");
        SuilCommand.Result result = site.suil().line("suil " + String.join(" ", ExampleSite.applyArguments("--all")));
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all().replaceAll("\\s+", " ");
    }

    private String redis(String command) {
        return nodes.shell(HOST, "redis-cli " + command).strip();
    }
}
