package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Operations that an apply does together end as they would one by one. */
@Tag(Tier.VERIFY)
final class ShortcutsTest extends PruningHost {
    private static final String TREE = "{directory: HOST/tree, source: tree, mode: '0750', file_mode: '0640'%s}";
    private static final String LINES = "{each: [a, b, c, d, e], line: HOST/conf, text: '{{ item }}'%s}";
    private static final List<String> NAMES =
            List.of(".hidden", "-n", "a/it's $x", "a/b/*", "c/plain", "c/" + "long".repeat(40));

    @BeforeEach
    void usedHost() throws IOException {
        for (String name : NAMES) {
            write("modules/m/files/tree/" + name, name);
        }
        Files.writeString(host.resolve("conf"), "old\r\n");
    }

    @Test
    void newFolderArrivesWithItsNamesAndModesAndIsPruned() throws IOException {
        resources(TREE.formatted(""), "{each: [1, 2, 3, 4], link: 'HOST/tree/link{{ item }}', target: ../conf}");

        apply();

        for (String name : NAMES) {
            assertThat(host.resolve("tree/" + name)).hasContent(name);
        }
        assertThat(Files.getPosixFilePermissions(host.resolve("tree/a/b")))
                .isEqualTo(PosixFilePermissions.fromString("rwxr-x---"));
        assertThat(host.resolve("tree/link4")).isSymbolicLink().hasContent("old");
        suil(0, "apply --all --dry-run --detailed-exit-code");
        resources();
        prune();
        assertThat(host.resolve("tree")).doesNotExist();
    }

    @Test
    @Needs(linux = true, programs = "setfacl")
    void defaultAclDoesNotNarrowTheModes() throws Exception {
        assertThat(new ProcessBuilder("setfacl", "-d", "-m", "g::-,o::-", host.toString())
                        .start()
                        .waitFor())
                .isZero();
        resources("{directory: HOST/tree, source: tree}", "{each: [1, 2, 3, 4], directory: 'HOST/tree/{{ item }}'}");

        apply();

        try (Stream<Path> paths = Files.walk(host.resolve("tree"))) {
            assertThat(paths)
                    .hasSizeGreaterThan(NAMES.size())
                    .allSatisfy(path -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                            .as("%s", path)
                            .isEqualTo(Files.isDirectory(path) ? "rwxr-xr-x" : "rw-r--r--"));
        }
    }

    @Test
    void editsOfAFileAreValidatedOnce() throws IOException {
        resources(LINES.formatted(", validate: 'wc -l <%s >>HOST/validated'"));

        apply();

        assertThat(Files.readString(host.resolve("conf"))).isEqualTo("old\r\na\r\nb\r\nc\r\nd\r\ne\r\n");
        assertThat(host.resolve("validated")).hasContent("6");
    }

    @Test
    void twoEditsNeedToBeValidOnlyTogether() throws IOException {
        String lines = "{each: LINES, line: HOST/conf, text: '{{ item }}', validate: 'grep -q end %s'}";
        resources(lines.replace("LINES", "[begin]"));
        assertThat(suil(1, "apply --all --confirm")).contains("'validate'");

        resources(lines.replace("LINES", "[begin, end]"));
        apply();

        assertThat(host.resolve("conf")).hasContent("old\nbegin\nend");
    }

    @Test
    void fileThatPurgeSparesInASubfolderIsPruned() throws IOException {
        resources(TREE.formatted(", purge: yes"));
        apply();
        Files.delete(workspace().resolve("modules/m/files/tree/c/plain"));

        prune();

        assertThat(host.resolve("tree/c/plain")).doesNotExist();
    }

    @Test
    void rejectedEditIsNamed() throws IOException {
        resources(LINES.formatted(", validate: '! grep ^c %s'"));

        assertThat(suil(1, "apply --all --confirm")).contains("line HOST/conf: c (modules/m/module.yaml");
        assertThat(host.resolve("conf")).hasContent("old\na\nb");
    }

    @Test
    void itemsOfAKilledGroupAreUnknownUntilAnApplyReachesThem() throws IOException {
        resources(LINES.formatted(", validate: 'test -s %s && kill -KILL $PPID'"));
        assertThat(suil(1, "apply --all --confirm")).contains("line HOST/conf: a (modules/m/module.yaml");
        resources();
        assertThat(suil(0, "apply --all --dry-run")).doesNotContain("can be pruned");
        Files.writeString(host.resolve("conf"), "old\ne\n");
        assertThat(suil(0, "apply --all --dry-run")).contains("line HOST/conf: e (stays");

        resources(LINES.formatted(""));
        apply();
        resources();
        prune();

        assertThat(host.resolve("conf")).hasContent("old\ne");
    }

