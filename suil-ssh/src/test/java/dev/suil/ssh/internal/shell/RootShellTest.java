package dev.suil.ssh.internal.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag(Tier.CI)
@Tag(Subject.CONNECTIONS)
@Needs(linux = true)
final class RootShellTest {

    private static final Elevation NONE = new Elevation(false, null, null);
    private static final Elevation NO_PASSWORD = new Elevation(true, null, null);

    @TempDir
    Path folder;

    private Path bin;

    @BeforeEach
    void pathOfItsOwn() throws IOException {
        bin = Files.createDirectory(folder.resolve("bin"));
    }

    @ParameterizedTest
    @MethodSource("dev.suil.ssh.internal.shell.ShellConnection#shells")
    void runsTheScriptAndNothingElse(String shell) throws Exception {
        assertThat(echo(new ShellConnection(shell, "/bin/sh", folder), NONE)).isEqualTo("here\n");
    }

    @Test
    void outputOfLoginFilesIsSkipped() throws Exception {
        Path login = executable("login", "echo 'Welcome!'; printf 'no newline'; echo noise >&2; exec /bin/sh \"$@\"");

        assertThat(echo(new ShellConnection("/bin/sh", login.toString(), folder), NONE))
                .isEqualTo("here\n");
    }

    @Test
    void echoedCommandIsNotMistakenForTheShell() throws Exception {
        Path login = executable("login", "printf '%s\\n' \"$*\"; exec /bin/sh \"$@\"");

        assertThat(echo(new ShellConnection("/bin/sh", login.toString(), folder), NONE))
                .isEqualTo("here\n");
    }

    @Test
    void accountWithoutAShellIsReported() throws Exception {
        for (String stream : List.of("1", "2")) {
            Path login =
                    executable("login", "echo 'This account is currently not available.' >&" + stream + "; exit 1");
            for (Elevation elevation : List.of(NONE, NO_PASSWORD)) {
                if (stream.equals("2") && elevation.sudo()) {
                    continue; // on standard error, the message could also have come from sudo
                }
                TransportException failure =
                        refused(new ShellConnection("/bin/sh", login.toString(), folder), elevation);
                assertThat(failure)
                        .hasMessageContaining("login shell of deploy")
                        .hasMessageContaining("not available");
            }
        }
    }

    @Test
    void passwordIsSentWhenSudoPrompts() throws Exception {
        sudoThatAsks("right");

        assertThat(echo(sudoConnection(), new Elevation(true, null, "right"))).isEqualTo("here\n");
    }

    @Test
    void passwordIsNotSentUnlessSudoPrompts() throws Exception {
        fakeSudo("exec \"$@\"");

        assertThat(echo(sudoConnection(), new Elevation(true, null, "right"))).isEqualTo("here\n");
    }

    @Test
    void wrongPasswordFailsAtTheSecondPrompt() throws Exception {
        sudoThatAsks("right");

        TransportException failure = refused(sudoConnection(), new Elevation(true, null, "wrong"));

        assertThat(Kind.of(failure)).isEqualTo(Kind.SUDO);
        assertThat(failure).hasMessage("sudo does not accept the password of deploy");
        assertThat(failure.hint()).contains("SUIL_SUDO_PASSWORD");
    }

    @Test
    void wrongPasswordIsReportedWhenSudoPromptsOnlyOnce() throws Exception {
        fakeSudo("printf '%s' \"$prompt\" >&2; read -r given; echo 'sudo: 1 incorrect password attempt' >&2; exit 1");

        assertThat(refused(sudoConnection(), new Elevation(true, null, "wrong")))
                .hasMessageContaining("does not accept the password of deploy");
    }

    @Test
    void sudoRunsInAKnownLocale() throws Exception {
        fakeSudo("[ \"$LC_ALL\" = C ] && echo 'sudo: a password is required' >&2 || echo 'Passwort nötig' >&2; exit 1");

        assertThat(refused(sudoConnection().with("LC_ALL", "de_DE.UTF-8"), NO_PASSWORD))
                .hasMessageContaining("asks deploy for a password");
    }

    @Test
    void sudoRsThatNeedsAPasswordGetsTheHintForIt() throws Exception {
        fakeSudo("echo 'sudo-rs: interactive authentication is required' >&2; exit 1");

        assertThat(refused(sudoConnection(), NO_PASSWORD).hint()).contains("SUIL_SUDO_PASSWORD");
    }

    @Test
    void sudoGetsATerminalIfItRequiresOne() throws Exception {
        sudoThatAsks("right");
        Path asks = Files.move(bin.resolve("sudo"), bin.resolve("asks"));
        executable("sudo", """
                (: </dev/tty) 2>/dev/null || { echo 'sudo: sorry, you must have a tty to run sudo' >&2; exit 1; }
                exec %s "$@"
                """.formatted(asks));

        assertThat(echo(sudoConnection(), new Elevation(true, null, "right"))).isEqualTo("here\n");
        assertThat(refused(sudoConnection(), new Elevation(true, null, "wrong")))
                .hasMessage("sudo does not accept the password of deploy");
    }

