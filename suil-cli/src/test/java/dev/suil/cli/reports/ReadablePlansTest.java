package dev.suil.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceSecrets;
import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.resource.Bytes;
import dev.suil.ssh.report.Diffs;
import dev.suil.ssh.report.Report;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a person sees of large plans, of conditions and of files with secrets, at 100 columns. */
final class ReadablePlansTest extends PruningHost {

    private static final String APPLY = "apply --all --confirm";
    private static final String DRY_RUN = "apply --all --dry-run";

    private final WorkspaceSecrets.Key key = WorkspaceSecrets.keygen();

    @Test
    @Tag(Tier.SUBJECT)
    @Tag(Subject.TYPES)
    void loopOfTemplatesIsShortAndShowsItsExceptions() throws IOException {
        write(
                "data/modules/m.yaml",
                "m: {sites: " + IntStream.range(0, 300).boxed().toList() + "}");
        String template = "port {{ 8000 + item }}\n" + "option\n".repeat(18);
        write("modules/m/templates/t", template);
        String loop = "{file: 'HOST/s{{ item }}', template: t, each: sites";
        resources(loop + "}");
        assertThat(screen(APPLY).lines()).hasSizeLessThanOrEqualTo(60).anyMatch(line -> line.contains("and 299 files"));
        OpenWorkspace before = checked();

        write("modules/m/templates/t", template + "allow {{ 'all' if item == 150 else 'none' }}");
        resources(loop + ", mode: \"{{ '0664' if item == 200 else '0644' }}\"}");

        for (String text : List.of(screen(DRY_RUN), screen(DRY_RUN + " --format markdown"), diff(before))) {
            assertThat(text)
                    .contains("and 297 files like it", "/s150", "+allow all", "/s200", "0664")
                    .doesNotContain("/s299");
        }
        assertThat(screen(DRY_RUN + " --diff full")).contains("/s299");
    }

    @Test
    @Tag(Tier.SUBJECT)
    @Tag(Subject.TYPES)
    void folderIsShortButJsonIsComplete() throws IOException {
        for (int i = 0; i < 2000; i++) {
            write(
                    "modules/m/files/tree/d" + i % 40 + "/f" + i,
                    (Bytes.of("" + i).sha256() + "\n").repeat(30 + i % 60));
        }
        resources("{directory: HOST/tree, source: tree}");

        assertThat(screen(DRY_RUN + " --json")
                        .lines()
                        .filter(line -> line.contains("@@ -0,0"))
                        .count())
                .isEqualTo(2000);
        assertThat(screen(APPLY).lines()).hasSizeLessThanOrEqualTo(60);
        assertThat(host.resolve("tree/d39/f1999")).exists();
    }

    @Test
    @Tag(Tier.VERIFY)
    void newFilesThatPartlyLookAlikeAreFolded() throws IOException {
        for (int i = 0; i < 120; i++) {
            write("modules/m/files/tree/f" + i, "%5d\n".formatted(i).repeat(40));
        }
        resources("{directory: HOST/tree, source: tree}");
        assertThat(screen(DRY_RUN).lines()).hasSizeLessThanOrEqualTo(15).anyMatch(line -> line.contains("120 new"));

        resources(IntStream.range(0, 120)
                .mapToObj(i -> "{file: HOST/f%d, source: tree/f%d}".formatted(i, i))
                .toArray(String[]::new));
        assertThat(screen(DRY_RUN).lines())
                .hasSizeLessThanOrEqualTo(60)
                .anyMatch(line -> line.contains("and 119 files"));
    }

    @Test
    @Tag(Tier.VERIFY)
    void removalsAreAllNamed() throws IOException {
        List<String> names = IntStream.range(10, 20).mapToObj(i -> "old" + i).toList();
        Files.createDirectory(host.resolve("d"));
        for (String name : names) {
            Files.createFile(host.resolve(name));
            Files.createFile(host.resolve("d/" + name));
        }
        resources("{directory: HOST/d, purge: yes}", "{file: 'HOST/{{ item }}', absent: yes, each: " + names + "}");
        Path plan = folder.resolve("plan.json");

        assertThat(suil(0, DRY_RUN + " --out " + plan))
                .containsPattern("others: (old\\d+,? ){10}")
                .contains(names.stream().map(name -> "file HOST/" + name).toList());

        screen("apply --confirm --plan " + plan);
        assertThat(host.resolve("d")).isEmptyDirectory();
    }

