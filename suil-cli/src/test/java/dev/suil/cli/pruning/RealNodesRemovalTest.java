package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pruning beside services that must go on working. A client asks them after each apply. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PRUNING)
@Needs(
        hosts = "web-01",
        packages = {Debs.READY, "bind9", "bind9-dnsutils"})
final class RealNodesRemovalTest {

    private static final String HOST = "web-01.example.com";
    private static final String FAILS = "{command: 'false', creates: /never}";
    private static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0";

    /** With these options from its first start, BIND writes nothing into its working folder. */
    private static final String BIND = """
            {directory: /etc/bind},
             {file: /etc/bind/named.conf.options, mode: '0644', notify: restart named,
              content: 'options { directory "/var/cache/bind"; recursion no; dnssec-validation no; };'},
             {package: bind9},
             {file: /etc/bind/db.shop, mode: '0644', notify: restart named,
              content: "@ 60 SOA ns admin 1 60 60 60 60\\n@ 60 NS ns\\nns 60 A 192.0.2.7\\n"},
             {file: /etc/bind/named.conf.local, group: bind, mode: '0640', notify: restart named,
              content: 'key transfer { algorithm hmac-sha256; secret "{{ secret }}"; };
                zone "shop.test" { type primary; file "/etc/bind/db.shop"; };'},
             {service: named, running: yes, enabled: yes}""";

    private final Age.NewKey key = Age.newKey();
    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    @SuppressWarnings("NullAway.Init") // set before each test
    private ExampleSite site;

