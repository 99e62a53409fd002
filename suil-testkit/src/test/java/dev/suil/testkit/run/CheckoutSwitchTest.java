package dev.suil.testkit.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.WorkspaceOptions;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.PastRuns;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.internal.stored.RecordedRun;
import dev.suil.ssh.internal.stored.StoredRun;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Git switches the checkout while a program opens and applies it. A result is wholly one revision, or a refusal. */
@Needs(programs = "git")
@Tag(Tier.CI)
@Tag(Subject.APPLY)
class CheckoutSwitchTest {

    @TempDir
    Path folder;

    @TempDir
    Path state;

    private EmbeddedNode host;
    private final Map<String, String> commits = new HashMap<>();

    @BeforeEach
    void twoRevisions() throws IOException, InterruptedException {
        host = EmbeddedNode.confined();
        git("init", "-q");
        for (String revision : List.of("A", "B")) {
            TestWorkspace files = SimulatedSite.of(host)
                    .common("# " + revision)
                    .role("web", "modules: [m]", "m: {role: " + revision + "}")
                    .data("m", "m: {site: " + revision + "}")
                    .module("m", "data/main.yaml", "m: {own: " + revision + ", extra: A}")
                    .module("m", "templates/t", revision + "{{ site }}{{ own }}{{ extra }}")
                    .module("m", "module.yaml", "resources: [{file: '{{ root }}/" + revision + "', template: t}]");
            (revision.equals("A") ? files : files.module("m", "data/more.yaml", "m: {extra: B}")).writeTo(folder);
            git("add", ".");
            git("-c", "user.name=t", "-c", "user.email=t@example.com", "commit", "-qm", revision);
            git("branch", revision);
            commits.put(revision, git("rev-parse", "HEAD"));
        }
        git("checkout", "-q", "A");
        // Git does not know empty folders.
        Files.createDirectories(folder.resolve("modules/m/files"));
        Files.createDirectories(folder.resolve("modules/m/unused"));
    }

    @AfterEach
    void stop() throws IOException {
        host.close();
    }

    private String git(String... arguments) throws IOException, InterruptedException {
        Process git = new ProcessBuilder(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(git.waitFor()).as(output).isZero();
        return output;
    }

    private OpenWorkspace open() {
        return Suil.open(folder, WorkspaceOptions.defaults().withState(state));
    }

    /** Applies, and returns the revision that the host has got. */
    private String applied(OpenWorkspace opened, RunListener listener) throws IOException {
        Files.deleteIfExists(host.root().resolve("A"));
        Files.deleteIfExists(host.root().resolve("B"));
        RunResult result = SuilRun.of(opened, Run.all(), RunSettings.defaults()).apply(listener);
        assertThat(result.failures()).isEmpty();
        String revision = Files.exists(host.root().resolve("A")) ? "A" : "B";
        assertThat(host.root().resolve(revision)).hasContent(revision.repeat(4));
        return revision;
    }

    @Test
    void theRecordNamesTheCommitThatWasApplied() throws IOException, InterruptedException {
        OpenWorkspace opened = open();
        assertThat(opened.check().problems()).isEmpty();
        git("checkout", "-q", "B");

        assertThat(applied(opened, event -> {})).isEqualTo("A");
        StoredRun record = RecordedRun.of(PastRuns.of(state).list().get(0)).record();
        assertThat(record.commit()).isEqualTo(commits.get("A"));
        assertThat(record.dirty()).isFalse();
        assertThat(applied(opened.refresh(), event -> {})).isEqualTo("B");
    }

    @Test
    void aDryRunBeforeTheSwitchLeavesTheRecordClean() throws IOException, InterruptedException {
        OpenWorkspace opened = open();
        SuilRun.of(opened, Run.all(), RunSettings.defaults().withDryRun(true)).apply(event -> {});
        git("checkout", "-q", "B");

        assertThat(applied(opened, event -> {})).isEqualTo("A");
        assertThat(RecordedRun.of(PastRuns.of(state).list().get(0)).record().dirty())
                .isFalse();
    }

    @Test
    void anEditThatWasAppliedAndThenDiscardedIsRecordedAsUncommitted() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("data/common.yaml"), "# edited\n");
        OpenWorkspace opened = open();
        opened.check();
        git("checkout", "-q", ".");

        applied(opened, event -> {});
        assertThat(RecordedRun.of(PastRuns.of(state).list().get(0)).record().dirty())
                .isTrue();
    }

    @Test
    void aRunThatHasStartedEndsWithItsRevision() throws IOException {
        assertThat(applied(open(), event -> {
                    if (event instanceof RunEvent.RunStarted) {
                        assertThatCode(() -> git("checkout", "-q", "B")).doesNotThrowAnyException();
                    }
                }))
                .isEqualTo("A");
        assertThat(RecordedRun.of(PastRuns.of(state).list().get(0)).record().commit())
                .isEqualTo(commits.get("A"));
    }

    @Test
    void noResultMixesTheRevisions() throws Exception {
        int switches = 40;
        for (int i = 0; i < switches; i++) {
            String next = i % 2 == 0 ? "B" : "A";
            FutureTask<String> checkout = new FutureTask<>(() -> git("checkout", "-q", next));
            new Thread(checkout).start();
            do {
                try {
                    once(i % 10 == 0);
                } catch (SuilException e) {
                    assertThat(e.problems()).extracting(Problem::code).containsOnly(ProblemCode.WORKSPACE_CHANGED);
                }
            } while (!checkout.isDone());
            checkout.get();
            assertThat(once(false)).isEqualTo(next);
        }
    }

    private String once(boolean apply) throws IOException {
        OpenWorkspace opened = open();
        Node node = opened.resolve(Run.all()).nodes().get(0);
        String revision = node.get("m.role", String.class);
        assertThat(Stream.of("site", "own", "extra").map(key -> node.get("m." + key, String.class)))
                .containsOnly(revision);
        if (apply) {
            assertThat(applied(opened, event -> {})).isEqualTo(revision);
            assertThat(RecordedRun.of(PastRuns.of(state).list().get(0)).record().commit())
                    .isEqualTo(commits.get(revision));
        }
        return revision;
    }
}
