package dev.suil.internal.support.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RequiredLibraryTest {

    @ParameterizedTest
    @CsvSource({
        "MINA, sshd-osgi-2.16.0.jar, org/apache/sshd/client/SshClient, true",
        "MINA, sshd-core-3.0.0.jar, org/apache/sshd/client/SshClient, false",
        "MINA, portal-1.0.jar, org/apache/sshd/client/SshClient, false",
        "JACKSON, jackson-core-2.9.10.jar, com/fasterxml/jackson/core/JsonFactory, true",
        "JACKSON, jackson-core-2.15.0.jar, com/fasterxml/jackson/core/JsonFactory, false"
    })
    void onlyAnOlderJarIsNamed(RequiredLibrary library, String name, String type, boolean old, @TempDir Path folder)
            throws IOException {
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(folder.resolve(name)))) {
            jar.putNextEntry(new ZipEntry(type + ".class"));
        }
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.resolve(name).toUri().toURL()}, null)) {
            assertThat(library.conflict(loader).stream())
                    .hasSize(old ? 1 : 0)
                    .allSatisfy(error -> assertThat(error).hasMessageContaining(name));
        }
    }
}
