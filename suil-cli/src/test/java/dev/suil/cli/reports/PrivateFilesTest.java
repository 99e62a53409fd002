package dev.suil.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Sample;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A line of a private file that an edit does not touch is in no output, plan or record. */
@Tag(Tier.VERIFY)
final class PrivateFilesTest extends PruningHost {

    private static final String DRY_RUN = "apply --all --dry-run";

    /** It looks like no password, so only the permissions can hide it. */
    private final String marker = "marker" + Long.toString(new Random(Sample.seed()).nextLong() >>> 1, 36);

    @Test
    void editsShowOnlyTheirOwnLines() throws IOException {
        String text = "[main]\nport 1\n" + marker + "\nold 1\n" + marker;
        for (String name : List.of("line", "block", "replace", "gone")) {
            file(name, text, "rw-r-----");
        }
        file("closed/inside", text, "rw-r--r--");
        mode(host.resolve("closed"), "rwx------");
        Files.createSymbolicLink(host.resolve("way"), host.resolve("closed"));
        file("closed/behind", text, "rw-r--r--");
        resources(
                "{line: HOST/line, match: ^port, text: port 2}",
                "{line: HOST/line, text: appended}",
                "{block: HOST/block, content: in a block}",
                "{replace: HOST/replace, match: old 1, text: old 2}",
                "{line: HOST/gone, match: ^old, absent: yes}",
                "{line: HOST/closed/inside, match: ^port, text: port 3}",
                "{line: HOST/way/behind, match: ^port, text: port 4}");

        assertThat(suil(0, DRY_RUN))
                .contains("-port 1", "+port 2", "+appended", "+in a block", "+old 2", "+port 3", "+port 4");
        assertThat(suil(0, DRY_RUN + " --diff full")).doesNotContain(marker);
        applyHidesTheMarker("");

        resources();
        applyHidesTheMarker(" --prune");
        assertThat(host.resolve("block")).content().contains(marker).doesNotContain("in a block");
    }

    @Test
    void outputOfAFailedValidationHasOnlyTheEditedLines() throws IOException {
        resources("{line: HOST/app, match: ^port, text: port two, validate: 'cat %s; false'}");
        file("app", "port 1\nname " + marker + "\n", "rw-------");

        assertThat(suil(1, "apply --all --confirm -v"))
                .contains("| port two", "[a line of a private file]")
                .doesNotContain(marker);
        assertThat(filesWithTheMarker(workspace())).isEmpty();

        mode(host.resolve("app"), "rw-r--r--");
        assertThat(suil(1, "apply --all --confirm")).contains("| name " + marker);
    }

    @Test
    void copyThatTheHostMadeIsNotContentOfTheWorkspace() throws IOException {
        file("app", marker + "\n", "rw-------");
        resources("{file: HOST/copy, url: 'file://HOST/app', mode: '0600'}");
        apply();

        resources("{file: HOST/copy, content: declared, mode: '0600'}");

        applyHidesTheMarker("");
    }

    @Test
    void publicFileKeepsItsContext() throws IOException {
        file("open", "port 1\n" + marker + "\n", "rw-r--r--");
        resources("{line: HOST/open, match: ^port, text: port 2}");

        assertThat(suil(0, DRY_RUN)).contains("+port 2 " + marker);
    }

    @Test
    void oldLinesOfAFileThatIsReplacedAreCountedAndPrintedOnlyOnRequest() throws IOException {
        file("whole", "one\n" + marker + "\n", "rw-------");
        resources("{file: HOST/whole, content: \"kept\\nfirst\\n\", mode: '0644'}");

        assertThat(suil(0, DRY_RUN)).contains("2 old lines go", "+first");
        assertThat(suil(0, DRY_RUN + " --diff full")).contains("-" + marker);
        applyHidesTheMarker("");
    }

    @Test
    void fileThatSuilWroteShowsItsChangedLinesUntilSomeoneEditsIt() throws IOException {
        String file = "{file: HOST/own, content: \"kept\\n%s\\n\", mode: '0600'}";
        resources(file.formatted("first"));
        apply();

        resources(file.formatted("second"));
        assertThat(suil(0, DRY_RUN)).contains("-first +second").doesNotContain("kept", "old line");

        Files.writeString(host.resolve("own"), marker + "\n", StandardOpenOption.APPEND);
        assertThat(suil(0, DRY_RUN)).contains("2 old lines go", "+second");
        applyHidesTheMarker("");
    }

    @Test
    void copiedFoldersHideTheLinesOfOthers() throws IOException {
        write("modules/m/files/site/app.conf", "declared");
        for (String name : List.of("copied", "synced")) {
            file(name + "/app.conf", marker + "\n", "rw-------");
        }
        resources("{directory: HOST/copied, source: site}", "{directory: HOST/synced, source: site, sync: yes}");

        applyHidesTheMarker("");
        assertThat(host.resolve("synced/app.conf")).hasContent("declared");
    }

    @Test
    void passwordInTheNameOfALineIsInNoPlanOrRecord() throws IOException {
        file("app", "", "rw-r--r--");
        resources("{line: HOST/app, text: DB_PASSWORD=" + marker + "}");
        Path plan = folder.resolve("plan.json");

        assertThat(suil(0, DRY_RUN + " --json --out " + plan) + Files.readString(plan))
                .doesNotContain(marker);
        assertThat(suil(0, "apply --confirm --json --plan " + plan)).doesNotContain(marker);
        assertThat(host.resolve("app")).content().contains(marker);
        assertThat(filesWithTheMarker(workspace().resolve(".runs"))).isEmpty();
    }

    /** Applies through a saved plan, and reads each form of the plan and of the record. */
    private void applyHidesTheMarker(String options) throws IOException {
        Path plan = folder.resolve("plan.json");
        Files.deleteIfExists(plan);
        List<String> commands = List.of(
                DRY_RUN + options + " -v --out " + plan,
                DRY_RUN + options + " --json --diff full",
                DRY_RUN + options + " --format html",
                "apply --plan " + plan + " --diff full",
                "apply --plan " + plan + " --confirm -v",
                "runs show --diff full",
                "runs show --html");
        for (String command : commands) {
            assertThat(suil(0, command)).as(command).doesNotContain(marker);
        }
        assertThat(plan).content().doesNotContain(marker);
        assertThat(filesWithTheMarker(workspace())).isEmpty();
    }

    private List<Path> filesWithTheMarker(Path top) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(top)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(marker)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    private void file(String name, String text, String mode) throws IOException {
        Files.createDirectories(host.resolve(name).getParent());
        mode(Files.writeString(host.resolve(name), text), mode);
    }

    private static void mode(Path path, String mode) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }
}
