package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.ssh.PastRun;
import dev.suil.ssh.PastRuns;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first release of each format, and the last release, build hosts. This version takes them over. */
@Tag(Tier.SUBJECT)
@Tag(Subject.RELEASES)
@Needs(
        hosts = {"web-01", "web-02"},
        programs = {"git", "mvn"},
        packages = "logrotate")
final class RealNodesUpgradeTest {

    private static final String FIRST = "web-01.example.com";
    private static final String SECOND = "web-02.example.com";
    private static final String MODULE = "modules/shop/module.yaml";
    private static final String WORK =
            "cd /srv; grep -s '' migrated seeded triggered leader; systemctl show -p MainPID shop; grep ^bob: /etc/shadow || :";
    private static final String STATE =
            "cd /var/lib/suil; find . /srv -type f ! -name 'lock*' -exec sha256sum {} + | sort";

    private final RealNodes nodes = RealNodes.of(FIRST, SECOND);

    @TempDir
    private Path scratch;

    private ExampleSite site;
    private BuiltSuil old;
    private Release release;

    @ParameterizedTest
    @EnumSource(names = {"FIRST", "SECOND", "THIRD", "EIGHTH"})
    void hostsAreConvertedAndNothingRunsTwice(Release built) throws Exception {
        start(built);
        // The second host runs the once items. The first one would run them again if their marks were lost.
        site.file(MODULE, shop());
        data(1, "old", "bob");
        node(SECOND);
        released("apply --all --confirm");
        node(FIRST);
        released("apply --all --confirm");
        data(1, "old");
        released("apply --all --confirm" + (has(Release.THIRD) ? " --prune" : ""));
        data(2, "old");
        if (has(Release.SECOND)) {
            released("apply --all --dry-run --out plan.json");
        }
        released("apply --all --confirm --handlers later");
        data(2, "half");
        killApply();
        data(2);
        assertThat(both("cat /var/lib/suil/owed")).containsOnly("shop/count");
        List<String> before = both(WORK);
        assertThat(before).allMatch(work -> work.contains("bob:!") == has(Release.THIRD));
        assertThat(before.get(0)).doesNotContain("migrated", "seeded", "leader");
        assertThat(before.get(1).contains("migrated")).isEqualTo(has(Release.THIRD));
        SuilCommand untouched = ExampleSite.copy(
                        site.folder(), Files.createDirectory(scratch.resolve("old")), nodes.host(FIRST))
                .node(nodes.host(FIRST), "server", "deploy")
                .suil();
        List<String> stored = both(STATE);

        assertThat(suil("apply --all --dry-run")).contains("count", "/srv/old").doesNotContain("upgrade", "echo ran");
        assertThat(both(STATE)).isEqualTo(stored);
        suil("apply --node " + FIRST + " --confirm");
        suil("apply --all --confirm");

        assertThat(both(WORK)).isEqualTo(before);
        assertThat(both("cat /srv/handled")).containsOnly("1\n2");
        assertThat(both("head -c 12 /var/lib/suil/state.json")).containsOnly("{\"format\":3,");
        assertThat(both("cat /var/lib/suil/steps 2>/dev/null || :"))
                .noneMatch(steps -> steps.matches("(?s).*(format 1|carried).*"));
        assertThat(suil("apply --all --confirm")).contains("nothing to do");
        recordsAndPlanAreShown();
        lastReleaseRefuses(untouched);
        pruningKnowsWhatSuilMade();
        assertThat(both(WORK)).isEqualTo(before);

        if (has(Release.THIRD)) {
            site.file(MODULE, shop().replace("triggers: v1", "triggers: v2"));
            suil("apply --all --confirm");
            assertThat(String.join("\n", both("cat /srv/migrated 2>/dev/null || :"))
                            .strip()
                            .lines())
                    .hasSize(2);
        }
    }

