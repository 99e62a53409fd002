package dev.suil.internal.support.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

class MessagesTest {

    private static final List<String> FILES = List.of(
            "suil-core/src/main/resources/dev/suil/messages.properties",
            "suil-ssh/src/main/resources/dev/suil/ssh/messages.properties",
            "suil-cli/src/main/resources/dev/suil/cli/messages.properties");

    @Test
    void valuesReplacePlaceholdersAndOtherBracesArePreserved() {
        assertThat(Messages.text("LayerPattern.unknownPlaceholder", "x")).isEqualTo("unknown placeholder {x}");
        assertThatThrownBy(() -> Messages.text("none")).hasMessage("no message has the key none");
    }

    @Test
    void everyMessageCanBeReadFromItsLineAlone() throws IOException {
        for (String file : FILES) {
            Properties whole = new Properties();
            Properties byLine = new Properties();
            String text = Files.readString(Path.of("..", file));
            whole.load(new StringReader(text));
            for (String line :
                    text.lines().filter(line -> line.matches("[\\w.]+ = .*")).toList()) {
                byLine.load(new StringReader(line));
            }

            assertThat(text).endsWith("\n");
            assertThat(byLine).isEqualTo(whole);
            if (file.startsWith("suil-core")) {
                whole.forEach(
                        (key, value) -> assertThat(Messages.text((String) key)).isEqualTo(value));
            }
        }
    }

    /** Each key is defined once, is used, and gets one value for each placeholder. */
    @Test
    void codeAndFilesHaveTheSameMessages() throws IOException {
        Map<String, Integer> written = new TreeMap<>();
        for (String file : FILES) {
            Properties texts = new Properties();
            try (Reader reader = Files.newBufferedReader(Path.of("..", file))) {
                texts.load(reader);
            }
            for (String key : texts.stringPropertyNames()) {
                int values = 0;
                while (texts.getProperty(key).contains("{" + values + "}")) {
                    values++;
                }
                assertThat(written.put(key, values))
                        .as("%s is in two files", key)
                        .isNull();
            }
        }
        Map<String, Integer> used = used();
        assertThat(onlyIn(used, written)).as("used, but not defined").isEmpty();
        assertThat(onlyIn(written, used)).as("defined, but not used").isEmpty();
    }

    private static Map<String, Integer> onlyIn(Map<String, Integer> one, Map<String, Integer> other) {
        Map<String, Integer> rest = new TreeMap<>(one);
        other.forEach(rest::remove);
        return rest;
    }

    @Test
    void messageKeysAreUnique() throws IOException {
        Set<String> seen = new HashSet<>();
        for (String file : FILES) {
            assertThat(Files.readAllLines(Path.of("..", file)).stream()
                            .filter(line -> line.matches("[\\w.]+ = .*"))
                            .map(line -> line.split(" = ", 2)[0])
                            .filter(key -> !seen.add(key)))
                    .isEmpty();
        }
    }

    /** The message keys used in the code, each with its number of arguments. */
    private static Map<String, Integer> used() throws IOException {
        Map<String, Integer> used = new TreeMap<>();
        scan(new TreeScanner<>() {
            @Override
            public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
                if (call.getMethodSelect().toString().matches("Messages.text|Message.of")
                        && call.getArguments().get(0) instanceof LiteralTree key) {
                    // -1 if two calls differ
                    used.merge(
                            key.getValue().toString(), call.getArguments().size() - 1, (a, b) -> a.equals(b) ? a : -1);
                }
                return super.visitMethodInvocation(call, unused);
            }
        });
        return used;
    }

    private static void scan(TreeScanner<Void, Void> scanner) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<Path> sources = Stream.of("core", "ssh", "cli")
                .flatMap(name -> sources(Path.of("../suil-" + name + "/src/main/java")))
                .toList();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
            JavacTask task = (JavacTask)
                    compiler.getTask(null, manager, null, null, null, manager.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree unit : task.parse()) {
                scanner.scan(unit, null);
            }
        }
    }

    private static Stream<Path> sources(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList().stream();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
