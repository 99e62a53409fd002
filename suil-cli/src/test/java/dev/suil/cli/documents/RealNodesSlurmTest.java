package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.RealNodes;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the scripts in {@code docs/sharding.md} on three Slurm workers. They apply the web nodes, then the database. */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
@Needs(
        hosts = {"worker-01", "worker-02", "worker-03", "db-01", "web-01", "web-02", "web-03"},
        packages = {"jq", "slurm-wlm", "sshfs"})
final class RealNodesSlurmTest {

    private static final Path PAGE = Path.of("../docs/sharding.md");
    private static final Path SCRIPTS = Path.of("src/test/resources/nodes/slurm");
    private static final String CONTROLLER = "worker-01.example.com";
    private static final String KILLED = "worker-03.example.com";
    private static final String DB = "db-01.example.com";
    private static final List<String> WORKERS = List.of(CONTROLLER, "worker-02.example.com", KILLED);
    private static final List<String> WEB = List.of("web-01.example.com", "web-02.example.com", "web-03.example.com");
    private static final String[] ALL =
            Stream.of(WORKERS, WEB, List.of(DB)).flatMap(List::stream).toArray(String[]::new);

    private final RealNodes nodes = RealNodes.of(ALL);

    /** This is a single test, because it also checks that the history keeps the two rollouts apart. */
    @Test
    void rolloutStopsAtAFailedNodeAndSurvivesADeadWorker() throws IOException {
        startCluster();
        failedPhaseCancelsTheNext();
        partOfADeadWorkerIsRepeatedBeforeTheNextPhase();

        assertThat(inSite("suil runs").lines())
                .allMatch(run -> run.contains("shard 1/3, 2/3, 3/3"))
                .satisfiesExactly(
                        run -> assertThat(run).contains("phase rest").endsWith("1 changed"),
                        run -> assertThat(run).contains("phase web").endsWith("3 changed"),
                        run -> assertThat(run).contains("phase web").endsWith("2 changed, 1 failed"));
    }

    private void failedPhaseCancelsTheNext() throws IOException {
        nodes.shell(WEB.get(1), "touch /run/broken");

        inSite(fromPage("^    (sh rollout .*?)$"));

        assertThat(finishedJobs("web"))
                .as(output())
                .containsExactlyInAnyOrder("COMPLETED 0", "FAILED 0", "COMPLETED 0");
        assertThat(finishedJobs("rest")).containsOnly("CANCELLED 0");
        assertThat(nodes.traffic(DB).logins()).isZero();
    }

    private void partOfADeadWorkerIsRepeatedBeforeTheNextPhase() throws IOException {
        WEB.forEach(node -> nodes.shell(node, "rm -f /run/broken /run/started /run/passed /run/done; touch /run/hold"));

        inSite(fromPage("^    (sh rollout .*?)$"));
        WEB.forEach(node -> await(node, "[ -e /run/started ]"));
        nodes.script("kill", KILLED);
        WEB.forEach(node -> nodes.shell(node, "rm /run/hold"));

        assertThat(finishedJobs("web")).as(output()).containsOnlyOnce("COMPLETED 1");
        long next = Long.parseLong(nodes.shell(DB, "cat /run/started"));
        for (String node : WEB) {
            assertThat(Long.parseLong(nodes.shell(node, "cat /run/done")))
                    .as(node)
                    .isLessThan(next);
        }
    }

    private void startCluster() throws IOException {
        nodes.reset(ALL);
        for (String worker : WORKERS) {
            nodes.installSuil(worker);
            nodes.copy(worker, Path.of(nodes.host(worker).identityFile()), "/root/.ssh/id_ed25519");
            nodes.copy(worker, Path.of(nodes.host(worker).knownHosts()), "/root/.ssh/known_hosts");
            nodes.shell(worker, Files.readString(SCRIPTS.resolve("worker.sh")));
        }
        inSite(Files.readString(SCRIPTS.resolve("site.sh")));
        for (String script : List.of("apply-part", "rollout")) {
            inSite("cat >" + script + " <<'END'\n" + fromPage("^```sh " + script + "\n(.*?)^```$") + "END");
        }
    }

    /** Waits until the queue is empty. Returns the state and the number of restarts of each part of a phase. */
    private List<String> finishedJobs(String phase) {
        await(CONTROLLER, "jobs=$(squeue -h) && [ -z \"$jobs\" ]");
        return inSite("squeue -h -r -t all -n suil-" + phase + " -O State,RestartCnt | tr -s ' '")
                .lines()
                .map(String::strip)
                .toList();
    }

    private void await(String host, String condition) {
        nodes.shell(host, "timeout 400 sh -c 'until " + condition + "; do sleep 1; done'");
    }

    private String output() {
        return inSite("tail -n 20 slurm-*.out");
    }

    private String inSite(String script) {
        return nodes.script(
                "exec", CONTROLLER, "--", "runuser", "-u", "deploy", "--", "sh", "-ec", "cd /srv/site\n" + script);
    }

    private static String fromPage(String pattern) throws IOException {
        Matcher found = Pattern.compile("(?ms)" + pattern).matcher(Files.readString(PAGE));
        assertThat(found.find()).as(pattern).isTrue();
        return found.group(1);
    }
}