    /** The marks of the last release do not say which version of such an item is done. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hostWaitsForAOnceItemThatIsEditedDuringTheUpgrade(boolean runnerIsConverted) {
        String module = "resources: [{file: /srv/leader, content: %1$s, once: yes}, {file: /srv/all, content: %1$s}]\n";
        start(Release.EIGHTH);
        site.file(MODULE, module.formatted("one"));
        node(FIRST);
        node(SECOND);
        released("apply --all --confirm");
        if (runnerIsConverted) {
            suil("apply --node " + FIRST + " --confirm");
        }
        site.file(MODULE, module.formatted("two"));

        assertThat(site.suil()
                        .line("suil apply --node " + SECOND + " --confirm")
                        .all())
                .containsIgnoringWhitespaces("runs once for the role, on " + FIRST);
        assertThat(both("cat /srv/all")).containsOnly("one");

        suil("apply --all --confirm");
        assertThat(both("cat /srv/leader /srv/all 2>/dev/null || :")).containsExactly("twotwo", "two");
    }

    @Test
    void onceItemStaysDoneIfItsHostHasLeftTheRole() throws IOException {
        start(Release.EIGHTH);
        site.file(MODULE, "resources: [{file: /srv/leader, content: one, once: yes}]\n");
        node(FIRST);
        node(SECOND);
        released("apply --all --confirm");
        Files.delete(site.folder().resolve("data/nodes/" + FIRST + ".yaml"));

        assertThat(suil("apply --all --confirm")).contains("nothing to do");

        assertThat(nodes.shell(SECOND, "ls /srv")).isEmpty();
    }

    @Test
    void oldLeftoversStayUntilSomeoneAgrees() {
        String key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B";
        String kept = "templates: jinja\nresources: [{archive: /srv/app, url: 'file:///root/%d.tar', strip: 1}%s]\n";
        String left = "cat ~ann/.ssh/authorized_keys /srv/old /srv/app/1 2>/dev/null || :";
        start(Release.EIGHTH);
        nodes.shell(FIRST, "cd /root; for v in 1 2; do mkdir $v; echo v$v >$v/$v; tar cf $v.tar $v; done");
        node(FIRST, "");
        site.file(
                MODULE,
                kept.formatted(
                        1, ", {user: ann}, {authorized_key: ann, key: " + key + "}, {file: /srv/old, content: o}"));
        released("apply --all --confirm");
        site.file(MODULE, kept.formatted(2, ""));
        released("apply --all --confirm");
        String before = nodes.shell(FIRST, left);
        assertThat(before).contains(key, "ov1");

        SuilCommand.Result refused = site.suil().line("suil apply --all --confirm");

        assertThat(refused.exit()).as(refused.all()).isOne();
        assertThat(nodes.shell(FIRST, left)).isEqualTo(before);
        suil("apply --all --confirm --prune");
        assertThat(nodes.shell(FIRST, left)).doesNotContain(key, "ov1", "v1");
    }

    @Test
    void addressOfAnArchiveLeavesTheHostWithoutANewDownload() {
        start(Release.EIGHTH);
        nodes.shell(FIRST, """
                mkdir /root/www; cd /root/www; echo a >a; tar cf a.tar a
                systemd-run -q -p WorkingDirectory=/root/www perl -MIO::Socket::INET -e '
                  $s = IO::Socket::INET->new(LocalAddr => "127.0.0.1:8099", Listen => 1); open F, ">", "/root/up"; $c = $s->accept;
                  while (<$c>) { last if /^\\r$/ } print $c "HTTP/1.0 200 OK\\r\\n\\r\\n", `cat a.tar`'""");
        RealNodes.await("the web server", () -> nodes.shell(FIRST, "ls /root").contains("up"));
        node(FIRST);
        site.file(
                MODULE,
                "templates: jinja\nresources: [{package: curl},"
                        + " {archive: /srv/www, url: 'http://127.0.0.1:8099/a.tar?token=tr0ub4dor', format: tar}]\n");
        released("apply --all --confirm");
        assertThat(nodes.shell(FIRST, "cat /srv/www/.suil-archive")).contains("tr0ub4dor");

        assertThat(suil("apply --all --confirm")).contains("nothing to do");

        assertThat(nodes.shell(FIRST, "grep -rl tr0ub4dor /srv /var/lib/suil || :"))
                .isEmpty();
        assertThat(suil("apply --all --confirm")).contains("nothing to do");
    }

    @Test
    void changeOfAReadyModuleNeedsAReview() {
        start(Release.EIGHTH);
        site.file("data/common.yaml", "{edition: 2, lookups: workspace}\n")
                .file("data/roles/server.yaml", "modules: [users]\nusers: {accounts: {ann: {keys: []}}}\n");
        node(FIRST);
        released("apply --all --confirm");
        site.file(
                "data/roles/server.yaml", "modules: [users]\nusers: {accounts: {ann: {keys: []}, eve: {keys: []}}}\n");

        SuilCommand.Result refused = site.suil().line("suil apply --all --confirm");

        assertThat(refused.exit()).as(refused.all()).isOne();
        assertThat(refused.all()).contains("user eve");
        assertThat(nodes.shell(FIRST, "getent passwd eve || :")).isEmpty();
        assertThat(suil("apply --all --dry-run --out plan.json")).containsIgnoringWhitespaces("the ready module users");
        suil("apply --plan plan.json --confirm");
        assertThat(nodes.shell(FIRST, "getent passwd eve")).startsWith("eve:");
    }

    @Test
    void templateThatCountsFromZeroIsFoundOfflineOrNeedsAReview() throws IOException {
        String module =
                "resources: [{file: /srv/ids, content: \"{% for x in [7, 8] %}{{ loop.index }}{% endfor %}\"}]\n";
        start(Release.EIGHTH);
        site.file(MODULE, module);
        node(FIRST);
        released("apply --all --confirm");
        old.shell(
                site.suil(),
                "git init -q && git add -A && git -c user.name=a -c user.email=a@example.com commit -qm a");

        SuilCommand.Result refused = site.suil().line("suil apply --all --confirm");
        assertThat(refused.exit()).as(refused.all()).isOne();
        assertThat(refused.all()).contains("file /srv/ids", "review");
        assertThat(nodes.shell(FIRST, "cat /srv/ids")).isEqualTo("01");

        site.file(MODULE, "templates: jinja\n" + module);
        assertThat(old.run(site.suil(), "diff").all()).contains("/srv/ids", "01", "12");
        site.file(MODULE, "templates: jinja\n" + module.replace("index", "index0"));
        assertThat(old.run(site.suil(), "diff").all()).doesNotContain("/srv/ids");
        assertThat(suil("apply --all --confirm")).contains("nothing to do");
    }

    @Test
    void newSpellingOfANumberRunsNoCommandAgain() {
        start(Release.EIGHTH);
        site.file("data/roles/server.yaml", "modules: [shop]\nshop: {version: 1.20}\n")
                .file(MODULE, """
                        templates: jinja
                        resources:
                          - {command: "echo triggered >>/srv/ran", triggers: "{{ version }}"}
                          - {command: "echo once {{ version }} >>/srv/ran", triggers: v1, once: yes}
                          - {command: "echo irreversible {{ version }} >>/srv/ran", name: migrate, triggers: "{{ version }}", irreversible: yes}
                        """);
        node(FIRST);
        node(SECOND);
        released("apply --all --confirm");
        List<String> ran = both("cat /srv/ran");
        assertThat(ran.get(0)).contains("once 1.2\n");

        suil("apply --all --confirm");
        suil("apply --all --confirm");
        assertThat(both("cat /srv/ran")).isEqualTo(ran);

        site.file("data/roles/server.yaml", "modules: [shop]\nshop: {version: 1.30}\n");
        suil("apply --all --confirm");
        assertThat(nodes.shell(SECOND, "cat /srv/ran")).contains("irreversible 1.30");
    }

    private void recordsAndPlanAreShown() {
        List<PastRun> runs = PastRuns.of(site.folder()).list();
        assertThat(runs).hasSizeGreaterThan(6).allSatisfy(run -> suil("runs show " + run.name()));
        assertThat(suil("runs show " + runs.get(runs.size() - 1).name())).contains("/srv/old", "shop.service");
        if (has(Release.SECOND)) {
            assertThat(suil("apply --plan plan.json")).contains("/srv/shop.conf", "cannot be applied");
            assertThat(suil("history --node " + SECOND)).contains("changed");
        }
    }

    /** @param untouched a workspace that has no file of the new format */
    private void lastReleaseRefuses(SuilCommand untouched) throws IOException {
        Files.writeString(untouched.folder().resolve(MODULE), "resources: [{file: /srv/shop.conf, content: other}]\n");
        String before = nodes.shell(FIRST, STATE);

        SuilCommand.Result refused =
                BuiltSuil.of(Release.last().commit()).run(untouched, "apply", "--all", "--confirm");

        assertThat(refused.exit()).isNotZero();
        assertThat(refused.all())
                .containsIgnoringWhitespaces(
                        "/var/lib/suil/state.json has format 3, written by suil " + StoredFormat.VERSION);
        assertThat(nodes.shell(FIRST, STATE)).isEqualTo(before);
    }

