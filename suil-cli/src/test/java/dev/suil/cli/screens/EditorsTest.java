package dev.suil.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests {@code suil edit} with real editors. Their configuration keeps as many copies as possible. */
@Tag(Tier.CI)
@Tag(Subject.SECURITY)
final class EditorsTest {

    private static final String WORD = "swordfish";

    private static final String VIM = """
            set nocompatible backup writebackup backupdir=~/kept directory=~/kept undofile undodir=~/kept
            set updatecount=1 patchmode=.orig history=1000 hlsearch
            """;

    @TempDir
    private Path scratch;

    /** An editor, with the keystrokes to search for, copy and change a secret, and those to save and quit. */
    private enum Editor {
        VIM(
                "vim",
                ".vimrc",
                EditorsTest.VIM + "set viminfo='100,<1000,s100\n",
                List.of("/" + WORD, "Enter", "yy", ":s/" + WORD + "/changed " + WORD + "/", "Enter"),
                List.of(":wq", "Enter")),
        NEOVIM(
                "nvim",
                ".config/nvim/init.vim",
                EditorsTest.VIM + "set shada='100,<1000,s100\n",
                List.of("/" + WORD, "Enter", "yy", ":s/" + WORD + "/changed " + WORD + "/", "Enter"),
                List.of(":wq", "Enter")),
        EMACS(
                "emacs",
                ".emacs.d/init.el",
                """
                (setq make-backup-files t backup-by-copying t backup-directory-alist '(("." . "~/kept"))
                      backup-enable-predicate (lambda (name) t)
                      auto-save-file-name-transforms '((".*" "~/kept/" t))
                      savehist-additional-variables '(kill-ring search-ring)
                      desktop-save t desktop-path '("~/kept") desktop-dirname "~/kept/"
                      desktop-globals-to-save '(kill-ring) inhibit-startup-screen t
                      suggest-key-bindings nil native-comp-deferred-compilation nil)
                (savehist-mode 1)
                (desktop-save-mode 1)
                """,
                List.of("C-s", WORD, "Enter", "C-a", "C-k", "C-y", "M-x", "do-auto-save", "Enter", "changed"),
                List.of("C-a", "C-k", "C-x", "C-s", "C-x", "C-c")),
        NANO(
                "nano",
                ".config/nano/nanorc",
                "set backup\nset backupdir \"~/kept\"\nset historylog\nset positionlog\nset locking\n",
                List.of("C-w", WORD, "Enter", "C-k", "# changed", "Enter"),
                List.of("C-o", "Enter", "C-x"));

        private final String program;
        private final String file;
        private final String configuration;
        private final List<String> change;
        private final List<String> leave;

        Editor(String program, String file, String configuration, List<String> change, List<String> leave) {
            this.program = program;
            this.file = file;
            this.configuration = configuration;
            this.change = change;
            this.leave = leave;
        }
    }

    @ParameterizedTest
    @EnumSource
    @Needs(programs = {"tmux", "emacs", "nano", "nvim", "vim"})
    void noEditorKeepsPlainText(Editor editor) throws IOException {
        Age.NewKey key = Age.newKey();
        Path site = scratch.resolve("site");
        Path file = write(
                "site/data/nodes/a.yaml",
                "role: web\npassword: "
                        + SecretSyntax.BRACKETS.write(
                                Age.encrypt(WORD.getBytes(StandardCharsets.UTF_8), Recipients.parse(key.recipient())))
                        + "\nlast: 1\n");
        String before = Files.readString(file);
        write("site/data/common.yaml", "");
        // nano reads root's home folder from the user database, not from HOME
        Path home = scratch.resolve("home");
        write("home/" + editor.file, editor.configuration.replace("~", home.toString()));
        write("home/kept/here", "");
        write("home/.local/share/here", "");
        Path run = Files.createDirectories(scratch.resolve("run"));

        Map<String, String> settings = Map.of(
                "HOME", home.toString(),
                "XDG_CONFIG_HOME", home.resolve(".config").toString(),
                "XDG_DATA_HOME", home.resolve(".local/share").toString(),
                "XDG_RUNTIME_DIR", run.toString(),
                "EDITOR", editor.program,
                "SUIL_AGE_KEY", key.identity(),
                "SUIL_AGE_RECIPIENT", key.recipient());
        try (Screen screen = Screen.start(scratch, 120, 30, "screen", settings, site, "edit", "data/nodes/a.yaml")) {
            screen.showing("last: 1").send(editor.change.toArray(String[]::new)).showing("changed");
            assertThat(filesWithTheSecret()).allMatch(found -> found.startsWith(run));
            screen.send(editor.leave.toArray(String[]::new)).showing("(exit 0)");
        }

        assertThat(Files.readString(file)).as("the editor's change is saved").isNotEqualTo(before);
        assertThat(filesWithTheSecret()).isEmpty();
        assertThat(run).isEmptyDirectory();
    }

    private Path write(String name, String text) throws IOException {
        Path file = scratch.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private List<Path> filesWithTheSecret() throws IOException {
        try (Stream<Path> files = Files.walk(scratch)) {
            return files.filter(Files::isRegularFile)
                    .filter(EditorsTest::hasTheSecret)
                    .toList();
        }
    }

    private static boolean hasTheSecret(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(WORD);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
