package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.resource.Sh;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.internal.event.Events;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code suil_wrote} answers, with and without the host's {@code ledger.list}. */
@Tag(Tier.VERIFY)
final class WroteTest extends WorkspaceFixture {

    private static final String COMMENT = "# A comment of the template";
    private static final String SIGN = "# Changes made here by hand are undone.";
    private static final String MINE = "edited same";

    private Path state;
    private Path list;

    @BeforeEach
    void appliedHost() throws IOException {
        state = nodes.state("a").resolve("state.json");
        list = nodes.state("a").resolve("ledger.list");
        write("data/common.yaml", "deployment: {sudo: no, confirm: no}");
        write("data/roles/web.yaml", "modules: [other, own]");
        write("data/nodes/a.yaml", "role: web");
        write("modules/other/module.yaml", "resources: [{file: " + root + "/other, content: x}]");
        write("modules/own/templates/conf", COMMENT);
        module();
        Files.writeString(root.resolve("signed"), SIGN + "\n");
        assertThat(apply(Run.all()).ok()).isTrue();
        Files.writeString(root.resolve("edited"), COMMENT + "\nby hand\n");
        Files.writeString(root.resolve("replaced"), "by hand\n");
        Files.writeString(root.resolve("copied"), COMMENT + "\n");
    }

    /** A fact and a risk of this module name the files that it wrote. */
    private void module(String... more) throws IOException {
        write("modules/own/templates/ask.sh", "{% include \"suil/wrote.sh\" %}", """
                for one in @/*; do ! suil_wrote "$one" || basename "$one"; done | tr '\\n' ' ' | sed 's/ $//'
                """.replace("@", root.toString()));
        write(
                "modules/own/module.yaml",
                ("""
                        facts:
                          mine: {command: '{% include "ask.sh" %}'}
                        vars:
                          ask: '{% include "ask.sh" %}'
                        handlers:
                          ask: {command: "sh -c {{ ask | sh }} >@/.handler"}
                        resources:
                          - {risk: risk, command: "{{ ask }}"}
                          - {risk: fact, command: "printf %s {{ facts.mine | sh }}"}
                          - {file: [@/same, @/edited, @/replaced], template: conf}
                          - {file: @/seed, template: conf, force: no}
                          - {line: @/signed, text: more}
                        """ + Stream.of(more).map(item -> "  - " + item + "\n").collect(Collectors.joining()))
                        .replace("@", root.toString()));
    }

    private void assertDryRunFinds(String files) {
        assertThat(dryRun(Run.all()).ok()).as(events.toString()).isTrue();
        assertThat(of(Events.RiskPlanned.class))
                .map(Events.RiskPlanned::message)
                .filteredOn(message -> !message.startsWith("first apply after an upgrade"))
                .containsExactlyInAnyOrder("risk: " + files, "fact: " + files);
    }

    @Test
    void wholeFilesOfTheModuleCount() {
        assertDryRunFinds(MINE);
    }

    @Test
    void dryRunNeedsNoListAndWritesNone() throws IOException {
        Files.delete(list);
        Map<Path, String> before = stateFiles();

        assertDryRunFinds(MINE);

        assertThat(stateFiles()).isEqualTo(before);
    }

    @Test
    void planOfAProgramNeedsNoList() throws IOException {
        Files.delete(list);
        module("{file: @/answer, content: 'is {{ facts.mine }}'}");
        Files.writeString(root.resolve("answer"), "is " + MINE);

        assertThat(open().plan(Run.node("a"), "a", this::shell, List.of()).resources())
                .map(resource -> resource.id().toString())
                .containsExactlyInAnyOrder("file " + root + "/edited", "file " + root + "/replaced");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void validateAndHandlerKnowTheFilesOfEarlierAppliesAndOfThisOne(boolean hasList) throws IOException {
        if (!hasList) {
            Files.delete(list);
        }
        module(
                "{file: @/first, content: x}",
                "{file: @/second, content: x, notify: ask, validate: 'sh -c {{ ask | sh }} %s >@/.validate'}");

        assertThat(apply(Run.all()).ok()).as(events.toString()).isTrue();

        assertThat(root.resolve(".validate")).content().contains("edited first replaced same");
        assertThat(root.resolve(".handler")).hasContent("edited first replaced same second");
    }

    @Test
    void applyWithoutChangesStoresTheListAndTheNextOneTakesOneExec() throws IOException {
        apply(Run.all());
        String stored = Files.readString(list);
        Files.delete(list);

        assertThat(apply(Run.all()).changes()).isFalse();
        assertThat(list).hasContent(stored);

        nodes.reset();
        assertThat(apply(Run.all()).changes()).isFalse();
        assertThat(nodes.connections).hasValue(1);
        assertThat(nodes.execs).hasValue(1);
    }

    @Test
    void listOfAnotherStateIsIgnored() throws IOException {
        String old = Files.readString(state);
        module("{file: @/later, content: x}");
        apply(Run.all());
        Files.writeString(state, old);
        Files.writeString(root.resolve("replaced"), "by hand\n");

        assertDryRunFinds(MINE);
    }

    @Test
    void listThatIsCutOffIsIgnored() throws IOException {
        Files.write(list, Files.readAllLines(list).subList(0, 1));

        assertDryRunFinds(MINE);
    }

    @Test
    void signsDecideIfTheStateIsMissing() throws IOException {
        Files.delete(state);

        assertDryRunFinds("signed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "{\"digests\":{\"own\":\"x\"},\"resources\":{\"own\":[\"file @/same\"]}}"})
    void signsDecideIfTheStateIsDamagedOrHasNoLedger(String json) throws IOException {
        Files.writeString(state, json.replace("@", root.toString()));

        assertDryRunFinds("signed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void filesOfAKilledApplyCount(boolean hasList) throws IOException {
        module("{file: @/written, content: x}", "{command: 'sleep 60', name: cut, creates: @/never}");
        RunResult result = SuilRun.of(open(), Run.all(), settings).apply(event -> {
            if (event instanceof RunEvent.OperationStarted started
                    && started.resource().contains("cut")) {
                nodes.cut();
            }
        });
        assertThat(result.ok()).isFalse();
        Path journal = nodes.state("a").resolve("journal");
        if (!hasList) {
            Files.delete(list);
            Files.write(
                    journal,
                    Files.readAllLines(journal).stream()
                            .filter(line -> !line.contains("\t"))
                            .toList());
        }

        assertThat(journal).exists();
        assertDryRunFinds("edited replaced same written");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "it's \"x\"", "a\\b", "a\\134b", "a\\nb", "$(id) * é"})
    void pathsAreText(String name) throws IOException {
        String item = "{file: '@/x" + name.replace("'", "''") + "', content: x}";
        module(item);
        assertThat(apply(Run.all()).ok()).as(events.toString()).isTrue();
        module(item, "{file: @/change, content: x}");

        assertDryRunFinds("edited replaced same x" + name);
        Files.delete(list);
        assertDryRunFinds("edited replaced same x" + name);
    }

    private Map<Path, String> stateFiles() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(nodes.state("a"))) {
            for (Path file : all.toList()) {
                files.put(file, Files.getLastModifiedTime(file) + " " + Files.size(file));
            }
        }
        return files;
    }

    private byte[] shell(String script) throws IOException {
        Process shell = new ProcessBuilder("sh").start();
        try (OutputStream input = shell.getOutputStream()) {
            input.write(("export SUIL_NODE_STATE=" + Sh.quote(nodes.state("a").toString()) + "\n" + script)
                    .getBytes(StandardCharsets.UTF_8));
        }
        return shell.getInputStream().readAllBytes();
    }
}
