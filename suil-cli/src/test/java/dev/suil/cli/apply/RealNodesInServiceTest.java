package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On hosts that are in service, an apply has no side effects, and a failure stops only what it must. */
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
@Needs(hosts = {"web-01", "web-02"})
final class RealNodesInServiceTest {

    private static final String ONE = "web-01.example.com";
    private static final String TWO = "web-02.example.com";
    private static final String MODULE = "modules/shop/module.yaml";

    private final RealNodes nodes = RealNodes.of(ONE, TWO);
    private final ExampleSite site;

    RealNodesInServiceTest(@TempDir Path scratch) {
        for (String host : new String[] {ONE, TWO}) {
            nodes.shell(host, "rm -rf /var/lib/suil /srv/shop && mkdir /srv/shop");
        }
        site = ExampleSite.in(scratch, nodes.host(ONE))
                .file("data/common.yaml", "deployment: {}\n")
                .file("data/roles/shop.yaml", "modules: [shop]\n")
                .file("data/modules/shop.yaml", "shop: {page: good}\n")
                .file(MODULE, "resources: [{file: /srv/shop/page, content: '{{ page }}'}]\n")
                .node(nodes.host(ONE), "shop", "deploy")
                .node(nodes.host(TWO), "shop", "deploy");
    }

    @Test
    void healthCheckThatRequiresAChangedModuleIndirectlyStopsTheRollout() {
        site.file("data/roles/shop.yaml", "modules: [health]\n")
                .file("modules/proxy/requires.yaml", "[shop]\n")
                .file("modules/proxy/module.yaml", "resources: [{directory: /srv/shop}]\n")
                .file("modules/health/requires.yaml", "[proxy]\n")
                .file(
                        "modules/health/module.yaml",
                        "resources: [{command: exit 1, unless: grep good /srv/shop/page}]\n")
                .apply("--all");

        assertThat(failing("apply --all --confirm --set shop.page=bad")).contains("1 failed, 1 not reached");
        assertThat(nodes.shell(TWO, "cat /srv/shop/page")).isEqualTo("good");
    }

    @Test
    void deadHostHidesNoLaterPhase() {
        nodes.script("cut", ONE, "unreachable");
        try {
            assertLaterPhaseIsReached("deploy");
        } finally {
            nodes.script("heal", ONE);
        }
    }

    @Test
    void refusedLoginHidesNoLaterPhase() {
        assertLaterPhaseIsReached("stranger");
    }

    private void assertLaterPhaseIsReached(String firstUser) {
        String phases = "phases: [{name: first, when: {role: db}, max_failures: %d}, {name: rest}]\n";
        site.file("data/roles/db.yaml", "modules: [shop]\n").node(nodes.host(ONE), "db", firstUser);

        site.file("data/common.yaml", phases.formatted(0));
        assertThat(failing("facts --all")).contains("1 failed").doesNotContain("not reached");
        assertThat(failing("apply --all --dry-run")).contains("1 failed").doesNotContain("not reached");

        site.file("data/common.yaml", phases.formatted(1));
        assertThat(failing("apply --all --confirm")).contains("1 changed, 1 failed");
    }

    @Test
    void commandRunsAgainOnlyWhenItsTriggerChanges() {
        site.file(
                MODULE,
                "resources: [{command: cat >>/srv/shop/runs, stdin: '{{ page }},', triggers: ['{{ page }}']}]\n");

        for (String page : new String[] {"one", "one", "two", "one"}) {
            site.apply("--node", ONE, "--set", "shop.page=" + page);
        }

        assertThat(nodes.shell(ONE, "cat /srv/shop/runs")).isEqualTo("one,two,one,");
    }

    @Test
    void newPackageDoesNotNotifyForAnAbsentUserGroupOrLine() {
        site.file(MODULE, """
                resources:
                  - package: tree
                  - {user: former, absent: yes, notify: restart}
                  - {group: formers, absent: yes, notify: restart}
                  - {line: /srv/shop/settings, text: debug, absent: yes, notify: restart}
                handlers:
                  restart: {command: touch /srv/shop/restarted}
                """);

        assertThat(site.apply("--node", ONE).all()).contains("1 changed");

        assertThat(nodes.shell(ONE, "ls /srv/shop")).isEmpty();
    }

    @Test
    void dependencyThatIsDeclaredInTheSameApplyOrWithAVersionIsMarkedAsManual() {
        site.file(MODULE, "resources: [{package: jq}, {file: /srv/shop/page, content: x}, {package: libjq1}]\n")
                .apply("--node", ONE);
        site.file(MODULE, "resources: [{package: libonig5, version: '" + version("libonig5") + "'}]\n")
                .apply("--node", ONE);

        assertThat(nodes.shell(ONE, "apt-mark showmanual libjq1 libonig5")).isEqualTo("libjq1\nlibonig5");
    }

    private String version(String name) {
        return nodes.shell(ONE, "dpkg-query -Wf '${Version}' " + name);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void mountWithoutMountedChangesOnlyTheEntry(boolean mounted) {
        String path = "/srv/mounted-" + mounted;
        nodes.shell(ONE, "mkdir " + path + (mounted ? " && mount -t tmpfs tmpfs " + path : ""));
        String state = "grep " + path + " /proc/mounts || true";
        String before = nodes.shell(ONE, state);

        site.file(MODULE, "resources: [{mount: " + path + ", device: tmpfs, type: tmpfs, options: noexec}]\n")
                .apply("--node", ONE);

        assertThat(nodes.shell(ONE, "cat /etc/fstab")).contains(path + " tmpfs noexec");
        assertThat(nodes.shell(ONE, state)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart stubborn", "reload stubborn"})
    void failedHandlerIsNotPendingAfterItsResourceWasRemoved(String handler) {
        nodes.shell(ONE, """
                printf '%s\\n' '[Unit]' RefuseManualStop=yes '[Service]' 'ExecStart=sleep infinity' ExecReload=false \\
                  >/etc/systemd/system/stubborn.service
                systemctl daemon-reload && systemctl start stubborn""");
        site.file(MODULE, "resources: [{file: /srv/shop/page, content: x, notify: " + handler + "}]\n");
        assertThat(failing("apply --confirm --node " + ONE)).contains(handler);

        site.file(MODULE, "resources: [{directory: /srv/shop}]\n");

        assertThat(site.apply("--node", ONE).all()).contains("1 unchanged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"resources: [{command: sh /srv/shop/print, creates: /srv/shop/finished}]", """
                resources: [{file: /srv/shop/page, content: x, notify: print}]
                handlers: {print: {command: 'sh /srv/shop/print >&2'}}"""})
    void operationThatPrintsFinishesAfterTheConnectionIsLost(String module) {
        nodes.shell(ONE, """
                echo 'cd /srv/shop; touch started; until [ -e go ]; do sleep 0.1; done
                seq 100000 && touch finished' >/srv/shop/print""");
        site.file(MODULE, module);
        CompletableFuture<String> apply = CompletableFuture.supplyAsync(() -> failing("apply --confirm --node " + ONE));
        RealNodes.await("the start", () -> nodes.shell(ONE, "ls /srv/shop").contains("started") || apply.isDone());

        nodes.shell(ONE, "pkill -KILL -u deploy sshd");
        assertThat(apply.join()).contains("1 failed");
        nodes.shell(ONE, "touch /srv/shop/go && flock -w 120 /run/suil/lock true");

        assertThat(nodes.shell(ONE, "ls /srv/shop")).contains("finished");
    }

    private String failing(String command) {
        SuilCommand.Result result = site.suil().line("suil " + command);
        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        return result.all();
    }
}
