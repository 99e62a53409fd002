package dev.suil.cli.nodes;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import dev.suil.cli.SuilCommand;
import dev.suil.cli.nodes.AnsiblePair.Round;
import dev.suil.cli.process.ExitCode;
import dev.suil.testing.HostNetwork;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lets Ansible judge everyday work. Each {@link AnsiblePair} is applied to twin hosts, and again after a change. Both
 * hosts must give the same answers, and the change must keep the {@link PlanLaw}.
 * {@code -Dsuil.rows='timer|drop-in'} runs only the pairs with such names.
 */
@Tag(Tier.CI)
@Tag(Subject.DOCUMENTS)
@Needs(
        hosts = {"web-01", "web-02"},
        programs = {"ansible-playbook", "/usr/lib/python3/dist-packages/ansible_collections/ansible/posix"},
        packages = """
                acl busybox curl ed file git gpg gpg-agent htop jq logrotate lsof mariadb-server nano nftables nginx postgresql
                python3 python3-apt python3-psycopg2 python3-pymysql redis-server socat sqlite3 tree""")
final class RealNodesAnsiblePairsTest {

    private static final String ANSIBLE = "web-01.example.com";
    private static final String SUIL = "web-02.example.com";
    private static final Path SCRIPTS = Path.of("src/test/resources/nodes/pairs");

    private final RealNodes nodes = RealNodes.of(ANSIBLE, SUIL);

    @TempDir
    Path scratch;

    /**
     * What one round of a pair gave.
     *
     * @param fault the output of an apply that failed or left something to do, or an empty string
     */
    private record Outcome(String answer, String fault) {}

    @TestFactory
    Stream<DynamicTest> bothHostsGiveTheSameAnswers() throws IOException {
        Path shared = Files.createDirectories(scratch.resolve("pairs"));
        List<AnsiblePair> pairs = Sample.of("pairs", AnsiblePair.in(pageWithKeys(shared)), 3, Sample.ALL);
        prepare(pairs, shared);
        Map<String, String> before = new HashMap<>();
        for (AnsiblePair pair : pairs) {
            before.put(pair.name(), ask(ANSIBLE, pair, ""));
            ask(SUIL, pair, "");
        }

        List<Map<String, String>> ansible = new ArrayList<>(List.of(before));
        List<Map<String, Outcome>> suil = new ArrayList<>();
        for (Round round : Round.values()) {
            try (AnsiblePlaybook playbook =
                    new AnsiblePlaybook(scratch.resolve("ansible"), nodes.host(ANSIBLE), SUIL, pairs, round)) {
                Map<String, Outcome> outcomes = new HashMap<>();
                for (AnsiblePair pair : pairs) {
                    outcomes.put(pair.name(), apply(pair, round));
                }
                suil.add(outcomes);
                ansible.add(playbook.answers());
            }
        }
        return pairs.stream()
                .map(pair ->
                        DynamicTest.dynamicTest(pair.name(), () -> judge(pair, of(pair, ansible), of(pair, suil))));
    }

    private static <T> List<T> of(AnsiblePair pair, List<Map<String, T>> rounds) {
        return rounds.stream().map(round -> round.get(pair.name())).toList();
    }

    /** The first of Ansible's answers is the one before any apply. */
    private static void judge(AnsiblePair pair, List<String> ansible, List<Outcome> suil) {
        System.out.println(pair + ": " + String.join("\n  then: ", ansible));
        assertSoftly(softly -> {
            for (Round round : Round.values()) {
                String wanted = ansible.get(round.index() + 1);
                Outcome got = suil.get(round.index());
                softly.assertThat(wanted)
                        .as("%s, %s: Ansible's answer", pair, round)
                        .doesNotContain(AnsiblePlaybook.FAILED, "the question failed")
                        .isNotEqualTo(ansible.get(round.index()))
                        .isEqualTo(pair.stated("Ansible", round).orElse(wanted));
                softly.assertThat(got.fault())
                        .as("%s, %s: suil's run", pair, round)
                        .isEmpty();
                softly.assertThat(got.answer())
                        .as("%s, %s: suil's answer", pair, round)
                        .isEqualTo(pair.stated("suil", round).orElse(wanted));
            }
        });
    }

