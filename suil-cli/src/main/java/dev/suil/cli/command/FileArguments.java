package dev.suil.cli.command;

import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads files named on the command line. */
final class FileArguments {

    private FileArguments() {}

    /** The path for an argument. A relative path is resolved against {@link Invocation#directory}. */
    static Path path(Invocation invocation, String name) {
        try {
            return invocation.directory().resolve(name).normalize();
        } catch (InvalidPathException e) {
            throw CommandException.usage(Messages.text("FileArguments.invalidPath", name), null);
        }
    }

    /** The error for a file that cannot be read. */
    static CommandException unreadable(String name, IOException e) {
        return CommandException.usage(Messages.text("DatabaseEntries.cannotRead", name, reason(e)), null);
    }

    /** The reason for an error, for messages. */
    static String reason(IOException e) {
        if (e instanceof NoSuchFileException) {
            return Messages.text("FileArguments.noSuchFile");
        } else if (e instanceof java.nio.file.AccessDeniedException) {
            return Messages.text("WorkspaceFiles.permissionDenied");
        }
        return e instanceof FileSystemException system && system.getReason() != null
                ? system.getReason()
                : String.valueOf(e.getMessage());
    }

    /** The error for a workspace file that cannot be written. */
    static CommandException unwritten(IOException e) {
        return new CommandException(ExitCode.FAILED, Messages.text("FileArguments.nothingWritten", reason(e)), null);
    }
}
