package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A mistake in the workspace is reported before the first connection, although the OS of the host is unknown. */
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
@Needs(hosts = "web-01")
final class RealNodesChecksFirstTest {

    private static final String HOST = "web-01.example.com";
    private static final String ROLE = "data/roles/note.yaml";
    private static final String MODULE = "modules/note/module.yaml";

    private final RealNodes nodes = RealNodes.of(HOST);
    private final ExampleSite site;

    RealNodesChecksFirstTest(@TempDir Path scratch) {
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/common.yaml", "deployment: {}\n")
                .file(ROLE, "modules: [note]\nnote: {text: hello, tls: {enabled: yes}}\n")
                .file(MODULE, "resources: [{file: /etc/note, content: '{{ text }}'}]\n")
                .node(nodes.host(HOST), "note", "deploy");
    }

    @ParameterizedTest
    @ValueSource(strings = {ROLE, "data/common.yaml"})
    void misspeltModuleIsRefused(String file) {
        site.file(file, "modules: [notte]\n");

        assertRefused("did you mean 'note'?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"typo.in.path", "not tsl.enabled"})
    void misspeltConditionIsRefused(String condition) {
        site.file(MODULE, "resources: [{file: /etc/note, content: hello, when: " + condition + "}]\n");

        assertRefused(MODULE + ":1:");
    }

    @Test
    void valueOfTheWrongTypeIsRefused() {
        site.file("modules/note/schema.yaml", "type: object\nproperties: {text: {type: integer}}\n");

        assertRefused("note.text");
    }

    @ParameterizedTest
    @ValueSource(strings = {"template", "source"})
    void missingFileIsRefused(String field) {
        site.file(MODULE, "resources: [{file: /etc/note, " + field + ": nowhere}]\n");

        assertRefused("nowhere");
    }

    @Test
    void expressionInDataIsRefusedAndOtherBracesAreText() {
        site.file(ROLE, "modules: [note]\nnote: {text: '{{ ansible_processor_vcpus }}'}\n");
        RealNodes.Traffic before = nodes.traffic(HOST);

        SuilCommand.Result result = site.suil().line("suil apply --all --confirm");

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.all()).contains("workspace.template", ROLE + ":2:");
        assertThat(nodes.traffic(HOST)).isEqualTo(before);

        site.file(ROLE, "modules: [note]\nnote: {text: '{{ $labels.instance }}'}\n");

        assertThat(site.apply("--all").all()).doesNotContain("warning");
        assertThat(nodes.shell(HOST, "cat /etc/note")).isEqualTo("{{ $labels.instance }}");
    }

    private void assertRefused(String message) {
        RealNodes.Traffic before = nodes.traffic(HOST);
        for (String command : new String[] {"validate", "config --all", "apply --all --confirm"}) {
            SuilCommand.Result result = site.suil().line("suil " + command);
            assertThat(result.exit()).as("%s: %s", command, result.all()).isEqualTo(3);
            assertThat(result.all()).contains(message);
        }
        assertThat(nodes.traffic(HOST)).isEqualTo(before);
    }
}