    @Test
    @Needs(programs = "/usr/bin/script")
    void doasReceivesThePasswordThroughATerminal() throws Exception {
        Path script = Path.of("/usr/bin/script");
        executable("doas", """
                [ "$1" != -n ] || { echo 'doas: Authentication required' >&2; exit 1; }
                printf '\\rdoas (deploy@node) password: ' >/dev/tty
                IFS= read -r given </dev/tty
                [ "$given" = right ] || { echo 'doas: Authentication failed' >/dev/tty; exit 1; }
                shift
                PATH=/usr/bin:/bin exec "$@"
                """);
        assertThat(refused(withoutSudo(), new Elevation(true, null, "right"))).hasMessageContaining("'script' is");

        executable("script", "exec " + script + " \"$@\"");
        assertThat(echo(withoutSudo(), new Elevation(true, null, "right"))).isEqualTo("here\n");
        assertThat(refused(withoutSudo(), new Elevation(true, null, "wrong")))
                .hasMessage("doas does not accept the password of deploy");
    }

    @Test
    void missingPasswordErrorExplainsWhereToSetIt() throws Exception {
        sudoThatAsks("right");

        TransportException failure = refused(sudoConnection(), NO_PASSWORD);

        assertThat(Kind.of(failure)).isEqualTo(Kind.SUDO);
        assertThat(failure).hasMessageContaining("asks deploy for a password");
        assertThat(failure.hint()).contains("SUIL_SUDO_PASSWORD").contains("deployment.sudo_password");
    }

    @Test
    void aNodeWithoutSudoIsReported() {
        assertThat(refused(withoutSudo(), NO_PASSWORD)).hasMessageContaining("neither sudo nor doas");
    }

    @Test
    void doasIsUsedIfSudoIsMissing() throws Exception {
        executable("doas", "export PATH=/usr/bin:/bin; [ \"$1 $2 $3 $4\" = '-n -u app --' ] && shift 4 && exec \"$@\"");

        assertThat(echo(withoutSudo(), new Elevation(true, "app", null))).isEqualTo("here\n");
    }

    @Test
    void doasPromptOrRefusalIsReported() throws Exception {
        executable("doas", "echo 'doas: Authentication required' >&2; exit 1");
        assertThat(refused(withoutSudo(), NO_PASSWORD)).hasMessageContaining("doas asks deploy for a password");

        executable("doas", "echo 'doas: Operation not permitted' >&2; exit 1");
        assertThat(refused(withoutSudo(), NO_PASSWORD)).hasMessageContaining("doas refuses deploy");
    }

    @Test
    void shellThatNeverStartsTimesOut() throws Exception {
        fakeSudo("exec cat");

        TransportException failure = catchThrowableOfType(
                TransportException.class,
                () -> RootShell.open(sudoConnection(), NO_PASSWORD, RootShell.Input.WHOLE, Duration.ofMillis(300)));

        assertThat(failure).hasMessageContaining("did not finish");
    }

    private static String echo(ShellConnection connection, Elevation elevation) throws Exception {
        try (RootShell shell = RootShell.open(connection, elevation, RootShell.Input.WHOLE)) {
            shell.send("echo here\n");
            shell.endInput();
            return new String(shell.out().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static TransportException refused(ShellConnection connection, Elevation elevation) {
        return catchThrowableOfType(
                TransportException.class,
                () -> RootShell.open(connection, elevation, RootShell.Input.WHOLE)
                        .close());
    }

    private ShellConnection withoutSudo() {
        return new ShellConnection("/bin/sh", "/bin/sh", folder).with("PATH", bin.toString());
    }

    private ShellConnection sudoConnection() {
        return new ShellConnection("/bin/sh", "/bin/sh", folder).with("PATH", bin + ":" + System.getenv("PATH"));
    }

    private void sudoThatAsks(String password) throws IOException {
        fakeSudo("""
                [ -n "$prompt" ] || { echo 'sudo: a password is required' >&2; exit 1; }
                echo 'We trust you have received the usual lecture.' >&2
                for try in 1 2 3; do
                  printf '%%s' "$prompt" >&2
                  IFS= read -r given || exit 1
                  [ "$given" != %s ] || exec "$@"
                  echo 'Sorry, try again.' >&2
                done
                exit 1
                """.formatted(password));
    }

    private void fakeSudo(String then) throws IOException {
        executable("sudo", """
                prompt=
                while [ "$1" != -- ]; do
                  [ "$1" != -p ] || prompt=$2
                  shift
                done
                shift
                """ + then);
    }

    private Path executable(String name, String script) throws IOException {
        Path file = Files.writeString(bin.resolve(name), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }
}
