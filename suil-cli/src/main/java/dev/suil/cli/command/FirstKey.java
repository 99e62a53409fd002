package dev.suil.cli.command;

import dev.suil.WorkspaceSecrets;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/** The age key that an import makes for a workspace that has none. */
record FirstKey(Invocation invocation, WorkspaceSecrets.Key key) {

    private static final String FILE = "key.txt";

    static FirstKey generate(Invocation invocation) {
        return new FirstKey(invocation, WorkspaceSecrets.keygen());
    }

    /** Whether there is no sign of an age key, and Git will ignore a new one. */
    static boolean isNeeded(Invocation invocation) throws IOException {
        Path folder = invocation.workspace();
        Path ignore = folder.resolve(".gitignore");
        WorkspaceSecrets secrets = AgeSettings.secrets(invocation);
        return secrets.recipients().isEmpty()
                && invocation.settings().ageKeys().isEmpty()
                && !Files.exists(folder.resolve(FILE))
                && (Stream.of("data/common.yaml", "data/common.yml")
                                .map(folder::resolve)
                                .noneMatch(Files::exists)
                        || Files.exists(ignore)
                                && TextFiles.read(ignore).lines().anyMatch(("/" + FILE)::equals)
                                && secrets.list().paths().isEmpty());
    }

    /** Writes it to the workspace, and returns the names of the files. */
    List<String> save() throws IOException {
        Path folder = invocation.workspace();
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(
                    folder.resolve(FILE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        List<String> files = List.of(
                append(FILE, key.identity()),
                append(WorkspaceSecrets.RECIPIENTS_FILE, key.recipient()),
                append(".env", "SUIL_AGE_KEY_FILE=" + FILE));
        invocation.err().println(Messages.text("FirstKey.created", FILE));
        return files;
    }

    private String append(String name, String line) throws IOException {
        Path file = invocation.workspace().resolve(name);
        String gap = Files.exists(file) && Files.size(file) > 0 ? "\n" : "";
        Files.writeString(file, gap + line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return name;
    }
}
