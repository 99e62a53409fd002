package dev.suil.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/** Makes each {@code @TempDir}. Many stand for a host, and below a closed folder each file would be private. */
public final class ReachableFolders implements TempDirFactory {

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
        return Files.setPosixFilePermissions(
                Files.createTempDirectory("junit-"), PosixFilePermissions.fromString("rwx--x--x"));
    }
}
