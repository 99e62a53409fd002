package dev.suil.cli.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.RealNodes;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;

/** Applications of containers, with podman and each compose program of Debian. */
@Tag(Tier.SUBJECT)
@Tag(Subject.CONTAINERS)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        packages = {Debs.READY, Debs.PODMAN, "docker-compose", "docker-registry"},
        programs = "curl")
class RealNodesComposeTest {

    private static final String SHOP = """
            modules: [base, nginx, shop]
            nginx: {sites: {localhost: {proxy: '127.0.0.1:8080'}}}
            firewall: {open: {shop: {ports: 8080, from: %s}}}
            shop: {restart: unless-stopped, web: '%s'}""";

    private static final String REGISTRY = """
            set -e
            apt-get -q -y --no-install-recommends install docker-registry
            printf '%s\\n' 'version: 0.1' 'storage: {filesystem: {rootdirectory: /var/lib/docker-registry}}' \\
              'http: {addr: "localhost:5000"}' >/etc/docker/registry/config.yml
            printf '%s\\n' '[[registry]]' 'location = "localhost:5000"' 'insecure = true' \\
              >/etc/containers/registries.conf.d/local.conf
            systemctl restart docker-registry
            curl -fs --retry 20 --retry-all-errors http://localhost:5000/v2/""";

    private final RealNodes nodes = RealNodes.of();

    @TempDir
    private Path scratch;

    private ComposeShop shop(String node, String engine, String program) {
        String host = node + ".example.com";
        // A boot under emulation takes minutes, so an unused host is taken as it is.
        String used = RealNodes.of(host).shell(host, "ls -d /var/lib/suil /srv/images 2>/dev/null || :");
        if (!used.isEmpty() || !node.startsWith("vm-")) {
            nodes.reset(host);
        }
        String packages =
                engine.equals("docker") ? "docker.io" : "podman, crun, netavark, aardvark-dns, iptables, nftables";
        return new ComposeShop(nodes, host, engine, packages + ", " + program, scratch);
    }

    static Stream<Arguments> engines() {
        return Stream.of(
                Arguments.of("web-03", "podman", "podman-compose"),
                Arguments.of("web-03", "podman", "docker-compose"),
                Arguments.of("web-01", "podman", "podman-compose"),
                Arguments.of("web-01", "podman", "docker-compose"));
    }

    static Stream<Arguments> newestEngines() {
        return engines().limit(1);
    }

    @ParameterizedTest
    @SampleSource("engines")
    void applicationFollowsItsFileAndKeepsItsData(String node, String engine, String program) {
        ComposeShop shop = shop(node, engine, program);

        assertThat(shop.applyShop(1, "web: broken")).contains("the shop cannot start", "did not run before");
        assertThat(shop.engine("ps -aq")).isEmpty();
        shop.applyShop(0, "");
        shop.engine("exec DB sh -c 'echo orders >/data/orders'");
        shop.dryRun(0);

        repairsDrift(shop);
        goesBack(shop);
        staysWithNewDataImage(shop);
        assertThat(shop.engine("exec DB cat /data/orders")).isEqualTo("orders");
    }

    @ParameterizedTest
    @SampleSource("engines")
    void prunedApplicationComesBackFromARegistryWithItsData(String node, String engine, String program) {
        ComposeShop shop = shop(node, engine, program);
        shop.applyShop(0, "");
        shop.engine("exec DB sh -c 'echo orders >/data/orders'");

        nodes.shell(node, REGISTRY);
        shop.engine("tag localhost/shop:2 localhost:5000/shop:3");
        shop.engine("push localhost:5000/shop:3");
        shop.engine("rmi localhost:5000/shop:3");

        // This also prunes the engine.
        assertThat(shop.apply(0, "modules: []")).contains("shop_data");
        assertThat(shop.version(8080)).isEqualTo("closed");
        assertThat(nodes.shell(node, "cat /opt/compose/shop/secrets/*; ls /etc/systemd/system"))
                .contains("s3cret")
                .doesNotContain("suil-compose");

        shop.applyShop(0, "registry: 'localhost:5000', web: '3'");
        assertThat(shop.version(8080)).isEqualTo("2");
        assertThat(shop.engine("exec DB cat /data/orders")).isEqualTo("orders");
    }

