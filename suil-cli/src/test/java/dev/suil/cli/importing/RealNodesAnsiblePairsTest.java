package dev.suil.cli.importing;

import static dev.suil.cli.importing.AnsibleTwins.ANSIBLE;
import static dev.suil.cli.importing.AnsibleTwins.SUIL;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import dev.suil.cli.history.PlanLaw;
import dev.suil.cli.importing.AnsiblePair.Round;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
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
 * hosts must give the same answers, and the change must keep the {@link PlanLaw}. The same answers judge the
 * {@link ImportedPairs}.
 * {@code -Dsuil.rows='timer|drop-in'} runs only the pairs with such names.
 */
@Tag(Tier.CI)
@Tag(Subject.DOCUMENTS)
@Needs(
        hosts = {"web-01", "web-02", "web-03"},
        programs = ReferenceAnsible.PROGRAM,
        packages = AnsibleTwins.PACKAGES)
final class RealNodesAnsiblePairsTest {

    private final RealNodes nodes = RealNodes.of(ANSIBLE, SUIL);
    private final AnsibleTwins twins = new AnsibleTwins(nodes);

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
        List<AnsiblePair> pairs = Sample.of("pairs", AnsiblePair.in(AnsibleTwins.pageWithKeys(shared)), 3);
        twins.prepare(pairs, shared);
        Map<String, String> before = new HashMap<>();
        for (AnsiblePair pair : pairs) {
            before.put(pair.name(), twins.ask(ANSIBLE, pair, ""));
            twins.ask(SUIL, pair, "");
        }

        ImportedPairs drafts = new ImportedPairs(twins, pairs, Files.createDirectory(scratch.resolve("drafts")));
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
                drafts.apply(round);
                Map<String, String> answers = playbook.answers();
                ansible.add(answers);
                drafts.compare(round, answers);
            }
        }
        return pairs.stream()
                .map(pair -> DynamicTest.dynamicTest(
                        pair.name(), () -> judge(pair, of(pair, ansible), of(pair, suil), drafts.faults(pair))));
    }

    private static <T> List<T> of(AnsiblePair pair, List<Map<String, T>> rounds) {
        return rounds.stream().map(round -> round.get(pair.name())).toList();
    }

    /** The first of Ansible's answers is the one before any apply. */
    private static void judge(AnsiblePair pair, List<String> ansible, List<Outcome> suil, List<String> draftFaults) {
        System.out.println(pair + ": " + String.join("\n  then: ", ansible));
        assertSoftly(softly -> {
            softly.assertThat(draftFaults).as("%s: its imported play", pair).isEmpty();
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
        String answer = twins.ask(SUIL, pair, "--new");
        if (applied.exit() != 0) {
            site.suil().line("suil handlers --all --drop");
            return new Outcome(answer, applied.all());
        }
        SuilCommand.Result further = site.suil().line("suil apply --all --dry-run --detailed-exit-code");
        return new Outcome(
                answer,
                further.exit() == 0 ? String.join("", untrue) : "a further run has work to do: " + further.all());
    }
}
