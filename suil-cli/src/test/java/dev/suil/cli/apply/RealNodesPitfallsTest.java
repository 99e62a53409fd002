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

/** Tests the plan's warnings about changes that mislead. Each test follows the advice, and a real client judges. */
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
@Needs(hosts = "web-01")
final class RealNodesPitfallsTest {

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
        assertThat(warning("sudo: (.*?)\\. sudo", first, second))
                .isEqualTo("Cmnd_Alias JOB is defined in /etc/sudoers.d/a and /etc/sudoers.d/b");
        apply(first, second);
        assertThat(shell("sudo -l -U daemon 2>&1")).contains("(root) /bin/true");
        apply(first, second.replace("JOB", "OTHER"));
        assertThat(shell("visudo -c 2>&1; sudo -l -U daemon"))
                .contains("(root) /bin/false")
                .doesNotContain("already defined", "/bin/true");

        shell("echo 'Host_Alias H = x' >/etc/local.rules; echo '@include local.rules' >>/etc/sudoers;"
                + " echo 'User_Alias U = x' >/etc/sudoers.d/c; echo 'Runas_Alias R = x' >/etc/sudoers.d/d.old");
        assertThat(plan(
                        "{line: /etc/sudoers.d/c, text: 'Host_Alias H = y'}",
                        "{block: /etc/local.rules, content: 'User_Alias U = y'}",
                        "{line: /etc/sudoers, text: 'Runas_Alias R = y : U = y'}"))
                .contains("Host_Alias H is defined in", "User_Alias U is defined in")
                .doesNotContain("Runas_Alias R is", "Runas_Alias U is");

        String moved = first.replace("sudoers.d/a", "sudoers.d/z");
        assertThat(plan(moved)).contains("Cmnd_Alias JOB is defined");
        assertThat(plan(moved, "{file: /etc/sudoers.d/a, absent: yes}")).doesNotContain("is defined");
        assertThat(plan(moved, "{directory: /etc/sudoers.d, purge: yes}")).doesNotContain("is defined");
        assertThat(plan(first.replace("true", "date"))).doesNotContain("is defined");

        module(moved);
        boolean warned = run("--prune").contains("Cmnd_Alias JOB is defined");
        assertThat(shell("visudo -c 2>&1; :").contains("already defined")).isEqualTo(warned);
    }

    @Test
    void newSettingLandsUnderMatch() {
        nodes.reset(HOST);
        String line = "{line: " + SSHD + ", text: MaxAuthTries 4%s}";
        String block = "{block: " + SSHD + ".d/own.conf, content: MaxSessions 7%s}";
        assertThat(plan(line.formatted(""))).doesNotContain("warning");
        assertThat(plan("{block: " + SSHD + ", content: \"Match User x\\nX11Forwarding no\"}", line.formatted("")))
                .containsOnlyOnce("lands under");
        shell("printf 'Match User x\\n X11Forwarding no\\n' | tee -a " + SSHD + " >" + SSHD + ".d/own.conf");

        for (String meant : List.of(
                line.formatted(", before: '^Match '"),
                line.formatted(", after: '^Match User x'"),
                "{line: " + SSHD + ", text: '  MaxAuthTries 4'}",
                "{line: " + SSHD + ", text: Match all}, " + line.formatted(""),
                "{line: " + SSHD + ".d/z.conf, text: MaxAuthTries 4, create: yes}")) {
            assertThat(plan(meant)).as(meant).doesNotContain("warning");
        }
        String forLine = warning("Add '(.*?)'", line.formatted(""));
        String forBlock = warning("in line 1, .*? Add '(.*?)'", block.formatted(""));
        assertThat(apply(line.formatted(", " + forLine), block.formatted(", " + forBlock)))
                .doesNotContain("warning");
        assertThat(shell("sshd -T")).contains("maxauthtries 4", "maxsessions 7");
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
        assertThat(plan("{user: app, uid: 4711}")).contains("the uid cannot change");

        String step = warning("and run: (.*? -U app)", moved);
        assertThat(attempt().all()).contains("usermod");
        shell(step + "; :");
        assertThat(apply(moved)).doesNotContain("cannot change");
        assertThat(shell("runuser -l app -c 'touch own; pwd'")).isEqualTo("/srv/app");
    }

    @Test
    void newParentInAHomeIsRoots() {
        nodes.resetWith("git", HOST);
        shell("useradd -m old; mkdir /etc/skel/.cache; tar -C /etc -czf /srv/a.tgz hostname; git init -q /srv/repo;"
                + " git -C /srv/repo -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m one");
        for (String right : List.of(
                "{directory: /home/old/one, owner: old}",
                "{directory: /root/.config/tool}",
                "{mount: /home/old/mnt/tool, device: tmpfs, type: tmpfs, mounted: yes}",
                "{directory: /srv/new/tool, owner: old}",
                "{directory: /home/old/.config/tool, as: old}",
                "{directory: /home/old/.config}, {directory: /home/old/.config/tool}",
                "{directory: /home/old/.config/tool}, {directory: /home/old, owner: old, recurse: yes}",
                "{directory: /srv/own, owner: old}, {directory: /srv/own/a/b}",
                "{user: fresh}, {directory: /home/fresh/.cache/tool, owner: fresh}")) {
            assertThat(plan(right)).as(right).doesNotContain("warning");
        }
        String declared = "{user: fresh}";
        for (String item : List.of(
                "{directory: /home/fresh/.local/share/tool, owner: fresh}",
                "{archive: /home/old/opt/tool, url: 'file:///srv/a.tgz', owner: old}",
                "{git: /home/old/src/tool, repository: /srv/repo}")) {
            declared += ", " + warning("before this item: (\\{.*?}(, \\{.*?})*)", declared, item) + ", " + item;
        }
        assertThat(apply(declared)).doesNotContain("warning");
        assertThat(
                        shell(
                                "runuser -l fresh -c 'mkdir .local/a .local/share/a' && runuser -l old -c 'mkdir opt/a src/a' && echo yes"))
                .isEqualTo("yes");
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
        assertThat(site.suil().line("suil validate --strict").all()).doesNotContain("looks like");

        assertThat(apply(database, user.formatted(found("such as (\".*?\")", shown))))
                .doesNotContain("looks like");
        assertThat(psql("a", "SELECT count(*) FROM t")).isEqualTo("0");
    }

    @Test
    void conditionDoesNotGetTheEnvironment() {
        nodes.reset(HOST);
        String item = "{command: touch $FILE, environment: {FILE: /srv/done}, %s: '%stest %s -e \"$FILE\"'}";
        assertThat(plan(item.formatted("only_if", "", "-n \"$FILE\" -a !"))).contains("'only_if' fails");
        String start = warning("Start it with '(.*?)'", item.formatted("unless", "", ""));
        assertThat(attempt().all().replaceAll("\\s+", " ")).contains("still differs", "do not get 'environment'");

        shell("rm /srv/done");
        assertThat(apply(item.formatted("unless", start.replace("VALUE", "/srv/done"), "")))
                .doesNotContain("warning");
        assertThat(run()).contains("nothing to do");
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