    @BeforeEach
    void site() {
        nodes.reset(HOST);
        site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(HOST))
                .file("modules.yaml", "modules: {m: {}}")
                .file("data/common.yaml", "deployment: {workspace: ours, prune: yes}")
                .file("data/roles/server.yaml", "modules: [m]")
                .node(nodes.host(HOST), "server", "deploy");
        nodes.shell(HOST, """
                cat >/usr/local/bin/serve <<'END'
                #!/usr/bin/perl
                use IO::Socket::INET;
                my $server = IO::Socket::INET->new(LocalPort => $ARGV[0], Listen => 5, ReuseAddr => 1) or die;
                system("systemd-notify --ready");
                while (my $client = $server->accept) { while (<$client> =~ /\\S/) {} print $client "HTTP/1.0 200 OK\\r\\n\\r\\n$ARGV[1]" }
                END
                chmod +x /usr/local/bin/serve""");
    }

    /** A service that answers with its name. */
    private static String service(String name, int port, String unit) {
        return """
                {file: /etc/systemd/system/%1$s.service, notify: restart %1$s, content: "[Unit]\\n%3$s\\n[Service]\\n\
                Type=notify\\nNotifyAccess=all\\nExecStart=/usr/local/bin/serve %2$d %1$s\\n\
                [Install]\\nWantedBy=multi-user.target\\nAlias=%1$s-alias.service\\n"},
                 {service: %1$s, running: yes, enabled: yes}""".formatted(name, port, unit);
    }

    private String apply(int exit, String... items) {
        site.file("modules/m/module.yaml", "resources: [" + String.join(",\n ", items) + "]\n");
        SuilCommand.Result result = suil().run(ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all().replaceAll("\\s+", " ");
    }

    private SuilCommand suil() {
        return site.suil().with("SUIL_AGE_KEY", key.identity()).with("SUIL_AGE_RECIPIENT", key.recipient());
    }

    private void prepareForBind() {
        nodes.shell(HOST, "apt-get update && apt-get install -y --no-install-recommends bind9-dnsutils");
        site.file(
                "data/roles/server.yaml",
                "modules: [m]\nm:\n  secret: " + suil().run("encrypt", SECRET).out());
    }

    private String dig() {
        return nodes.shell(HOST, "dig +short @127.0.0.1 ns.shop.test || :");
    }

    private String filesWithTheSecret() {
        return nodes.shell(HOST, "grep -rl " + SECRET + " /etc /var/lib/suil/originals || :");
    }

    private String get(int port) {
        return nodes.outside(HOST, "curl -fs -m 10 --noproxy '*' http://$ADDRESS:" + port + "/ || echo closed");
    }

    private String process(String unit) {
        return nodes.shell(HOST, "systemctl show -p MainPID " + unit);
    }

    @Test
    void replacedServiceStopsLateAndReturnsAfterAFailure() {
        apply(0, service("shop", 8080, ""));
        String before = process("shop");

        apply(1, FAILS, service("store", 8080, ""));
        assertThat(process("shop")).isEqualTo(before);

        String failed = apply(1, service("store", 8080, ""), FAILS);
        assertThat(get(8080)).as(failed).isEqualTo("shop");
        nodes.reboot(HOST);
        assertThat(get(8080)).isEqualTo("shop");

        assertThat(apply(0, service("store", 8080, ""))).contains("a service stops: shop.service");
        assertThat(get(8080)).isEqualTo("store");
        assertThat(apply(0, service("store", 8080, "")))
                .contains("nothing to do")
                .doesNotContainIgnoringCase("no longer declared");
    }

    @Test
    void whatIsDeclaredKeepsItsUnitsAndItsUser() {
        String web = service("site", 8080, "Requires=cache.service");
        String job = "{cron: report, user: ann, schedule: '@daily', command: /bin/true}";
        apply(0, service("cache", 8081, ""), web, "{user: ann, shell: /bin/sh, groups: [sudo]}", job);
        String before = process("site");

        assertThat(apply(0, web, job)).contains("still needs it: service site.service", "keeps its ID and its jobs");
        assertThat(process("site")).isEqualTo(before);
        assertThat(get(8081)).isEqualTo("cache");
        assertThat(nodes.shell(HOST, "su -s /bin/sh -c 'id -Gn' ann; getent passwd ann"))
                .startsWith("ann\n")
                .endsWith("nologin");

        RealNodes.Traffic traffic = nodes.traffic(HOST);
        assertThat(apply(0, web, job)).contains("nothing to do");
        assertThat(nodes.traffic(HOST).since(traffic).logins()).isOne();

        apply(0, service("site", 8080, ""));
        assertThat(get(8080)).isEqualTo("site");
        assertThat(get(8081)).isEqualTo("closed");
        assertThat(nodes.shell(HOST, "su -s /bin/sh -c id ann 2>&1 || :")).contains("expired");
    }

    @Test
    void crashLoopIsAFailedRestart() {
        String restarting = service("shop", 8080, "")
                .replace("Type=notify", "Restart=on-failure\\nRestartSec=0")
                .replace("[Unit]", "[Unit]\\nStartLimitIntervalSec=0");
        apply(0, restarting);
        nodes.shell(
                HOST, "printf '#!/bin/sh\\nsleep 0.1; exit 1\\n' >/usr/local/bin/crash; chmod +x /usr/local/bin/crash");

        assertThat(apply(1, restarting.replace("bin/serve", "bin/crash"))).contains("failed at once");

        assertThat(get(8080)).isEqualTo("shop");
    }

    @Test
    void prunedMountDoesNotReturnByHalves() {
        apply(0, "{mount: /mnt/old, device: tmpfs, type: tmpfs, mounted: yes}");

        apply(1, FAILS);
        apply(0);

        assertThat(nodes.shell(HOST, "cat /etc/fstab /proc/mounts")).doesNotContain("/mnt/old");
    }

    @Test
    void aliasIsTheSameService() {
        apply(0, service("shop", 8080, ""));
        String before = process("shop");

        String renamed = service("shop", 8080, "").replace("{service: shop", "{service: shop-alias");
        assertThat(apply(0, renamed)).contains("nothing to do").doesNotContainIgnoringCase("no longer declared");
        assertThat(process("shop")).isEqualTo(before);

        apply(0);
        assertThat(get(8080)).isEqualTo("closed");
    }

    @Test
    void packageStaysForItsServiceAndFreesItsPortForASuccessor() {
        String nginx = "{service: nginx, running: yes}";
        apply(0, "{package: nginx-light}", nginx);
        String before = process("nginx");

        assertThat(apply(0, nginx)).contains("still needs it: service nginx.service");
        assertThat(process("nginx")).isEqualTo(before);

        String failed = apply(1, service("shop", 80, ""), FAILS);
        assertThat(get(80)).as(failed).contains("nginx");

        assertThat(apply(0, service("shop", 80, "")))
                .contains("a service stops: nginx.service", "are removed: nginx-light");
        assertThat(get(80)).isEqualTo("shop");
        assertThat(nodes.shell(HOST, "command -v nginx || :")).isEmpty();
    }

    @Test
    void serviceRunsAgainIfAnotherPackageKeepsIt() {
        apply(0, "{package: nginx}");

        String swapped = apply(0, "{package: nginx-light}");

        assertThat(get(80)).as(swapped).contains("nginx");
    }

    @Test
    void prunedPackageReturnsIfACheckThenFails() {
        apply(0, "{package: nginx-light}");

        String failed = apply(1, "{wait_for: 80, timeout: 2}");

        assertThat(get(80)).as(failed).contains("nginx");
    }

    @Test
    void prunedPackageWorksWhenItIsDeclaredAgain() {
        prepareForBind();
        apply(0, BIND);
        assertThat(dig()).isEqualTo("192.0.2.7");
        apply(0);
        assertThat(dig()).contains("connection refused");

        apply(0, BIND);

        assertThat(dig()).isEqualTo("192.0.2.7");
        assertThat(nodes.shell(HOST, "ls -A /var/cache/bind")).doesNotContain("suil");
    }

    @Test
    void secretGoesWithItsModuleAlsoAfterAFailedFirstApply() {
        prepareForBind();
        apply(1, FAILS, BIND);
        apply(0, BIND);
        assertThat(filesWithTheSecret()).isEqualTo("/etc/bind/named.conf.local");

        String pruned = apply(0);

        assertThat(filesWithTheSecret()).as(pruned).isEmpty();
    }

    /** The file of the pruned setting is restored whole. */
    @Test
    void settingInTheFileOfAPrunedOneIsRolledBackWithIt() {
        String old = "{sysctl: net.ipv4.tcp_keepalive_probes, value: 5}";
        String added = "{sysctl: net.ipv4.tcp_keepalive_time, value: 300}";
        String state =
                "cd /proc/sys/net/ipv4; cat tcp_keepalive_probes tcp_keepalive_time; grep -rh keepalive /etc/sysctl.d; :";
        String found = nodes.shell(HOST, state);
        apply(0, old);
        String before = nodes.shell(HOST, state);

        String failure = apply(1, added, FAILS);

        assertThat(nodes.shell(HOST, state)).isEqualTo(before);
        assertThat(failure).doesNotContain("not as suil left it", "stay changed");
        apply(0);
        assertThat(nodes.shell(HOST, state)).isEqualTo(found);
    }

    /** A mount cannot roll back, so the file that has its line must not either. */
    @Test
    void mountKeepsItsLineBesideAPrunedOne() {
        String mount = "{mount: /mnt/cache, device: tmpfs, type: tmpfs, mounted: yes}";
        String found = nodes.shell(HOST, "touch /etc/fstab; cat /etc/fstab");
        apply(0, "{line: /etc/fstab, text: 'tmpfs /mnt/old tmpfs noauto 0 0'}");

        String failure = apply(1, mount, FAILS);

        assertThat(nodes.shell(HOST, "cat /etc/fstab")).as(failure).contains("/mnt/cache");
        apply(0);
        assertThat(nodes.shell(HOST, "cat /etc/fstab")).isEqualTo(found);
    }
}
