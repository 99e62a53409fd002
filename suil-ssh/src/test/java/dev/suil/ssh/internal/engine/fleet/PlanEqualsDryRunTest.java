package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.plan.NodePlan;
import dev.suil.plan.Step;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.internal.event.Events;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code OpenWorkspace.plan} gives the answer of a dry run, and says what it cannot know. */
@Tag(Tier.CI)
@Tag(Subject.APPLY)
final class PlanEqualsDryRunTest extends WorkspaceFixture {
    private static final List<String> ITEMS = List.of(
            "file: @, content: v#",
            "file: @, content: '{{ peers | join(\",\") }}'",
            "directory: @-#",
            "link: @, target: v#",
            "line: @, text: v#, create: yes",
            "block: @, content: v#, create: yes",
            "command: touch @, triggers: '#', irreversible: yes",
            "command: touch @-#, creates: @-#",
            "command: rm @, only_if: test -e @");

    @BeforeEach
    void role() throws IOException {
        write("data/common.yaml", "deployment: {sudo: no, workspace: w, prune: yes, confirm: no}");
        write("data/roles/web.yaml", "modules: [m]", "m: {peers: !LOOKUP {field: m.name}}");
        for (String node : List.of("a", "b")) {
            write("data/nodes/" + node + ".yaml", "role: web", "m: {name: " + node + "}");
        }
        module();
        dryRun(Run.all());
    }

    @Test
    void programPlansAgainForTheEditsOfAFileThatACommandWrites() throws IOException, InterruptedException {
        Path file = root.resolve("edited");
        write(
                "modules/m/module.yaml",
                "resources:",
                "- {command: \"printf '[a]\\\\nk=1\\\\n[b]\\\\nk=1\\\\nold\\\\n' >>" + file + "\", creates: " + file
                        + "}",
                "- {line: " + file + ", section: b, match: ^k=, text: k=2, create: yes}",
                "- {block: " + file + ", content: inside, marker: '# {mark}', create: yes}");

        assertThat(firstFailure()).contains(file.toString(), "changed");
        assertThat(file).hasContent("[a]\nk=1\n[b]\nk=1\nold\n");
        assertThat(firstFailure()).isNull();

        assertThat(file).hasContent("[a]\nk=1\n[b]\nk=2\nold\n# BEGIN\ninside\n# END\n");
    }

