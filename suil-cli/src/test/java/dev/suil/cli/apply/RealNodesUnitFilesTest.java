package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.systems.ReadmeRole;
import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** systemd reads the unit files that suil changes. Debian 12 has a systemd that does not notice a new drop-in folder. */
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
@Needs(hosts = "web-01", packages = Debs.READY)
final class RealNodesUnitFilesTest {

    private static final String HOST = "web-01.example.com";
    private static final String FOLDER = "/etc/systemd/system/shop.service.d";
    private static final String DIRECTORY = "{directory: " + FOLDER + "}";
    private static final String DROP_IN = "{file: " + FOLDER + "/a.conf, content: \"[Service]\\nLimitNOFILE=%s\\n\"%s}";
    private static final String RESTART = ", notify: restart shop";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    private ExampleSite site;

    @BeforeEach
    void runningShop() {
        nodes.reset(HOST);
        shell("""
                printf '[Service]\\nExecStart=/bin/sleep infinity\\nLimitNOFILE=1000\\n' >/lib/systemd/system/shop.service
                systemctl daemon-reload; systemctl start shop""");
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .node(nodes.host(HOST), "own", "deploy")
                .file("data/roles/own.yaml", "modules: [own]\n");
    }

    @Test
    @Tag(Tier.CI)
    void filesAreReadOnceBeforeTheRestart() {
        int before = reloads();
        apply(0, DIRECTORY, DROP_IN.formatted(4321, RESTART), "{file: " + FOLDER + "/b.conf, content: ''}");
        assertThat(limitOfProcess()).isEqualTo("4321");
        assertThat(reloads()).isEqualTo(before + 1);

        apply(0, "{file: /etc/systemd/other.conf, content: x}", "{command: touch /x, creates: /x" + RESTART + "}");
        assertThat(reloads()).isEqualTo(before + 1);
    }

    @Test
    void enablingReloadsOnlyIfItAddsALink() {
        String item = "{service: shop, masked: no, enabled: yes}";
        shell("""
                printf '[Install]\\nWantedBy=multi-user.target\\n' >>/lib/systemd/system/shop.service
                systemctl enable shop; systemctl mask shop""");
        int before = reloads();
        apply(0, item);
        assertThat(reloads()).as("for the end of the mask").isEqualTo(before + 1);

        shell("echo WantedBy=timers.target >>/lib/systemd/system/shop.service; systemctl mask shop");
        apply(0, item);
        assertThat(shell("systemctl show -p Wants timers.target")).contains("shop.service");
    }

    @Test
    void changeByAnyTypeIsReadAndRestartsNothing() {
        site.file("modules/own/files/units/a.conf", "[Service]\nLimitNOFILE=2001\n");
        shell("""
                cd /srv; printf '[Service]\\nLimitNOFILE=2002\\n' >linked.conf
                printf '[Service]\\nLimitNOFILE=2004\\n' >d.conf; tar -cf units.tar d.conf""");
        int limit = 2001;
        for (String item : new String[] {
            "{directory: " + FOLDER + ", source: units}",
            "{link: " + FOLDER + "/b.conf, target: /srv/linked.conf}",
            "{line: " + FOLDER + "/c.conf, section: Service, text: LimitNOFILE=2003, create: yes}",
            "{archive: " + FOLDER + ", url: 'file:///srv/units.tar'}",
            "{command: 'cd " + FOLDER + "; sed s/2004/2005/ d.conf >e.conf', triggers: [1]}"
        }) {
            apply(0, item);
            assertThat(limitOfUnit()).as(item).isEqualTo(String.valueOf(limit++));
        }
        apply(0, "{directory: " + FOLDER + ", absent: yes, recurse: yes}");
        assertThat(limitOfUnit()).isEqualTo("1000");
        assertThat(limitOfProcess()).isEqualTo("1000");
    }

    @Test
    void linkedTimerTakesItsNewSchedule() {
        String timer = "{file: /srv/shop.timer, content: \"[Timer]\\nOnCalendar=03:0%s\\n\"}";
        for (int minute = 1; minute <= 2; minute++) {
            apply(
                    0,
                    timer.formatted(minute),
                    "{link: /etc/systemd/system/shop.timer, target: /srv/shop.timer}",
                    "{service: shop.timer, running: yes}");
            assertThat(shell("systemctl show -p TimersCalendar shop.timer")).contains("03:0" + minute);
        }
    }

    @Test
    void maskReplacesAnAliasButNotTheLinkOfALinkedUnit() {
        shell("""
                cp /lib/systemd/system/shop.service /srv/till.service; systemctl link /srv/till.service
                ln -s /lib/systemd/system/shop.service /etc/systemd/system/store.service; systemctl daemon-reload""");

        assertThat(apply(1, "{service: till, masked: yes}")).contains("cannot mask till.service", "/srv/till.service");
        apply(0, "{service: till, masked: no, running: yes}");
        assertThat(shell("readlink /etc/systemd/system/till.service")).isEqualTo("/srv/till.service");

        apply(0, "{service: store, masked: yes}");
        assertThat(shell("readlink /etc/systemd/system/store.service")).isEqualTo("/dev/null");
    }

