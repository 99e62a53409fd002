package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.internal.engine.Interruption;
import dev.suil.ssh.internal.event.Events;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An apply reads the next nodes early, and ends as if it had not. */
@Tag(Tier.VERIFY)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ReadAheadTest extends WorkspaceFixture {
    private static final List<String> NAMES = List.of("a", "b", "c");

    private final AtomicLong clock = new AtomicLong();
    private WatchedNodes watched;
    private Interruption stop;

    @BeforeEach
    void threeNodes() throws IOException {
        watched = new WatchedNodes(nodes);
        settings = settings.withConnector(watched);
        write("data/common.yaml", "deployment: {}");
        write("data/roles/web.yaml", "modules: [web]", "web: {text: one}");
        module();
        for (String name : NAMES) {
            write("data/nodes/" + name + ".yaml", "role: web");
        }
    }

    @Test
    void convergedNodesAreReadOnceBeforeTheirTurn() {
        converge();

        RunResult result = applyWhile("ran c", () -> {});

        assertThat(result.nodes().values()).containsOnly(NodeResult.UNCHANGED);
        assertThat(watched.log()).startsWith("login a").hasSize(9);
        assertThat(of(Events.StepStarted.class))
                .extracting(Events.StepStarted::node)
                .isSorted();
    }

    @Test
    void withoutSavedFactsAllIsReadBeforeTheTurn() throws IOException {
        module("  - {file: '" + root + "/note-{{ facts.word }}', content: x}", "facts: {word: {command: echo hello}}");
        converge();
        Files.delete(workspace.resolve("facts/c/facts.yaml"));
        atPlanOf("a", () -> watched.await(() -> watched.count("ran c") == 2));

        assertThat(applyAll().nodes().values()).containsOnly(NodeResult.UNCHANGED);
        assertThat(watched.count("ran c")).isEqualTo(2);
    }

    @Test
    void laterNodeSeesWhatAnEarlierChangeBroke() throws IOException {
        module("  - {assert: a is well, command: 'grep -q one " + root + "/a', when: node.name == 'c'}");
        converge();
        write("data/nodes/a.yaml", "role: web", "web: {text: two}");

        applyWhile("ran c", () -> {});

        assertThat(warnings()).singleElement().asString().contains("a is well");
        assertThat(watched.count("login c")).isOne();
    }

    @Test
    void failedChangeOutdatesTheReadingsToo() throws IOException {
        converge();
        module("  - {command: 'rm " + root + "/c; exit 1', creates: " + root + "/never, when: node.name == 'a'}");
        settings = settings.withKeepGoing(true);

        assertThat(applyWhile("ran c", () -> {}).nodes())
                .containsEntry("a", NodeResult.FAILED)
                .containsEntry("c", NodeResult.CHANGED);
    }

    @ParameterizedTest
    @ValueSource(ints = {29, 31})
    void readingHoldsForThirtySeconds(int seconds) {
        converge();

        RunResult result = applyWhile("ran c", () -> {
            put("c", "edited");
            clock.addAndGet(Duration.ofSeconds(seconds).toNanos());
        });

        assertThat(result.nodes()).containsEntry("c", seconds > 30 ? NodeResult.CHANGED : NodeResult.UNCHANGED);
    }

    @Test
    void newStateOutdatesTheReadingsOfTheSameMachineOnly() throws IOException {
        nodes.program("c", "uname", "[ \"$1\" != -n ] || exec echo other; PATH=${PATH#*:}; exec uname \"$@\"");
        converge();
        write("modules/idle/module.yaml", "resources: []");
        write("data/nodes/a.yaml", "role: web", "modules: [idle]");
        atPlanOf("a", () -> List.of("ran b", "ran c").forEach(watched::await));

        assertThat(applyAll().nodes().values()).containsOnly(NodeResult.UNCHANGED);
        assertThat(watched.count("ran b")).isEqualTo(2);
        assertThat(watched.count("ran c")).isOne();
    }

    @Test
    void assertionThatFailedOnlyEarlyDoesNotCount() throws IOException {
        module("  - {assert: it is up, command: 'grep -q yes " + root + "/up', when: node.name == 'c'}");
        put("up", "yes");
        converge();
        put("up", "no");

        assertThat(applyWhile("ran c", () -> put("up", "yes")).ok()).isTrue();
        assertThat(warnings()).isEmpty();
    }

    @Test
    void hostThatWasDownEarlyIsApplied() {
        converge();
        put("c", "edited");
        nodes.unreachable.add("c");

        assertThat(applyWhile("refused c", nodes.unreachable::clear).nodes()).containsEntry("c", NodeResult.CHANGED);
    }

    @Test
    void newHostThatWasDownEarlyGetsTheDataOfItsOs() throws IOException {
        write("data/common.yaml", "hierarchy: ['roles/{role}.yaml', 'os/{family}.yaml', 'nodes/{node}.yaml']");
        dryRun(Run.node("a"));
        String family =
                open().resolve(Run.node("a")).nodes().get(0).os().orElseThrow().family();
        write("data/os/" + family + ".yaml", "web: {text: of the OS}");
        nodes.unreachable.add("c");

        assertThat(applyWhile("refused c", nodes.unreachable::clear).nodes().values())
                .containsExactly(NodeResult.CHANGED, NodeResult.CHANGED, NodeResult.CHANGED);
        assertThat(root.resolve("c")).hasContent("of the OS");
    }

    @Test
    void hostThatStaysDownFailsAtItsTurn() {
        converge();
        nodes.unreachable.add("b");

        RunResult result = applyWhile("refused b", () -> {});

        assertThat(result.nodes()).containsEntry("a", NodeResult.UNCHANGED).containsEntry("c", NodeResult.NOT_REACHED);
        assertThat(result.failures().get("b").code()).isEqualTo(FailureCode.UNREACHABLE);
    }

    @Test
    void connectionThatDiedWhileItWaitedIsOpenedAgain() {
        converge();
        put("a", "edited");

        assertThat(applyWhile("ran c", () -> watched.cut("c")).ok()).isTrue();
        assertThat(watched.count("login c")).isEqualTo(2);
    }

    @Test
    void nodeThatIsNotReachedStaysAsItWas() throws IOException {
        module("  - {command: exit 1, creates: " + root + "/never}", "facts: {word: {command: echo hello}}");
        dryRun(Run.all());
        Files.delete(workspace.resolve("facts/c/facts.yaml"));
        watched.reset();

        assertThat(applyWhile("ran c", () -> {}).nodes()).containsEntry("c", NodeResult.NOT_REACHED);
        assertThat(List.of(root.resolve("c"), nodes.state("c"), workspace.resolve("facts/c/facts.yaml")))
                .noneMatch(Files::exists);
        assertThat(events.toString()).doesNotContain("node=c,");
        watched.await(() -> watched.open() == 0);
    }

    @Test
    void stopClosesTheWaitingConnectionsAtOnce() {
        converge();
        int[] open = {0};

        RunResult result = applyWhile("ran c", () -> {
            watched.await("ran b");
            stop.stop();
            open[0] = watched.open();
        });

        assertThat(open[0]).isOne();
        assertThat(result.nodes()).containsEntry("b", NodeResult.NOT_REACHED);
        assertThat(watched.open()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void atMostNineConnectionsAreOpen(boolean knownOs) throws IOException {
        for (int i = 0; i < 9; i++) {
            write("data/nodes/n" + i + ".yaml", "role: web");
        }
        if (knownOs) {
            dryRun(Run.all());
            watched.reset();
        }
        atPlanOf("a", () -> watched.await(() -> watched.open() >= 8));

        assertThat(applyAll().nodes().values()).hasSize(12).containsOnly(NodeResult.CHANGED);
        assertThat(watched.most()).isBetween(8, 9);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void parallelOfOneTurnsItOff(boolean inPhase) throws IOException {
        if (inPhase) {
            write("data/common.yaml", "phases: [{name: all, parallel: 1}]");
        } else {
            settings = settings.withParallel(1);
        }
        converge();

        assertThat(applyAll().ok()).isTrue();
        assertThat(watched.most()).isOne();
    }

    @Test
    void nextPhaseIsNotRead() throws IOException {
        write("data/common.yaml", "phases: [{name: first, when: {role: web}}, {name: rest}]");
        write("data/roles/db.yaml", "modules: []");
        write("data/nodes/c.yaml", "role: db");
        converge();

        applyWhile("ran b", () -> {});

        assertThat(watched.log()).endsWith("closed b", "login c", "ran c", "closed c");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void wrongPasswordIsTriedOnce(boolean knownOs) throws IOException {
        if (knownOs) {
            converge();
        }
        sudo("right", "right", "right");
        settings = settings.withSudoPassword("wrong");

        assertThat(applyAll().failures()).containsOnlyKeys(NAMES);
        assertThat(root.resolve("rejected")).hasContent("a");
    }

    @Test
    void wrongPasswordIsTriedOnceByParallelNodes() throws IOException {
        converge();
        sudo("right", "right", "right");
        settings = settings.withSudoPassword("wrong").withParallel(3);

        applyAll();

        assertThat(root.resolve("rejected")).hasContent("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void firstNodeWithAnotherPasswordDoesNotKeepTheOthersOut(boolean knownOs) throws IOException {
        if (knownOs) {
            dryRun(Run.all());
        }
        sudo("other", "right", "right");
        settings = settings.withSudoPassword("right").withKeepGoing(true);

        assertThat(applyAll().failures()).containsOnlyKeys("a");
        assertThat(root.resolve("rejected")).hasContent("a");
    }

    @Test
    void newNodeWithAnotherPasswordDoesNotKeepEarlierOnesOut() throws IOException {
        List.of("a", "b").forEach(name -> dryRun(Run.node(name)));
        sudo("right", "right", "other");
        settings = settings.withSudoPassword("right");

        assertThat(applyAll().failures()).containsOnlyKeys("c");
        assertThat(root.resolve("rejected")).hasContent("c");
    }

    @Test
    void passwordThatTheFirstNodeDidNotNeedWaitsForTheTurn() throws IOException {
        converge();
        sudo("", "right", "right");
        settings = settings.withSudoPassword("wrong");

        assertThat(applyWhile("closed c", () -> {}).nodes()).containsEntry("b", NodeResult.FAILED);
        assertThat(root.resolve("rejected")).hasContent("b");
    }

    @Test
    void acceptedPasswordIsUsedEarlyAndNotRepeatedAfterARejection() throws IOException {
        converge();
        put("a", "edited");
        sudo("right", "right", "other");
        settings = settings.withSudoPassword("right");

        RunResult result = applyWhile("closed c", () -> watched.await("ran b"));

        assertThat(result.failures()).containsOnlyKeys("c");
        assertThat(result.failures().get("c").code()).isEqualTo(FailureCode.SUDO);
        assertThat(root.resolve("rejected")).hasContent("c");
    }

    @Test
    void nodeWithItsOwnPasswordWaitsForItsTurn() throws IOException {
        converge();
        sudo("right", "own", "right");
        settings = settings.withSudoPassword("right");
        write("data/nodes/b.yaml", "role: web", "deployment: {sudo_password: own}");

        assertThat(applyWhile("ran c", () -> {}).ok()).isTrue();
        assertThat(watched.log()).containsSubsequence("closed a", "login b");
    }

    /** Gives each node a sudo that takes one password, or asks for none. */
    private void sudo(String... passwords) throws IOException {
        write("data/common.yaml", "deployment: {sudo: yes}");
        for (int i = 0; i < passwords.length; i++) {
            String asks = """
                    [ "$1" != -n ] || { echo 'sudo: a password is required' >&2; exit 1; }
                    printf %%s "$3" >&2; read -r given
                    [ "$given" = %s ] || { echo %s >>%s/rejected; echo 'incorrect password' >&2; exit 1; }
                    """.formatted(passwords[i], NAMES.get(i), root);
            nodes.program(
                    NAMES.get(i),
                    "sudo",
                    (passwords[i].isEmpty() ? "" : asks) + "until [ \"$1\" = -- ]; do shift; done; shift; exec \"$@\"");
        }
    }

    private void module(String... more) throws IOException {
        write(
                "modules/web/module.yaml",
                "resources:",
                "  - {file: '" + root + "/{{ node.name }}', content: '{{ text }}'}",
                String.join("\n", more));
    }

    private void put(String file, String text) {
        try {
            Files.writeString(root.resolve(file), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void converge() {
        assertThat(applyAll().failures()).isEmpty();
        watched.reset();
    }

    /** Applies. The first node waits before its plan until {@code entry} is in the log, and then runs {@code action}. */
    private RunResult applyWhile(String entry, Runnable action) {
        atPlanOf("a", () -> {
            watched.await(entry);
            action.run();
        });
        return applyAll();
    }

    private void atPlanOf(String node, Runnable action) {
        RunEvent planning = new Events.StepStarted(node, Events.Stage.QUEUE);
        watcher = event -> {
            if (event.equals(planning)) {
                action.run();
            }
        };
    }

    private RunResult applyAll() {
        events.clear();
        stop = new Interruption();
        return new RunEngine(RunInputs.of(open()), Run.all(), settings, this::seen, stop, false)
                .with(clock::get)
                .run();
    }

    private void seen(RunEvent event) {
        events.add(event);
        watcher.accept(event);
    }

    private List<String> warnings() {
        return of(RunEvent.Notice.class).stream()
                .filter(notice -> notice.code() == NoticeCode.NOT_IN_FORCE)
                .map(RunEvent.Notice::message)
                .toList();
    }
}
