package dev.suil.internal.types.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.Fixtures;
import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.internal.types.lines.FileEdit;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.write.PathScript;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Facts;
import dev.suil.resource.Plan;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType.BadResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests lines, blocks and replacements in real shells. */
class EditOnNodeTest {

    @TempDir
    Path folder;

    private Path file() {
        return folder.resolve("with space.conf");
    }

    private LineResource line(@Nullable String text, @Nullable String match) {
        return new LineResource(
                new EditedFile(file().toString(), false, null, false), text, match, Anchor.END, text == null);
    }

    @OnEveryNode
    void lineIsAddedOnceAndRemoved(LocalNode node) throws IOException {
        Files.writeString(file(), "one\ntwo");
        applyAndCheck(node, line("it's $three", null));
        assertThat(file()).hasContent("one\ntwo\nit's $three\n");
        applyAndCheck(node, line(null, "^t|three$"));
        assertThat(file()).hasContent("one\n");
    }

    private LineResource setting(String section, @Nullable String text) {
        LineResource line = line(text, "^k=");
        return new LineResource(
                line.file(), new SectionEdit(new IniSection(section), (OneLineEdit) line.edit(), false));
    }

    @OnEveryNode
    void eachSectionHasItsOwnLine(LocalNode node) throws IOException {
        Files.writeString(file(), "\uFEFF[a]\nk=1\n[ b ] ; note\nx\n\n[c]\nk=1\n[a]\ny\n[c]\nk=2");

        applyAndCheck(node, setting("a", "k=2"));
        applyAndCheck(node, setting("b", "k=2"));
        applyAndCheck(node, setting("c", null));
        applyAndCheck(node, setting("it's (new)", "k=2"));

        assertThat(Files.readString(file()))
                .isEqualTo("\uFEFF[a]\nk=2\n[ b ] ; note\nx\nk=2\n\n[c]\n[a]\ny\n[c]\n\n[it's (new)]\nk=2\n");
        assertThat(node.apply(setting("missing", null)).operations()).isEmpty();
    }

    @OnEveryNode
    void pruningTakesBackOnlyItsLineAndTheSectionThatItAdded(LocalNode node) throws IOException {
        for (String section : List.of("empty", "new")) {
            Files.writeString(file(), "[empty]\n[a]\nk=1\n");
            LineResource line = setting(section, "k=1");
            Removal stated = EditRemoval.stated(file().toString(), line.edit());
            Removable thing = EditRemoval.of(stated.kind(), stated.arguments());
            String absence = thing.absence(node.read(line));
            applyAndCheck(node, line);

            node.run(thing.asLeftover(absence, "")
                    .prune(new Past(null, "", Set.of(), Set.of()), node.read(line))
                    .plan()
                    .view());

            assertThat(Files.readString(file())).isEqualTo("[empty]\n[a]\nk=1\n");
        }
    }

    @OnEveryNode
    void matchingLineIsReplaced(LocalNode node) throws IOException {
        Files.writeString(file(), "#Port 22\nPort 23\nHost *\n");
        applyAndCheck(node, line("Port 24", "^#?Port[[:space:]]"));
        assertThat(file()).hasContent("#Port 22\nPort 24\nHost *\n");
    }

    @OnEveryNode
    void unmanagedOwnerModeAndBytesArePreserved(LocalNode node) throws IOException {
        byte[] odd = {'\r', '\n', (byte) 0xff, (byte) 0xfe, '\t', '\n'};
        Files.write(file(), odd);
        Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rwxr-x--x"));
        applyAndCheck(node, line("new", null));
        assertThat(Files.readAllBytes(file())).startsWith(odd).endsWith('n', 'e', 'w', '\n');
        assertThat(Files.getPosixFilePermissions(file())).isEqualTo(PosixFilePermissions.fromString("rwxr-x--x"));
    }

