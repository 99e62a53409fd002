package dev.suil.cli.importing;

import static dev.suil.cli.importing.AnsibleTwins.ANSIBLE;
import static dev.suil.cli.importing.AnsibleTwins.SUIL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.importing.AnsiblePair.Round;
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
 * Lets Ansible judge the import. The play of each {@link AnsiblePair} is imported once. Its draft must have nothing to do
 * on Ansible's host, and give its twin the same answers, also after a change of the data.
 */
@Tag(Tier.CI)
@Tag(Subject.DOCUMENTS)
@Needs(
        hosts = {"web-01", "web-02"},
        programs = {"ansible-playbook", "/usr/lib/python3/dist-packages/ansible_collections/ansible/posix"},
        packages = AnsibleTwins.PACKAGES)
final class RealNodesImportedPairsTest {

    private final RealNodes nodes = RealNodes.of(ANSIBLE, SUIL);
    private final AnsibleTwins twins = new AnsibleTwins(nodes);
    private final Map<String, List<String>> faults = new HashMap<>();

    @TempDir
    Path scratch;

    @TestFactory
    Stream<DynamicTest> draftsEqualTheirPlays() throws IOException {
        Path shared = Files.createDirectories(scratch.resolve("pairs"));
        List<AnsiblePair> complete = AnsiblePair.in(AnsibleTwins.pageWithKeys(shared)).stream()
                .filter(pair -> !ImportedPairsTest.WITH_GAPS.contains(pair.name()))
                .toList();
        List<AnsiblePair> pairs = Sample.of("imported pairs", complete, 2, Sample.ALL);
        twins.prepare(pairs, shared);
        for (AnsiblePair pair : pairs) {
            faults.put(pair.name(), new ArrayList<>());
            twins.ask(ANSIBLE, pair, "");
            twins.ask(SUIL, pair, "");
        }
        for (Round round : Round.values()) {
            Map<String, String> answers = new HashMap<>();
            try (AnsiblePlaybook playbook =
                    new AnsiblePlaybook(scratch.resolve("ansible"), nodes.host(ANSIBLE), SUIL, pairs, round)) {
                for (AnsiblePair pair : pairs) {
                    ImportedPairsTest.draft(pair, round, scratch);
                    run(pair, round, SUIL, "--confirm");
                    answers.put(pair.name(), twins.ask(SUIL, pair, "--new"));
                    run(pair, round, SUIL, "--dry-run --detailed-exit-code");
                }
                Map<String, String> wanted = playbook.answers();
                for (AnsiblePair pair : pairs) {
                    run(pair, round, ANSIBLE, "--dry-run --detailed-exit-code");
                    if (!answers.get(pair.name()).equals(wanted.get(pair.name()))) {
                        faults.get(pair.name())
                                .add(round + ": '" + answers.get(pair.name()) + "' instead of '"
                                        + wanted.get(pair.name()) + "'");
                    }
                }
            }
        }
        return pairs.stream()
                .map(pair -> DynamicTest.dynamicTest(
                        pair.name(),
                        () -> assertThat(faults.get(pair.name()))
                                .as(pair.name())
                                .isEmpty()));
    }

    /** Applies the first draft with the data of a round. The node has the same name on both hosts. */
    private void run(AnsiblePair pair, Round round, String target, String options) throws IOException {
        RealNodes.Host host = nodes.host(target);
        String data = "data/roles/web.yaml";
        ExampleSite site = ExampleSite.copy(
                        ImportedPairsTest.workspace(pair, Round.FIRST, scratch),
                        Files.createTempDirectory(scratch, "run"),
                        host)
                .file(
                        data,
                        Files.readString(ImportedPairsTest.workspace(pair, round, scratch)
                                .resolve(data)))
                .web(
                        new RealNodes.Host(
                                SUIL, host.address(), host.password(), host.identityFile(), host.knownHosts()),
                        "  workspace: " + pair.name());
        SuilCommand.Result result = site.suil().line("suil apply --all " + options);
        if (result.exit() != 0) {
            faults.get(pair.name()).add(round + ", " + options + " on " + target + ": " + result.all());
        }
    }
}
