package dev.suil.cli.failures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Services that crash late, are down before the apply, or meet a failed step. The shop publishes the file that it started with. */
@Tag(Tier.SUBJECT)
@Tag(Subject.FAILURES)
@Needs(hosts = "web-01")
final class RealNodesWatchTest {

    private static final String HOST = "web-01.example.com";
    private static final String SHOP = """
            cat >/usr/local/bin/shop <<'END'
            #!/bin/sh
            setting=$(cat /etc/shop.d/*) || exit 1
            case $setting in
              *late*) sleep 1; echo 'no such library'; exit 1 ;;
              *bad*) echo 'bad setting'; exit 1 ;;
            esac
            echo "$setting" >"$RUNTIME_DIRECTORY/serves"
            exec sleep infinity
            END
            chmod 755 /usr/local/bin/shop; mkdir /etc/shop.d; printf v1 >/etc/shop.d/main
            printf '%s\\n' '[Unit]' StartLimitBurst=3 StartLimitIntervalSec=600 '[Service]' ExecStart=/usr/local/bin/shop \\
              Restart=always RuntimeDirectory=shop >/etc/systemd/system/shop.service
            systemctl daemon-reload; systemctl start shop""";
    private static final String FILE = "{file: /etc/shop.d/main, content: %s, notify: restart shop}";
    private static final String RUNNING = "{service: shop, running: yes}";
    private static final String CHECK = "{wait_for: shop, command: 'grep ^v /run/shop/serves', timeout: 2}";
    private static final String FAILS = "{command: 'false', unless: 'false'%s}";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    private ExampleSite site;
    private String handlers = "{}";

    @BeforeEach
    void runningShop() {
        nodes.reset(HOST);
        shell(SHOP);
        site = ExampleSite.in(scratch, nodes.host(HOST)).node(nodes.host(HOST), "own", "deploy");
        role("modules: [own]");
    }

    @Test
    @Tag(Tier.CI)
    void lateCrashGoesBackBeforeAnythingOldIsRemoved() {
        handlers = "{clean up: {command: touch /cleaned}}";
        assertThat(apply(1, "{file: /etc/shop.d/main, content: late, notify: [restart shop, clean up]}"))
                .contains("shop.service ended soon after its start", "no such library", "rolled back");
        assertThat(shell("cat /run/shop/serves; ls / /var/lib/suil"))
                .startsWith("v1")
                .doesNotContain("cleaned", "owed");
    }

    @Test
    void ownHandlerIsWatchedAndPassesTheStartLimit() {
        handlers = "{restart it: {command: systemctl restart shop}}";
        String file = "{file: /etc/shop.d/main, content: %s, notify: restart it}";
        shell("systemctl restart shop; systemctl restart shop");
        apply(0, file.formatted("v2"), RUNNING);
        assertThat(apply(1, file.formatted("late"), RUNNING)).contains("no such library");
        assertThat(serves()).isEqualTo("v2");
    }

    @Test
    void serviceThatEndsAtTheSignalOfAHandlerFailsIt() {
        shell("""
                systemd-run -q --unit=earlier false
                for unit in plain other; do
                  printf '%s\\n' '[Service]' 'ExecStart=/bin/sleep infinity' >/etc/systemd/system/$unit.service
                done
                systemctl daemon-reload; systemctl start plain other""");
        String file = "{file: /etc/plain, content: %s, notify: tell}";

        handlers = "{tell: {command: systemctl kill -s CONT plain; systemctl stop other; systemctl kill -s HUP shop}}";
        apply(0, file.formatted("v1"));
        handlers = "{tell: {command: 'kill -HUP $(systemctl show --value -p MainPID plain)'}}";
        assertThat(apply(1, file.formatted("v2"))).contains("plain.service ran before, and has ended");
    }

    /** As cups.path does when cups crashes again and again. A restart of the service leaves a failed part alone. */
    @Test
    void partThatFailedWithItsServiceRunsAgain() {
        shell("""
                printf '%s\\n' '[Unit]' PartOf=shop.service '[Service]' ExecStart=/usr/local/bin/shop \\
                  RuntimeDirectory=worker >/etc/systemd/system/worker.service
                printf '%s\\n' '[Unit]' PartOf=shop.service StartLimitBurst=2 StartLimitIntervalSec=600 \\
                  '[Path]' PathExists=/never >/etc/systemd/system/shop.path
                systemctl daemon-reload; systemctl start worker shop.path""");

        String failure = apply(1, FILE.formatted("bad"));

        assertThat(shell("systemctl is-active shop shop.path worker || :"))
                .as(failure)
                .isEqualTo("active\nactive\nactive");
        assertThat(failure).contains("bad setting").doesNotContain("the rollback failed");
    }