    @OnEveryNode
    void missingFileIsCreatedOnlyOnRequest(LocalNode node) throws IOException {
        Resource strict = line("a", null);
        assertThatExceptionOfType(PlanException.class)
                .isThrownBy(() -> strict.plan(node.read(strict), false))
                .withMessageContaining("create: true");
        EditedFile created = new EditedFile(file().toString(), true, null, true);
        applyAndCheck(node, new LineResource(created, "a", null, Anchor.END, false));
        assertThat(file()).hasContent("a\n");
        assertThat(Files.getPosixFilePermissions(file())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @OnEveryNode
    void linkIsRefusedBeforeAnythingHappens(LocalNode node) throws IOException {
        Files.writeString(folder.resolve("target"), "a\n");
        Files.createSymbolicLink(file(), Path.of("target"));
        Resource line = line("b", null);
        assertThatExceptionOfType(PlanException.class)
                .isThrownBy(() -> line.plan(node.read(line), false))
                .withMessageContaining("use its target, target");
    }

    @OnEveryNode
    void failedValidationLeavesTheFileUnchanged(LocalNode node) throws IOException {
        Files.writeString(file(), "good\n");
        Command validate = new Command(List.of("! grep -q bad %s"), true);
        EditedFile checked = new EditedFile(file().toString(), false, validate, false);
        Plan plan = new LineResource(checked, "bad", null, Anchor.END, false).plan(node.read(line("bad", null)), false);
        assertThat(node.run(plan.operations().get(0)).status()).isNotZero();
        assertThat(file()).hasContent("good\n");
        try (var left = Files.list(folder)) {
            assertThat(left).hasSize(1);
        }
    }

    @OnEveryNode
    void blockIsAddedChangedAndRemoved(LocalNode node) throws IOException {
        Files.writeString(file(), "one\ntwo\n");
        EditedFile edited = new EditedFile(file().toString(), false, null, false);
        Anchor top = new Anchor(null, "^two");
        applyAndCheck(
                node, new BlockResource(edited, new BlockEdit("# {mark} x", Bytes.of("a\nb"), top, false, false)));
        assertThat(file()).hasContent("one\n# BEGIN x\na\nb\n# END x\ntwo\n");
        applyAndCheck(node, new BlockResource(edited, new BlockEdit("# {mark} x", Bytes.of(""), top, false, false)));
        assertThat(file()).hasContent("one\n# BEGIN x\n# END x\ntwo\n");
        applyAndCheck(node, new BlockResource(edited, new BlockEdit("# {mark} x", null, Anchor.END, false, false)));
        assertThat(file()).hasContent("one\ntwo\n");
    }

    @OnEveryNode
    void fileThatChangedAfterPlanningIsLeftAlone(LocalNode node) throws IOException {
        Files.writeString(file(), "one\n");
        Plan plan = line("mine", null).plan(node.read(line("mine", null)), false);
        Files.writeString(file(), "two\n");

        LocalNode.Output output = node.run(plan.operations().get(0));

        assertThat(output.status()).isEqualTo(PathScript.OUTDATED);
        assertThat(output.err()).contains(file() + " has changed since it was read");
        assertThat(file()).hasContent("two\n");
        assertThat(folder.toFile().list()).hasSize(1);
    }

    @OnEveryNode
    void forcedEditLeavesACorrectFileUntouched(LocalNode node) throws IOException {
        Object inode = Files.getAttribute(Files.writeString(file(), "one"), "unix:ino");

        node.run(line("one", null).plan(node.read(line("one", null)), true));

        assertThat(Files.getAttribute(file(), "unix:ino")).isEqualTo(inode);
    }

    @OnEveryNode
    void digestOfTheOldFileIsNoPartOfTheScript(LocalNode node) throws IOException {
        Files.writeString(file(), "password\n");

        Plan plan = line("mine", null).plan(node.read(line("mine", null)), false);

        assertThat(plan.operations().get(0).script())
                .doesNotContain(Bytes.of("password\n").sha256());
    }

    @OnEveryNode
    void lineEndingsArePreserved(LocalNode node) throws IOException {
        EditedFile edited = new EditedFile(file().toString(), false, null, false);
        Files.writeString(file(), "one\r\ntwo");
        assertThat(line("one", null).plan(node.read(line("one", null)), false)).isEqualTo(Plan.nothing());
        applyAndCheck(node, line("three", null));
        applyAndCheck(
                node,
                new BlockResource(edited, new BlockEdit("# {mark}", Bytes.of("a\r\nb\r\n"), Anchor.END, false, false)));
        applyAndCheck(node, new ReplaceResource(edited, new ReplaceEdit("(o)ne$", "\\1\n\\1", null, null)));
        assertThat(Files.readString(file())).isEqualTo("o\r\no\r\ntwo\r\nthree\r\n# BEGIN\r\na\r\nb\r\n# END\r\n");
    }

    @OnEveryNode
    void blockHasEmptyLinesAroundIt(LocalNode node) throws IOException {
        EditedFile edited = new EditedFile(file().toString(), false, null, false);
        Files.writeString(file(), "one\n# BEGIN\n# END\ntwo\n");
        applyAndCheck(
                node, new BlockResource(edited, new BlockEdit("# {mark}", Bytes.of("a"), Anchor.END, true, true)));
        assertThat(file()).hasContent("one\n\n# BEGIN\na\n# END\n\ntwo\n");
    }

    @Test
    void nonIdempotentEditIsRefused() {
        EditedFile edited = new EditedFile("/etc/x", false, null, false);
        for (FileEdit edit : List.of(
                new ReplaceEdit("  ", " ", null, null),
                new ReplaceEdit("(.*)", "\\1;", null, null),
                new LineRewrite("^PATH=(.*)", "PATH=\\1:/opt/bin", false))) {
            Facts facts = Facts.of(FilesSource.predict("/etc/x", Fixtures.regular(0644, "PATH=/bin     # all\n")));
            assertThatExceptionOfType(PlanException.class)
                    .isThrownBy(() -> edited.plan(edit, facts, false))
                    .withMessage(FileEdit.AGAIN);
        }
    }

    @Property(edgeCases = EdgeCasesMode.NONE)
    void editIsRefusedOrIdempotent(@ForAll("texts") String text, @ForAll("edits") FileEdit edit) {
        EditedFile file = new EditedFile("/etc/x", false, null, false);
        Facts facts = Facts.of(FilesSource.predict("/etc/x", Fixtures.regular(0644, text)));
        try {
            facts = facts.with(file.plan(edit, facts, false).predicted());
        } catch (PlanException e) {
            boolean onlyCr = text.contains("\r") && !text.contains("\n");
            assertThat(e)
                    .hasMessageMatching(
                            onlyCr
                                    ? ".* end with CR alone.*"
                                    : "each marker must be in the file once.*|" + Pattern.quote(FileEdit.AGAIN));
            return;
        }
        assertThat(file.plan(edit, facts, false)).isEqualTo(Work.nothing());
    }

    @Provide
    Arbitrary<String> texts() {
        return Combinators.combine(
                        Arbitraries.of(
                                        "a",
                                        "aa",
                                        "#a",
                                        "b",
                                        "",
                                        " a ",
                                        "# BEGIN",
                                        "# END",
                                        "é",
                                        "a.c",
                                        "\ta\r",
                                        "[s.é]",
                                        " [ s.é ] ;",
                                        "[sxé]")
                                .list()
                                .ofMaxSize(6),
                        Arbitraries.of("\n", "\n", "\r\n"),
                        Arbitraries.of(true, false))
                .as((lines, end, ended) -> String.join(end, lines) + (ended ? end : ""));
    }

    @Provide
    Arbitrary<FileEdit> edits() {
        Arbitrary<Anchor> anchors = Arbitraries.of(
                Anchor.END,
                new Anchor(null, Anchor.TOP),
                new Anchor("^a", null),
                new Anchor("^$", null),
                new Anchor(null, "b"),
                new Anchor(null, "[[:alpha:]]{2}"));
        Arbitrary<Boolean> flags = Arbitraries.of(true, false);
        Arbitrary<Optional<FileEdit>> lines = Combinators.combine(
                        Arbitraries.of("a", "#a", "a.c", "é"),
                        Arbitraries.of("^#?a", "a|é", "(a|#a).*|é", "a.c").injectNull(0.4),
                        flags,
                        flags,
                        anchors)
                .as((text, match, plain, first, anchor) ->
                        valid(() -> new LineEdit(text, match, new LineEdit.Search(plain, first), anchor, false)));
        Arbitrary<Optional<FileEdit>> rewrites = Combinators.combine(
                        expressions(), Arbitraries.of("b", "\\1", "&\\2/\\", "\\1 b \\1"), flags)
                .as((match, text, first) -> valid(() -> new LineRewrite(match, text, first)));
        Arbitrary<Optional<FileEdit>> replacements = Combinators.combine(
                        expressions(),
                        Arbitraries.of("", "c", "\\1", "&\\2/\\", "c\n\\1\n"),
                        Arbitraries.of("^a", "^$", "b").injectNull(0.6),
                        Arbitraries.of("^a", "^$", "b").injectNull(0.6))
                .as((match, text, after, before) -> valid(() -> new ReplaceEdit(match, text, after, before)));
        Arbitrary<Optional<FileEdit>> gone = Arbitraries.<FileEdit>of(
                        new LineEdit("a", null, LineEdit.Search.LAST, Anchor.END, true),
                        new LineEdit(null, "^[^a]*$", LineEdit.Search.LAST, Anchor.END, true),
                        new LineEdit(null, "a.", new LineEdit.Search(true, false), Anchor.END, true))
                .map(Optional::of);
        Arbitrary<Optional<FileEdit>> blocks = Combinators.combine(
                        Arbitraries.of("", "a", "b\n", "\n", "a\n\nb", "a\r\nb\r\n")
                                .map(Bytes::of)
                                .injectNull(0.3),
                        anchors,
                        flags,
                        flags)
                .as((content, anchor, before, after) ->
                        Optional.of(new BlockEdit("# {mark}", content, anchor, before, after)));
        Arbitrary<Optional<FileEdit>> sections = Combinators.combine(Arbitraries.oneOf(lines, rewrites, gone), flags)
                .as((edit, drops) ->
                        edit.map(line -> new SectionEdit(new IniSection("s.é"), (OneLineEdit) line, drops)));
        return Arbitraries.oneOf(lines, rewrites, replacements, gone, blocks, sections)
                .filter(Optional::isPresent)
                .map(Optional::get);
    }

    private static Arbitrary<String> expressions() {
        return Arbitraries.of("a", "^(#?)(a.*)$", "^#?", "(a|aa)", "[^a]+$", "( *)(a)( *)", "^$", "a*", "é|\\.");
    }

    /** Returns the edit, or empty if it is invalid. */
    private static Optional<FileEdit> valid(Supplier<FileEdit> edit) {
        try {
            return Optional.of(edit.get());
        } catch (BadResource e) {
            return Optional.empty();
        }
    }

    private static void applyAndCheck(LocalNode node, Resource resource) {
        assertThat(node.apply(resource).operations()).isNotEmpty();
        assertThat(resource.plan(node.read(resource), false)).isEqualTo(Plan.nothing());
        node.run(resource.plan(node.read(resource), true));
        assertThat(resource.plan(node.read(resource), false)).isEqualTo(Plan.nothing());
    }
}
