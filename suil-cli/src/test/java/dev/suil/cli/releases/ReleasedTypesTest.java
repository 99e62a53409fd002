package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.SavedPlan;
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
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What a release stored for an item of any type stays valid: with today's suil, and with one whose messages and scripts
 * are all reworded.
 */
@Needs(
        linux = true,
        programs = {"bash", "hostname", "mount", "unshare"})
@Tag(Tier.CI)
@Tag(Subject.APPLY)
final class ReleasedTypesTest {
    private static final String MODULE = "modules/types/module.yaml";
    private static final String HTTP = "http http://localhost/health";
    private static final Set<Release> RELEASES = since(Release.THIRD);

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
        for (Build build : Build.values()) {
            for (Release release : RELEASES) {
                copy(
                        release.file("types/plan.json"),
                        create(build, release, "plan").resolve("plan.json"));
                markAsDone(release, create(build, release, "done"));
            }
        }
        for (Release release : RELEASES) {
            Path edited = create(Build.REWORDED, release, "edited");
            markAsDone(release, edited);
            edit(edited.resolve(MODULE), "status: 200", "status: 204");
            edit(edited.resolve(MODULE), "shop:1", "shop:2");
            copy(
                    release.file("types/state.json"),
                    create(Build.REWORDED, release, "state").resolve("state/state.json"));
        }
        edit(withReleasedPlan("field").resolve(MODULE), "contains: fine", "contains: other");
        edit(withReleasedPlan("shown").resolve("plan.json"), "in 14 days", "in 15 days");
        edit(withReleasedPlan("risk").resolve("plan.json"), "the command 'migrate'", "the command 'other'");
        forgetFrozenSteps(workspace(Build.REWORDED, Release.THIRD, "plan").resolve("plan.json"));
        withReadyModules(create(Build.REWORDED, Release.FIFTH, "ready"), "migrate");
        for (Release release : since(Release.FIFTH)) {
            Path ready = workspace(Build.REWORDED, release, "ready-plan");
            Files.createDirectories(ready.resolve("state"));
            copy(Path.of("src/test/releases/source/ready"), ready);
            copy(release.file("types/ready-plan.json"), ready.resolve("plan.json"));
        }
        plan(Build.REWORDED, reworded());
        for (String command : List.of("migrate", "other")) {
            Path workspace = create(Build.TODAY, Release.FIFTH, command);
            withReadyModules(workspace, command);
            copy(
                    workspace(Build.REWORDED, Release.FIFTH, "ready").resolve("result.json"),
                    workspace.resolve("plan.json"));
        }

        copy(
                workspace(Build.REWORDED, Release.FOURTH, "state").resolve("result.json"),
                create(Build.TODAY, Release.FOURTH, "new").resolve("plan.json"));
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
    void onceItemWithAnotherFieldIsDueAgain(Release release) throws IOException {
        assertThat(result(Build.REWORDED, release, "edited").message()).isNull();
        assertThat(steps(result(Build.REWORDED, release, "edited"))).containsExactly(HTTP, "compose shop");
    }

    @ParameterizedTest
    @EnumSource(from = "THIRD")
    void hostStillKnowsItsAssertions(Release release) {
        assertThat(workspace(Build.REWORDED, release, "state").resolve("notices"))
                .content()
                .contains("'it listens'", "'it works'");
    }

    @ParameterizedTest
    @EnumSource
    void releasedPlanIsAccepted(Build build) throws IOException {
        for (Release release : since(Release.FOURTH)) {
            assertThat(result(build, release, "plan").message())
                    .as("%s", release)
                    .isNull();
        }
    }

    @ParameterizedTest
    @EnumSource
    void olderPlanIsRefusedOnlyForCorrectedSteps(Build build) throws IOException {
        String refusal =
                Objects.requireNonNull(result(build, Release.THIRD, "plan").message());

        // Since 0.3.0, a condition runs in the command's folder, and compose carries out more edits.
        assertThat(steps(result(build, Release.THIRD, "plan")))
                .filteredOn(step -> refusal.contains(step + " "))
                .containsExactly("command build", "compose shop");
    }

    @Test
    void newPlanIsAcceptedInAnotherWording() throws IOException {
        assertThat(workspace(Build.TODAY, Release.FOURTH, "new").resolve("plan.json"))
                .content()
                .contains("<NOT DONE>");
        assertThat(result(Build.TODAY, Release.FOURTH, "new").message()).isNull();
    }