    /** Plans, and runs the operations. Returns the output of the one that fails; null if none does. */
    private String firstFailure() throws IOException, InterruptedException {
        for (Operation operation : open().plan(Run.node("a"), "a", this::shell, List.of())
                .modules()
                .get(0)
                .operations()) {
            Process shell = new ProcessBuilder("sh", "-ec", operation.script())
                    .redirectErrorStream(true)
                    .start();
            try (OutputStream input = shell.getOutputStream()) {
                input.write(Objects.requireNonNullElse(operation.input(), new byte[0]));
            }
            String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (shell.waitFor() != 0) {
                return output;
            }
        }
        return null;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void atEachStepOfARandomHistory(long seed) throws IOException {
        Random random = new Random(seed);
        Run run = Run.role("web").only(List.of("a"));
        List<String> seen = new ArrayList<>();
        for (int step = 0; step < 6; step++) {
            write(
                    "data/common.yaml",
                    "deployment: {sudo: no, workspace: w, confirm: no, prune: " + (step % 3 != 1) + "}");
            module(IntStream.range(0, ITEMS.size())
                    .filter(i -> random.nextBoolean())
                    .mapToObj(i ->
                            ITEMS.get(i).replace("#", "" + random.nextInt(2)).replace("@", "@" + i) + ", notify: h"
                                    + random.nextInt(2))
                    .toArray(String[]::new));

            NodePlan plan = open().plan(run, "a", this::shell, List.of());

            assertThat(dryRun(run).ok()).isTrue();
            assertThat(lines(plan)).containsExactlyInAnyOrderElementsOf(linesOfDryRun());
            assertThat(plan.resources())
                    .map(Step::id)
                    .isEqualTo(of(RunEvent.ResourcePlanned.class).stream()
                            .map(RunEvent.ResourcePlanned::resource)
                            .toList());
            seen.addAll(lines(plan));
            seen.add(plan.toJava().toString());
            assertThat(SuilRun.of(open(), run, settings.withHandlersLater(step % 2 == 0))
                            .apply(event -> {})
                            .ok())
                    .isTrue();
        }
        assertThat(String.join("\n", seen)).contains("pruned", "pending=true", "+a,b");
    }

    @Test
    void narrowedLookupIsAProblem() throws IOException {
        module(ITEMS.get(1));
        apply(Run.all());

        assertThat(open().plan(Run.all(), "a", this::shell, List.of()).isEmpty())
                .isTrue();
        assertThat(open().plan("a", this::shell).problems())
                .map(Problem::code)
                .containsExactly(ProblemCode.LOOKUP_NARROWED);
    }

    @Test
    void onceOfAnotherHostIsUnknown() throws IOException {
        module("command: touch @, once: yes");

        NodePlan plan = open().plan("a", this::shell);

        assertThat(plan.resources()).singleElement().matches(Step::undecided);
        assertThat(plan.notes()).singleElement().asString().contains("unknown", "once");
    }

    @Test
    void whatTheShellMayNotReadIsUnknown() throws IOException {
        module("file: @/in, content: a", "file: @-own, content: a", "command: touch @/made, creates: @/made");
        BreakableHost.shell(
                folder, "chmod 755 . root; mkdir a root/item; touch root/item/in root/item-own; chmod 0 a root/item*");
        String user = System.getProperty("user.name").equals("root")
                ? "setpriv --reuid 65534 --regid 65534 --clear-groups "
                : "";

        NodePlan plan = open().plan("a", script -> shell(user + "sh -c " + Sh.quote(script)));

        BreakableHost.shell(folder, "chmod 700 a root/item*");
        assertThat(plan.problems())
                .hasSize(2)
                .allMatch(problem -> problem.message().contains("its state is unknown"));
        assertThat(plan.resources()).singleElement().matches(Step::undecided);
        assertThat(plan.toString())
                .contains("leftovers and pending handlers are unknown")
                .doesNotContain("absent");
    }

    private static List<String> lines(NodePlan plan) {
        List<String> lines = new ArrayList<>(plan.risks());
        plan.leftovers().forEach(one -> lines.add(one.toString()));
        plan.resources().forEach(step -> lines.add(step.toJava().toString()));
        plan.modules()
                .forEach(module -> module.handlers()
                        .forEach(one -> lines.add(one.module() + "/" + one.id().name() + " " + one.undecided())));
        return lines;
    }

    private List<String> linesOfDryRun() {
        List<String> lines = new ArrayList<>();
        of(Events.LeftoverFound.class).stream()
                .map(Events.LeftoverFound::leftover)
                .forEach(one -> lines.add(one.toString()));
        of(Events.RiskPlanned.class).forEach(risk -> lines.add(risk.module() + ": " + risk.message()));
        of(RunEvent.ResourcePlanned.class)
                .forEach(one -> lines.add(one.step().toJava().toString()));
        of(Events.HandlerPlanned.class)
                .forEach(one -> lines.add(one.module() + "/" + one.handler() + " " + one.undecided()));
        return lines;
    }

    private void module(String... items) throws IOException {
        write(
                "modules/m/module.yaml",
                "resources: "
                        + Stream.of(items)
                                .map(item -> "{" + item.replace("@", root + "/item") + "}")
                                .toList(),
                "handlers: {h0: {command: 'true'}, h1: {command: 'true'}}");
    }

    private byte[] shell(String script) throws IOException {
        return BreakableHost.shell(
                        folder, "set +e; exec 2>/dev/null; SUIL_NODE_STATE=" + nodes.state("a") + "\n" + script)
                .getBytes(StandardCharsets.UTF_8);
    }
}
