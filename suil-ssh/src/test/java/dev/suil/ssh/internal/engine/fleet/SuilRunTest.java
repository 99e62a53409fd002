package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.LayerSource;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.WorkspaceOptions;
import dev.suil.internal.template.Text;
import dev.suil.ssh.PastRuns;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.event.Events.NodeEnded;
import dev.suil.ssh.internal.event.Events.OperationStarted;
import dev.suil.ssh.internal.event.Events.PhaseEnded;
import dev.suil.ssh.internal.event.Events.RunEnded;
import dev.suil.ssh.internal.event.Events.RunStarted;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the results, events and records that a program gets when it applies a workspace. */
@Timeout(120)
@Tag(Tier.VERIFY)
final class SuilRunTest extends WorkspaceFixture {

    @BeforeEach
    void twoHosts() throws IOException {
        // Hosts do not share folders, because one apply would remove another's temporary files.
        for (String name : List.of("a", "b", "c", "d")) {
            Files.createDirectories(root.resolve(name));
        }
        write("data/common.yaml", "phases: [{name: main, parallel: 2}]");
        write("data/roles/web.yaml", "modules: [site]");
        write("data/nodes/a.yaml", "role: web");
        write("data/nodes/b.yaml", "role: web");
        write("modules/site/data/main.yaml", "site: {wait: 'true'}");
        write(
                "modules/site/module.yaml",
                "resources:",
                "  - file: " + root + "/{{ node.name }}/first",
                "    content: x",
                "  - command: \"{{ wait }}; touch " + root + "/{{ node.name }}-second\"",
                "    creates: " + root + "/{{ node.name }}-second",
                "  - command: touch " + root + "/{{ node.name }}-third",
                "    creates: " + root + "/{{ node.name }}-third");
    }

    @Test
    void nodesFromALayerSourceAreApplied() {
        OpenWorkspace opened = Suil.open(
                workspace,
                WorkspaceOptions.defaults().withCache(folder.resolve("cache")).withSource(new Inventory("c", "d")));

        RunResult result = SuilRun.of(opened, Run.all(), settings).apply(events::add);

        assertThat(result.ok()).isTrue();
        assertThat(result.nodes()).containsOnlyKeys("a", "b", "c", "d").containsValue(NodeResult.CHANGED);
        assertThat(root.resolve("d-third")).exists();
    }

    @Test
    void aRunWithoutNodesIsNotASuccess() throws IOException {
        Files.delete(workspace.resolve("data/nodes/a.yaml"));
        Files.delete(workspace.resolve("data/nodes/b.yaml"));

        RunResult result = apply(Run.all());

        assertThat(result.nodes()).isEmpty();
        assertThat(result.ok()).isFalse();
    }

    @Test
    void emptyShardSucceeds() {
        Run run = Run.all().shard("9/9");

        assertThat(SuilRun.of(open(), run, settings).apply(events::add).ok()).isTrue();
    }

