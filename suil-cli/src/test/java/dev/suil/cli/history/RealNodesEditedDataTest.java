package dev.suil.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.releases.BuiltSuil;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a run says and does if the data is edited, where twin hosts cannot tell. */
@Tag(Tier.SUBJECT)
@Tag(Subject.HISTORY)
@Needs(hosts = "web-01", programs = "git")
final class RealNodesEditedDataTest {

    private static final String HOST = "web-01.example.com";

    private final RealNodes nodes = RealNodes.of(HOST);
    private ExampleSite site;

    @BeforeEach
    void startFromAnUnknownHost(@TempDir Path scratch) {
        nodes.reset(HOST);
        site = ExampleSite.copy(FieldEdit.FILES.resolveSibling("ready/empty"), scratch, nodes.host(HOST))
                .node(nodes.host(HOST), "server", "deploy", "  workspace: edits")
                .file("data/roles/server.yaml", "modules: [a, b]\n");
        module("b", "");
    }

    private void module(String name, String items, String... more) {
        site.file("modules/" + name + "/module.yaml", "resources: [" + items + "]\n" + String.join("\n", more));
    }

    private String apply() {
        return site.apply("--all").all();
    }

    private String failing() {
        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        return result.all();
    }

    private String commit() throws IOException {
        return site.suil()
                .shell("git init -q; git add .; git -c user.name=Bob -c user.email=bob@example.com commit -qm one")
                .all();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "name: swap,"})
    void editedCommandIsNamedByDiffAndByThePlanUntilItsTriggersChange(String name) throws IOException {
        String item = "{command: fallocate -l %s /srv/swap, " + name + " %s, notify: restart cron}";
        nodes.shell(HOST, "systemctl is-active cron || systemd-run -u cron sleep infinity");
        module("a", item.formatted("8M", "creates: /srv/swap"));
        apply();
        assertThat(commit()).isEmpty();

        module("a", item.formatted("16M", "creates: /srv/swap"));
        assertThat(site.suil().run("diff", "HEAD").all())
                .contains("the edit of 'command' has no effect", "triggers")
                .doesNotContain("restart cron");
        assertThat(site.suil().run("apply", "--all", "--dry-run").all()).contains("has no effect", "triggers");

        module("a", item.formatted("16M", "triggers: 16M"));
        assertThat(apply()).doesNotContain("has no effect");
        assertThat(nodes.shell(HOST, "du -h --apparent-size /srv/swap")).startsWith("16M");
    }

    @Test
    void diffShowsHandlersInTheOrderOfTheApply() throws IOException {
        String items =
                "{file: /srv/a, content: %s, notify: restart ssh}, {file: /srv/b, content: %<s, notify: [install, restart ssh]}";
        String handler = "handlers: {install: {command: 'true'}}";
        module("a", items.formatted("old"), handler);
        assertThat(commit()).isEmpty();
        module("a", items.formatted("new"), handler);

        assertThat(List.of(site.suil().run("diff", "HEAD").all(), apply()))
                .allSatisfy(text -> assertThat(text).containsSubsequence("> install", "restart ssh"));
    }

    @Test
    void twoModulesCanGiveTheirCommandsOneName() {
        module("a", "{command: echo a >>/srv/log, name: install, triggers: 1}");
        module("b", "{command: echo b >>/srv/log, name: install, triggers: 2}");
        apply();

        assertThat(apply()).contains("nothing to do");
        assertThat(nodes.shell(HOST, "cat /srv/log")).isEqualTo("a\nb");
    }

    @Test
    void hostOfTheLastReleaseStaysAndThenFollowsItsSources() {
        nodes.shell(
                HOST,
                "apt-get -qq update; apt-get -qqy install curl; mkdir /srv/www; echo one >/srv/www/1; echo two >/srv/www/2");
        nodes.shell(HOST, "apt-get -qqy install nginx-light; ln -s /srv/www /var/www/html/");
        module("a", "{file: /srv/tool, url: 'http://127.0.0.1/www/1'}");
        SuilCommand.Result old = BuiltSuil.of("153c214c").run(site.suil(), ExampleSite.applyArguments("--all"));
        assertThat(old.exit()).as(old.all()).isZero();
        nodes.shell(HOST, "echo other >/srv/www/1");

        assertThat(apply()).contains("nothing to do");
        assertThat(nodes.shell(HOST, "cat /srv/tool")).isEqualTo("one");

        module("a", "{file: /srv/tool, url: 'http://127.0.0.1/www/missing'}");
        assertThat(List.of(failing(), failing())).allMatch(text -> text.contains("404"));
        module("a", "{file: /srv/tool, url: 'http://127.0.0.1/www/2'}");
        apply();
        assertThat(nodes.shell(HOST, "cat /srv/tool")).isEqualTo("two");
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "archive"})
    void newAddressWithTheOldChecksumIsNamed(String type) throws IOException {
        String sum = nodes.shell(
                HOST,
                "cd /srv; tar -cf 1.tar /etc/hosts 2>&-; tar -cf 2.tar /etc/group 2>&-; sha256sum 1.tar | cut -c -64");
        String item = "{" + type + ": /srv/tool, url: 'file:///srv/%d.tar', checksum: 'sha256:" + sum + "'}";
        module("a", item.formatted(1));
        apply();
        assertThat(commit()).isEmpty();
        module("a", item.formatted(2));

        assertThat(List.of(site.suil().run("diff", "HEAD").all(), apply()))
                .allSatisfy(text -> assertThat(text).contains("'url' has no effect", "'checksum' is the same"));
    }

    @Test
    void downloadOfAnotherUserIsKeptOnlyForRoot() {
        nodes.shell(HOST, """
                apt-get -qq update; apt-get -qqy install curl nginx-light; echo one >/var/www/html/1; echo two >/var/www/html/2
                install -d -o nobody /srv/own; echo rows >/srv/own/db; chown nobody /srv/own/db""");
        module("a", "{file: /srv/own/db, url: 'http://127.0.0.1/1', as: nobody}");
        apply();
        module("a", "{file: /srv/own/db, url: 'http://127.0.0.1/2', as: nobody}");

        assertThat(apply()).contains("Risks");

        assertThat(
                        nodes.shell(
                                HOST,
                                "for db in /srv/own/db /var/lib/suil/aside/downloads/srv/own/db; do cat $db; stat -c '%U %a' $db; done"))
                .isEqualTo("two\nnobody 644\nrows\nroot 600");
    }

    @Test
    void restartWaitsForAFailedBuildAlthoughAnotherChangeNotifiesIt() {
        nodes.shell(
                HOST,
                "printf '[Service]\\nType=oneshot\\nRemainAfterExit=yes\\nExecStart=/bin/cp /srv/code /srv/live\\n' >/etc/systemd/system/shop.service");
        String items =
                "{file: /srv/code, content: %s, notify: [build, restart shop]}, {file: /srv/env, content: %<s, notify: restart shop}";
        String handler = "handlers: {build: {command: '! grep bad /srv/code'}}";
        module("a", items.formatted("good"), handler);
        apply();
        module("a", items.formatted("bad"), handler);

        assertThat(failing()).doesNotContain("still ran");
        assertThat(nodes.shell(HOST, "cat /srv/live /srv/code /srv/env")).isEqualTo("good".repeat(3));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file: /srv/current/conf, content: level=own",
                "line: /srv/current/conf, match: ^level, text: level=own"
            })
    void pruningPutsNothingOfTheOldReleaseIntoTheNewOne(String item) {
        nodes.shell(HOST, "for n in 1 2; do mkdir /srv/r$n; echo level=$n >/srv/r$n/conf; done");
        for (String release : List.of("r1", "r2")) {
            module("a", "{link: /srv/current, target: " + release + "}, {" + item + "}");
            apply();
        }
        module("a", "{link: /srv/current, target: r2}");

        site.apply("--all", "--prune");
        assertThat(nodes.shell(HOST, "cat /srv/current/conf")).isEqualTo("level=2");
    }

    @Test
    void mountOverFilesIsARisk() {
        nodes.shell(HOST, "mkdir /srv/empty /srv/full; touch /srv/full/.kept");
        module("a", "{each: [empty, full], mount: '/srv/{{ item }}', device: tmpfs, type: tmpfs, mounted: yes}");

        assertThat(site.suil().run("apply", "--all", "--dry-run").all())
                .contains("hides the files that are in /srv/full")
                .containsOnlyOnce("hides");
    }

    @Test
    void fileBelowANewMountPrecedesTheHandlerAndItsNeighbourIsLeftAlone() {
        String files = "{file: /srv/data/conf, content: own}, {file: /srv/data-old, content: own, notify: note}";
        String handlers =
                "handlers: {start: {command: cat /srv/data/conf >/srv/live}, note: {command: echo ran >>/srv/noted}}";
        module("a", "{directory: /srv/data}, " + files, handlers);
        apply();
        module(
                "a",
                "{directory: /srv/data}, {mount: /srv/data, device: tmpfs, type: tmpfs, mounted: yes, notify: start}, "
                        + files,
                handlers);

        assertThat(apply()).doesNotContain("data-old");

        assertThat(nodes.shell(HOST, "cat /srv/live /srv/noted")).isEqualTo("ownran");
    }

    @ParameterizedTest
    @CsvSource({"idle.service, false, inactive", "idle.service, true, active", "idle.service.d/own.conf, true, active"})
    void pruningAUnitFileRestartsOnlyAServiceThatStays(String file, boolean packaged, String then) {
        String unit = "[Service]\\nExecStart=/bin/sleep infinity\\n";
        nodes.shell(HOST, "mkdir /etc/systemd/system/idle.service.d");
        if (packaged) {
            nodes.shell(HOST, "printf '" + unit + "' >/usr/lib/systemd/system/idle.service");
        }
        String own = (file.endsWith(".conf") ? "[Service]\\n" : unit) + "Environment=OWN=yes\\n";
        module("a", "{file: /etc/systemd/system/" + file + ", content: \"" + own + "\", notify: restart idle}");
        apply();
        module("a", "");

        String plan = site.suil().run("apply", "--all", "--prune", "--dry-run").all();
        site.apply("--all", "--prune");

        assertThat(plan.contains("restart idle")).as(plan).isEqualTo(packaged);
        assertThat(nodes.shell(HOST, "systemctl show -P ActiveState idle")).isEqualTo(then);
        assertThat(nodes.shell(HOST, "cat /proc/$(systemctl show -P MainPID idle)/environ 2>&1 || :"))
                .doesNotContain("OWN=yes");
    }

    @Test
    void newFileHasTheModeOfALaterModuleAtOnce() {
        module("a", "{file: /srv/key, content: a}, {command: stat -c %a /srv/key >/srv/seen, creates: /srv/seen}");
        module("b", "{file: /srv/key, mode: '0600'}");
        apply();

        assertThat(nodes.shell(HOST, "cat /srv/seen")).isEqualTo("600");
    }

    @Test
    void factThatCannotBeReadAtTheEndStartsNoWork() {
        nodes.shell(HOST, """
                apt-get -qq update; apt-get -qqy install nginx-light
                rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*
                : >/var/www/html/Packages
                echo 'deb [trusted=yes] http://127.0.0.1/ ./' >/etc/apt/sources.list
                """);
        module(
                "a",
                "{upgrade: all, update_cache: yes, notify: note}, {file: /srv/a, content: a, notify: outage}",
                "handlers: {outage: {command: systemctl stop nginx}, note: {command: touch /srv/upgraded}}");

        assertThat(failing()).contains("127.0.0.1", "Connection refused").doesNotContain("changes it back");
        assertThat(nodes.shell(HOST, "ls /srv")).isEqualTo("a");
    }

    @Test
    void unreachableLaterNodeIsNamedBeforeTheFirstChange() throws IOException {
        RealNodes.Host up = nodes.host(HOST);
        RealNodes.Host down = new RealNodes.Host("web-09.example.com", up.address(), "", up.identityFile(), "");
        site.node(down, "server", "deploy", "  ssh_port: 9");
        module("a", "{file: /srv/a, content: a}");

        assertThat(site.suil().shell("suil apply --all --confirm 2>&1").out())
                .containsSubsequence("cannot reach web-09.example.com", "1 changed, 1 failed");
    }

    @Test
    void defaultsOfSystemdReachARestartedService() {
        nodes.shell(HOST, """
                printf '[Service]\\nExecStart=/bin/sleep infinity\\n' >/etc/systemd/system/idle.service
                mkdir /etc/systemd/system.conf.d; systemctl start idle
                """);
        module(
                "a",
                "{file: /etc/systemd/system.conf.d/a.conf, content: \"[Manager]\\nDefaultLimitNOFILE=4444\\n\", notify: restart idle}");
        apply();

        assertThat(nodes.shell(HOST, "grep 'open files' /proc/$(systemctl show -P MainPID idle)/limits"))
                .contains("4444");
    }

    @Test
    void badLineOfATimerIsNamedAndTheOldTimerRunsAgain() {
        String items = """
                {file: /etc/systemd/system/tidy.service, content: "[Service]\\nExecStart=/bin/true\\n"},
                  {file: /etc/systemd/system/tidy.timer, content: "[Timer]\\nOnCalendar=%s\\n", notify: restart tidy.timer},
                  {service: tidy.timer, running: yes}""";
        module("a", items.formatted("0 3 * * *"));
        assertThat(failing()).contains("tidy.timer:2", "0 3 * * *");
        module("a", items.formatted("daily"));
        apply();

        module("a", items.formatted("0 4 * * *"));
        assertThat(failing()).contains("tidy.timer:2", "0 4 * * *");
        assertThat(nodes.shell(HOST, "systemctl is-active tidy.timer; systemctl cat tidy.timer"))
                .contains("OnCalendar=daily");
    }
}
