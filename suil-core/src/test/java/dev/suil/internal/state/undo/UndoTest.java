package dev.suil.internal.state.undo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Footprint;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saves and restores footprints in a real shell. */
@Tag(Tier.VERIFY)
@Needs(linux = true)
class UndoTest {

    private static final String LOGGING = """
            save() { echo "save $2" >>"$1"; }
            restore() { echo "restore $2" >>"$1"; }
            """;

    @TempDir
    Path folder;

    private Path script;
    private int operations;

    @BeforeEach
    void protect() throws Exception {
        script = Files.createDirectory(folder.resolve("undo.abcdef")).resolve("undo.sh");
        Files.writeString(script, Undo.script());
        Path systemctl = Files.writeString(folder.resolve("systemctl"), "#!/bin/sh\n");
        assertThat(systemctl.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void pathsWithAnyNameAreRestored() throws Exception {
        Path old = Files.writeString(folder.resolve("it's\n$nl `x`"), "old");
        Path fresh = folder.resolve("fresh");
        save(Claim.partOf(old.toString()), Claim.path(fresh.toString()));
        Files.writeString(old, "new");
        Files.writeString(fresh, "new");
        assertThat(run("ended", "")).isEmpty();

        assertThat(run("now", "")).isEmpty();
        assertThat(old).hasContent("old");
        assertThat(fresh).doesNotExist();
    }

    @Test
    void scriptsSaveOnceAndRestoreInReverseOrderWithLateOnesLast() throws Exception {
        Path log = folder.resolve("the log");
        Claim first = Claim.of("x", "a").saved(Backup.script(LOGGING, log.toString(), "a"));
        save(first);
        save(first, Claim.of("x", "b").saved(Backup.script(LOGGING, log.toString(), "b")));
        save(Claim.of("x", "c")
                .saved(Backup.script(LOGGING, log.toString(), "c").afterServices()));

        assertThat(run("now", "")).isEmpty();
        assertThat(Files.readAllLines(log))
                .containsExactly("save a", "save b", "save c", "restore b", "restore a", "restore c");
    }

    @Test
    void whatCannotBeSavedOrRestoredIsListed() throws Exception {
        save(
                Claim.of("database", "shop"),
                Claim.of("x", "unsaved").saved(Backup.script("save() { false; :; }; restore() { :; }")),
                Claim.of("x", "broken").saved(Backup.script("save() {")),
                Claim.of("x", "unrestored").saved(Backup.script("save() { :; }")),
                Claim.of("x", "y").saved(Backup.script("save() { :; }; restore() { left 'a part'; }")));

        assertThat(run("now", "").lines())
                .containsExactly("database shop", "x unsaved", "x broken", "x unrestored", "a part");
    }

    @Test
    void confirmedApplyOnlyForgets() throws Exception {
        Path log = folder.resolve("log");
        save(Claim.of("x", "a").saved(Backup.script(LOGGING + "forget() { echo forget >>\"$1\"; }", log + "", "a")));

        assertThat(run("forget", "")).isEmpty();
        assertThat(Files.readAllLines(log)).containsExactly("save a", "forget");
        assertThat(script).doesNotExist();
    }

    private void save(Claim... claims) throws Exception {
        Set<String> calls = Undo.saving(Footprint.of(claims));
        assertThat(calls).noneMatch(call -> call.contains("\n"));
        operations++;
        assertThat(run("save", String.join("\n", calls))).isEmpty();
    }

    private String run(String action, String input) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", script.toString(), action, "" + operations, "0");
        builder.environment().put("SUIL_NODE_STATE", folder.toString());
        builder.environment().put("PATH", folder.toString());
        Process shell = builder.redirectErrorStream(true).start();
        try (OutputStream in = shell.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        return new String(shell.getInputStream().readAllBytes(), UTF_8);
    }
}
