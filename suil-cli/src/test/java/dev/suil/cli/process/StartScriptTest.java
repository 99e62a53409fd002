package dev.suil.cli.process;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the start script with a fake Java that only reports how it was started. */
@Tag(Tier.VERIFY)
final class StartScriptTest {

    @TempDir
    private Path folder = Path.of("");

    private Path script = Path.of("");

    @BeforeEach
    void install() throws IOException {
        script = executable(home().resolve("bin/suil"), Files.readString(Path.of("bin/suil")));
        Files.createDirectories(home().resolve("target/lib"));
        Files.createFile(home().resolve("target/suil-cli.jar"));
        java("17.0.9", "");
    }

    @Test
    void argumentsArePassedUnchanged() throws Exception {
        assertThat(start(script, "a b", "", "*", "'\"$x").lines())
                .containsSubsequence("dev.suil.cli.Main", "a b", "", "*", "'\"$x");
    }

    @Test
    @Needs(linux = true)
    void localeThatIsNotInstalledIsReplaced() throws Exception {
        java("17.0.9", "echo \"charset $(locale charmap 2>&1) with ${LC_ALL:-LANG}\"");

        for (Map<String, String> env : List.of(
                Map.of("LC_CTYPE", "UTF-8"),
                Map.of("LANG", "C.UTF-8", "LC_TIME", "xx_XX.UTF-8"),
                Map.of("LANG", "C"))) {
            assertThat(start(script, folder, env).lines()).contains("charset UTF-8 with C.UTF-8");
        }
        assertThat(start(script, folder, Map.of("LANG", "C.UTF-8")).lines()).contains("charset UTF-8 with LANG");
    }

    @Test
    void installedScriptFindsTheProgramNextToBin() throws Exception {
        Files.move(Path.of(jar()), home().resolve("suil-cli.jar"));
        Files.createDirectory(home().resolve("lib"));

        assertThat(start(script).lines()).contains(home().toRealPath() + "/suil-cli.jar");
        assertThat(home().resolve("archive/17.0.9/suil.jsa")).exists();
        start(script);
        assertThat(rehearsals()).isEqualTo(1);
    }

    @Test
    void findsItsOwnFolderThroughSymbolicLinksFromAnywhere() throws Exception {
        Path absolute = Files.createSymbolicLink(folder.resolve("absolute"), script);
        Path bin = Files.createDirectories(folder.resolve("else where/bin"));
        Path relative = Files.createSymbolicLink(bin.resolve("relative"), Path.of("../../absolute"));

        assertThat(start(relative).lines()).contains(jar());
        assertThat(start(absolute).lines()).contains(jar());
        assertThat(start(Path.of("suil"), home().resolve("bin"), Map.of()).lines())
                .contains(jar());
    }

    @Test
    void archiveIsCreatedOnceAndRecreatedWhenTheProgramIsNewer() throws Exception {
        start(script);
        assertThat(rehearsals()).isEqualTo(1);
        assertThat(start(script).text()).contains("-XX:SharedArchiveFile=");
        assertThat(rehearsals()).isEqualTo(1);

        Files.setLastModifiedTime(Path.of(jar()), FileTime.from(Instant.parse("2100-01-01T00:00:00Z")));
        start(script);
        assertThat(rehearsals()).isEqualTo(2);
    }

    @Test
    void eachJavaInstallationHasItsOwnArchive() throws Exception {
        start(script);
        java("25.0.1", "");
        assertThat(start(script).lines())
                .contains("-XX:AOTCache=" + home().toRealPath() + "/target/archive/25.0.1/suil.aot");
        assertThat(rehearsals()).isEqualTo(2);
    }

    @Test
    void optionsThatJavaRefusesWithItsCacheGetTheClassArchive() throws Exception {
        java("25.0.1", "");

        Started started = start(script, folder, Map.of("SUIL_JAVA_OPTS", "-Xshare:off"));

        assertThat(started.text()).contains("-Xshare:off").doesNotContain("AOTCache");
    }

    /** The real Java judges the options. */
    @ParameterizedTest
    @CsvSource({
        "JAVA_TOOL_OPTIONS, -XX:+UseG1GC, -XX:+UseG1GC",
        "JDK_JAVA_OPTIONS, -XX:+UseParallelGC, -XX:+UseParallelGC",
        "_JAVA_OPTIONS, -XX:+UseG1GC, -XX:+UseG1GC",
        "SUIL_JAVA_OPTS, -XX:+UseG1GC, -XX:+UseG1GC",
        "JAVA_TOOL_OPTIONS, -Xmn8m, -XX:NewSize=8388608",
        "JAVA_TOOL_OPTIONS, -Xms200m, -XX:InitialHeapSize=209715200",
        "JAVA_TOOL_OPTIONS, -Xmx32m, -XX:MaxHeapSize=33554432",
        "JAVA_TOOL_OPTIONS, -XX:+UseCompressedOops -XX:+DisableExplicitGC, -XX:+UseSerialGC"
    })
    void optionsOfTheUserWin(String variable, String options, String inForce) throws Exception {
        java("17.0.9", """
                case $* in *Warmup*) exit 1 ;; esac
                all=$*
                exec '%s/bin/java' ${all%%%% -cp *} -XX:+PrintCommandLineFlags -version
                """.formatted(System.getProperty("java.home")));

        Started started = start(script, folder, Map.of(variable, options));

        assertThat(started.exit()).as(started.text()).isZero();
        assertThat(started.text()).containsPattern("-XX:.* " + Pattern.quote(inForce));
    }