    @Test
    void whatOthersWroteAfterThePlanStays() throws IOException {
        resources(
                "{file: HOST/first, content: x, validate: 'echo theirs >HOST/conf; mkdir HOST/tree; cp %s HOST/tree/theirs'}",
                LINES.formatted(""), TREE.formatted(""));

        apply();

        assertThat(host.resolve("conf")).hasContent("theirs\na\nb\nc\nd\ne");
        assertThat(host.resolve("tree/theirs")).exists();
        assertThat(host.resolve("tree/c/plain")).exists();
    }

    @Test
    void lineThatOthersWroteAfterThePlanIsTheirs() throws IOException {
        module(
                "m",
                "resources: [{file: HOST/first, content: x, validate: 'echo a >HOST/conf; : %s'},"
                        + " {line: HOST/conf, text: a, notify: load}, {file: HOST/last, content: x}]\n"
                        + "handlers: {load: {command: 'touch HOST/loaded'}}");

        apply();

        assertThat(host.resolve("last")).exists();
        assertThat(host.resolve("loaded")).doesNotExist();
        suil(0, "apply --all --dry-run --detailed-exit-code");
        resources();
        prune();
        assertThat(host.resolve("conf")).hasContent("a");
    }

    @Test
    void editsThatAreValidOnlyTogetherArePlannedAgainTogether() throws IOException {
        resources(
                "{file: HOST/first, content: x, validate: 'echo theirs >HOST/conf; : %s'}",
                "{each: [begin, end], line: HOST/conf, text: '{{ item }}', validate: 'grep -q end %s'}");

        apply();

        assertThat(host.resolve("conf")).hasContent("theirs\nbegin\nend");
    }

    @Test
    void fileThatACommandCreatesIsEdited() throws IOException {
        resources("{command: 'echo made >HOST/made', creates: HOST/made}", "{line: HOST/made, text: mine}");

        apply();

        assertThat(host.resolve("made")).hasContent("made\nmine");
    }

    @Test
    void changedFilesInSeveralFoldersShowTheirDiffsAndGoBack() throws IOException {
        for (String name : NAMES) {
            Files.createDirectories(host.resolve("tree/" + name).getParent());
            Files.writeString(host.resolve("tree/" + name), "was" + NAMES.indexOf(name) + "\n");
        }
        String tree = "resources: [{directory: HOST/tree, source: tree, notify: load}]\n";
        module("m", tree + "handlers: {load: {go_back: yes, command: '! grep -q plain HOST/tree/c/plain'}}");

        assertThat(suil(0, "apply --all --dry-run -v")).contains("was0", "was2", "was3", "was5");
        suil(1, "apply --all --confirm");

        for (String name : NAMES) {
            assertThat(host.resolve("tree/" + name)).hasContent("was" + NAMES.indexOf(name));
        }
    }

    @Test
    void replacedFilesGetTheirOriginalsBackWhenPruned() throws IOException {
        for (String name : List.of("a", "b", "c", "d")) {
            Files.writeString(host.resolve(name), "theirs " + name);
        }
        resources("{each: [a, b, c, d], file: 'HOST/{{ item }}', content: mine}");
        apply();
        assertThat(host.resolve("d")).hasContent("mine");

        resources();
        prune();

        for (String name : List.of("a", "b", "c", "d")) {
            assertThat(host.resolve(name)).hasContent("theirs " + name);
        }
    }

    @Test
    void validatorIsNotTakenForAChangedFile() throws IOException {
        resources("{line: HOST/conf, text: a, validate: 'echo %s >>HOST/validated; exit 76'}");

        assertThat(suil(1, "apply --all --confirm")).doesNotContain("each time it changed");

        assertThat(Files.readAllLines(host.resolve("validated"))).hasSize(1);
    }

    @Test
    void rejectedChangesGoBackButDataStays() throws IOException {
        String notify = ", notify: load";
        module(
                "m",
                "resources: [" + TREE.formatted(notify) + ", " + LINES.formatted(notify) + "]\n"
                        + "handlers: {load: {go_back: yes, command: 'touch HOST/tree/c/data; ! grep -q e HOST/conf'}}");

        suil(1, "apply --all --confirm");

        assertThat(host.resolve("conf")).hasContent("old");
        assertThat(host.resolve("tree").toFile().list()).containsExactly("c");
        assertThat(host.resolve("tree/c").toFile().list()).containsExactly("data");
    }
}
