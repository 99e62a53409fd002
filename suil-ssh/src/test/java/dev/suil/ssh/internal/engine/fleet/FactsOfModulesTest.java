package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests modules whose resources depend on host facts. */
@Tag(Tier.VERIFY)
final class FactsOfModulesTest extends WorkspaceFixture {

    @BeforeEach
    void module() throws IOException {
        write("data/common.yaml", "{}");
        write("data/roles/web.yaml", "modules: [app]", "app: {name: ann}");
        write("data/nodes/web-01.yaml", "role: web");
        write(
                "modules/app/module.yaml",
                "vars: {flag: " + root + "/flag}",
                "facts:",
                "  flag: {path: '{{ flag }}'}",
                "  gone: {command: exit 3}",
                "  words: {command: [echo, '{{ name }}'], output: lines}",
                "  disks: {command: 'echo ''{\"a\": [{\"b\": 1.10}]}''', output: json}",
                "  people: {users: uid == 0}",
                "resources:",
                "  - {file: " + root
                        + "/with, content: '{{ facts.words | join(\" \") }} {{ facts.disks.a[0].b }}', when: facts.flag}",
                "  - {file: " + root
                        + "/without, content: '{{ facts.people[0].name }}', when: not facts.flag and not facts.gone}");
    }

    @Test
    void aHostWithNothingToChangeIsReadInOneExec() throws IOException {
        apply(Run.node("web-01"));
        assertThat(ended("web-01").message()).isNull();
        assertThat(root.resolve("without")).hasContent("root");
        nodes.reset();

        assertThat(apply(Run.node("web-01")).nodes()).containsEntry("web-01", NodeResult.UNCHANGED);

        assertThat(nodes.connections).hasValue(1);
        assertThat(nodes.execs).hasValue(1);
    }

    @Test
    void changedFactIsEvaluatedAgain() throws IOException {
        apply(Run.node("web-01"));
        Files.createFile(root.resolve("flag"));

        assertThat(apply(Run.node("web-01")).nodes()).containsEntry("web-01", NodeResult.CHANGED);

        assertThat(root.resolve("with")).hasContent("ann 1.10");
        nodes.reset();
        assertThat(apply(Run.node("web-01")).nodes()).containsEntry("web-01", NodeResult.UNCHANGED);
        assertThat(nodes.execs).hasValue(1);
    }

    @Test
    void factProducedByAChangeIsUsedInTheSameApply() throws IOException {
        write(
                "modules/app/module.yaml",
                "facts:",
                "  made: {command: 'ls " + root + "', output: lines}",
                "resources:",
                "  - {file: " + root + "/a, content: x}",
                "  - {each: facts.made, file: '" + root + "/of-{{ item }}', content: '', when: item == \"a\"}");

        assertThat(apply(Run.node("web-01")).nodes()).containsEntry("web-01", NodeResult.CHANGED);

        assertThat(root.resolve("of-a")).exists();
        assertThat(apply(Run.node("web-01")).nodes()).containsEntry("web-01", NodeResult.UNCHANGED);
    }

    @Test
    void moduleThatNeverConvergesIsStopped() throws IOException {
        write(
                "modules/app/module.yaml",
                "facts:",
                "  made: {command: 'ls " + root + "', output: lines}",
                "resources:",
                "  - {file: '" + root + "/{{ facts.made | length }}', content: ''}");

        assertThat(apply(Run.node("web-01")).nodes()).containsEntry("web-01", NodeResult.CHANGED);

        assertThat(root.resolve("5")).exists();
        assertThat(root.resolve("6")).doesNotExist();
    }

    @Test
    void unexpectedCommandOutputFailsTheNodeBeforeAnyChange() throws IOException {
        write(
                "modules/app/module.yaml",
                "facts:",
                "  disks: {command: echo no, output: json}",
                "resources:",
                "  - {file: " + root + "/with, content: x}");

        assertThat(apply(Run.node("web-01")).nodes()).containsEntry("web-01", NodeResult.FAILED);

        assertThat(ended("web-01").message()).contains("modules/app/module.yaml:2", "the command does not print JSON");
        assertThat(root.resolve("with")).doesNotExist();
    }
}
