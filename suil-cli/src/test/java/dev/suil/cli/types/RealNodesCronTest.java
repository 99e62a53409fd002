package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets cron run jobs with awkward values, and compares what the jobs receive. */
@Tag(Tier.SUBJECT)
@Tag(Subject.TYPES)
@Needs(hosts = {"web-01", "web-03@trixie"})
final class RealNodesCronTest {

    private static final List<String> VALUES = List.of(
            "", " ", " a", "a ", "a\t", "\"q\"", "'q'", "\"", "\"a\" 'b'", "a \"b\"", "a#b \\\\ 5% $word *", "=a");
    private static final List<String> WORDS = List.of("a\\b", "a\\\\b", "a\\\\\\b", "5%", "%%", "a\\\\%b", "a\\");

    @ParameterizedTest
    @ValueSource(strings = {"web-01.example.com", "web-03.example.com"})
    void jobsGetTheirValuesAsWritten(String host, @TempDir Path scratch) throws IOException {
        RealNodes nodes = RealNodes.of(host);
        List<Map<String, Object>> jobs = new ArrayList<>();
        VALUES.forEach(value -> jobs.add(job(jobs.size(), "\"$(printenv V || echo unset)\"", value)));
        WORDS.forEach(word -> jobs.add(job(jobs.size(), "'" + word + "'", "v")));
        ExampleSite site = ExampleSite.in(scratch, nodes.host(host))
                .file("data/roles/jobs.yaml", "modules: [jobs]\n")
                .file("modules/jobs/module.yaml", new ObjectMapper().writeValueAsString(Map.of("resources", jobs)))
                .node(nodes.host(host), "jobs", "deploy");
        nodes.reset(host);
        site.apply("--all");

        // Without this file, cron assumes that the host has just started.
        nodes.shell(host, "mkdir /srv/got; rm -f /run/crond.reboot; systemctl restart cron");

        RealNodes.await("all jobs", () -> {
            assertThat(nodes.shell(host, "journalctl -q -o cat -t cron")).doesNotContain("Error");
            return nodes.shell(host, "find /srv/got -type f -size +0").lines().count() == jobs.size();
        });
        List<String> wanted = new ArrayList<>(VALUES);
        wanted.addAll(WORDS);
        assertThat(nodes.shell(host, "rm /etc/cron.d/job*; cd /srv/got && cat $(ls -v)")
                        .lines())
                .containsExactlyElementsOf(
                        wanted.stream().map(one -> "<" + one + ">").toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"web-01.example.com", "web-03.example.com"})
    void jobOfAnsibleExistsExactlyOnce(String host, @TempDir Path scratch) {
        RealNodes nodes = RealNodes.of(host);
        ExampleSite site = ExampleSite.in(scratch, nodes.host(host)).node(nodes.host(host), "jobs", "deploy");
        String key = site.suil().run("keygen").out();
        site.file("data/recipients.txt", key.replaceAll("(?s).*?(age1\\w+).*", "$1\n"))
                .file(".env", "SUIL_AGE_KEY=" + key.replaceAll("(?s).*(AGE-SECRET-KEY-\\w+).*", "$1\n"));
        site.file("data/common.yaml", "deployment: {workspace: jobs, adopt_access: no}\n");
        String module = "modules/jobs/module.yaml";
        String item =
                "resources: [{cron: a, ansible_name: a job, user: games, hour: 1, command: 'true {{ word }}'%s}]\n";
        String entry =
                "printf 'PATH=/foreign\\nA=foreign\\n#Ansible: a job\\n* 1 * * * true swordfish\\nB=foreign\\n' | crontab -u games -";
        site.file(
                "data/roles/jobs.yaml",
                "modules: [jobs]\njobs:\n  word: "
                        + site.suil().run("encrypt", "swordfish").out());
        nodes.reset(host);
        nodes.shell(host, entry);

        site.file(module, item.formatted(""));
        SuilCommand.Result plan = site.suil().run("apply", "--all", "--dry-run", "--detailed-exit-code");
        assertThat(plan.exit()).as(plan.all()).isZero();
        site.apply("--all");
        assertThat(nodes.shell(host, "ls /etc/cron.d").lines()).doesNotContain("a");
        site.file(module, "resources: []\n").apply("--all", "--prune");
        assertThat(site.apply("--all", "--prune").all()).contains("crontab games: a job");

        assertThat(site.file(module, item.formatted(", environment: {A: b}"))
                        .apply("--all")
                        .all())
                .contains("Ansible's entry 'a job'", "no longer gets PATH from")
                .doesNotContain("swordfish", "foreign");
        assertThat(nodes.shell(host, "grep -rlsE 'swordfish|=/?foreign' /var/lib/suil /etc/cron.d; true"))
                .isEqualTo("/etc/cron.d/a");

        nodes.shell(host, entry + "; echo games >/etc/cron.deny");
        assertThat(site.suil().run("apply", "--all", "--dry-run").all()).contains("/etc/cron.deny");
        nodes.shell(host, "rm /etc/cron.deny");
        site.file(module, item.formatted("")).apply("--all");
        assertThat(nodes.shell(host, "crontab -u games -l")).isEqualTo("PATH=/foreign\nA=foreign\nB=foreign");

        assertThat(site.file(module, "resources: []\n")
                        .apply("--all", "--prune")
                        .all())
                .doesNotContain("crontab");
        assertThat(nodes.shell(host, "ls /etc/cron.d").lines()).doesNotContain("a");
    }