    @Test
    void crashThatStaysKeepsItsHandlerPending() {
        role("modules: [own]\ndeployment: {on_failure: keep}");
        apply(1, FILE.formatted("late"));
        apply(1, FILE.formatted("late"));
        role("modules: [own]\ndeployment: {watch: 0}");
        apply(0, FILE.formatted("late"));
    }

    @Test
    void handlerAfterAFailedStepIsJudged() {
        assertThat(apply(1, FILE.formatted("late"), FAILS.formatted("")))
                .contains("no such library")
                .doesNotContain("still ran");
        assertThat(serves()).isEqualTo("v1");
        for (String check : List.of(CHECK, "{assert: open, command: 'grep -q ^v /run/shop/serves'}")) {
            apply(1, FILE.formatted("closed"), FAILS.formatted(""), "{run_handlers: yes}", check);
            assertThat(serves()).isEqualTo("v1");
        }
        apply(1, FILE.formatted("v2"), FAILS.formatted(""), "{run_handlers: yes}", CHECK, "{wait_for: /never/held}");
        assertThat(serves()).isEqualTo("v2");
    }

    @Test
    void halfOfAChangeRestartsNothing() {
        String before = shell("systemctl show -p InvocationID shop");
        assertThat(apply(
                        1,
                        FILE.formatted("v2"),
                        FAILS.formatted(""),
                        "{file: /etc/shop.d/more, content: x, notify: restart shop}"))
                .contains("'restart shop' did not run", "rolled back")
                .doesNotContain("rejected", "pending");
        assertThat(shell("cat /etc/shop.d/*; ls /var/lib/suil"))
                .startsWith("v1")
                .doesNotContain("owed");

        assertThat(apply(1, FILE.formatted("v2"), FAILS.formatted(", irreversible: yes, notify: restart shop")))
                .contains("is irreversible", "pending until the next apply: 'restart shop'");
        assertThat(apply(
                        1,
                        "{file: /etc/shop.htpasswd, content: x, notify: restart shop}",
                        FAILS.formatted(", notify: restart shop")))
                .contains("could give access again");
        assertThat(shell("systemctl show -p InvocationID shop")).isEqualTo(before);
        apply(0, FILE.formatted("v2"));
        assertThat(serves()).isEqualTo("v2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bad", "late"})
    void laterChangeRepairsAServiceThatIsDown(String broken) {
        crash(broken);
        assertThat(apply(0, RUNNING, CHECK, FILE.formatted("v2"))).doesNotContain("rejected");
        assertThat(serves()).isEqualTo("v2");

        crash(broken);
        role("modules: [server, own]");
        site.file(
                "modules/server/module.yaml",
                "resources: [{file: /etc/shop.d/more, content: x, notify: restart shop}, %s, {run_handlers: yes}, %s]"
                        .formatted(RUNNING, CHECK));
        apply(0, FILE.formatted("v3"));
        assertThat(serves()).isEqualTo("v3x");
        assertThat(apply(0, FILE.formatted("v3"))).contains("nothing to do");

        crash(broken);
        apply(1, FILE.formatted("still-bad"));
    }

    @Test
    void serviceThatSystemdHasJustRestartedWorksOnlyIfItStaysUp() {
        String restarted =
                "systemctl kill --kill-who=main -s KILL shop; until systemctl show -p NRestarts,SubState shop"
                        + " | grep -cE '=1$|=running' | grep -q 2; do :; done";
        shell(restarted);
        assertThat(apply(0, RUNNING)).contains("nothing to do");

        // This process ends once the read has seen it alive.
        shell("""
                systemctl reset-failed shop; systemctl restart shop
                cat >/usr/local/bin/systemctl <<'END'
                #!/bin/sh
                case $* in *NRestarts*shop*) [ ! -e /run/once ] || { rm /run/once; (%s); once=1; } ;; esac
                /bin/systemctl "$@" || exit
                [ -z "$once" ] || /bin/systemctl kill --kill-who=main -s KILL shop
                END
                chmod 755 /usr/local/bin/systemctl; touch /run/once""".formatted(restarted));
        assertThat(site.suil().run("apply", "--all", "--dry-run").all()).contains("1 would change");
    }