    /** The page, with real keys in place of the shortened ones. */
    private static String pageWithKeys(Path folder) throws IOException {
        String page = Files.readString(AnsiblePair.PAGE);
        for (String name : List.of("laptop", "desktop")) {
            String file = folder.resolve(name).toString();
            HostNetwork.run(new ProcessBuilder("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", name, "-f", file));
            page = page.replace(
                    "ssh-ed25519 AAAA..." + name,
                    Files.readString(Path.of(file + ".pub")).strip());
        }
        return page;
    }

    private void prepare(List<AnsiblePair> pairs, Path shared) throws IOException {
        StringBuilder script = new StringBuilder(Files.readString(SCRIPTS.resolve("before.bash")));
        for (AnsiblePair pair : pairs) {
            script.append("cd /\n").append(pair.before());
            Files.writeString(shared.resolve(pair.name()), pair.block("in force"));
        }
        Files.writeString(shared.resolve("before"), script);
        Files.copy(SCRIPTS.resolve("ask"), shared.resolve("ask"));
        Path archive = scratch.resolve("pairs.tar");
        HostNetwork.run(new ProcessBuilder("tar", "-C", scratch.toString(), "-cf", archive.toString(), "pairs"));
        Stream.of(ANSIBLE, SUIL).parallel().forEach(host -> {
            nodes.copy(host, archive, "/root/pairs.tar");
            nodes.shell(
                    host,
                    "cd /root && tar -xf pairs.tar && chmod +x pairs/ask && bash pairs/before >log 2>&1 || ! tail log");
        });
        nodes.shell(
                ANSIBLE, "DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends acl python3-apt");
    }

    /** Each pair has its own workspace and its own apply, so that one cannot hide the fault of another. */
    private Outcome apply(AnsiblePair pair, Round round) throws IOException {
        Path empty = Files.createDirectories(scratch.resolve("empty"));
        ExampleSite site = ExampleSite.copy(empty, Files.createTempDirectory(scratch, "suil"), nodes.host(SUIL))
                .node(nodes.host(SUIL), "web", "deploy");
        List<String> untrue = new ArrayList<>();
        SuilCommand.Result applied;
        if (round == Round.FIRST
                || pair.stated("suil", Round.FIRST)
                        .filter(AnsiblePair.REFUSED::equals)
                        .isPresent()) {
            pair.writeWorkspace(site.folder(), round);
            applied = site.suil().line("suil apply --all --confirm");
        } else {
            pair.writeWorkspace(site.folder(), Round.FIRST);
            site.suil().line("suil facts --all");
            PlanLaw law = new PlanLaw(nodes, SUIL, site).commit();
            pair.writeWorkspace(site.folder(), round);
            PlanLaw.Verdict verdict = law.judge(pair.name(), false);
            applied = verdict.applied();
            verdict.faults().forEach(fault -> untrue.add(fault + "\n"));
            untrue.addAll(untrue.isEmpty() ? List.of() : List.of(verdict.reports()));
        }
        if (applied.exit() == ExitCode.DATA && pair.stated("suil", round).isPresent()) {
            return new Outcome(AnsiblePair.REFUSED, "");
        }
        String answer = ask(SUIL, pair, "--new");
        if (applied.exit() != 0) {
            site.suil().line("suil handlers --all --drop");
            return new Outcome(answer, applied.all());
        }
        SuilCommand.Result further = site.suil().line("suil apply --all --dry-run --detailed-exit-code");
        return new Outcome(
                answer,
                further.exit() == 0 ? String.join("", untrue) : "a further run has work to do: " + further.all());
    }

    private String ask(String host, AnsiblePair pair, String option) {
        return AnsiblePair.answer(nodes.shell(host, "/root/pairs/ask " + pair.name() + " " + option));
    }
}
