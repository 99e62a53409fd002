package dev.suil.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets cron run jobs with awkward values, and compares what the jobs receive. */
@Tag(Tier.SUBJECT)
@Tag(Subject.TYPES)
@Needs(hosts = {"web-01", "web-03@trixie"})
final class RealNodesCronTest {

    private static final List<String> VALUES = List.of(
            "", " ", " a", "a ", "a\t", "\"q\"", "'q'", "\"", "\"a\" 'b'", "a \"b\"", "a#b \\\\ 5% $HOME *", "=a");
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
