package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Items about one path are refused only if it is certain that they undo each other. */
@Tag(Tier.VERIFY)
@Needs(linux = true)
final class OverlappingItemsTest extends PruningHost {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {directory: HOST/tool, absent: yes, recurse: yes, when: old}, {command: 'mkdir -p HOST/tool; echo 3 >HOST/tool/V', creates: HOST/tool/V}
        {directory: HOST/tool, absent: yes, recurse: yes, when: old}, {directory: HOST/tool/lib}, {file: HOST/tool/V, content: '3'}
        {file: HOST/tool/V, absent: yes, when: old}, {command: 'echo 3 >HOST/tool/V', creates: HOST/tool/V}
        {when: old, resources: [{directory: HOST/tmp/new}, {command: 'echo 3 >HOST/tool/V', unless: grep 3 HOST/tool/V}]}, {directory: HOST/tmp, absent: yes, recurse: yes}
        {line: HOST/tool/V, match: ., absent: yes, when: old}, {line: HOST/tool/V, text: '3'}
        """)
    void factDecidesAboutOneOfThem(String items) throws IOException {
        Files.writeString(Files.createDirectory(host.resolve("tool")).resolve("V"), "2\n");
        module("m", """
                templates: jinja
                facts: {have: {command: [cat, HOST/tool/V]}}
                vars: {old: '{{ facts.have == "2" }}'}
                resources: [%s]""".formatted(items));
        suil(0, "facts --all");

        assertThat(suil(0, "validate")).doesNotContain("undo each other");
        apply();
        assertThat(host.resolve("tool/V")).hasContent("3");
        assertThat(apply()).contains("nothing to do");
    }

    @Test
    void factsThatDecideAboutNeitherExcuseNothing() throws IOException {
        Files.createDirectory(host.resolve("tool"));
        module("m", """
                facts: {have: {command: [echo, '2']}}
                resources:
                  - {directory: HOST/tool, absent: yes}
                  - {directory: HOST/tool/lib}""");
        write("facts/a/suil.yaml", "{family: debian, release: '12', distribution: debian, codename: bookworm}");

        assertThat(suil(3, "validate")).contains("undo each other");
        assertThat(suil(1, "apply --all --confirm")).contains("undo each other");
        assertThat(host.resolve("tool")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {block: HOST/f, content: a, prepend_newline: yes, append_newline: yes}, {line: HOST/f, text: Port 23, match: '^Port '}
        {block: HOST/f, content: a, append_newline: yes}, {block: HOST/f, content: b, marker: '# {mark} b', prepend_newline: yes, append_newline: yes}
        {replace: HOST/f, match: Port, text: Door, before: '^end'}, {line: HOST/f, text: Port 24}
        """)
    void editsThatHoldInTheRealFileAreApplied(String items) throws IOException {
        Files.writeString(host.resolve("f"), "Port 22\nend\n");
        resources(items);

        suil(0, "validate");
        assertThat(apply()).contains("1 changed");
        assertThat(apply()).contains("nothing to do");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {line: HOST/f, text: k=1, match: ^k=}  | {line: HOST/f, text: k=2, match: '^k *='}
        {line: HOST/f, text: k=0}              | {line: HOST/f, match: ^k, absent: yes}
        {line: HOST/f, text: k=1}              | {replace: HOST/f, match: k=1, text: k=2}
        """)
    void editsThatUndoEachOtherInTheRealFileChangeNothing(String one, String other) throws IOException {
        Files.writeString(host.resolve("f"), "k=0\n");
        for (String items : new String[] {one + ",\n" + other, other + ",\n" + one}) {
            resources(items);

            assertThat(suil(1, "apply --all --confirm")).contains("undo each other", "module.yaml:1", "module.yaml:2");
            assertThat(host.resolve("f")).hasContent("k=0");
        }
    }

    @Test
    void editsThatUndoEachOtherInAFileThatTheApplyMakesFailIt() throws IOException {
        resources(
                "{command: echo k=0 >HOST/f, creates: HOST/f}",
                "{line: HOST/f, text: k=1, match: ^k=}",
                "{line: HOST/f, text: k=2, match: '^k *='}");

        assertThat(suil(1, "apply --all --confirm")).contains("HOST/f", "1 failed");
        assertThat(suil(1, "apply --all --dry-run")).contains("undo each other");
    }
}