    @Test
    void checkThatRunsBeforeItsRestartSaysSo() {
        String check =
                "{wait_for: limit, timeout: 1, command: 'grep -q 4321 /proc/$(systemctl show -P MainPID shop)/limits'}";
        assertThat(apply(1, DIRECTORY, DROP_IN.formatted(4321, RESTART), check))
                .contains("the check ran before the handler 'restart shop'", "run_handlers");
    }

    @Test
    void prunedDropInIsForgottenWithOneReload() {
        apply(0, DIRECTORY, DROP_IN.formatted(4321, RESTART), "{file: " + FOLDER + "/b.conf, content: ''}");
        int before = reloads();
        site.file("data/roles/own.yaml", "modules: [own]\ndeployment: {prune: yes, workspace: shop}\n");
        apply(0, DIRECTORY, DROP_IN.formatted(4321, RESTART), "{file: " + FOLDER + "/b.conf, content: ''}");
        apply(0, DIRECTORY);
        assertThat(limitOfProcess()).isEqualTo("1000");
        assertThat(reloads()).isEqualTo(before + 1);
    }

    @Test
    void failedApplyLeavesSystemdWithTheFilesThatStay() {
        apply(1, DIRECTORY, DROP_IN.formatted(4321, ""), "{command: 'false', unless: 'false'}");
        assertThat(limitOfUnit()).isEqualTo("4321");

        assertThat(apply(1, DIRECTORY, DROP_IN.formatted("5000\\nExecStartPre=/bin/false", RESTART)))
                .contains("rolled back");
        assertThat(limitOfUnit()).isEqualTo("4321");
        assertThat(apply(0, DIRECTORY, DROP_IN.formatted(4321, RESTART))).contains("1 unchanged");
    }

    @Test
    void reloadIsPendingUntilItHasRun() {
        site.file("data/roles/own.yaml", "modules: [own]\ndeployment: {confirm: 0}\n");
        // The shell of the apply holds the lock.
        String cut =
                "{command: 'touch /cut; kill -9 $(find /proc/[0-9]*/fd -lname /run/suil/lock | cut -d/ -f3)', creates: /cut}";
        apply(1, DIRECTORY, DROP_IN.formatted(4321, ""), cut);
        assertThat(limitOfUnit()).isEqualTo("1000");

        assertThat(site.suil().run("apply", "--all", "--dry-run").all()).contains("daemon-reload");
        apply(0, DIRECTORY, DROP_IN.formatted(4321, ""), cut);
        assertThat(limitOfUnit()).isEqualTo("4321");
        assertThat(apply(0, DIRECTORY, DROP_IN.formatted(4321, ""), cut)).contains("1 unchanged");
    }

    @Test
    void timerThatSystemdCannotLoadAnyMoreIsAnError() {
        String file = "{file: /etc/systemd/system/shop.timer, content: \"[Timer]\\nOnCalendar=%s\\n\"}";
        String timer = "{service: shop.timer, running: yes}";
        apply(0, file.formatted("daily"), timer);

        assertThat(apply(1, file.formatted("dialy"), timer)).contains("shop.timer");
        assertThat(apply(1, file.formatted("dialy"), timer)).contains("systemd cannot load shop.timer");

        apply(0, file.formatted("weekly"), timer);
        assertThat(shell("systemctl show -p SubState shop.timer")).isEqualTo("SubState=waiting");
    }

    @Test
    @Tag(Tier.CI)
    void roleOfTheReadmeIsCheapToReadAndItsKilledNginxComesBack() throws IOException {
        site = ReadmeRole.site(scratch, nodes.host(HOST));

        site.apply("--all");
        ReadmeRole.checkProcesses(site, nodes, HOST);
        String before = shell("systemctl show -p MainPID --value nginx");
        assertThat(shell("systemctl show -p Restart nginx")).isNotEqualTo("Restart=no");
        shell("systemctl kill --kill-who=main -s KILL nginx");
        RealNodes.await("a new nginx", () -> {
            String now = shell("systemctl show -p MainPID --value nginx");
            return !now.equals("0") && !now.equals(before);
        });
    }

    private String apply(int exit, String... items) {
        site.file("modules/own/module.yaml", "resources: [" + String.join(", ", items) + "]\n");
        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all();
    }

    private String limitOfUnit() {
        return shell("systemctl show -p LimitNOFILE --value shop");
    }

    private String limitOfProcess() {
        return shell("awk '/open files/ { print $4 }' /proc/$(systemctl show -p MainPID --value shop)/limits");
    }

    private int reloads() {
        return Integer.parseInt(shell("journalctl --sync; journalctl -q -o cat -t systemd | grep -c '^Reloading[.]$'"));
    }

    private String shell(String line) {
        return nodes.shell(HOST, line);
    }
}