    @Test
    void archiveIsMadeWithoutTheOptionsOfOneRun() throws Exception {
        java("25.0.1", "case $*:${JAVA_TOOL_OPTIONS:-} in *Warmup*:?*) exit 1 ;; esac");

        assertThat(start(script, folder, Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseZGC"))
                        .text())
                .contains("-XX:AOTCache=");
    }

    @Test
    void archiveOfTheUserIsTheOnlyOne() throws Exception {
        java("25.0.1", "");

        assertThat(start(script, folder, Map.of("JAVA_TOOL_OPTIONS", "-XX:AOTCache=mine.aot"))
                        .text())
                .contains("dev.suil.cli.Main")
                .doesNotContain("suil.aot", "suil.jsa");
    }

    @Test
    void onlyAWorkspaceWithMuchContentGetsTheOptimizingCompiler() throws Exception {
        Files.createDirectories(folder.resolve("a site/data/nodes"));
        Path file = Files.createDirectories(folder.resolve("a site/modules/app/files"))
                .resolve("app.tar");
        Files.write(file, new byte[1024]);
        assertThat(start(script, "-C", "a site/data/nodes", "apply").lines()).contains("-XX:TieredStopAtLevel=1");

        Files.write(file, new byte[9 << 20]);

        assertThat(start(script, "-C", "a site/data/nodes", "apply").text()).doesNotContain("TieredStopAtLevel");
        assertThat(start(script, "-C", "a site", "nodes").lines()).contains("-XX:TieredStopAtLevel=1");

        Files.delete(file);
        for (int i = 0; i < 600; i++) {
            Files.write(file.resolveSibling("page " + i), new byte[4096]);
        }
        // With another TypeProfileLevel, Java 25 ignores the class archive.
        assertThat(start(script, "-C", "a site", "apply").text())
                .contains("dontinline")
                .doesNotContain("TieredStopAtLevel", "TypeProfileLevel");
    }

    @Test
    void startsWithoutAnArchiveIfMakingOneFails() throws Exception {
        java("17.0.9", "case $* in *Warmup*) exit 1 ;; esac");

        Started started = start(script);

        assertThat(started.lines()).contains("dev.suil.cli.Main");
        assertThat(started.text()).doesNotContain("SharedArchiveFile");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.8.0_392", "11.0.2", "16"})
    void oldJavaIsRefusedWithTheRequiredVersion(String version) throws Exception {
        java(version, "");

        Started started = start(script);

        assertThat(started.exit()).isEqualTo(1);
        assertThat(started.text()).contains("Java 17").contains(version);
    }

    @Test
    void javaHomeWithoutJavaIsReported() throws Exception {
        Started started = start(script, folder, Map.of("JAVA_HOME", "/nowhere"));

        assertThat(started.exit()).isEqualTo(1);
        assertThat(started.text()).contains("/nowhere");
    }

    @Test
    void missingProgramWithoutSourcesIsReported() throws Exception {
        Files.delete(Path.of(jar()));

        Started started = start(script);

        assertThat(started.exit()).isEqualTo(1);
        assertThat(started.text()).contains("suil-cli.jar");
    }

    @Test
    void missingProgramIsBuiltOnceAndAFailedBuildShowsItsLog() throws Exception {
        Files.delete(Path.of(jar()));
        Files.createFile(home().resolveSibling("pom.xml"));
        maven("echo broken; exit 1");

        Started failed = start(script);

        assertThat(failed.exit()).isEqualTo(1);
        assertThat(failed.text()).contains("broken").contains("first-build.log");

        maven("touch '" + jar() + "'");
        Started built = start(script);
        assertThat(built.exit()).isZero();
        assertThat(built.lines()).contains("dev.suil.cli.Main");

        maven("exit 1");
        assertThat(start(script).exit()).isZero();
    }

    private record Started(int exit, String text) {
        List<String> lines() {
            return text.lines().toList();
        }
    }

    private Started start(Path command, String... arguments) throws Exception {
        return start(command, folder, Map.of("JAVA_HOME", folder.resolve("jdk").toString()), arguments);
    }

    private Started start(Path command, Path directory, Map<String, String> env, String... arguments) throws Exception {
        List<String> words = new ArrayList<>(List.of("/bin/sh", command.toString()));
        words.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", folder + "/tools:/usr/bin:/bin");
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        builder.environment().putAll(env);
        Process process = builder.start();
        process.getOutputStream().close();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(60, SECONDS)).isTrue();
        return new Started(process.exitValue(), text);
    }

    /** Creates a fake Java. It creates the requested archive and prints its arguments, one per line. */
    private void java(String version, String first) throws IOException {
        Path jdk = folder.resolve("jdk");
        executable(jdk.resolve("bin/java"), """
                #!/bin/sh
                %s
                for argument; do
                  case $argument in
                    -XX:DumpLoadedClassList=* | -XX:AOTCacheOutput=*) : >"${argument#*=}"; echo made >>'%s' ;;
                    -XX:SharedArchiveFile=*) [ "$1" != -Xshare:dump ] || : >"${argument#*=}" ;;
                  esac
                done
                printf '%%s\\n' "$@"
                """.formatted(first, folder.resolve("rehearsals")));
        Files.writeString(
                jdk.resolve("release"), "IMPLEMENTOR=\"X\"\nJAVA_VERSION=\"" + version + "\"\nOS=\"Linux\"\n");
    }

    private void maven(String action) throws IOException {
        executable(folder.resolve("tools/mvn"), "#!/bin/sh\n" + action + "\n");
    }

    private long rehearsals() throws IOException {
        return Files.lines(folder.resolve("rehearsals")).count();
    }

    private Path home() {
        return folder.resolve("an installation/suil-cli");
    }

    private String jar() throws IOException {
        return home().toRealPath().resolve("target/suil-cli.jar").toString();
    }

    private static Path executable(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        return file;
    }
}
