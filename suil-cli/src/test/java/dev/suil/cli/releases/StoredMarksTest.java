package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.internal.stored.StoredNode;
import dev.suil.ssh.internal.stored.StoredPlan;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The marks that each release stored for an item of any type stay valid, also after suil's messages and scripts change. */
@Needs(
        linux = true,
        programs = {"bash", "hostname", "mount", "unshare"})
@Tag(Tier.CI)
@Tag(Subject.APPLY)
final class StoredMarksTest {
    private static final String MODULE = "modules/types/module.yaml";
    private static final Set<Release> RELEASES = EnumSet.range(Release.THIRD, Release.last());

    @TempDir
    static Path folder;

    enum Build {
        REWORDED,
        TODAY
    }

    @BeforeAll
    static void planAllCases() throws IOException {
        assumeTrue(
                onBareHost(folder, List.of("test", "-d", absolute(""))) == 0,
                "needs Linux with user namespaces, and a checkout outside /srv and /var/lib");
        for (Release release : RELEASES) {
            for (Build build : Build.values()) {
                markAsDone(release, create(build, release, "done"));
            }
            Path edited = create(Build.REWORDED, release, "edited");
            markAsDone(release, edited);
            edit(edited.resolve(MODULE), "triggers: \"1\"", "triggers: \"2\"");
            edit(edited.resolve(MODULE), "/srv/app/*.o", "/srv/app/*.a");
            copy(
                    release.file("types/state.json"),
                    create(Build.REWORDED, release, "state").resolve("state/state.json"));
        }
        plan(Build.REWORDED, reworded());
        plan(Build.TODAY, folder.resolve("none"));
    }

    @ParameterizedTest
    @EnumSource
    void onceItemsStayDone(Build build) throws IOException {
        for (Release release : RELEASES) {
            assertThat(result(build, release, "done").message()).isNull();
            assertThat(steps(result(build, release, "done"))).as("%s", release).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(from = "THIRD")
    void commandWithOtherConditionsIsDueAgain(Release release) throws IOException {
        assertThat(result(Build.REWORDED, release, "edited").message()).isNull();
        assertThat(steps(result(Build.REWORDED, release, "edited")))
                .containsExactly("command migrate", "command build");
    }

    @ParameterizedTest
    @EnumSource(from = "THIRD")
    void hostStillKnowsItsAssertions(Release release) {
        assertThat(workspace(Build.REWORDED, release, "state").resolve("notices"))
                .content()
                .contains("'it listens'", "'it works'");
    }

    private static Path workspace(Build build, Release release, String name) {
        return folder.resolve(build.name()).resolve(release + "-" + name);
    }

    private static Path create(Build build, Release release, String name) throws IOException {
        Path workspace = workspace(build, release, name);
        Files.createDirectories(workspace.resolve("state"));
        copy(release.file("types/workspace"), workspace);
        return workspace;
    }

    /** The host then knows that another one has run each item. */
    private static void markAsDone(Release release, Path workspace) throws IOException {
        copy(release.file("types/steps"), workspace.resolve("state/steps"));
        edit(workspace.resolve("state/steps"), "started", "known");
    }

    private static StoredNode result(Build build, Release release, String name) throws IOException {
        Path file = workspace(build, release, name).resolve("result.json");
        return StoredPlan.of(SavedPlan.read(Files.readAllBytes(file))).nodes().get(0);
    }

    private static List<String> steps(StoredNode node) {
        return node.resources().stream().map(StoredNode.Resource::resource).toList();
    }

    /** A folder for the class path. Each script has one more line, and each message is in capitals and brackets. */
    private static Path reworded() throws IOException {
        Path reworded = folder.resolve("resources");
        for (String module : List.of("suil-core", "suil-ssh")) {
            Path resources = Path.of("..", module, "src/main/resources");
            for (Path file : files(resources)) {
                Path target = reworded.resolve(resources.relativize(file));
                if (file.endsWith("messages.properties")) {
                    UpgradedSite.write(
                            target,
                            Files.readAllLines(file).stream()
                                    .map(line -> reworded(line) + "\n")
                                    .collect(Collectors.joining()));
                } else if (file.toString().endsWith(".sh")) {
                    UpgradedSite.write(target, Files.readString(file) + "# reworded\n");
                }
            }
        }
        return reworded;
    }

    private static String reworded(String line) {
        String[] part = line.split(" = ", 2);
        return part.length < 2
                ? line
                : part[0] + " = <" + part[1].toUpperCase(Locale.ROOT).replace("\\N", "\\n") + ">";
    }

    private static void plan(Build build, Path resources) throws IOException {
        Path cases = folder.resolve(build.name());
        String classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(StoredMarksTest::absolute)
                .collect(Collectors.joining(File.pathSeparator, resources + File.pathSeparator, ""));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command =
                new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-cp", classes, DryRuns.class.getName()));
        try (Stream<Path> workspaces = Files.list(cases)) {
            workspaces.forEach(
                    workspace -> command.add(cases.relativize(workspace).toString()));
        }
        assertThat(onBareHost(cases, command))
                .as(Files.readString(cases.resolve("printed")))
                .isZero();
    }

    private static int onBareHost(Path srv, List<String> command) throws IOException {
        List<String> words = new ArrayList<>(List.of("src/test/releases/source/bare-host", srv.toString()));
        words.addAll(command);
        return new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(srv.resolve("printed").toFile())
                .start()
                .onExit()
                .join()
                .exitValue();
    }

    private static String absolute(String path) {
        return Path.of(path).toAbsolutePath().toString();
    }

    private static void edit(Path file, String old, String text) throws IOException {
        assertThat(file).content().contains(old);
        Files.writeString(file, Files.readString(file).replace(old, text));
    }

    private static void copy(Path source, Path target) throws IOException {
        for (Path file : files(source)) {
            UpgradedSite.write(target.resolve(source.relativize(file)), Files.readString(file));
        }
    }

    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
