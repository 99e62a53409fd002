package dev.suil.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Builds a jar as the author of a module would, from sources that use only the public API. */
public final class ForeignJar {

    private ForeignJar() {}

    /**
     * @param sources by the simple name of their class
     * @param services pairs of an interface and the classes that implement it
     */
    public static void write(Path jar, Path scratch, Map<String, String> sources, List<List<String>> services)
            throws IOException {
        Path classes = Files.createTempDirectory(scratch, "classes");
        Path folder = Files.createTempDirectory(scratch, "sources");
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path")));
        for (Map.Entry<String, String> source : sources.entrySet()) {
            assertThat(source.getValue()).doesNotContain(".internal");
            arguments.add(Files.writeString(folder.resolve(source.getKey() + ".java"), source.getValue())
                    .toString());
        }
        ByteArrayOutputStream words = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, words, words, arguments.toArray(String[]::new));
        assertThat(status).as(words.toString(StandardCharsets.UTF_8)).isZero();
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                out.putNextEntry(new JarEntry(classes.relativize(file).toString()));
                out.write(Files.readAllBytes(file));
            }
            for (List<String> service : services) {
                out.putNextEntry(new JarEntry("META-INF/services/" + service.get(0)));
                out.write(service.get(1).getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