    @Test
    void newPlanBindsOnlyTheDataInTheCommandsOfReadyModules() throws IOException {
        assertThat(steps(result(Build.REWORDED, Release.FIFTH, "ready")))
                .contains("file /etc/redis/redis.conf", "file /etc/nginx/nginx.conf", "note /srv/note");

        assertThat(result(Build.TODAY, Release.FIFTH, "migrate").message()).isNull();
        assertThat(result(Build.TODAY, Release.FIFTH, "other").message())
                .contains("command shop: update would do something else: a command differs");
    }

    @ParameterizedTest
    @EnumSource(from = "FIFTH")
    void releasedPlanIsAcceptedWithCorrectedScriptsOfReadyModules(Release release) throws IOException {
        assertThat(result(Build.REWORDED, release, "ready-plan").message()).isNull();
        assertThat(steps(result(Build.REWORDED, release, "ready-plan"))).contains("file /etc/nginx/nginx.conf");
    }

    @Test
    void rewordingHidesNoDifference() throws IOException {
        assertThat(result(Build.REWORDED, Release.FOURTH, "field").message()).contains(HTTP);
        assertThat(result(Build.REWORDED, Release.FOURTH, "shown").message()).contains("other.pem");
        assertThat(result(Build.REWORDED, Release.FOURTH, "risk").message()).contains("'migrate'");
    }

    private static Set<Release> since(Release first) {
        return EnumSet.range(first, Release.last());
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

    private static Path withReleasedPlan(String name) throws IOException {
        Path workspace = create(Build.REWORDED, Release.FOURTH, name);
        copy(Release.FOURTH.file("types/plan.json"), workspace.resolve("plan.json"));
        return workspace;
    }

    private static void withReadyModules(Path workspace, String command) throws IOException {
        UpgradedSite.write(
                workspace.resolve("modules.yaml"),
                "modules: {nginx: {builtin: true}, redis: {builtin: true}, app: {builtin: true}, notes: {}}\n");
        UpgradedSite.write(workspace.resolve("modules/notes/Notes.java"), """
                import dev.suil.module.Resources;
                import dev.suil.resource.*;
                import java.util.Set;

                public final class Notes implements dev.suil.module.Module<Notes.Configuration> {
                    public record Configuration() {}

                    record Note(String path) implements Resource {
                        public ResourceId id() { return new ResourceId("note", path); }
                        public Set<Fact<?, ?>> reads() { return HostFiles.line(path, "a").reads(); }
                        public Plan plan(Facts facts, boolean force) { return HostFiles.line(path, "a").plan(facts, force); }
                    }

                    public Class<Configuration> configuration() { return Configuration.class; }
                    public void declare(Configuration configuration, Resources resources) { resources.add(new Note("/srv/note")); }
                }
                """);
        UpgradedSite.write(workspace.resolve("data/roles/types.yaml"), """
                modules: [nginx, redis, app, notes]
                app:
                  apps:
                    shop: {version: '1', url: 'file:///srv/shop.tar', command: bin/shop, before_switch: {update: {command: %s}}}
                """.formatted(command));
    }

    /** A plan of 0.2.0 covers the text of the default validators, the firewall's loader and the database logins. */
    private static void forgetFrozenSteps(Path file) throws IOException {
        JsonNode plan = new ObjectMapper().readTree(file.toFile());
        for (JsonNode step : plan.at("/nodes/0/resources")) {
            if (step.get("resource")
                    .asText()
                    .matches("(file /etc/ssh|line /etc/fstab|firewall default|postgresql|mariadb).*")) {
                ((ObjectNode) step).remove("digest");
            }
        }
        Files.writeString(file, plan.toString());
    }

    /** The host then knows that another one has run each item. */
    private static void markAsDone(Release release, Path workspace) throws IOException {
        copy(release.file("types/steps"), workspace.resolve("state/steps"));
        edit(workspace.resolve("state/steps"), "started", "known");
    }

    private static PlannedNode result(Build build, Release release, String name) throws IOException {
        Path file = workspace(build, release, name).resolve("result.json");
        return SavedPlan.read(Files.readAllBytes(file)).nodes().get(0);
    }

    private static List<String> steps(PlannedNode node) {
        return node.resources().stream().map(PlannedNode.Resource::resource).toList();
    }

    /** A folder for the class path. Each script, also in a ready module, has one more line, and each message is in capitals and brackets. */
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
                } else if (file.endsWith("module.yaml")) {
                    UpgradedSite.write(
                            target,
                            Files.readString(file)
                                    .replaceAll("(?m)^( *(validate|command): \\|\n)( *)", "$1$3# reworded\n$3"));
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
                .map(ReleasedTypesTest::absolute)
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
