package dev.suil.cli.history;

import static dev.suil.cli.documents.CookbookFleet.LB;
import static dev.suil.cli.documents.CookbookFleet.ONE;
import static dev.suil.cli.documents.CookbookFleet.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.documents.CookbookFleet;
import dev.suil.cli.documents.FollowedPage;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows a recipe of the cookbook, and goes on as its users do. A real client judges each step. */
@Tag(Tier.SUBJECT)
@Tag(Subject.HISTORY)
@Needs(
        hosts = {"web-01", "web-02", "lb-01"},
        packages = "python3-venv etcd-server etcd-client apt-utils gpg gpg-agent",
        programs = {"curl", "git", "openssl"})
final class RealNodesSecondChangesTest {

    private static final String APPLY = "suil apply --role web --confirm";

    private final RealNodes nodes = RealNodes.of(LB, ONE, TWO);

    @TempDir
    private Path home;

    private CookbookFleet fleet;

    @BeforeEach
    void resetTheHosts() {
        nodes.reset(LB, ONE, TWO);
    }

    @ParameterizedTest
    @CsvSource({
        "Release a Python or Node application, data/modules/app.yaml",
        "Release with a module of your own, data/roles/web.yaml"
    })
    void threeReleasesAndTwoThatFail(String recipe, String data) throws IOException {
        fleet = CookbookFleet.in(home, nodes).with(Map.of("https://git.example.com/", "file:///srv/"));
        Stream.of(ONE, TWO).parallel().forEach(host -> run(host, "blog.sh"));
        String release = "sed -i 's/version: .*/version: %s/' " + data + " && ";

        fleet.follow(recipe);
        assertThat(pages()).containsOnly("v1 words-1 News v1");

        assertThat(sh(release.formatted("v2") + "suil apply --role web --dry-run"))
                .contains("migrate");
        assertThat(sh(APPLY)).doesNotContain("warning", "no effect");
        assertThat(pages()).containsOnly("v2 words-2 News v1,v2");

        assertThat(sh(release.formatted("unmigratable") + "! " + APPLY)).contains("no such column", "1 not reached");
        assertThat(pages()).containsOnly("v2 words-2 News v1,v2");

        assertThat(sh(release.formatted("broken") + "! " + APPLY)).contains("no such setting", "1 not reached");
        assertThat(pages()).containsExactly("v2 words-2 News v1,v2,broken", "v2 words-2 News v1,v2");

        sh("sed -i s/News/Stories/ " + data + " && " + release.formatted("v3") + APPLY);
        assertThat(pages()).containsExactly("v3 words-3 Stories v1,v2,broken,v3", "v3 words-3 Stories v1,v2,v3");
        assertThat(sh(APPLY)).contains("nothing to do");

        if (data.endsWith("app.yaml")) {
            sh("! " + APPLY + " --set 'app.apps.blog.build=rm -r venv; false' && " + APPLY);
            assertThat(sh(APPLY + " --set app.apps.blog.environment.TITLE=Tales"))
                    .doesNotContain("no effect");
            assertThat(pages()).allMatch(page -> page.startsWith("v3 words-3"));
        }
    }

    private List<String> pages() throws IOException {
        return sh("curl -fsS --retry 5 --retry-connrefused -w '\\n' %s:9000 %s:9000 2>/dev/null"
                        .formatted(address(ONE), address(TWO)))
                .lines()
                .toList();
    }

    @Test
    void onlyASoundCertificateGoesLive() throws IOException {
        fleet = CookbookFleet.in(home, nodes);
        FollowedPage.of(Path.of("../docs/reference/secrets.md")).section("Keys").follow(fleet.suil(), false);
        fleet.follow("Rotate a certificate");
        String make = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shop -keyout ~/%s.key -out ~/%<s.crt";
        for (int year = 0; year < 2; year++) {
            sh(make.formatted("shop"));
            fleet.follow("Install the new certificate");
            RealNodes.await("the new certificate", this::presentsTheCertificate);
        }
        int reloads = nodes.reloads(ONE, "nginx");
        sh(make.formatted("other"));
        sh("openssl x509 -in ~/shop.crt -key ~/shop.key -days -1 -out ~/expired.crt");

        for (List<String> bad : List.of(List.of("expired", "expired on"), List.of("other", "is not the key"))) {
            sh("cp ~/" + bad.get(0) + ".crt modules/tls/files/shop.crt");
            assertThat(sh("! suil apply --role web --dry-run")).contains(bad.get(1));
            assertThat(sh("! " + APPLY)).contains(bad.get(1));

            // Only the host can judge what it downloads.
            nodes.copy(ONE, home.resolve(bad.get(0) + ".crt"), "/root/next.crt");
            sh("sed -i 's,source: shop.crt,url: file:///root/next.crt,' modules/tls/module.yaml");
            assertThat(sh("! suil apply --confirm --node " + ONE)).contains(bad.get(1));
            sh("sed -i 's,url: .*,source: shop.crt,' modules/tls/module.yaml");

            assertThat(nodes.shell(ONE, "cat /etc/ssl/shop.crt")).isEqualTo(sh("cat ~/shop.crt"));
            assertThat(presentsTheCertificate()).isTrue();
        }
        assertThat(nodes.reloads(ONE, "nginx")).isEqualTo(reloads);
        assertThat(sh("cp ~/shop.crt modules/tls/files/ && " + APPLY)).contains("nothing to do");
    }

