package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the effect of a failed node on the rest of the run. */
@Tag(Tier.CI)
@Tag(Subject.FAILURES)
final class RunEngineFailuresTest extends RunEngineFixture {

    @BeforeEach
    void twoPhases() {
        for (String node : new String[] {"a", "b", "c", "d"}) {
            inputs.node(node, null);
        }
        inputs.module("m", () -> declare(file("motd", "hello\n")));
    }

    @Test
    void aDryRunReportsEveryNodeOfEveryPhase() {
        inputs.phase("first", 0, "a", "b").phase("second", 0, "c", "d");
        nodes.unreachable.add("a");
        settings = settings.withDryRun(true);

        assertThat(apply().nodes().values())
                .containsExactly(
                        NodeResult.FAILED, NodeResult.WOULD_CHANGE, NodeResult.WOULD_CHANGE, NodeResult.WOULD_CHANGE);
    }

    @Test
    void factsAreReadOnEveryNodeOfEveryPhase() {
        inputs.phase("first", 0, "a", "b").phase("second", 0, "c", "d");
        nodes.unreachable.add("a");

        assertThat(engine(true).run().nodes().values())
                .containsExactly(NodeResult.FAILED, NodeResult.UNCHANGED, NodeResult.UNCHANGED, NodeResult.UNCHANGED);
    }

    @Test
    void currentAndLaterPhasesContinueAfterAllowedFailures() {
        inputs.phase("first", 1, "a", "b").phase("second", 0, "c", "d");
        nodes.unreachable.add("a");

        assertThat(apply().nodes().values())
                .containsExactly(NodeResult.FAILED, NodeResult.CHANGED, NodeResult.UNCHANGED, NodeResult.UNCHANGED);
    }

    @Test
    void failuresAreCountedForEachPhase() {
        inputs.phase("first", 1, "a", "b").phase("second", 1, "c", "d");
        nodes.unreachable.add("a");
        nodes.unreachable.add("c");

        assertThat(apply().nodes().values())
                .containsExactly(NodeResult.FAILED, NodeResult.CHANGED, NodeResult.FAILED, NodeResult.UNCHANGED);
    }

    @Test
    void exceedingTheFailureLimitStopsCurrentAndLaterPhases() {
        inputs.phase("first", 1, "a", "b", "c").phase("second", 5, "d");
        nodes.unreachable.add("a");
        nodes.unreachable.add("b");

        assertThat(apply().nodes().values())
                .containsExactly(NodeResult.FAILED, NodeResult.FAILED, NodeResult.NOT_REACHED, NodeResult.NOT_REACHED);
    }

    @Test
    void endlessOutputFailsOnlyThatHost() throws Exception {
        inputs.phase("main", 1, "a", "b", "c", "d");
        Files.writeString(Files.createDirectories(nodes.state("b")).resolve("state.json"), "{}");
        nodes.program("b", "head", "exec yes"); // suil reads state.json with head

        assertThat(apply().nodes().values())
                .containsExactly(NodeResult.CHANGED, NodeResult.FAILED, NodeResult.UNCHANGED, NodeResult.UNCHANGED);
        assertThat(ended("b").message()).startsWith("the host answered with more than 16 MiB while reading");
    }

    @ParameterizedTest
    @MethodSource
    void errorInHandlingAHostFailsOnlyThatHost(Throwable error, String message) {
        inputs.phase("main", 1, "a", "b", "c", "d");
        Fact<?, String> fact = new Fact<>(new FailingFor(nodes.state("b").toString(), error), "key");
        inputs.probing("n", Set.of(fact), context -> declare());

        assertThat(apply().nodes().values())
                .containsExactly(NodeResult.CHANGED, NodeResult.FAILED, NodeResult.UNCHANGED, NodeResult.UNCHANGED);
        assertThat(ended("b").message()).startsWith(message);
    }

    static Stream<Arguments> errorInHandlingAHostFailsOnlyThatHost() {
        return Stream.of(
                Arguments.of(new OutOfMemoryError("Java heap space"), "suil ran out of memory"),
                Arguments.of(new AssertionError("x"), "suil could not handle this host: unexpected AssertionError at "),
                Arguments.of(new StackOverflowError(), "the code of the fact state key failed: StackOverflowError"),
                Arguments.of(
                        new IndexOutOfBoundsException("Index 2 out of bounds for length 1"),
                        "cannot read the facts 'state': the host's answer is not valid"));
    }

    /** A fact source that reads the path of each host's state folder, and throws an error for one host. */
    private record FailingFor(String state, Throwable error) implements FactSource<String, String> {
        @Override
        public String name() {
            return "state";
        }

        @Override
        public String script(List<String> keys) {
            return "printf %s \"$SUIL_NODE_STATE\"";
        }

        @Override
        public Map<String, String> parse(byte[] output, List<String> keys) {
            String answer = new String(output, StandardCharsets.UTF_8);
            if (answer.equals(state)) {
                if (error instanceof Error fatal) {
                    throw fatal;
                }
                throw (RuntimeException) error;
            }
            return Map.of("key", answer);
        }

        @Override
        public Object shown(String value) {
            return value;
        }
    }

    @Test
    void keepGoingDisablesTheFailureLimitInEveryPhase() {
        inputs.phase("first", 0, "a", "b").phase("second", 0, "c", "d");
        nodes.unreachable.add("a");
        nodes.unreachable.add("c");
        settings = settings.withKeepGoing(true);

        RunResult result = apply();

        assertThat(result.nodes().values())
                .containsExactly(NodeResult.FAILED, NodeResult.CHANGED, NodeResult.FAILED, NodeResult.UNCHANGED);
        assertThat(result.ok()).isFalse();
    }
}