    @ParameterizedTest
    @SampleSource("newestEngines")
    void otherBootScriptIsRewrittenWithoutARestartOrAHandler(String node, String engine, String program) {
        ComposeShop shop = shop(node, engine, program);
        shop.applyShop(0, "");
        String started = shop.engine("inspect -f '{{.State.StartedAt}}' WEB DB");
        nodes.shell(node, "echo '# of another version' >>/var/lib/suil/compose/shop/control; rm /root/handled");

        assertThat(shop.applyShop(0, "")).contains("boot script: outdated -> current");

        assertThat(shop.engine("inspect -f '{{.State.StartedAt}}' WEB DB")).isEqualTo(started);
        assertThat(nodes.shell(node, "ls /root")).doesNotContain("handled");
        shop.applyShop(0, "web: '2'");
        assertThat(nodes.shell(node, "cat /root/handled")).isEqualTo("ran");
    }

    private static void repairsDrift(ComposeShop shop) {
        shop.engine("stop WEB");
        shop.engine("rm -f DB");
        assertThat(shop.applyShop(0, "")).contains("web: stopped -> running", "db: missing -> running");
        assertThat(shop.version(8080)).isEqualTo("1");

        shop.applyShop(0, "password: second-s3cret");
        assertThat(shop.engine("exec DB cat /run/secrets/password")).isEqualTo("second-s3cret");

        shop.engine("tag localhost/shop:2 localhost/shop:stable");
        assertThat(shop.applyShop(0, "web: stable")).contains("+ image: localhost/shop:stable");
        assertThat(shop.version(8080)).isEqualTo("2");
    }

    private static void goesBack(ComposeShop shop) {
        shop.engine("tag localhost/shop:broken localhost/shop:stable");
        assertThat(shop.applyShop(1, "web: stable")).contains("web: other image -> running", "old containers");
        assertThat(shop.version(8080)).isEqualTo("2");
        shop.dryRun(4);
        shop.engine("tag localhost/shop:2 localhost/shop:stable");

        assertThat(shop.applyShop(1, "web: unknown, password: third-s3cret")).contains("cannot pull");
        String crashLoop = shop.applyShop(1, "web: broken, restart: always, password: third-s3cret");
        assertThat(crashLoop).contains("the shop cannot start", "old containers");
        assertThat(shop.version(8080)).as(crashLoop).isEqualTo("2");
        String failedCheck = shop.applyShop(1, "web: '1', page: gone");
        assertThat(failedCheck).contains("old containers");
        assertThat(shop.version(8080)).as(failedCheck).isEqualTo("2");
        assertThat(shop.engine("exec DB cat /run/secrets/password")).isEqualTo(ComposeShop.PASSWORD);

        shop.apply(1, "modules: [shop]\nshop: {page: gone}\ndeployment: {on_failure: keep}");
        assertThat(shop.version(8080)).isEqualTo("1");
    }

    private static void staysWithNewDataImage(ComposeShop shop) {
        assertThat(shop.applyShop(1, "db: broken, irreversible: no")).contains("old containers");
        assertThat(shop.engine("exec DB cat /version")).isEqualTo("1");

        assertThat(shop.applyShop(1, "db: '2', web: broken")).contains("will not roll back", "did not roll back");
        assertThat(shop.engine("exec DB cat /version")).isEqualTo("2");
    }

    @ParameterizedTest
    @SampleSource("newestEngines")
    void applicationServesBesideBaseAndNginx(String node, String engine, String program) {
        ComposeShop shop = shop(node, engine, program);
        String host = node + ".example.com";
        String self = nodes.host(host).address().replaceFirst("[0-9]+$", "1");

        assertThat(shop.apply(0, SHOP.formatted(self, "1"))).contains("everyone can use them: 8081/tcp.");
        shop.dryRun(0);
        assertThat(shop.version(8080)).isEqualTo("1");

        shop.apply(0, SHOP.formatted("192.0.2.1", "1"));
        assertServesOnlyThroughNginx(shop);
        nodes.reboot(host);
        assertServesOnlyThroughNginx(shop);
        shop.dryRun(0);

        assertThat(shop.apply(1, SHOP.formatted("192.0.2.1", "broken"))).contains("the shop cannot start");
        assertServesOnlyThroughNginx(shop);
    }

    private static void assertServesOnlyThroughNginx(ComposeShop shop) {
        assertThat(shop.version(80)).isEqualTo("1");
        assertThat(shop.version(8080)).isEqualTo("closed");
        assertThat(shop.version(8081)).as("a port that no item names").isEqualTo("1");
        assertThat(shop.engine("exec WEB wget -qO- http://db/version")).isEqualTo("1");
    }
}