    @Test
    void linkAndJobsGoBackWithTheirTarget() {
        String said = apply(
                1,
                "{file: /etc/blog, content: bad, notify: restart shop}",
                "{link: /etc/shop.d/blog, target: ../blog}",
                "{cron: blog, command: cat /etc/blog, schedule: '@daily'}",
                "{cron: other, command: cat /etc/blog2, schedule: '@daily'}",
                "{file: /etc/systemd/system/blog.service, content: \"[Service]\\nExecStart=/bin/cat /etc/blog\\n\"}",
                "{file: /etc/systemd/system/blog.timer, content: \"[Timer]\\nOnActiveSec=1d\\n[Install]\\nWantedBy=timers.target\\n\"}",
                "{service: blog.timer, running: yes, enabled: yes}");
        assertThat(said).doesNotContain("the rollback failed");
        assertThat(serves()).isEqualTo("v1");
        assertThat(shell("find /etc -name 'blog*'; ls /etc/cron.d; systemctl list-timers"))
                .contains("other")
                .doesNotContain("blog");
    }

    @Test
    void renamedServiceThatFailsLeavesTheOldAccountAndJob() {
        role("modules: [own]\ndeployment: {prune: yes, workspace: test}");
        String service = """
                {user: %1$s, system: yes, groups: [adm]}, {cron: %1$s, command: 'true', schedule: '@daily', user: %1$s},
                 {file: /etc/systemd/system/%1$s.service, content: "[Service]\\nUser=%1$s\\nExecStart=/bin/sleep %2$s\\n", notify: restart %1$s},
                 {service: %1$s, running: yes}""";
        String state = "getent passwd old; getent shadow old; id old; ls /etc/cron.d; systemctl is-active old || :";
        apply(0, service.formatted("old", "infinity"));
        String before = shell(state);
        apply(1, service.formatted("new", "1"));
        assertThat(shell(state)).isEqualTo(before);
        apply(1, service.formatted("new", "infinity"), "{wait_for: old, command: 'id old | grep adm', timeout: 1}");
        assertThat(shell(state)).isEqualTo(before);
        apply(0, service.formatted("new", "infinity"));
        assertThat(shell("getent passwd old")).contains("closed");
    }

    @Test
    void onlyPartsThatShouldRunCount() {
        shell("""
                cd /etc/systemd/system
                printf '[Unit]\\nWants=p@a.service p@b.service once.service\\n' >all.target
                printf '[Unit]\\nPartOf=all.target\\n[Service]\\nExecStart=/bin/sleep infinity\\n' >p@.service
                printf '[Unit]\\nPartOf=all.target\\n[Service]\\nType=oneshot\\nExecStart=/bin/true\\n' >once.service
                systemctl daemon-reload; systemctl start all.target p@c; systemctl stop p@b; systemctl kill -s KILL p@c""");
        String all = "{service: [all.target], running: yes}";
        assertThat(apply(0, all)).contains("nothing to do", "its part p@c.service has failed");
        shell("systemctl kill -s KILL p@a");
        apply(0, all);
        assertThat(shell("systemctl is-active p@a")).isEqualTo("active");
        apply(0, all, "{file: /etc/all, content: x, notify: restart all.target}");
        assertThat(apply(0, "{service: once, running: yes}")).contains("nothing to do");
    }

    @Test
    void idleSocketServiceIsNoFailure() {
        shell("""
                cd /etc/systemd/system
                printf '[Socket]\\nListenStream=7000\\n' >idle.socket; printf '[Service]\\nExecStart=/bin/sleep 1\\n' >idle.service
                systemctl daemon-reload; systemctl start idle.socket""");
        String idle = "{file: /etc/idle, content: x, notify: restart idle}, {service: idle, running: yes}";
        apply(0, idle);
        assertThat(apply(0, idle)).contains("nothing to do");
    }