    private void pruningKnowsWhatSuilMade() {
        node(FIRST, "  workspace: ours");
        node(SECOND, "  workspace: ours");
        String pruned = suil("apply --all --confirm --prune");
        if (has(Release.THIRD)) {
            assertThat(both("ls /srv")).as(pruned).noneMatch(files -> files.contains("old"));
        } else {
            assertThat(pruned).containsIgnoringWhitespaces("/srv/old", "does not say who created it");
        }
        assertThat(nodes.shell(FIRST, "ls /srv").contains("half")).as(pruned).isEqualTo(!has(Release.THIRD));
    }

    /** Kills the release while the first host runs a command. */
    private void killApply() throws IOException, InterruptedException {
        nodes.shell(FIRST, "systemd-run --unit gate flock /srv/gate sleep infinity");
        RealNodes.await(
                "the gate",
                () -> nodes.shell(FIRST, "flock -n /srv/gate true || echo shut").equals("shut"));
        Process apply = old.start(site.suil(), "apply", "--node", FIRST, "--confirm", "--handlers", "later");
        RealNodes.await("the command", () -> nodes.shell(FIRST, "ls /srv").contains("waits"));
        apply.destroyForcibly().waitFor();
        nodes.shell(FIRST, "systemctl stop gate");
        RealNodes.await(
                "the end of the session",
                () -> nodes.shell(FIRST, "pgrep -c -f '^sshd: deploy' || :").equals("0"));
    }

