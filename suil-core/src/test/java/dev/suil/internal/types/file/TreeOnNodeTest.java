package dev.suil.internal.types.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.internal.types.OnFullNodes;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.command.CommandResource.When;
import dev.suil.internal.types.command.CommandRun;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.edit.Anchor;
import dev.suil.internal.types.edit.EditedFile;
import dev.suil.internal.types.edit.LineResource;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.MountPoints;
import dev.suil.internal.types.paths.MountedBelow;
import dev.suil.internal.types.paths.Mounts;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.Sh;
import dev.suil.testing.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests directories, links and commands in real shells. */
class TreeOnNodeTest {

    private static final Attributes PRIVATE = new Attributes(null, null, "0700");
    private static final FileState ANNS =
            new FileState(FileState.Type.DIRECTORY, 0755, Ident.of("ann"), Ident.of("root"), 0, null, null, null);

    @TempDir
    Path folder;

    private String path(String name) {
        return folder + "/" + name;
    }

    @OnEveryNode
    void directoryIsCreatedWithItsParentsAndRemoved(LocalNode node) throws IOException {
        List<Resource> made = new ArrayList<>();
        for (String name : FileOnNodeTest.HOSTILE) {
            made.add(DirectoryResource.of(path("above/" + name), PRIVATE));
        }
        applyAll(node, made);
        assertThat(mode("above")).isEqualTo("rwxr-xr-x");
        List<Resource> gone = new ArrayList<>();
        for (String name : FileOnNodeTest.HOSTILE) {
            assertThat(mode("above/" + name)).isEqualTo("rwx------");
            gone.add(new DirectoryResource(path("above/" + name), Attributes.ANY, true, false));
        }
        applyAll(node, gone);
        assertThat(folder.resolve("above")).isEmptyDirectory();
    }

