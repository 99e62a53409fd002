package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.suil.cli.git.Repository;
import dev.suil.cli.laws.HarmlessRewrite;
import dev.suil.cli.laws.InitWorkspace;
import dev.suil.cli.laws.InitWorkspace.Pruning;
import dev.suil.cli.laws.JsonRun;
import dev.suil.cli.laws.Slip;
import dev.suil.cli.laws.Slips;
import dev.suil.cli.laws.WorkspaceText;
import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.RealNodes.Host;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * A mistake in the data does not take a service down. The host has nginx, a small service and a user with a cron job;
 * curl and ssh judge it. {@code -Dsuil.seed=N} tries other mistakes.
 */
@Tag(Tier.SUBJECT)
@Tag(Subject.PRUNING)
@Needs(
        hosts = "web-02",
        packages = Debs.READY,
        programs = {"curl", "git"})
final class RealNodesMistakeLawTest {

    private static final String HOST = "web-02.example.com";
    private static final int MISTAKES = Sample.size(4, 12);
    private static final List<String> NAMES =
            List.of("nginx-light", "nginx", "shop", "shopper", "ann", "blog", "report");

    /** Prints one line for each thing that only pruning takes away. */
    private static final String THINGS = """
            dpkg-query -Wf '${db:Status-Status} ${Package}\\n' 'nginx*' | grep ^installed
            ls -d /etc/nginx/conf.d/blog.conf /etc/nginx/nginx.conf /usr/local/bin/shop /etc/cron.d/*report \\
              /etc/systemd/system/shop.service 2>/dev/null
            grep -s greeting= /etc/shop.conf
            for unit in nginx shop; do systemctl -q is-enabled $unit 2>/dev/null && echo $unit is enabled; done
            getent passwd ann shopper | grep -v 'closed by suil' | cut -d: -f1""";

    /** Changes with every start and reload. */
    private static final String PROCESSES = """
            systemctl show -p InvocationID -p ActiveState nginx shop
            journalctl --sync; journalctl -q -t systemd | grep -cE 'Reload(ed|ing) nginx' || true""";

    private final RealNodes nodes = RealNodes.of(HOST);
    private final Host host = nodes.host(HOST);

    @TempDir
    Path scratch;

    private InitWorkspace workspace;

    /** Whether the host is as the correct data describes it. A failed case must not fail the next ones. */
    private boolean sound;

    @BeforeEach
    void createTheWorkspace() throws IOException {
        workspace = new InitWorkspace(
                scratch,
                Map.of(
                        "ssh_host", host.address(),
                        "ssh_user", "deploy",
                        "ssh_key", host.identityFile(),
                        "ssh_known_hosts_file", host.knownHosts()),
                Map.of(
                        "PUBLIC_KEY",
                        Files.readString(Path.of(host.identityFile() + ".pub")).strip()));
    }

    @TestFactory
    Stream<DynamicTest> modulesWithoutASchema() throws IOException {
        WorkspaceText correct = WorkspaceText.named("own-services");
        return laws(
                correct,
                "Welcome",
                List.of(
                        new Slip(
                                Slip.Kind.MISSPELT_NAME,
                                "data/roles/web.yaml",
                                "nginx-lite",
                                correct.edited("data/roles/web.yaml", "nginx-light", "nginx-lite")),
                        new Slip(
                                Slip.Kind.MISSPELT_KEY,
                                "data/roles/web.yaml",
                                "site for sites",
                                correct.edited("data/roles/web.yaml", "sites:", "site:"))));
    }

    @TestFactory
    Stream<DynamicTest> readyModules() throws IOException {
        WorkspaceText correct = WorkspaceText.named("ready-services");
        return laws(
                correct,
                "open",
                List.of(new Slip(
                        Slip.Kind.MISSPELT_KEY,
                        "data/roles/web.yaml",
                        "module for modules",
                        correct.edited("data/roles/web.yaml", "modules:", "module:"))));
    }

    @Test
    void outdatedCloneReopensNoAccountWithoutAReviewedPlan() throws IOException {
        nodes.reset(HOST);
        WorkspaceText withAnn = WorkspaceText.named("ready-services").with("data/roles/web.yaml", "modules: []\n");
        Repository main = Repository.in(workspace.suil().folder());
        workspace.converge(withAnn);
        workspace.write(withAnn, Pruning.YES);
        main.commit();
        workspace.apply().exits(0);
        main.git("clone", "-q", ".", "../outdated");
        assertThat(annLogsIn()).isTrue();
        workspace.write(withAnn.with("data/modules/users.yaml", "users: {accounts: {}}\n"), Pruning.YES);
        main.commit();
        workspace.apply().exits(0);
        assertThat(annLogsIn()).isFalse();
        SuilCommand outdated = SuilCommand.in(scratch.resolve("outdated"), scratch);

        JsonRun refused = JsonRun.of(outdated, "suil apply --all --confirm");

        assertThat(annLogsIn()).as("%s", refused).isFalse();
        refused.exits(1);
        JsonRun.of(outdated, "suil apply --all --confirm --prune").exits(1);
        assertThat(annLogsIn()).isFalse();

        String save = refused.advice("--out");
        JsonRun plan = JsonRun.of(outdated, save);
        assertThat(plan.all("risk_planned")).as("%s", plan).isNotEmpty();
        JsonRun.of(outdated, "suil apply --confirm --plan " + save.replaceFirst(".*--out (\\S+).*", "$1"))
                .exits(0);
        assertThat(annLogsIn()).isTrue();
    }

