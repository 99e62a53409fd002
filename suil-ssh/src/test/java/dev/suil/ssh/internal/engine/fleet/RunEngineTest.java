package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.SuilException;
import dev.suil.data.Secret;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.command.CommandRun;
import dev.suil.plan.Step;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Operation;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.event.Events.OperationEnded;
import dev.suil.ssh.internal.event.Events.OperationStarted;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the engine with real shells, real files and Java modules. */
final class RunEngineTest extends RunEngineFixture {

    @Test
    void firstApplyTakesFourExecsAndTheSecondTakesOne() {
        inputs.node("a", null).module("m", () -> declare(file("motd", "hello\n")));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);
        assertThat(nodes.execs.get()).isEqualTo(4);
        assertThat(nodes.connections.get()).isEqualTo(1);
        assertThat(root.resolve("motd")).hasContent("hello\n");

        nodes.reset();
        assertThat(apply().nodes()).containsEntry("a", NodeResult.UNCHANGED);
        assertThat(nodes.execs.get()).isEqualTo(1);
        assertThat(nodes.connections.get()).isEqualTo(1);
        assertThat(of(OperationStarted.class)).isEmpty();
        assertThat(of(Events.ModuleUnchanged.class))
                .extracting(Events.ModuleUnchanged::dataOnly)
                .containsExactly(false);
    }

    @Test
    void dryRunShowsTheDiffAndCachesOnlyTheOs() throws IOException {
        inputs.node("a", null).module("m", () -> declare(file("motd", "one\ntwo\n")));
        Files.writeString(root.resolve("motd"), "one\nzwei\n");
        settings = settings.withDryRun(true);

        RunResult result = apply();

        assertThat(result.nodes()).containsEntry("a", NodeResult.WOULD_CHANGE);
        assertThat(result.ok()).isTrue();
        assertThat(of(RunEvent.ResourcePlanned.class)).singleElement().satisfies(planned -> {
            assertThat(planned.step().changes()).extracting(Step.Detail::what).containsExactly("content");
            assertThat(planned.step().changes().get(0).diff().orElseThrow()).contains("-zwei\n+two\n");
            assertThat(planned.step().place()).contains(StubInputs.PLACE);
        });
        assertThat(root.resolve("motd")).hasContent("one\nzwei\n");
        assertThat(workspace.resolve(".runs")).doesNotExist();
        assertThat(workspace.resolve("facts/a/suil.yaml")).content().contains("family: ");
        assertThat(nodes.state("a")).doesNotExist();
    }

    @Test
    void recordStoresTheDifferencesOfTheNode() throws IOException {
        inputs.node("a", null).module("m", () -> declare(file("motd", "two\n"), file("long", "line\n".repeat(3_000))));
        Files.writeString(root.resolve("motd"), "zwei\n");

        apply();

        assertThat(record("a"))
                .contains("\"resource\": \"file " + root.resolve("motd") + "\"")
                .contains("\"diff\": \"@@ -1,1 +1,1 @@\\n-zwei\\n+two\\n\"")
                .contains(" more lines\\n\"");
    }

    @Test
    void failureStopsTheNodeButRunsTheHandlersOfCompletedChanges() {
        inputs.node("a", null)
                .node("b", null)
                .module(
                        "m",
                        () -> new Declarations(
                                List.of(
                                        declared(file("one", "1\n"), "note"),
                                        declared(failing("broken"), "other"),
                                        declared(file("two", "2\n"))),
                                Map.of(
                                        "note", Operation.of("note", "echo ran >>" + root.resolve("noted")),
                                        "other", Operation.of("other", "echo ran >>" + root.resolve("othered")))))
                .module("n", () -> declare(file("three", "3\n")));

        RunResult result = apply();

        assertThat(result.nodes()).containsEntry("a", NodeResult.FAILED).containsEntry("b", NodeResult.NOT_REACHED);
        assertThat(root.resolve("one")).exists();
        assertThat(root.resolve("noted")).hasContent("ran\n");
        assertThat(root.resolve("othered")).doesNotExist();
        assertThat(root.resolve("two")).doesNotExist();
        assertThat(root.resolve("three")).doesNotExist();
        assertThat(nodes.state("a").resolve("owed")).hasContent("m/other\n");
        assertThat(ended("a").message())
                .contains("command broken")
                .contains("modules/m/module.yaml:3:5")
                .contains("status 3")
                .contains("because");
        assertThat(record("a")).contains("\"result\": \"failed\"").contains("\"outcome\": \"failed\"");
    }

    @Test
    void lostConnectionNamesTheRunningOperationAndTheNextApplyConverges() throws IOException {
        Path hang = root.resolve("hang");
        Files.createFile(hang);
        inputs.node("a", null)
                .module(
                        "m",
                        () -> new Declarations(
                                List.of(
                                        declared(file("one", "1\n"), "note"),
                                        declared(command(
                                                "wait",
                                                "[ ! -e " + hang + " ] || sleep 5; touch " + root.resolve("waited"))),
                                        declared(file("two", "2\n"))),
                                Map.of("note", Operation.of("note", "echo ran >>" + root.resolve("noted")))));
        watcher = event -> {
            if (event instanceof OperationStarted started && started.resource().equals("command wait")) {
                nodes.cut();
            }
        };

        assertThat(apply().nodes()).containsEntry("a", NodeResult.FAILED);
        assertThat(ended("a").message()).contains("command wait").contains("not known");
        assertThat(of(OperationEnded.class))
                .last()
                .satisfies(last -> assertThat(last.status()).isEqualTo(-1));
        assertThat(record("a")).contains("\"outcome\": \"unknown\"");

        watcher = event -> {};
        Files.delete(hang);
        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);
        assertThat(root.resolve("two")).exists();
        assertThat(root.resolve("noted")).hasContent("ran\n");
    }

    @Test
    void unreachableNodeFailsWhenItsTurnComesAndStopsLaterNodes() {
        inputs.node("a", null).node("b", null).node("c", null).module("m", () -> declare(file("motd", "hello\n")));
        nodes.unreachable.add("b");

        RunResult result = apply();

        assertThat(result.nodes().values())
                .containsExactly(NodeResult.CHANGED, NodeResult.FAILED, NodeResult.NOT_REACHED);
        assertThat(ended("b").hint()).isEqualTo("see its power");
        assertThat(record("b")).contains("b does not answer");
        assertThat(result.ok()).isFalse();
    }

    @Test
    void revertedChangeFailsTheCheck() {
        inputs.node("a", null)
                .module(
                        "m",
                        () -> new Declarations(
                                List.of(declared(file("one", "1\n"), "spoil")),
                                Map.of("spoil", Operation.of("spoil", "echo other >" + root.resolve("one")))));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.FAILED);
        assertThat(ended("a").message()).contains("still differs").contains("one (content)");
        assertThat(record("a")).containsIgnoringWhitespaces("\"differs\": [\"content\"]");
    }

    @Test
    void changesThatBecomeNecessaryAreAppliedToo() throws IOException {
        Files.writeString(root.resolve("source"), "1\n");
        Files.writeString(root.resolve("built"), "1\n");
        Command build = new Command(List.of("cp source built; echo ran >>runs"), true);
        Command isBuilt = new Command(List.of("cmp", root + "/source", root + "/built"), false);
        inputs.node("a", null)
                .module(
                        "m",
                        () -> declare(
                                file("source", "2\n"),
                                new CommandResource(
                                        "build",
                                        new CommandRun(build, root.toString(), Map.of(), null),
                                        new CommandResource.When(null, isBuilt, null, null, false, null),
                                        null,
                                        null)));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);

        assertThat(root.resolve("built")).hasContent("2");
        assertThat(root.resolve("runs")).hasContent("ran");
        assertThat(ended("a").changes()).isEqualTo(2);
        assertThat(record("a")).contains("write " + root.resolve("source"), "run build");
        assertThat(apply().nodes()).containsEntry("a", NodeResult.UNCHANGED);
    }

    @Test
    void secretAppearsOnlyInItsFile() throws Exception {
        Age.NewKey key = Age.newKey();
        String plain = "tr0ub4dor";
        Secret secret = secret(plain, key);
        inputs.node("a", null)
                .configured(secret)
                .module(
                        "m",
                        (reveal, node) -> declare(
                                file("secret", "password=" + reveal.apply(secret) + "\n"), file("open", "open\n")))
                .module(
                        "n",
                        (reveal, node) -> declare(new CommandResource(
                                "leak",
                                new CommandRun(
                                        new Command(List.of("cat >&2; exit 3"), true),
                                        null,
                                        Map.of(),
                                        Bytes.of(reveal.apply(secret))),
                                new CommandResource.When(
                                        root.resolve("never").toString(), null, null, null, false, null),
                                null,
                                null)));
        settings = settings.withAgeKeys(List.of(key.identity()));

        apply();

        assertThat(root.resolve("secret")).hasContent("password=" + plain + "\n");
        assertThat(events.toString()).doesNotContain(plain);
        try (Stream<Path> files = Files.walk(workspace)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(Files.readString(file)).doesNotContain(plain));
        }
        assertThat(of(RunEvent.ResourcePlanned.class).get(0).step().changes())
                .allSatisfy(change -> assertThat(change.secret() ? change.diff().orElse(null) : null)
                        .isNull())
                .anyMatch(Step.Detail::secret);
        assertThat(workspace.resolve("facts/a/modules/m.yaml")).content().contains("matches: ");
    }

    @Test
    void secretIsNotShownWhenItIsRemoved() throws Exception {
        Age.NewKey key = Age.newKey();
        String plain = "tr0ub4dor";
        Secret secret = secret(plain, key);
        settings = settings.withAgeKeys(List.of(key.identity()));
        inputs.node("a", null)
                .configured(secret)
                .module(
                        "m",
                        (reveal, node) ->
                                declare(file("conf", "password=" + reveal.apply(secret) + "\n"), failing("broken")));
        assertThat(apply().nodes()).containsEntry("a", NodeResult.FAILED);

        inputs.node("a", null).module("m", () -> declare(file("conf", "open\n")));
        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);

        assertThat(events.toString()).doesNotContain(plain);
        assertThat(record("a")).doesNotContain(plain).contains("\"secret\": true");

        inputs.module("m", () -> declare(file("conf", "closed\n")));
        apply();
        assertThat(record("a")).contains("-open\\n+closed\\n");
    }

    @Test
    void missingKeyIsReportedBeforeConnecting() throws Exception {
        Age.NewKey key = Age.newKey();
        Secret secret = secret("x", key);
        inputs.node("a", null).configured(secret).module("m", () -> declare(file("motd", "hello\n")));

        assertThatThrownBy(this::apply).isInstanceOf(SuilException.class).hasMessageContaining("secret.no-key");
        assertThat(nodes.connections.get()).isZero();
    }

    @Test
    void changedCodeIsReportedAndCausesNoOperation() {
        inputs.node("a", null).module("m", () -> declare(file("motd", "hello\n")));
        apply();
        inputs.module("m", "sha256:2", (reveal, node) -> declare(file("motd", "hello\n")));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.UNCHANGED);
        assertThat(of(OperationEnded.class)).isEmpty();
        assertThat(of(RunEvent.Notice.class))
                .extracting(RunEvent.Notice::message)
                .containsExactly("the code of m has changed since it was last applied");

        apply();
        assertThat(of(RunEvent.Notice.class)).isEmpty();
    }

    @Test
    void onlySelectedModulesAreApplied() {
        inputs.node("a", null)
                .module("m", () -> declare(file("m", "m\n")))
                .module("n", () -> declare(file("n", "n\n")));
        settings = settings.withModules(java.util.Set.of("n"));

        apply();

        assertThat(root.resolve("m")).doesNotExist();
        assertThat(root.resolve("n")).exists();
    }

    @Test
    void resourceThatIsNoLongerDeclaredIsReportedButNotRemoved() {
        inputs.node("a", null).module("m", () -> declare(file("old", "1\n"), file("new", "1\n")));
        apply();
        inputs.module("m", () -> declare(file("new", "1\n")));

        apply();

        assertThat(of(Events.LeftoverFound.class))
                .extracting(event -> event.leftover().name())
                .containsExactly("file " + root.resolve("old"));
        assertThat(root.resolve("old")).exists();
    }

    @Test
    void anInterruptionLetsTheRunningOperationFinishAndStartsNothingMore() throws IOException {
        Files.createDirectory(root.resolve("elsewhere"));
        inputs.node("a", null)
                .node("b", null)
                .module(
                        "m",
                        () -> declare(
                                command("first", "sleep 1; touch " + root.resolve("first")),
                                file("second", "2\n"),
                                file("elsewhere/third", "3\n")));
        watcher = event -> {
            if (event instanceof OperationStarted) {
                interruption.stop();
            }
        };

        RunResult result = apply();

        assertThat(result.interrupted()).isTrue();
        assertThat(result.nodes())
                .containsEntry("a", NodeResult.INTERRUPTED)
                .containsEntry("b", NodeResult.NOT_REACHED);
        assertThat(root.resolve("first")).exists();
        assertThat(root.resolve("elsewhere/third")).doesNotExist();
        assertThat(record("a")).contains("\"result\": \"interrupted\"");
    }

    @Test
    void factsAreReadAndCachedAndNothingIsChanged() {
        inputs.node("a", null).module("m", () -> declare(file("motd", "hello\n")));

        RunResult result = engine(true).run();

        assertThat(result.ok()).isTrue();
        assertThat(root.resolve("motd")).doesNotExist();
        assertThat(workspace.resolve("facts/a/suil.yaml")).content().contains("family: ");
        assertThat(workspace.resolve("facts/a/host.yaml")).content().contains("hostname: ");
        assertThat(workspace.resolve("facts/a/modules/m.yaml")).content().contains("motd");
        assertThat(workspace.resolve(".runs")).doesNotExist();
    }

    private static Secret secret(String plain, Age.NewKey key) {
        byte[] bytes = plain.getBytes(StandardCharsets.UTF_8);
        return SecretValue.of(Age.encrypt(bytes, Recipients.parse(key.recipient())), StubInputs.PLACE);
    }
}