    @Test
    @Tag(Tier.VERIFY)
    void conditionsThatHoldAppearOnlyOnRequest() throws IOException {
        String keygen = "{command: 'keygen {{ item }}', unless: 'true', each: [a, b, c]}";
        resources(keygen);
        apply();
        resources("{command: touch HOST/a, creates: HOST/a}", keygen);

        assertThat(screen(DRY_RUN)).contains("> command touch").doesNotContain("keygen", "again");
        assertThat(screen(DRY_RUN + " -v")).contains("keygen c");
        assertThat(screen(DRY_RUN + " --diff full")).contains("keygen c");
    }

    @Test
    @Tag(Tier.VERIFY)
    void lineInAFileThatComesLaterShowsItsText() throws IOException {
        resources("{command: touch HOST/a, creates: HOST/a}", "{line: HOST/a, match: ^port, text: port 25}");

        assertThat(screen(DRY_RUN)).contains("+port 25").doesNotContain("not known yet");
    }

    @Test
    @Tag(Tier.VERIFY)
    void maskedDiffShowsOnlyDeclaredLines() throws IOException {
        String block = "{block: HOST/b, create: yes, content: 'dsn {{ word }}'}";
        secret("first-hunter\nits second line");
        resources("{file: HOST/a, content: \"host db\\nlogin {{ word }}\\nquery old\\n\"}", block);
        assertThat(screen(APPLY)).contains("+# BEGIN", "+dsn ***", "+# END").doesNotContain("hunter", "second line");

        Files.writeString(host.resolve("a"), "by-hand-hunter\n", StandardOpenOption.APPEND);
        // A private file would show no line around the change.
        Files.setPosixFilePermissions(host.resolve("a"), PosixFilePermissions.fromString("rw-r--r--"));
        secret("rotated-hunter");
        for (String login : List.of("login {{ word }}", "anonymous")) {
            resources("{file: HOST/a, mode: '0644', content: \"host db\\n" + login + "\\nquery new\\n\"}", block);
            for (String option : List.of("", " --json", " --format html")) {
                assertThat(screen(DRY_RUN + option))
                        .contains("+query new", " host db")
                        .doesNotContain("hunter", "second line", "query old");
            }
        }
    }

    @Test
    @Tag(Tier.VERIFY)
    void diffNamesTheGrantAndItsCauseBesideARekeyedSecret() throws IOException {
        resources(
                "{user: '{{ item.name }}', groups: ['{{ item.group }}'], each: people}",
                "{file: /a, content: '{{ word }}', mode: '0755'}");
        write("data/modules/m.yaml", "m: {people: []}");
        secret("hunter");
        OpenWorkspace before = checked();
        secret("hunter");
        write(
                "data/modules/m.yaml",
                "m: {people: "
                        + IntStream.range(0, 30)
                                .mapToObj(i -> "{name: u" + i + ", group: " + (i == 17 ? "sudo" : "staff") + "}")
                                .toList()
                        + "}");

        assertThat(diff(before))
                .containsPattern("user u0 +groups staff +data/modules/m.yaml:1\n")
                .contains("+ account u17, in the group sudo", "+ user u17  groups sudo")
                .contains("and 28 users like it", "u29");

        resources("{file: /a, content: '{{ word }}'}");
        assertThat(diff(before)).contains("0755 -> not set");
    }

    private OpenWorkspace checked() {
        OpenWorkspace opened = Suil.open(workspace());
        assertThat(opened.check().problems()).isEmpty();
        return opened;
    }

    private String diff(OpenWorkspace before) {
        String text = Report.of(
                        WorkspaceDiff.of(
                                before,
                                Suil.open(workspace()),
                                Run.all(),
                                OsFacts.named("debian/12").orElseThrow()),
                        "edit")
                .withDiffs(Diffs.SHORT)
                .text(100, false);
        assertThat(text.lines()).allMatch(line -> line.length() <= 100);
        return text;
    }

    private void secret(String text) throws IOException {
        write(
                "data/roles/web.yaml",
                "modules: [m]\nm:\n  word: "
                        + WorkspaceSecrets.of(workspace())
                                .withRecipients(List.of(key.recipient()))
                                .encrypt(text.getBytes(StandardCharsets.UTF_8)));
    }

    private String screen(String arguments) {
        SuilCommand.Result result = SuilCommand.in(workspace(), folder)
                .with("COLUMNS", "100")
                .with("SUIL_AGE_KEY", key.identity())
                .run(arguments.split(" "));
        assertThat(result.exit()).as(result.all()).isZero();
        return result.all();
    }
}