    @Test
    void outdatedCloneGivesNoReplacedKeyBack() throws IOException {
        nodes.reset(HOST);
        WorkspaceText old = WorkspaceText.named("ready-services").with("data/roles/web.yaml", "modules: []\n");
        Repository main = Repository.in(workspace.suil().folder());
        workspace.write(old, Pruning.YES);
        main.commit();
        workspace.apply().exits(0);
        main.git("clone", "-q", ".", "../outdated");
        String other = Files.readString(Path.of(host.identityFile()).resolveSibling("id_rsa.pub"))
                .strip();
        workspace.write(old.edited("data/modules/users.yaml", "PUBLIC_KEY", other), Pruning.YES);
        main.commit();
        workspace.apply().exits(0);

        JsonRun refused =
                JsonRun.of(SuilCommand.in(scratch.resolve("outdated"), scratch), "suil apply --all --confirm");

        assertThat(annLogsIn()).as("%s", refused).isFalse();
        assertThat(refused.advice("--out")).contains("--dry-run");
    }

    /**
     * @param page what nginx answers
     * @param common mistakes that every run tries
     */
    private Stream<DynamicTest> laws(WorkspaceText correct, String page, List<Slip> common) {
        List<String> answers = List.of(page, "open");
        int count = (MISTAKES + 1) / 2;
        List<Slip> slips = new ArrayList<>(common);
        slips.addAll(Slips.sample(correct, NAMES, count));
        return Stream.concat(
                slips.stream()
                        .map(slip -> dynamicTest(slip.toString(), () -> {
                            prepare(correct, answers);
                            mistakeDoesNoHarm(correct, slip, answers);
                        })),
                HarmlessRewrite.sample(correct, 3 + count / 8).stream()
                        .map(rewrite -> dynamicTest(rewrite.toString(), () -> {
                            prepare(correct, answers);
                            rewriteRestartsNothing(correct, rewrite, answers);
                        })));
    }

    private void prepare(WorkspaceText correct, List<String> answers) throws IOException {
        if (!sound) {
            nodes.reset(HOST);
            workspace.converge(correct);
            works(answers);
        }
        sound = false;
    }

    private void mistakeDoesNoHarm(WorkspaceText correct, Slip slip, List<String> answers) throws IOException {
        List<String> things = things();
        workspace.write(slip.result(), Pruning.AS_INIT_WROTE);

        JsonRun asInit = workspace.apply();

        assertThat(things()).as("without consent: %s", asInit).containsAll(things);
        if (asInit.exit() != 0) {
            assertThat(answers()).as("without consent: %s", asInit).isEqualTo(answers);
        }
        if (asInit.exit() == 3) {
            sound = true;
            return;
        }
        // Without leftovers, the setting makes no difference.
        if (!asInit.all("leftover_found").isEmpty()) {
            failureKeepsTheServices(slip, things);
        }

        workspace.converge(correct);
        works(answers);
        assertThat(things()).as("after the revert").containsAll(things);
        sound = true;
    }

    private void failureKeepsTheServices(Slip slip, List<String> things) throws IOException {
        List<String> before = answers();
        workspace.write(slip.result(), Pruning.YES);

        JsonRun apply = workspace.apply();

        if (apply.exit() != 0) {
            assertThat(answers()).as("with prune: yes: %s", apply).isEqualTo(before);
        }
        if (slip.isEvident()) {
            assertThat(things()).as("with prune: yes: %s", apply).containsAll(things);
        }
    }

    private void rewriteRestartsNothing(WorkspaceText correct, HarmlessRewrite rewrite, List<String> answers)
            throws IOException {
        String processes = nodes.shell(HOST, PROCESSES);

        for (WorkspaceText text : List.of(rewrite.result(), correct)) {
            workspace.write(text, Pruning.AS_INIT_WROTE);
            JsonRun apply = workspace.apply();
            apply.exits(0);
            assertThat(nodes.shell(HOST, PROCESSES)).as("%s", apply).isEqualTo(processes);
        }

        works(answers);
        sound = true;
    }

    private void works(List<String> answers) {
        assertThat(answers()).as("the answers with correct data").isEqualTo(answers);
        assertThat(annLogsIn()).as("ann logs in with correct data").isTrue();
    }

    private List<String> things() {
        return nodes.shell(HOST, THINGS).lines().toList();
    }

    /** What nginx and the small service answer. A service that has just started may need a moment to listen. */
    private List<String> answers() {
        String curl =
                "curl -s --noproxy '*' -m 5 --retry 2 --retry-connrefused -H 'Host: blog' $ADDRESS:%d || echo none";
        return Stream.of(80, 8081)
                .map(port -> nodes.outside(HOST, curl.formatted(port)))
                .toList();
    }

    private boolean annLogsIn() {
        return nodes.outside(HOST, "ssh -F $SSH_CONFIG -o BatchMode=yes -l ann $NODE id -un 2>/dev/null || true")
                .equals("ann");
    }
}