    /** The first release repeats every step of a module whose code has changed, so only the data changes. */
    private void data(int version, String... on) {
        String switches = Stream.of("old", "bob", "half")
                .map(name -> ", " + name + ": " + List.of(on).contains(name))
                .collect(Collectors.joining());
        site.file("data/roles/server.yaml", "modules: [shop]\nshop: {version: " + version + switches + "}\n");
    }

    private String shop() {
        List<String> items = new ArrayList<>(List.of(
                "{file: /etc/systemd/system/shop.service, content: \"[Service]\\nExecStart=/bin/sleep infinity\\n\", notify: restart shop}",
                "{service: shop, running: yes}",
                "{file: /srv/shop.conf, content: \"{{ version }}\\n\", notify: count}",
                "{file: /srv/old, content: old, when: old}",
                "{file: /srv/half, content: half, when: half}",
                "{command: touch /srv/waits; flock /srv/gate true, creates: /srv/waits, when: half}"));
        if (has(Release.SECOND)) {
            items.add("{command: echo ran >>/srv/triggered, triggers: one}");
        }
        if (has(Release.THIRD)) {
            items.add("{command: echo ran >>/srv/migrated, triggers: v1, once: yes, irreversible: yes}");
            items.add("{user: bob, when: bob}");
            items.add("{file: /srv/leader, content: here, once: yes}");
        }
        if (has(Release.EIGHTH)) {
            items.add(
                    "{command: echo ran >>/srv/seeded, once: yes, unless: '{% include \"suil/wrote.sh\" %} test -e /srv/seeded'}");
        }

        return "resources:\n  - " + String.join("\n  - ", items)
                + "\nhandlers:\n  count: {command: cat /srv/shop.conf >>/srv/handled}\n";
    }

    private void start(Release built) {
        release = built;
        old = BuiltSuil.of(built.commit());
        nodes.reset(FIRST, SECOND);
        site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(FIRST))
                .file("data/common.yaml", "{}\n")
                .file("data/roles/server.yaml", "modules: [shop]\n");
    }

    private boolean has(Release since) {
        return release.compareTo(since) >= 0;
    }

    private void node(String host) {
        node(host, has(Release.THIRD) ? "  workspace: ours" : "");
    }

    private void node(String host, String more) {
        site.node(nodes.host(host), "server", "deploy", more);
    }

    private void released(String arguments) {
        SuilCommand.Result result = old.run(site.suil(), arguments.split(" ", -1));
        assertThat(result.exit()).as(result.all()).isZero();
    }

    private String suil(String arguments) {
        SuilCommand.Result result = site.suil().line("suil " + arguments);
        assertThat(result.exit()).as(result.all()).isZero();
        return result.all();
    }

    private List<String> both(String line) {
        return List.of(nodes.shell(FIRST, line), nodes.shell(SECOND, line));
    }
}