    @Test
    void cancellingTheFutureLetsOperationsFinishAndEndsTheRecord() throws Exception {
        CountDownLatch running = new CountDownLatch(2);
        AtomicReference<RunResult> result = new AtomicReference<>();
        ExecutorService pool = Executors.newSingleThreadExecutor();
        Path go = root.resolve("go");
        String wait = "site.wait=until test -e " + go + "; do sleep 0.1; done";
        SuilRun run = SuilRun.of(open(), Run.role("web").set(wait), settings);
        AtomicReference<Thread> caller = new AtomicReference<>();

        Future<?> apply = pool.submit(() -> {
            caller.set(Thread.currentThread());
            result.set(run.apply(event -> {
                events.add(event);
                if (event instanceof OperationStarted started
                        && started.summary().contains("sleep")) {
                    running.countDown();
                }
            }));
            assertThat(Thread.currentThread().isInterrupted()).isTrue();
        });
        running.await();
        apply.cancel(true);
        while (Objects.requireNonNull(caller.get()).isInterrupted()) {
            Thread.onSpinWait(); // wait until the run notices
        }
        Files.createFile(go);
        pool.shutdown();
        assertThat(pool.awaitTermination(60, TimeUnit.SECONDS)).isTrue();
        int eventCount = events.size();

        RunResult ended = Objects.requireNonNull(result.get());
        assertThat(ended.interrupted()).isTrue();
        assertThat(ended.nodes().values()).containsOnly(NodeResult.INTERRUPTED);
        assertThat(root.resolve("a-second")).exists();
        assertThat(root.resolve("a-third")).doesNotExist();
        assertThat(events.get(eventCount - 2)).isInstanceOf(PhaseEnded.class);
        assertThat(events.get(eventCount - 1)).isInstanceOf(RunEnded.class);
        assertThat(PastRuns.of(workspace).list()).singleElement().satisfies(past -> {
            assertThat(past.ended()).isPresent();
            assertThat(past.interrupted()).isTrue();
        });
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().equals("suil-run")) {
                thread.join(60_000); // it wakes its caller just before it ends
            }
        }
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .doesNotContain("suil-run");
    }

    @Test
    void alreadyInterruptedThreadOpensNoConnection() {
        Thread.currentThread().interrupt();

        RunResult result = apply(Run.all());

        assertThat(Thread.interrupted()).isTrue();
        assertThat(result.interrupted()).isTrue();
        assertThat(nodes.connections).hasValue(0);
    }

    @Test
    void stoppingTwiceStillLetsOperationsFinish() {
        SuilRun run = SuilRun.of(open(), Run.node("a").set("site.wait=sleep 1"), settings);

        RunResult result = run.apply(event -> {
            if (event instanceof OperationStarted started && started.summary().contains("sleep")) {
                run.stop();
                run.stop();
            }
        });

        assertThat(result.nodes()).containsEntry("a", NodeResult.INTERRUPTED);
        assertThat(root.resolve("a-second")).exists();
        assertThat(root.resolve("a-third")).doesNotExist();
    }

    @Test
    @Tag(Tier.CI)
    @Tag(Subject.APPLY)
    void immediateStopDoesNotWaitForOperations() {
        SuilRun run = SuilRun.of(open(), Run.role("web").set("site.wait=sleep 600"), settings);

        RunResult result = run.apply(event -> {
            events.add(event);
            if (event instanceof OperationStarted started && started.summary().contains("sleep")) {
                run.stopNow();
                run.stopNow();
            }
        });

        assertThat(result.nodes().values()).containsOnly(NodeResult.INTERRUPTED);
        assertThat(of(NodeEnded.class))
                .extracting(NodeEnded::message)
                .anySatisfy(message -> assertThat(message).contains("outcome is not known"));
    }

    @ParameterizedTest
    @ValueSource(classes = {IllegalStateException.class, AssertionError.class, StackOverflowError.class})
    void listenerExceptionIsOnlyLogged(Class<? extends Throwable> thrown) {
        List<LogRecord> logged = new CopyOnWriteArrayList<>();
        Handler handler = new Handler() {
            @Override
            public void publish(LogRecord entry) {
                logged.add(entry);
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Logger logger = Logger.getLogger("dev.suil.ssh.RunListener");
        logger.addHandler(handler);
        logger.setUseParentHandlers(false);
        try {
            RunResult result = SuilRun.of(open(), Run.all(), settings).apply(event -> {
                events.add(event);
                SuilRunTest.<RuntimeException>fail(thrown);
            });

            assertThat(result.nodes().values()).containsOnly(NodeResult.CHANGED);
            assertThat(of(NodeEnded.class)).hasSize(2);
            assertThat(record("a")).contains("a/first", "a-third").contains("\"result\": \"changed\"");
            assertThat(logged)
                    .singleElement()
                    .satisfies(entry -> assertThat(entry.getThrown()).isInstanceOf(thrown));
        } finally {
            logger.removeHandler(handler);
            logger.setUseParentHandlers(true);
        }
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> void fail(Class<? extends Throwable> thrown) throws E {
        try {
            throw (E) thrown.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void theFirstEventStartsTheRunAndTheLastEndsIt() {
        apply(Run.all()); // the hosts' OS is unknown, so suil connects to them before their phase

        assertThat(events.get(0)).isInstanceOf(RunStarted.class);
        assertThat(events.get(events.size() - 1)).isInstanceOf(RunEnded.class);
        assertThat(of(Events.RunResolved.class))
                .singleElement()
                .satisfies(resolved -> assertThat(resolved.directory().nodes()).noneMatch(Node::provisional));
    }

    @Test
    void finalEventIsSentEvenIfTheRunThrows() throws IOException {
        write("data/common.yaml", "hierarchy: ['os/{family}.yaml', 'roles/{role}.yaml', 'nodes/{node}.yaml']");
        for (String family : List.of("debian", "redhat", "alpine", "suse", "arch", "ubuntu")) {
            write("data/os/" + family + ".yaml", "site: !unknown x");
        }

        assertThatThrownBy(() -> apply(Run.all())).isInstanceOf(SuilException.class);

        assertThat(events.get(0)).isInstanceOf(RunStarted.class);
        assertThat(events.get(events.size() - 1)).isInstanceOfSatisfying(RunEnded.class, ended -> {
            assertThat(ended.result().ok()).isFalse();
            assertThat(ended.result().problems()).isNotEmpty();
        });
    }

    /** Web servers that have no node file. */
    private record Inventory(Set<String> hosts) implements LayerSource {

        Inventory(String... hosts) {
            this(Set.of(hosts));
        }

        @Override
        public Set<String> names(String folder) {
            return folder.equals("data/nodes")
                    ? hosts.stream().map(host -> host + ".yaml").collect(Collectors.toSet())
                    : Set.of();
        }

        @Override
        public Optional<Text> read(String path) {
            return hosts.stream()
                    .filter(host -> path.equals("data/nodes/" + host + ".yaml"))
                    .map(host -> new Text("inventory:" + host, "{\"role\": \"web\"}".getBytes(StandardCharsets.UTF_8)))
                    .findFirst();
        }
    }
}