    @Test
    void initScriptThatStartedNothingIsStartedAgain() {
        shell("""
                cat >/etc/init.d/old <<'END'
                #!/bin/sh
                grep -qs yes /etc/default/old || exit 0
                case $1 in
                  start) start-stop-daemon -S -b -m -p /run/old.pid -a /bin/sleep -- 99999 ;;
                  status) start-stop-daemon -T -p /run/old.pid ;;
                esac
                END
                printf '#!/bin/sh\\n' >/etc/init.d/nothing
                chmod 755 /etc/init.d/old /etc/init.d/nothing; systemctl daemon-reload; systemctl start old""");
        apply(0, "{file: /etc/default/old, content: START=yes}", "{service: [old, nothing], running: yes}");
        assertThat(shell("pgrep -a sleep")).contains("99999");
    }

    @Test
    void workersThatSystemdRestartsTooAreWatchedAndComeBack() {
        shell("""
                cd /etc/systemd/system
                run='ExecStart=/bin/sh -c "grep -q %s /etc/shop.d/main || exec sleep infinity; sleep 1; exit %s"'
                printf "[Unit]\\nRequires=shop.service\\n[Service]\\n$run\\n" job 1 >job.service
                printf "[Unit]\\nPartOf=shop.service\\n[Service]\\n$run\\n[Install]\\nWantedBy=shop.service\\n" part 0 >part.service
                systemctl -q enable --now part; systemctl start job""");
        for (String setting : List.of("job", "part")) {
            assertThat(apply(1, FILE.formatted(setting), RUNNING, "{service: job, running: yes}"))
                    .contains(setting + ".service ended", "rolled back")
                    .doesNotContain("the rollback failed");
            assertThat(shell("systemctl is-active shop job part")).isEqualTo("active\nactive\nactive");
        }
    }

    @Test
    void failedBuildHoldsTheRestartBackAndRunsAgain() {
        handlers = "{build: {command: 'grep ^v /etc/shop.d/main >/built'}}";
        String file = "{file: /etc/shop.d/main, content: %s, notify: [build, restart shop]}";
        assertThat(apply(1, file.formatted("other"))).contains("'restart shop' did not run");
        assertThat(serves()).isEqualTo("v1");
        apply(0, file.formatted("v1"));
        assertThat(shell("cat /built")).isEqualTo("v1");
    }

    @Test
    void handlerLeavesAStandbyStopped() {
        apply(0, FILE.formatted("v2"), "{service: shop, running: no}");
        assertThat(shell("cat /run/shop/serves /etc/shop.d/main 2>/dev/null || :"))
                .isEqualTo("v2");
    }

    @Test
    void waitsOverlap() {
        shell(
                "printf '[Service]\\nType=idle\\nExecStart=/bin/sleep infinity\\n' >/etc/systemd/system/w@.service\n"
                        + "printf '#!/bin/sh\\necho $1 >>/waits; exec /bin/sleep \"$@\"\\n' >/usr/local/bin/sleep; chmod 755 /usr/local/bin/sleep");
        String waits = "grep -E '^[0-9]+[.][0-9]{3}$' /waits; : >/waits";
        role("modules: [server, own]");
        site.file("modules/server/module.yaml", "resources: [{service: [w@1, w@2], running: yes}]");
        apply(0, "{service: [w@3, w@4], running: yes}");
        assertThat(shell(waits).lines()).hasSizeLessThan(2).allMatch(seconds -> Double.parseDouble(seconds) <= 3);
        apply(0, "{command: touch /done, creates: /done}");
        assertThat(shell(waits)).isEmpty();
    }

    private void crash(String setting) {
        shell("printf " + setting + " >/etc/shop.d/main; systemctl kill -s KILL shop");
        RealNodes.await(
                "the start limit", () -> shell("systemctl is-active shop || :").equals("failed"));
    }

    private void role(String data) {
        site.file("data/roles/own.yaml", data + "\n");
    }

    private String apply(int exit, String... items) {
        site.file(
                "modules/own/module.yaml",
                "resources: [" + String.join(", ", items) + "]\nhandlers: " + handlers + "\n");
        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all();
    }

    private String serves() {
        return shell("cat /run/shop/serves");
    }

    private String shell(String line) {
        return nodes.shell(HOST, line);
    }
}
