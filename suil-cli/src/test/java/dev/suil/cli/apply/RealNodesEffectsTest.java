package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An item has the effect that it states, or is refused. Each test follows the advice, and a real client judges. */
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
@Needs(hosts = "web-01")
final class RealNodesEffectsTest {

    private static final String HOST = "web-01.example.com";
    private static final String SSHD = "/etc/ssh/sshd_config";

    private final RealNodes nodes = RealNodes.of(HOST);
    private ExampleSite site;

    @BeforeEach
    void site(@TempDir Path scratch) {
        site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(HOST))
                .file("modules.yaml", "modules: {}\n")
                .file("data/roles/server.yaml", "modules: [m]\n")
                .node(nodes.host(HOST), "server", "deploy", "  workspace: ours");
    }

    @Test
    void sudoAliasIsDefinedTwice() {
        nodes.reset(HOST);
        String first = sudoers("a", "Cmnd_Alias JOB = /bin/true\\nnobody ALL = JOB");
        String second = sudoers("b", "Cmd_Alias LS = /bin/ls : \\\\\\n JOB = /bin/false\\ndaemon ALL = JOB");
        assertThat(refusal("not work: (.*?)\\. sudo", first, second))
                .isEqualTo("Cmnd_Alias JOB is defined in /etc/sudoers.d/a and /etc/sudoers.d/b");
        assertThat(shell("ls /etc/sudoers.d").lines()).doesNotContain("a", "b");
        apply(first, second.replace("JOB", "OTHER"));
        assertThat(shell("visudo -c 2>&1; sudo -l -U daemon"))
                .contains("(root) /bin/false")
                .doesNotContain("already defined", "/bin/true");

        shell("echo 'Host_Alias H = x' >/etc/local.rules; echo '@include local.rules' >>/etc/sudoers;"
                + " echo 'User_Alias U = x' >/etc/sudoers.d/c; echo 'Runas_Alias R = x' >/etc/sudoers.d/d.old");
        assertThat(refused(
                        "{line: /etc/sudoers.d/c, text: 'Host_Alias H = y'}",
                        "{block: /etc/local.rules, content: 'User_Alias U = y'}",
                        "{line: /etc/sudoers, text: 'Runas_Alias R = y : U = y'}"))
                .contains("Host_Alias H is defined in", "User_Alias U is defined in")
                .doesNotContain("Runas_Alias R is", "Runas_Alias U is");

        String moved = first.replace("sudoers.d/a", "sudoers.d/z");
        assertThat(refused(moved)).contains("Cmnd_Alias JOB is defined");
        assertThat(plan(moved, "{file: /etc/sudoers.d/a, absent: yes}")).doesNotContain("is defined");
        assertThat(plan(moved, "{directory: /etc/sudoers.d, purge: yes}")).doesNotContain("is defined");
        assertThat(plan(first.replace("true", "date"))).doesNotContain("is defined");

        module(moved);
        attempt("--prune");
        assertThat(shell("visudo -c 2>&1; :")).doesNotContain("already defined");
    }

    @Test
    void newSettingHoldsForAllLogins() {
        nodes.reset(HOST);
        String line = "{line: " + SSHD + ", text: MaxAuthTries %d, match: '^[# ]*MaxAuthTries '}";
        String block = "{block: " + SSHD + ".d/own.conf, content: MaxSessions 7}";
        shell("sed -i /MaxAuthTries/d " + SSHD + "; printf 'Match User x\\n MaxAuthTries 9\\n' >>" + SSHD
                + "; printf 'Match User y\\n X11Forwarding no\\n' >" + SSHD + ".d/own.conf");

        assertThat(apply(line.formatted(4), block)).doesNotContain("warning");
        assertThat(shell("sshd -T")).contains("maxauthtries 4", "maxsessions 7");
        assertThat(apply(line.formatted(5), block) + run())
                .contains("nothing to do")
                .doesNotContain("warning");
        assertThat(shell("sshd -T; sshd -T -C user=x")).contains("maxauthtries 5", "maxauthtries 9");

        String forX = "{line: " + SSHD + ", text: MaxSessions 3, after: '^Match User x'}";
        assertThat(apply(line.formatted(5), block, forX, "{line: " + SSHD + ", text: '  Banner /etc/issue'}"))
                .doesNotContain("warning");
        assertThat(shell("sshd -T -C user=x")).contains("maxsessions 3", "banner /etc/issue");
        assertThat(shell("sshd -T")).contains("maxsessions 7", "banner none");

        String other = "{line: " + SSHD + ", text: MaxSessions 2, match: '^#?MaxSessions'}";
        assertThat(refused(other)).contains("under a 'Match'");
        assertThat(refused("{line: " + SSHD + ", text: Match User z}", "{line: " + SSHD + ", text: PermitTTY no}"))
                .contains("may be meant for it");
    }

    @Test
    void settingThatAnotherLineOverridesIsRefused() {
        nodes.reset(HOST);
        String cloud = SSHD + ".d/50-cloud-init.conf";
        String line = "{line: " + SSHD + ", text: PasswordAuthentication no, match: '^#?PasswordAuthentication'}";
        String dropIn = "{file: " + SSHD + ".d/%s.conf, content: \"PasswordAuthentication %s\\n\"}";
        shell("sed -i '/^PasswordAuthentication/d' " + SSHD + " " + SSHD + ".d/*; echo 'PasswordAuthentication yes' >"
                + cloud + "; echo 'AcceptEnv A' >>" + cloud);

        assertThat(refused(line)).contains("line 1 of " + cloud);
        assertThat(refused(dropIn.formatted("99-own", "no"))).contains("line 1 of " + cloud);
        assertThat(refused("{line: " + SSHD + ", text: X11Forwarding no}")).contains("which has another value");
        for (String right : List.of(
                dropIn.formatted("10-own", "no"),
                dropIn.formatted("10-own", "yes") + ", " + line,
                line + ", {file: " + cloud + ", absent: yes}",
                "{line: " + SSHD + ", text: AcceptEnv B}")) {
            assertThat(plan(right)).as(right).doesNotContain("warning");
        }

        apply(line, "{line: " + cloud + ", match: ^PasswordAuthentication, absent: yes}");
        assertThat(shell("sshd -T")).contains("passwordauthentication no");

        shell("echo 'PasswordAuthentication yes' >" + cloud);
        assertThat(apply(line, "{file: /srv/other}")).contains("warning", "line 1 of " + cloud);
    }

    @Test
    void severalActiveMatchesAreRefused() {
        nodes.reset(HOST);
        String line = "{line: " + SSHD + ", text: X11Forwarding no, match: '^#?[[:space:]]*X11Forwarding'}";
        shell("echo 'X11Forwarding Yes' >>" + SSHD);
        assertThat(refused(line)).contains("match, and they differ");

        shell("sed -i 's/Forwarding Yes/Forwarding yes/' " + SSHD + "; printf 'k=1\\n#k=2\\n' >/srv/a.conf");
        assertThat(apply(line, "{line: /srv/a.conf, text: k=3, match: '^#?k='}") + run())
                .doesNotContain("warning");
        assertThat(shell("sshd -T; cat /srv/a.conf")).contains("x11forwarding no", "k=3\n#k=2");

        module(line);
        run("--prune");
        assertThat(shell("cat /srv/a.conf")).isEqualTo("k=1\n#k=2");
    }

    @Test
    void fileThatItsReaderIgnoresIsRefused() {
        nodes.reset(HOST);
        String rule = sudoers("ann.conf", "nobody ALL = /bin/true");
        String job = "{cron: a, schedule: '@daily', command: date, environment: {PATH: '%s'}}";
        String script = "{file: /srv/run, content: \"#!/bin/sh\\r\\n\", mode: '%s'}";

        assertThat(refused(rule)).contains("module.yaml:1:", "sudo ignores names", "# not a typo: ann.conf");
        assertThat(refused("{file: /etc/cron.d/backup.job, content: x}")).contains("cron ignores names");
        assertThat(refused(job.formatted("/opt/bin:$PATH"))).contains("cron does not expand $PATH");
        assertThat(refused(script.formatted("0755"))).contains("cannot start it");
        assertThat(plan(script.formatted("0644"))).contains("warning");
        assertThat(plan(job.formatted("/opt/bin:/bin"), sudoers("README.md", "#"), sudoers("a.disabled", "#")))
                .doesNotContain("warning");
        assertThat(plan(rule, "{line: /etc/sudoers, text: '@include sudoers.d/ann.conf'}"))
                .doesNotContain("warning");

        site.file("modules/m/module.yaml", "resources:\n  - " + rule + " # not a typo: ann.conf\n");
        assertThat(run()).doesNotContain("warning");
        assertThat(apply(rule, "{file: /srv/other}")).contains("warning", "sudo ignores names");

        shell("echo '@include /etc/sudoers.d/ann.conf' >>/etc/sudoers");
        assertThat(apply(rule.replace("true", "date"))).doesNotContain("warning");
        assertThat(shell("sudo -l -U nobody")).contains("/bin/date");

        shell("dpkg --purge --force-all cron >/dev/null 2>&1");
        assertThat(refused(job.formatted("/bin"))).contains("the host has no cron");
        assertThat(plan(job.formatted("/bin"), "{command: apt-get install cron, creates: /usr/sbin/cron}"))
                .doesNotContain("no cron");
    }

    @Test
    void fileThatCronSkipsIsRefused() {
        nodes.resetWith("cron", HOST);
        String table = "{file: /etc/cron.d/job, content: \"@daily root true%s\"}";
        String script = "{file: /etc/cron.daily/job, content: \"#!/bin/sh\\n\"%s}";

        assertThat(refused(table.formatted(""))).contains("no line break");
        assertThat(refused(table.formatted("\\n0 3 * * * /bin/sync -f /\\n"))).contains("expects a user");
        assertThat(refused(script.formatted(""))).contains("not executable");

        assertThat(apply(table.formatted("\\n"), script.formatted(", mode: '0644'")))
                .doesNotContain("warning");
        assertThat(apply(table.formatted("\\n0 3 * * * root /bin/sync\\n"), script.formatted(", mode: '0755'")))
                .doesNotContain("warning");
        assertThat(shell("run-parts --test /etc/cron.daily")).contains("/etc/cron.daily/job");
    }

    @Test
    void rejectedContentLeavesNoHandlerPending() {
        nodes.reset(HOST);
        String module = """
                resources:
                  - {file: /srv/a, content: %s, notify: count}
                  - {file: /srv/b, content: %s, validate: grep -q good %%s, notify: count}
                handlers: {count: {command: echo >>/srv/count}}
                """;
        site.file("modules/m/module.yaml", module.formatted("one", "good")).apply("--all");
        site.file("modules/m/module.yaml", module.formatted("one", "bad"));
        assertThat(attempt().exit()).isOne();

        site.file("modules/m/module.yaml", module.formatted("one", "good"));
        assertThat(run()).contains("nothing to do");

        site.file("modules/m/module.yaml", module.formatted("two", "bad"));
        assertThat(attempt().exit()).isOne();
        site.file("modules/m/module.yaml", module.formatted("two", "good"));
        run();
        assertThat(shell("wc -l </srv/count")).isEqualTo("2");
    }

    @Test
    void mountHidesNoFiles() {
        nodes.reset(HOST);
        shell("mkdir /srv/empty /srv/copy /srv/data; touch /srv/copy/a");
        String mount = "{mount: /srv/data, device: /srv/%s, type: none, options: [bind%s]%s}";
        String entry = mount.formatted("empty", "", "");
        String file = "{file: /srv/data/a, content: x}";

        assertThat(refused(entry, file)).contains("the next boot would hide file /srv/data/a");
        assertThat(refused(file, entry)).contains("the next boot would hide");
        for (String right : List.of(
                entry + ", {directory: /srv/data}",
                mount.formatted("empty", ", noauto", "") + ", " + file,
                mount.formatted("empty", "", ", mounted: no") + ", " + file,
                mount.formatted("empty", "", ", mounted: yes") + ", " + file)) {
            assertThat(plan(right)).as(right).doesNotContain("hide");
        }

        shell("touch /srv/data/a");
        for (String keeps : List.of(
                mount.formatted("copy", "", ", mounted: yes"),
                "{mount: /srv/data, device: tmpfs, type: tmpfs, mounted: yes}")) {
            assertThat(plan(keeps)).as(keeps).contains("hides the files").doesNotContain("--out");
        }
        for (String hides : List.of(entry, mount.formatted("empty", "", ", mounted: yes"))) {
            assertThat(plan(hides)).as(hides).contains("file system is empty", "--out");
            assertThat(attempt().exit()).isNotZero();
            assertThat(shell("ls /srv/data; grep /srv/data /etc/fstab; :")).isEqualTo("a");
        }
        run("--dry-run", "--out", "plan.json");
        assertThat(site.suil().line("suil apply --plan plan.json --confirm").exit())
                .isZero();
        assertThat(shell("ls /srv/data")).isEmpty();
    }

    @Test
    void runningUserGetsANewHome() {
        nodes.reset(HOST);
        String moved = "{user: app, home: /srv/app}";
        apply("{user: app}");
        assertThat(plan(moved)).doesNotContain("cannot change");
        shell("printf '[Service]\\nUser=app\\nExecStart=/bin/sleep 999\\n' >/etc/systemd/system/app.service;"
                + " systemctl start app");
        assertThat(plan("{user: app, comment: App}")).doesNotContain("cannot change");
        assertThat(plan("{service: app, running: no}", moved)).doesNotContain("cannot change");
        assertThat(refused("{user: app, uid: 4711}")).contains("the uid cannot change");

        shell(refusal("and run: (.*? -U app)", moved) + "; :");
        assertThat(apply(moved)).doesNotContain("cannot change");
        assertThat(shell("runuser -l app -c 'touch own; pwd'")).isEqualTo("/srv/app");
    }

    @Test
    void newHomeLeavesNoFilesBehind() {
        nodes.reset(HOST);
        String moved = "{user: ann, home: /srv/ann}";
        shell("useradd -m ann; touch /home/ann/notes; useradd -d /srv bob; install -d -o ann /srv/open");

        assertThat(plan(moved, refusal("declare (\\{.*?})", moved))).doesNotContain("warning");
        assertThat(plan("{user: bob, home: /srv/bob}", "{user: ann, home: /nonexistent}"))
                .doesNotContain("warning");
        assertThat(refused("{user: bob, home: /srv/open/bob}")).contains("suil cannot make /srv/open/bob");

        String move = refusal("'command': (.*?)\\. To", moved);
        assertThat(apply("{command: " + move + ", creates: /srv/ann}", moved) + run())
                .contains("nothing to do");
        assertThat(shell("runuser -l ann -c 'pwd; ls'")).isEqualTo("/srv/ann\nnotes");
    }

    @Test
    void newParentInAHomeBelongsToItsUser() {
        nodes.resetWith("git", HOST);
        shell("useradd -m old; useradd -m jail; chown root: /home/jail; install -d -o old /srv/own;"
                + " tar -C /etc -czf /srv/a.tgz hostname; git init -q /srv/repo;"
                + " git -C /srv/repo -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m one");

        String output = apply(
                "{user: fresh}",
                "{directory: /home/fresh/.local/share/tool, owner: fresh}",
                "{archive: /home/old/opt/tool, url: 'file:///srv/a.tgz', owner: old}",
                "{git: /home/old/src/tool, repository: /srv/repo}",
                "{directory: /home/old/one}",
                "{directory: /home/old/stated/tool}, {directory: /home/old/stated, owner: root}",
                "{directory: /home/jail/files/in, owner: jail}",
                "{directory: /srv/own/a/b}");

        assertThat(output + run()).contains("nothing to do").doesNotContain("warning");
        assertThat(shell("runuser -l fresh -c 'mkdir .local/a .local/share/a' && runuser -l old -c 'mkdir opt/a src/a'"
                        + " && cd /home && stat -c %U old/one old/src/tool old/stated jail/files /srv/own/a | sort -u"))
                .isEqualTo("root");
    }

    @Test
    void keyLooksLikeATemplate() {
        nodes.resetWith("postgresql", HOST);
        String database = "{postgresql_database: shop}";
        String user = "{each: \"['shop']\", postgresql_user: a, password: x, privileges: %s}";
        apply(database);
        shell("cd /; runuser -u postgres -- psql shop -c 'CREATE TABLE t ()'");

        module(database, user.formatted("{'{{ item }}': read}"));
        String shown = attempt("--dry-run").all().replaceAll("\\s+", " ");
        assertThat(shown).contains("modules/m/module.yaml:1:", "the key '{{ item }}' looks like a template");
        assertThat(site.suil().line("suil validate").exit()).isEqualTo(3);

        assertThat(apply(database, user.formatted(found("such as (\".*?\")", shown))))
                .doesNotContain("looks like");
        assertThat(psql("a", "SELECT count(*) FROM t")).isEqualTo("0");
    }

    @Test
    void conditionGetsTheVariablesWithoutSecrets() {
        nodes.reset(HOST);
        String key = site.suil().run("keygen").out();
        site.file("data/recipients.txt", key.replaceAll("(?s).*?(age1\\w+).*", "$1\n"))
                .file(".env", "SUIL_AGE_KEY=" + key.replaceAll("(?s).*(AGE-SECRET-KEY-\\w+).*", "$1\n"));
        site.file(
                "data/roles/server.yaml",
                "modules: [m]\nm:\n  word: "
                        + site.suil().run("encrypt", "swordfish").out());
        String item = "{command: 'echo $WORD >\"$FILE\"', name: %s, as: %s, %s: '%s',"
                + " environment: {FILE: \"/tmp/it's %1$s\", WORD: '{{ word | b64encode }}'}}";

        apply(
                item.formatted("a", "root", "unless", "env >/tmp/seen; test -e \"$FILE\""),
                item.formatted("b", "games", "only_if", "test -n \"$FILE\" -a ! -e \"$FILE\""));

        assertThat(run()).contains("nothing to do").doesNotContain("warning");
        assertThat(shell("cat /tmp/it*a /tmp/it*b | base64 -d")).isEqualTo("swordfishswordfish");
        assertThat(shell("cat /tmp/seen")).contains("FILE=").doesNotContain("WORD=");
        assertThat(refused(item.formatted("c", "root", "only_if", "test -n \"$WORD\"")))
                .contains("'only_if' uses WORD");
    }

    @Test
    void rollbackNamesTheHandlerThatDidNotRunAgain() {
        nodes.reset(HOST);
        shell("printf '[Service]\\nType=exec\\nExecStartPre=/bin/grep -q good /srv/built\\nExecStart=/bin/sleep 999\\n'"
                + " >/etc/systemd/system/app.service");
        String module = """
                resources: [{file: /srv/wanted, content: %s, notify: [install, restart app]}]
                handlers: {install: {command: cp /srv/wanted /srv/built%s}}
                """;
        site.file("modules/m/module.yaml", module.formatted("good", "")).apply("--all");
        site.file("modules/m/module.yaml", module.formatted("bad", ""));
        String step = found(
                "'install' ran with the new files.*? handler '(.*?)'",
                attempt().all().replaceAll("\\s+", " "));
        assertThat(shell("systemctl is-active app; :")).isNotEqualTo("active");

        site.file("modules/m/module.yaml", module.formatted("good", ", " + step))
                .apply("--all");
        shell("systemctl reset-failed; systemctl start app");
        site.file("modules/m/module.yaml", module.formatted("bad", ", " + step));
        assertThat(attempt().all()).contains("rolled back").doesNotContain("go_back");
        assertThat(shell("systemctl is-active app; cat /srv/built")).isEqualTo("active\ngood");
    }

    private static String sudoers(String name, String content) {
        return "{file: /etc/sudoers.d/%s, content: \"%s\\n\", mode: '0440'}".formatted(name, content);
    }

    private void module(String... items) {
        site.file("modules/m/module.yaml", "resources: [" + String.join(", ", items) + "]\n");
    }

    private String plan(String... items) {
        module(items);
        return run("--dry-run");
    }

    private String apply(String... items) {
        module(items);
        return run();
    }

    /** The first group of {@code pattern} in the dry run. JSON must have a warning too. */
    private String warning(String pattern, String... items) {
        String text = plan(items);
        assertThat(run("--dry-run", "--json")).containsPattern("not_in_force|may_fail");
        return found(pattern, text);
    }

    /** The output of an apply that refuses these items before any change. A dry run must fail too. */
    private String refused(String... items) {
        module(items);
        SuilCommand.Result dryRun = attempt("--dry-run");
        assertThat(dryRun.exit()).as(dryRun.all()).isNotZero();
        SuilCommand.Result result = attempt();
        assertThat(result.exit()).as(result.all()).isNotZero();
        String output = result.all().replaceAll("\\s+", " ");
        assertThat(output).containsIgnoringCase("nothing was changed");
        return output;
    }

    private String refusal(String pattern, String... items) {
        return found(pattern, refused(items));
    }

    private static String found(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
        return matcher.group(1);
    }

    private String run(String... options) {
        SuilCommand.Result result = attempt(options);
        assertThat(result.exit()).as(result.all()).isZero();
        return result.all().replaceAll("\\s+", " ");
    }

    private SuilCommand.Result attempt(String... options) {
        return site.suil()
                .line("suil " + String.join(" ", ExampleSite.applyArguments("--all")) + " "
                        + String.join(" ", options));
    }

    private String shell(String line) {
        return nodes.shell(HOST, line);
    }

    private String psql(String user, String sql) {
        return shell("LC_ALL=C PGPASSWORD=x psql -XqAt -h 127.0.0.1 -U %s shop -c '%s' 2>&1; :".formatted(user, sql));
    }
}