    @Test
    void jobOfAMissingUserIsRefusedUnlessTheHostHasIt(@TempDir Path scratch) {
        String host = "web-01.example.com";
        RealNodes nodes = RealNodes.of(host);
        ExampleSite site = ExampleSite.in(scratch, nodes.host(host))
                .file("data/roles/jobs.yaml", "modules: [jobs, later]\n")
                .node(nodes.host(host), "jobs", "deploy");
        String jobs = "modules/jobs/module.yaml";
        String later = "modules/later/module.yaml";
        String job = "resources: [{cron: report, schedule: '@daily', command: date, user: %s}]\n";
        String warning = "does not exist";
        Supplier<String> dryRun =
                () -> site.suil().run("apply", "--all", "--dry-run").all().replaceAll("\\s+", " ");
        Supplier<String> apply = () -> site.apply("--all").all().replaceAll("\\s+", " ");
        nodes.reset(host);

        site.file(jobs, job.formatted("ann")).file(later, "resources: []\n");
        SuilCommand.Result refused = site.suil().run(ExampleSite.applyArguments("--all"));
        assertThat(refused.exit()).isNotZero();
        assertThat(refused.all().replaceAll("\\s+", " ")).contains("the user 'ann' " + warning);
        assertThat(nodes.shell(host, "ls /etc/cron.d").lines()).doesNotContain("report");

        nodes.shell(host, "useradd ann");
        site.apply("--all");
        nodes.shell(host, "userdel ann");
        assertThat(List.of(dryRun.get(), apply.get(), apply.get()))
                .allSatisfy(output -> assertThat(output).containsOnlyOnce("cron report: the user 'ann' " + warning));
        nodes.shell(host, "systemctl restart cron");
        RealNodes.await(
                "cron's own complaint",
                () -> nodes.shell(host, "journalctl -q -o cat -t cron").contains("bad username"));

        site.file(later, "resources: [{user: ann}]\n");
        assertThat(dryRun.get() + apply.get()).doesNotContain(warning);

        site.file(jobs, job.formatted("bob")).file(later, "resources: [{command: useradd bob, unless: id bob}]\n");
        assertThat(dryRun.get() + apply.get()).doesNotContain(warning);

        site.file(jobs, job.formatted("cy")).file(later, "resources: [{command: useradd dee, unless: id dee}]\n");
        assertThat(dryRun.get()).as("the command may create the user").doesNotContain(warning);
        SuilCommand.Result failed = site.suil().run(ExampleSite.applyArguments("--all"));
        assertThat(failed.exit()).isEqualTo(1);
        assertThat(failed.all().replaceAll("\\s+", " ")).contains(warning);
        assertThat(nodes.shell(host, "id -un dee")).isEqualTo("dee");

        site.file(jobs, job.formatted("cy, disabled: yes"));
        assertThat(dryRun.get() + apply.get()).doesNotContain(warning);
    }

    private static Map<String, Object> job(int number, String word, String value) {
        return Map.of(
                "cron",
                "job" + number,
                "schedule",
                "@reboot",
                "command",
                "printf '<%s>\\n' " + word + " >/srv/got/" + number,
                "environment",
                Map.of("MAILTO", "", "V", value));
    }
}
