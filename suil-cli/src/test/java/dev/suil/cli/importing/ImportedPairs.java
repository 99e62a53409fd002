package dev.suil.cli.importing;

import static dev.suil.cli.importing.AnsibleTwins.ANSIBLE;
import static dev.suil.cli.importing.AnsibleTwins.DRAFT;
import static dev.suil.cli.importing.AnsibleTwins.SUIL;

import dev.suil.cli.importing.AnsiblePair.Round;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets Ansible judge the import. The play of each {@link AnsiblePair} without a gap is imported once. Its draft must have
 * nothing to do on Ansible's host, and give its own host the same answers, also after a change of the data.
 */
final class ImportedPairs {

    private final AnsibleTwins twins;
    private final List<AnsiblePair> pairs;
    private final Path scratch;
    private final Map<String, String> answers = new HashMap<>();
    private final Map<String, List<String>> faults = new HashMap<>();

    ImportedPairs(AnsibleTwins twins, List<AnsiblePair> all, Path scratch) {
        this.twins = twins;
        this.scratch = scratch;
        pairs = all.stream()
                .filter(pair -> !ImportedPairsTest.WITH_GAPS.contains(pair.name()))
                .toList();
        pairs.forEach(pair -> twins.ask(DRAFT, pair, ""));
    }

    void apply(Round round) throws IOException {
        for (AnsiblePair pair : pairs) {
            ImportedPairsTest.draft(pair, round, scratch);
            run(pair, round, DRAFT, "--confirm");
            answers.put(pair.name(), twins.ask(DRAFT, pair, "--new"));
            run(pair, round, DRAFT, "--dry-run --detailed-exit-code");
        }
    }

    /** @param wanted Ansible's answers after this round, by the name of the pair */
    void compare(Round round, Map<String, String> wanted) throws IOException {
        for (AnsiblePair pair : pairs) {
            run(pair, round, ANSIBLE, "--dry-run --detailed-exit-code");
            String answer = answers.get(pair.name());
            if (!answer.equals(wanted.get(pair.name()))) {
                faults(pair).add(round + ": '" + answer + "' instead of '" + wanted.get(pair.name()) + "'");
            }
        }
    }

    List<String> faults(AnsiblePair pair) {
        return faults.computeIfAbsent(pair.name(), name -> new ArrayList<>());
    }

    /** Applies the first draft with the data of a round. The node has the same name on each host. */
    private void run(AnsiblePair pair, Round round, String target, String options) throws IOException {
        RealNodes.Host host = twins.nodes().host(target);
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
            faults(pair).add(round + ", " + options + " on " + target + ": " + result.all());
        }
    }
}
