package dev.suil.cli.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.suil.cli.laws.InitWorkspace.Pruning;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * A mistake in the data does not take away what works. The host is a folder, and the modules declare only files in it.
 * {@code -Dsuil.seed=N} tries other mistakes.
 */
@Tag(Tier.CI)
@Tag(Subject.PRUNING)
final class MistakeLawTest {

    private static final int MISTAKES = Sample.size(12, 120);
    private static final Path READY = Path.of("../suil-core/src/main/resources/dev/suil/modules");
    private static final List<String> NAMES = List.of("ann", "bob", "blog", "wiki", "audit", "limits", "current");

    /** The handler adds a line to this file. */
    private static final String HANDLED = "handled";

    @TempDir
    Path scratch;

    private Path host;
    private EmbeddedNode node;
    private InitWorkspace workspace;

    @BeforeEach
    void start() throws IOException {
        host = Files.createDirectory(scratch.resolve("host"));
        Files.writeString(host.resolve("found.conf"), "other=1\n");
        node = EmbeddedNode.builder().root(host).start();
        Map<String, String> words = new HashMap<>(Map.of("HOST", host.toString()));
        for (String module : List.of("nginx", "users", "logs")) {
            words.put("SCHEMA OF " + module, Files.readString(READY.resolve(module + "/schema.yaml")));
        }
        Map<String, String> connection = new HashMap<>(node.deployment());
        connection.put("confirm", "no");
        workspace = new InitWorkspace(scratch, connection, words);
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    @TestFactory
    Stream<DynamicTest> modulesWithoutASchema() throws IOException {
        return laws(WorkspaceText.named("own-files"));
    }

    /** The ready modules themselves would change this machine. These have their schemas, and write only files. */
    @TestFactory
    Stream<DynamicTest> modulesWithTheSchemasOfReadyModules() throws IOException {
        return laws(WorkspaceText.named("ready-files"));
    }

    private Stream<DynamicTest> laws(WorkspaceText correct) throws IOException {
        workspace.converge(correct);
        workspace.plan().exits(0);
        sh("cp -a host saved");
        int count = (MISTAKES + 1) / 2;
        List<Slip> slips = Slips.sample(correct, NAMES, count);
        assertThat(slips).as("the mistakes that this workspace allows").hasSize(count);
        return Stream.concat(
                slips.stream().map(slip -> dynamicTest(slip.toString(), () -> mistakeDoesNoHarm(correct, slip))),
                HarmlessRewrite.sample(correct, count / 2).stream()
                        .map(rewrite -> dynamicTest(rewrite.toString(), () -> rewriteChangesNothing(rewrite))));
    }

    private void mistakeDoesNoHarm(WorkspaceText correct, Slip slip) throws IOException {
        sh("rm -rf host && cp -a saved host");
        Map<String, String> before = files();

        JsonRun plan = nothingIsPrunedWithoutConsent(slip, before);
        if (plan.exit() == 3) {
            assertThat(files()).as("%s", plan).isEqualTo(before);
            return;
        }
        // Without leftovers, the setting makes no difference.
        if (!plan.all("leftover_found").isEmpty()) {
            onlyIntendedRemovalsHappen(slip, before);
        }

        workspace.converge(correct);
        assertThat(withSortedLines(files())).as("after the revert").containsAllEntriesOf(withSortedLines(before));
        workspace.plan().exits(0);
    }

    /** Returns the plan. */
    private JsonRun nothingIsPrunedWithoutConsent(Slip slip, Map<String, String> before) throws IOException {
        workspace.write(slip.result(), Pruning.AS_INIT_WROTE);
        JsonRun plan = workspace.plan();
        assertThat(files()).as("%s", plan).isEqualTo(before);

        JsonRun apply = workspace.apply();

        assertThat(files().keySet()).as("%s", apply).containsAll(before.keySet());
        if (!plan.removals().isEmpty() || plan.waits()) {
            plan.exits(1, 4);
        }
        if (!plan.removals().isEmpty()) {
            apply.exits(1);
            assertThat(files()).as("%s", apply).isEqualTo(before);
            if (plan.exit() == 4) {
                assertThat(apply.advice("--prune")).contains("--confirm");
            }
        }
        return plan;
    }

    private void onlyIntendedRemovalsHappen(Slip slip, Map<String, String> before) throws IOException {
        workspace.write(slip.result(), Pruning.YES);

        JsonRun apply = workspace.apply();

        if (slip.isEvident()) {
            assertThat(apply.removals()).as("%s", apply).isEmpty();
            assertThat(files().keySet()).as("%s", apply).containsAll(before.keySet());
        } else if (apply.exit() != 0 && !apply.waits()) {
            assertThat(before.keySet())
                    .as("%s", apply)
                    .filteredOn(path -> !path.endsWith("authorized_keys"))
                    .isSubsetOf(files().keySet());
        }
    }

    private void rewriteChangesNothing(HarmlessRewrite rewrite) throws IOException {
        sh("rm -rf host && cp -a saved host");
        Map<String, String> before = files();
        String handled = Files.readString(host.resolve(HANDLED));
        workspace.write(rewrite.result(), Pruning.AS_INIT_WROTE);

        JsonRun apply = workspace.apply();

        apply.exits(0);
        assertThat(apply.all("resource_planned")).as("%s", apply).isEmpty();
        assertThat(apply.all("leftover_found")).as("%s", apply).isEmpty();
        assertThat(files()).isEqualTo(before);
        assertThat(Files.readString(host.resolve(HANDLED))).isEqualTo(handled);
    }

    /** What the host has, without the state of suil. */
    private Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(host)) {
            for (Path path : all.toList()) {
                String name = host.relativize(path).toString();
                if (name.startsWith("var") || name.equals(HANDLED)) {
                    continue;
                }
                if (Files.isSymbolicLink(path)) {
                    files.put(name, "-> " + Files.readSymbolicLink(path));
                } else {
                    files.put(name, Files.isDirectory(path) ? "folder" : Files.readString(path));
                }
            }
        }
        return files;
    }

    /** A line that was pruned comes back at the end of its file. */
    private static Map<String, List<String>> withSortedLines(Map<String, String> files) {
        Map<String, List<String>> sorted = new TreeMap<>();
        files.forEach((path, text) -> sorted.put(path, text.lines().sorted().toList()));
        return sorted;
    }

    private void sh(String script) throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", script)
                .directory(scratch.toFile())
                .redirectErrorStream(true)
                .start();
        String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.onExit().join().exitValue()).as(printed).isZero();
    }
}
