package dev.suil.internal.module.compile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClassPathTest {

    @Test
    void stampFollowsWhatALoaderAddsAlsoThroughALink(@TempDir Path folder) throws IOException {
        Path jar = Files.writeString(folder.resolve("types-1.jar"), "one");
        Path link = Files.createSymbolicLink(folder.resolve("types.jar"), jar);
        try (URLClassLoader loader = new URLClassLoader(new URL[] {link.toUri().toURL()})) {
            String before = ClassPath.of(loader).stamp();
            assertThat(ClassPath.of(loader).stamp()).isEqualTo(before).contains("ClassPathTest.class");

            Files.writeString(jar, "another");

            assertThat(ClassPath.of(loader).stamp()).isNotEqualTo(before);
        }
    }
}