    @OnEveryNode
    void directoryModeIsCorrected(LocalNode node) throws IOException {
        Path there = Files.createDirectory(folder.resolve("there"));
        Files.setPosixFilePermissions(there, PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.createFile(there.resolve("inside"));
        applyAndCheck(node, DirectoryResource.of(path("there"), PRIVATE));
        assertThat(mode("there")).isEqualTo("rwx------");
        assertThat(there.resolve("inside")).exists();
    }

    @OnEveryNode
    void nonEmptyDirectoryIsRemovedOnlyOnRequest(LocalNode node) throws IOException {
        Files.createDirectories(folder.resolve("full/inside"));
        DirectoryResource full = new DirectoryResource(path("full"), Attributes.ANY, true, false);
        assertThatExceptionOfType(PlanException.class)
                .isThrownBy(() -> full.plan(node.read(full), false))
                .withMessageContainingAll("recurse: true", "inside");
        assertThat(node.run(onNothing(full).operations().get(0)).err()).contains("recurse: true");
        assertThat(folder.resolve("full/inside")).isDirectory();
        applyAndCheck(node, new DirectoryResource(path("full"), Attributes.ANY, true, true));
        assertThat(folder.resolve("full")).doesNotExist();
    }

    @OnEveryNode
    void directoryEmptiedEarlierCanBeRemoved(LocalNode node) throws IOException {
        Files.createDirectories(folder.resolve("full/inside"));
        Files.createFile(folder.resolve("full/file"));
        DirectoryResource full = new DirectoryResource(path("full"), Attributes.ANY, true, false);
        List<Resource> all = List.of(
                FileResource.absent(path("full/file")),
                new DirectoryResource(path("full/inside"), Attributes.ANY, true, false),
                full);
        Facts facts = node.read(all.toArray(Resource[]::new));
        for (Resource resource : all) {
            Plan plan = resource.plan(facts, false);
            node.run(plan);
            facts = facts.with(plan.predicted());
        }
        assertThat(folder).isEmptyDirectory();
    }

    @OnEveryNode
    void extraModeBitsAreRemovedFromADirectory(LocalNode node) throws IOException {
        Files.createDirectories(folder.resolve("shared/in it"));
        node.run(
                Operation.of("prepare", "chmod 2777 " + Sh.quote(path("shared")) + "/in* " + Sh.quote(path("shared"))));
        applyAndCheck(node, DirectoryResource.of(path("shared/new"), PRIVATE));
        applyAndCheck(node, new DirectoryResource(path("shared"), PRIVATE, false, true));
        assertThat(mode("shared/in it")).isEqualTo("rwx------");
    }

    /** Only the facts show mount points: to programs, a bind mount looks like any other folder. */
    @OnEveryNode
    void mountInsideADirectoryIsNotPartOfIt(LocalNode node) throws IOException {
        for (String name : List.of("top/mount", "top/a/mount")) {
            Files.createDirectories(folder.resolve(name));
            Files.setPosixFilePermissions(folder.resolve(name), PosixFilePermissions.fromString("rwxrwxrwx"));
            Files.createFile(folder.resolve(name + "/precious"));
        }
        Files.createFile(folder.resolve("top/a/file"));
        DirectoryResource top = new DirectoryResource(path("top"), PRIVATE, false, true, true, Set.of());
        Facts facts = node.read(top)
                .with(Map.of(MountPoints.in(path("top")), List.of(path("top/mount"), path("top/a/mount"))));
        node.run(top.plan(facts, false));
        for (String name : List.of("top/mount", "top/a/mount")) {
            assertThat(folder.resolve(name + "/precious")).exists();
            assertThat(mode(name)).isEqualTo("rwxrwxrwx");
        }
        assertThat(mode("top/a")).isEqualTo("rwx------");
        assertThat(folder.resolve("top/a/file")).doesNotExist();

        DirectoryResource gone = new DirectoryResource(path("top"), Attributes.ANY, true, true);
        Facts mounted = node.read(gone).with(Map.of(MountPoints.in(path("top")), List.of(path("top/a/mount"))));
        assertThatExceptionOfType(PlanException.class)
                .isThrownBy(() -> gone.plan(mounted, false))
                .withMessageContaining("something is mounted at " + path("top/a/mount"));
        Facts unmounted = mounted.with(Map.of(Mounts.of(path("top/a/mount"), ""), Mounts.State.NOTHING));
        assertThat(gone.plan(unmounted, false).operations()).hasSize(1);
    }

    @OnEveryNode
    void mountAddedAfterPlanningIsDetected(LocalNode node) {
        assertThat(node.read(Set.of(MountPoints.in("/proc"))).get(MountPoints.in("/proc")))
                .contains("/proc");
        assertThat(node.run(Operation.of("x", MountedBelow.guard("/proc"))).err())
                .contains("something is mounted at /proc");
        assertThat(node.run(Operation.of("x", MountedBelow.guardBelow("/dev", Set.of())))
                        .err())
                .contains("something is mounted at /dev/");
        assertThat(node.run(Operation.of("x", MountedBelow.guard(path("nothing"))))
                        .status())
                .isZero();
    }

    @Test
    void newEntryInARecursiveDirectoryGetsTheDirectoryOwner() {
        Attributes ann = new Attributes("ann", "web", null);
        Set<Fact<?, ?>> asked = new DirectoryResource("/srv", ann, false, true).reads();
        Attributes bob = new Attributes("bob", null, "0600");
        assertThat(((FileResource)
                                FileResource.of("/srv/a/f", Bytes.of("x"), bob).among(asked))
                        .attributes())
                .isEqualTo(new Attributes("bob", "web", "0600"));
        for (Resource made : List.of(
                FileResource.of("/srv/a/f", Bytes.of("x"), Attributes.ANY),
                DirectoryResource.of("/srv/a", Attributes.ANY),
                LinkResource.of("/srv/a", "x"),
                new LineResource(new EditedFile("/srv/a", true, null, false), "x", null, Anchor.END, false))) {
            Plan plan = onNothing(AdaptsToOthers.among(made, asked));
            assertThat(plan.operations().get(0).script()).contains(" ann:web ");
            assertThat(plan.predicted().values())
                    .allSatisfy(state ->
                            assertThat(((FileState) state).owner().is("ann")).isTrue());
        }
    }

    @Test
    void recurseIncludesFilesPlannedEarlier() {
        DirectoryResource top = new DirectoryResource("/srv", new Attributes("ann", null, null), false, true);
        FileResource file = FileResource.of("/srv/f", Bytes.of("x"), Attributes.ANY);
        Map<Fact<?, ?>, Object> known = new HashMap<>(FilesSource.predict("/srv", ANNS));
        DirectoryRecurse.reads(top).forEach(fact -> known.put(fact, Trees.Entries.NONE));
        known.put(MountPoints.in("/srv"), List.of());
        known.putAll(FilesSource.predict("/srv/f", FileState.ABSENT));
        Facts facts = Facts.of(known);
        assertThat(top.plan(facts, false)).isEqualTo(Plan.nothing());
        Facts then = facts.with(file.plan(facts, false).predicted());
        assertThat(top.plan(then, false).changes()).containsExactly(new Change.Attribute("in it", "f", "as declared"));
        Facts unpacked = facts.with(Trees.unsettled("/srv/app", facts));
        assertThat(top.plan(unpacked, false).changes())
                .containsExactly(new Change.Attribute("in it", "not known yet", "as declared"));
    }

    @OnEveryNode
    void aNonDirectoryIsNeitherReplacedNorRemoved(LocalNode node) throws IOException {
        Files.createDirectory(folder.resolve("target"));
        Files.createSymbolicLink(folder.resolve("link"), folder.resolve("target"));
        Files.createFile(folder.resolve("file"));
        for (String name : List.of("link", "file")) {
            assertThat(refused(node, DirectoryResource.of(path(name), PRIVATE))).contains(path(name));
            assertThat(refused(node, new DirectoryResource(path(name), Attributes.ANY, true, true)))
                    .contains(path(name));
        }
        assertThat(folder.resolve("link")).isSymbolicLink();
        assertThat(folder.resolve("target")).isDirectory();
        assertThat(folder.resolve("file")).isRegularFile();
    }

    @OnEveryNode
    void modeAppliesToSubfolders(LocalNode node) throws IOException {
        Path deep = Files.createDirectories(folder.resolve("top/in it/deep"));
        Path file = Files.createFile(folder.resolve("top/file"));
        Files.createSymbolicLink(folder.resolve("top/link"), folder);
        Files.setPosixFilePermissions(deep, PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        DirectoryResource top = new DirectoryResource(path("top"), PRIVATE, false, true);
        assertThat(top.plan(node.read(top), false).changes().toString()).contains("in it/deep");
        applyAndCheck(node, top);
        assertThat(mode("top")).isEqualTo("rwx------");
        assertThat(mode("top/in it/deep")).isEqualTo("rwx------");
        assertThat(mode("top/file")).isEqualTo("rw-r-----");
        assertThat(mode("")).isEqualTo("rwxr-xr-x");
    }

    @OnEveryNode
    void relativeModeAppliesToEachFolder(LocalNode node) throws IOException {
        Files.createDirectories(folder.resolve("top/open"));
        Files.createDirectories(folder.resolve("top/closed"));
        node.run(Operation.of(
                "prepare", "cd " + Sh.quote(path("top")) + "; chmod 755 .; chmod 3777 open; chmod 500 closed"));
        applyAndCheck(node, new DirectoryResource(path("top"), new Attributes(null, null, "u+w,o-w,-t"), false, true));
        LocalNode.Output modes =
                node.run(Operation.of("read", "cd " + Sh.quote(path("top")) + "; stat -c %a . open closed"));
        assertThat(new String(modes.out(), StandardCharsets.UTF_8)).isEqualTo("755\n2775\n700\n");
    }

    @OnEveryNode
    void ownerThatDoesNotExistYetCountsAsAChange(LocalNode node) throws IOException {
        Files.createDirectories(folder.resolve("top/in"));
        Attributes nobody = new Attributes("no-such-user", null, null);
        DirectoryResource top = new DirectoryResource(path("top"), nobody, false, true);
        assertThat(top.plan(node.read(top), false).operations()).hasSize(2);
    }

    @OnEveryNode
    void purgeRemovesUndeclaredEntries(LocalNode node) throws IOException {
        Path top = Files.createDirectory(folder.resolve("top"));
        Path kept = Files.createDirectories(top.resolve("a/b*"));
        Files.createFile(kept.resolve("file"));
        Files.createFile(kept.resolve("other"));
        Files.createDirectories(top.resolve("a/whole/in it"));
        for (String name : FileOnNodeTest.HOSTILE) {
            Files.createFile(top.resolve(name));
        }
        Files.createSymbolicLink(top.resolve("link"), folder);
        Resource purged = new DirectoryResource(top.toString(), Attributes.ANY, false, false, true, Set.of())
                .sparing(Set.of(kept + "/file", top + "/a/whole"));
        applyAndCheck(node, purged);
        try (Stream<Path> left = Files.walk(top)) {
            assertThat(left.map(path -> top.relativize(path).toString()))
                    .containsExactlyInAnyOrder("", "a", "a/b*", "a/b*/file", "a/whole", "a/whole/in it");
        }
        assertThat(folder).exists();
    }

    @OnEveryNode
    void linkIsCreatedChangedAndRemoved(LocalNode node) throws IOException {
        Files.createDirectory(folder.resolve("directory"));
        List<Resource> made = new ArrayList<>();
        List<Resource> moved = new ArrayList<>();
        List<Resource> gone = new ArrayList<>();
        for (String name : FileOnNodeTest.HOSTILE) {
            made.add(LinkResource.of(path(name), "directory"));
            moved.add(LinkResource.of(path(name), name + "/else"));
            gone.add(new LinkResource(path(name), null, false));
        }
        applyAll(node, made);
        applyAll(node, moved);
        for (String name : FileOnNodeTest.HOSTILE) {
            assertThat(Files.readSymbolicLink(folder.resolve(name))).hasToString(name + "/else");
        }
        applyAll(node, gone);
        try (Stream<Path> left = Files.walk(folder)) {
            assertThat(left).containsExactlyInAnyOrder(folder, folder.resolve("directory"));
        }
    }

    @OnEveryNode
    void linkReplacesAFileOnlyWhenForcedAndNeverADirectory(LocalNode node) throws IOException {
        Files.writeString(folder.resolve("file"), "kept");
        Files.createDirectory(folder.resolve("directory"));
        assertThat(refused(node, LinkResource.of(path("file"), "x"))).contains("force: true");
        assertThat(folder.resolve("file")).hasContent("kept");
        assertThat(refused(node, new LinkResource(path("directory"), "x", true)))
                .contains("is a directory");
        assertThat(refused(node, new LinkResource(path("file"), null, false))).contains("is not a link");
        applyAndCheck(node, new LinkResource(path("file"), "x", true));
        assertThat(folder.resolve("file")).isSymbolicLink();
    }

    @OnEveryNode
    void commandRunsOnceAndReadsItsInput(LocalNode node) throws IOException {
        Command command = new Command(List.of("cat > made && echo again >> runs"), true);
        CommandResource resource = new CommandResource(
                "make",
                new CommandRun(command, folder.toString(), Map.of(), Bytes.of("given")),
                new CommandResource.When(path("made"), null, null, null, false, null),
                null,
                null);
        node.apply(resource);
        node.apply(resource);
        assertThat(folder.resolve("made")).hasContent("given");
        assertThat(folder.resolve("runs")).hasContent("again");
    }

    @OnEveryNode
    void commandGetsItsVariablesAndThenItsInput(LocalNode node) throws IOException {
        Map<String, Bytes> environment = new LinkedHashMap<>();
        for (int i = 0; i < FileOnNodeTest.HOSTILE.size(); i++) {
            environment.put("V" + i, Bytes.of(FileOnNodeTest.HOSTILE.get(i) + "\n\n"));
        }
        environment.put("EMPTY", Bytes.of(""));
        Command print = new Command(
                List.of("for i in " + String.join(" ", environment.keySet())
                        + "; do eval \"printf '%s' \\\"\\$$i\\\"\"; done >made; cat >>made"),
                true);
        CommandRun run = new CommandRun(print, folder.toString(), environment, Bytes.of("the input"));
        node.apply(
                new CommandResource("print", run, new When(path("made"), null, null, null, false, null), null, null));
        assertThat(folder.resolve("made"))
                .hasContent(FileOnNodeTest.HOSTILE.stream()
                                .map(text -> text + "\n\n")
                                .collect(Collectors.joining()) + "the input");
    }

    @OnEveryNode
    void completedCommandDoesNotRunAgainEvenIfForced(LocalNode node) throws IOException {
        Command command = new Command(List.of("echo again >> runs; touch made"), true);
        Command done = new Command(List.of("test", "-e", path("made")), false);
        Command open = new Command(List.of("test", "!", "-e", path("made")), false);
        List<CommandResource> resources = List.of(
                new CommandResource(
                        "x",
                        new CommandRun(command, folder.toString(), Map.of(), null),
                        new CommandResource.When(path("made"), null, null, null, false, null),
                        null,
                        null),
                new CommandResource(
                        "x",
                        new CommandRun(command, folder.toString(), Map.of(), null),
                        new CommandResource.When(null, done, null, null, false, null),
                        null,
                        null),
                new CommandResource(
                        "x",
                        new CommandRun(command, folder.toString(), Map.of(), null),
                        new CommandResource.When(null, null, open, null, false, null),
                        null,
                        null));
        Plan meanwhile = resources.get(0).plan(node.read(resources.get(0)), false);
        Plan other = resources.get(1).plan(node.read(resources.get(1)), false);
        node.run(meanwhile);
        node.run(meanwhile);
        node.run(other);
        for (CommandResource resource : resources) {
            node.run(resource.plan(node.read(resource), true));
        }
        assertThat(folder.resolve("runs")).hasContent("again");
    }

    @Test
    void pathThatACommandMayCreateIsNotReportedAsMissing() {
        CommandResource command = new CommandResource(
                "x",
                new CommandRun(new Command(List.of("x"), true), null, Map.of(), null),
                new CommandResource.When("/x", null, null, null, false, null),
                null,
                null);
        LineResource line = new LineResource(new EditedFile("/y", false, null, false), "a", null, Anchor.END, false);
        Map<Fact<?, ?>, Object> known = new HashMap<>(FilesSource.predict("/y", FileState.ABSENT));
        known.put(CommandChecks.exists("/x"), false);
        Facts facts = Facts.of(known);
        assertThatExceptionOfType(PlanException.class).isThrownBy(() -> line.plan(facts, false));
        assertThat(line.plan(facts.with(command.plan(facts, false).predicted()), false)
                        .operations())
                .hasSize(1);
    }

    @OnEveryNode
    void commandArgumentsArePassedUnchanged(LocalNode node) throws IOException {
        List<Resource> commands = new ArrayList<>();
        for (String name : FileOnNodeTest.HOSTILE) {
            Command touch = new Command(List.of("touch", "--", name), false);
            Command test = new Command(List.of("test", "-e", path(name)), false);
            commands.add(new CommandResource(
                    "touch",
                    new CommandRun(touch, folder.toString(), Map.of(), null),
                    new CommandResource.When(path(name), test, null, null, false, null),
                    null,
                    null));
        }
        applyAll(node, commands);
        for (String name : FileOnNodeTest.HOSTILE) {
            assertThat(folder.resolve(name)).exists();
        }
    }

    @OnEveryNode
    void checkThatCannotRunCountsAsFalse(LocalNode node) {
        for (Command broken : List.of(
                new Command(List.of("if ( ) '"), true),
                new Command(List.of("if", "then"), false),
                new Command(List.of("no-such-program"), false),
                new Command(List.of("exit 3"), true),
                new Command(List.of("echo noise; echo noise >&2; read x"), true))) {
            CommandResource unless = new CommandResource(
                    "x",
                    new CommandRun(broken, null, Map.of(), null),
                    new CommandResource.When(null, broken, null, null, false, null),
                    null,
                    null);
            CommandResource onlyIf = new CommandResource(
                    "x",
                    new CommandRun(broken, null, Map.of(), null),
                    new CommandResource.When(null, null, broken, null, false, null),
                    null,
                    null);
            assertThat(unless.plan(node.read(unless), false).operations()).hasSize(1);
            assertThat(onlyIf.plan(node.read(onlyIf), false)).isEqualTo(Plan.nothing());
        }
    }

    @OnFullNodes
    @Needs(root = true)
    void checkRunsAsItsUserOrAsRootIfTheUserIsMissing(LocalNode node) {
        for (Map.Entry<String, String> run :
                Map.of("nobody", "nobody", "no-such-user", "root").entrySet()) {
            Command asked = new Command(
                    List.of("PATH=/usr/bin:/bin; test \"$(id -un):$(pwd)\" = '" + run.getValue() + ":/'"), true);
            Fact<CommandCheck, Boolean> fact =
                    new Fact<>(CommandChecks.INSTANCE, new CommandCheck.Succeeds(asked, run.getKey()));

            assertThat(node.read(Set.of(fact)).get(fact)).as(run.getKey()).isTrue();
        }
    }

    private static void applyAndCheck(LocalNode node, Resource resource) {
        assertThat(node.apply(resource).operations()).isNotEmpty();
        assertThat(resource.plan(node.read(resource), false)).isEqualTo(Plan.nothing());
        for (Operation operation : resource.plan(node.read(resource), true).operations()) {
            LocalNode.Output output = node.run(operation);
            assertThat(output.status()).as(output.toString()).isZero();
        }
        assertThat(resource.plan(node.read(resource), false)).isEqualTo(Plan.nothing());
    }

    private static void applyAll(LocalNode node, List<Resource> resources) {
        Resource[] all = resources.toArray(Resource[]::new);
        Facts before = node.read(all);
        for (Resource resource : all) {
            node.run(resource.plan(before, false));
        }
        Facts after = node.read(all);
        assertThat(resources).allMatch(resource -> resource.plan(after, false).equals(Plan.nothing()));
    }

    /** The plan for an empty host. */
    private static Plan onNothing(Resource resource) {
        Map<Fact<?, ?>, Object> nothing = new HashMap<>();
        resource.reads()
                .forEach(fact -> nothing.put(
                        fact,
                        fact.source() instanceof Trees
                                ? Trees.Entries.NONE
                                : fact.source() instanceof MountPoints ? List.of() : FileState.ABSENT));
        return resource.plan(Facts.of(nothing), true);
    }

    /** Checks that the dry run reports the same refusal as the script, which repeats the check. */
    static String refused(LocalNode node, Resource resource) {
        String refusal = null;
        try {
            resource.plan(node.read(resource), false);
        } catch (PlanException e) {
            refusal = e.getMessage();
        }
        LocalNode.Output output = node.run(onNothing(resource).operations().get(0));
        assertThat(output.status()).isNotZero();
        assertThat(refusal).isNotNull().startsWith(output.err().strip());
        return output.err();
    }

    private String mode(String name) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name)));
    }
}
