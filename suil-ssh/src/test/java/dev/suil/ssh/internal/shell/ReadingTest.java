package dev.suil.ssh.internal.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.host.Answer;
import dev.suil.internal.host.Machine;
import dev.suil.internal.host.Section;
import dev.suil.internal.host.Sections;
import dev.suil.ssh.TransportException;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tier.VERIFY)
@Needs(linux = true)
final class ReadingTest {

    private static final Elevation NONE = new Elevation(false, null, null);
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    @ParameterizedTest
    @MethodSource("dev.suil.ssh.internal.shell.ShellConnection#shells")
    void everySectionHasItsOwnResult(String shell) throws Exception {
        List<Answer> answers = read(shell, "echo a; exit 3", "printf b", "if then", "cat; echo c", ":");

        assertThat(answers).extracting(ReadingTest::text).containsExactly("a\n", "b", "", "c\n", "");
        assertThat(answers.get(0).status()).isEqualTo(3);
        assertThat(answers.get(2).status()).isNotZero();
        assertThat(answers.get(4).status()).isZero();
    }

    @ParameterizedTest
    @MethodSource("dev.suil.ssh.internal.shell.ShellConnection#shells")
    void sharedShellGivesTheSameResultsAndShowsNothingToOtherSections(String shell) throws Exception {
        List<Section> sections = List.of(
                Section.sharing("a", "left=over; echo a"),
                new Section("b", "echo \"b$left\""),
                Section.sharing("c", "left=over; cat; printf c$#; false"),
                Section.sharing("d", "echo d"),
                new Section("e", "echo \"e$left\"").startingAtOnce());

        assertThat(Reading.read(connection(shell), NONE, sections, LIMIT))
                .extracting(answer -> text(answer) + answer.status())
                .containsExactly("a\n0", "b\n0", "c01", "d\n0", "e\n0");
    }

    @ParameterizedTest
    @MethodSource("dev.suil.ssh.internal.shell.ShellConnection#shells")
    void outputIsKeptByteForByte(String shell) throws Exception {
        byte[] bytes = new byte[300_000];
        new Random(7).nextBytes(bytes);
        Arrays.fill(bytes, 1_000, 90_000, (byte) 'x');
        Arrays.fill(bytes, 200_000, 200_100, (byte) '\n');
        Path file = Files.write(folder.resolve("bytes"), bytes);

        assertThat(read(shell, "cat '" + file + "'").get(0).output().toArray()).isEqualTo(bytes);
    }

    @ParameterizedTest
    @MethodSource("dev.suil.ssh.internal.shell.ShellConnection#shells")
    void handlesQuotesAndManySections(String shell) throws Exception {
        String many = "printf '%s' 'it'\\''s \"$0\" `x`'\n".repeat(20_000);

        assertThat(read(shell, many, "echo end"))
                .extracting(answer -> answer.output().size())
                .containsExactly("it's \"$0\" `x`".length() * 20_000, 4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "yes",
                "yes | tr -d '\\n'",
                "printf '%s ' $m; yes | tr -d '\\n'",
                "printf '%s end x\\n' $m",
                "printf '%s end 99999999999\\n' $m",
                "printf '%s nonsense\\n' $m"
            })
    void endlessOrForgedResponseFailsWithTheSectionName(String script) {
        assertThatThrownBy(() -> read("/bin/sh", script))
                .isInstanceOf(TransportException.class)
                .hasMessageMatching("the host answered with .* while reading x");
    }

    @Test
    void totalOutputIsLimitedToSixteenMebibytes() {
        String large = "yes | head -c 9000000";

        assertThatThrownBy(() -> read("/bin/sh", large, large))
                .hasMessage("the host answered with more than 16 MiB while reading x");
    }

    @Test
    void hangingSectionIsReportedByName() {
        assertThatThrownBy(() -> Reading.read(
                        connection("/bin/sh"),
                        NONE,
                        List.of(new Section("the mounts", "sleep 100")),
                        Duration.ofMillis(300)))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("the mounts");
    }

    @Test
    void incompleteScriptIsNotRun() throws Exception {
        String script = Sections.script("m", List.of(new Section("a", "touch " + folder.resolve("ran"))));

        try (RootShell shell = RootShell.open(connection("/bin/sh"), NONE, RootShell.Input.WHOLE)) {
            shell.send(script.substring(0, script.length() - 2));
            shell.endInput();
            shell.out().readAllBytes();
        }

        assertThat(folder.resolve("ran")).doesNotExist();
    }

    @ParameterizedTest
    @MethodSource("dev.suil.ssh.internal.shell.ShellConnection#shells")
    void machineReportsItsOsAndIdentity(String shell) throws Exception {
        List<Answer> answers =
                read(shell, Machine.sections().stream().map(Section::script).toArray(String[]::new));

        assertThat(text(answers.get(0))).contains("SUIL_ARCH=");
        assertThat(text(answers.get(1)))
                .contains("hostname=")
                .contains("kernel=")
                .contains("cpus=");
        assertThat(answers.get(1).status()).isZero();
        assertThat(answers.get(2).status()).isZero();
    }

    @ParameterizedTest
    @MethodSource("dev.suil.ssh.internal.shell.ShellConnection#shells")
    void rebootIsNotPendingAfterANewBoot(String shell) throws Exception {
        Files.writeString(folder.resolve("owed"), "kernel/reboot\nnginx/reload nginx\n");
        assertThat(text(read(shell, Machine.pendingHandlers().script()).get(0))).isEqualTo("nginx/reload nginx\n");

        Files.createFile(folder.resolve("reboot"));
        assertThat(text(read(shell, Machine.pendingHandlers().script()).get(0)))
                .isEqualTo("kernel/reboot\nnginx/reload nginx\n");
    }

    private List<Answer> read(String shell, String... scripts) throws TransportException {
        return Reading.read(
                connection(shell),
                NONE,
                Arrays.stream(scripts).map(script -> new Section("x", script)).toList(),
                LIMIT);
    }

    private ShellConnection connection(String shell) {
        return new ShellConnection(shell, "/bin/sh", folder);
    }

    private static String text(Answer answer) {
        return new String(answer.output().toArray(), StandardCharsets.UTF_8);
    }
}