    private boolean presentsTheCertificate() {
        try {
            String curl = "curl -fsS --cacert ~/shop.crt --resolve shop:443:%s https://shop/";
            return fleet.suil()
                            .shell(curl.formatted(address(ONE)) + " && " + curl.formatted(address(TWO)))
                            .exit()
                    == 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void vendorReleasesAVersionAndMovesItsRepository() throws IOException {
        fleet = CookbookFleet.in(home, nodes)
                .with(Map.of("https://packages.example.com", "http://" + address(ONE) + ":8000"));
        run(ONE, "vendor.sh");
        String installed = "dpkg-query -W -f '${Package}=${Version} ' 'agent*' tree 2>/dev/null || :";

        fleet.follow("Install a vendor's package");
        fleet.follow("Add a vendor's repository");
        assertThat(nodes.shell(TWO, installed)).isEqualTo("agent=2.0 agent-plugins=1.0");

        nodes.shell(ONE, "mv /srv/vendor/debian /srv/vendor/apt");
        sh("echo '  - {package: tree, update_cache: yes}' >>modules/web/module.yaml");
        fleet.follow("When the repository moves");
        assertThat(nodes.shell(TWO, "apt-get -qq update --error-on=any && " + installed))
                .contains("tree=");

        sh("sed -i 's/\"2.0\"/\"1.0\"/' data/roles/web.yaml && " + APPLY);
        assertThat(nodes.shell(TWO, installed)).startsWith("agent=1.0 ");
        assertThat(sh(APPLY)).contains("nothing to do");

        nodes.shell(
                ONE,
                "cd /srv/vendor/apt/dists/stable; gpg -qd InRelease 2>/dev/null | sed '1i Origin: Acme' | gpg --clearsign >/tmp/new; cp /tmp/new InRelease; touch -d tomorrow InRelease");
        sh("echo '  - {upgrade: all, update_cache: yes}' >>modules/web/module.yaml");
        assertThat(sh("! " + APPLY)).contains("changed its 'Origin'", "--allow-releaseinfo-change");
    }

    @Test
    void clusterKeepsItsQuorum() throws IOException {
        List<String> members = List.of(ONE, TWO, LB);
        fleet = CookbookFleet.withoutNodes(home, nodes)
                .with(Map.of("192.0.2.41", address(ONE), "192.0.2.42", address(TWO), "192.0.2.43", address(LB)));
        fleet.follow("Restart a cluster member by member");
        nodes.shell(ONE, "etcdctl put greeting hello");
        String change = "suil apply --role etcd --confirm --set etcd.snapshot_count=";

        sh(change + 1000);
        // The hosts share a clock. Each member was ready before the next one stopped.
        String times =
                "systemctl show -P ActiveExitTimestampMonotonic etcd; systemctl show -P ActiveEnterTimestampMonotonic etcd";
        Supplier<List<Long>> restarts = () -> members.stream()
                .flatMap(host -> nodes.shell(host, times).lines())
                .map(Long::valueOf)
                .toList();
        List<Long> before = restarts.get();
        assertThat(before).isSorted();
        assertThat(nodes.shell(LB, "etcdctl get --print-value-only greeting")).isEqualTo("hello");

        nodes.shell(LB, "systemctl stop etcd");
        assertThat(sh("! " + change + 2000)).contains("etcd-03");
        sh("sed -i.up s/" + address(LB) + "}/" + address(LB)
                + ",\\ ssh_port:\\ 9}/ data/nodes/etcd-03.example.com.yaml && mv data/nodes/*.up ~/up");
        assertThat(sh("! " + change + 2000)).contains("etcd-03");
        assertThat(restarts.get().subList(0, 4)).isEqualTo(before.subList(0, 4));
        assertThat(nodes.shell(ONE, "etcdctl put greeting again")).isEqualTo("OK");

        sh("cp ~/up data/nodes/etcd-03.example.com.yaml && " + change + "2000 --limit etcd-03.example.com");
        sh(change + 2000);
        assertThat(members)
                .allSatisfy(host -> assertThat(nodes.shell(
                                host, "etcdctl get greeting; cat /proc/$(systemctl show -P MainPID etcd)/environ"))
                        .contains("again", "ETCD_SNAPSHOT_COUNT=2000"));
    }

    private void run(String host, String script) {
        nodes.copy(host, FieldEdit.FILES.resolve(script), "/root/" + script);
        nodes.shell(host, "sh /root/" + script);
    }

    private String address(String host) {
        return nodes.host(host).address();
    }

    private String sh(String script) throws IOException {
        SuilCommand.Result result = fleet.suil().shell(script);
        assertThat(result.exit()).as("%s\n%s", script, result.all()).isZero();
        return result.all().strip();
    }
}
