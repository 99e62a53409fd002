package dev.suil.internal.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

class MessagesTest {

    static final List<String> FILES = List.of(
            "suil-core/src/main/resources/dev/suil/messages.properties",
            "suil-ssh/src/main/resources/dev/suil/ssh/messages.properties",
            "suil-cli/src/main/resources/dev/suil/cli/messages.properties");

    private static final String COMMON =
            "(?i:the|an?|is|are|was|be|has|no|not|nothing|cannot|must|would|of|to|and|or|it)";

    /** A common English word next to another word. */
    private static final Pattern PROSE =
            Pattern.compile("(?<![\\w-])" + COMMON + " [a-z]{2}|[a-z]{2} " + COMMON + "(?![\\w-])");

    private static final Pattern SCRIPT = Pattern.compile("\\$|>&2|; then |IDENTIFIED |SELECT |\n(?s:.*)\n.*\n");

    /** Matches programming errors and searches in other programs' output. */
    private static final Pattern NOT_FOR_USERS = Pattern.compile(
            "(?s)(Illegal|Unsupported|Unchecked)\\w+Exception|AssertionError|.*\\.(requireNonNull|compile|contains|matches|startsWith)");

    /** Prefixes of strings that only look like messages. */
    private static final List<String> ALLOWED = List.of(
            // constants for @Description
            "A command that must succeed",
            "The URL. The node",
            "The longest time to wait",
            // the syntax of other programs, and of templates
            "\\ No newline",
            "link best version is",
            "points to",
            "while scanning an alias",
            "\",\" and type PUNCTUATION",
            "\"if\" and type NAME",
            "is list",
            "is not defined",
            "is null",
            "not in",
            // names and data
            "condition of ?",
            "depth of includes",
            "mapping of",
            "in it",
            "of the node",
            "no user",
            "pattern of",
            "This host is");

    @Test
    void valuesReplacePlaceholdersAndOtherBracesArePreserved() {
        assertThat(Messages.text("LayerPattern.unknownPlaceholder", "x")).isEqualTo("unknown placeholder {x}");
        assertThatThrownBy(() -> Messages.text("none")).hasMessage("no message has the key none");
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
        assertThat(used().entrySet()).containsExactlyInAnyOrderElementsOf(written.entrySet());
    }

    @Test
    void messageKeysAndTextsAreUnique() throws IOException {
        List<String[]> entries = new ArrayList<>();
        for (String file : FILES) {
            Files.readAllLines(Path.of("..", file)).stream()
                    .filter(line -> line.matches("[\\w.]+ = .*"))
                    .forEach(line -> entries.add(line.split(" = ", 2)));
        }
        assertThat(entries.stream().map(entry -> entry[0]).filter(repeated())).isEmpty();
        assertThat(entries.stream().map(entry -> entry[1]).filter(repeated())).isEmpty();
    }

    private static Predicate<String> repeated() {
        Set<String> seen = new HashSet<>();
        return text -> !seen.add(text);
    }

    @Test
    void codeHasNoProse() throws IOException {
        Set<String> found = new TreeSet<>();
        scan(new TreeScanner<>() {
            @Override
            public Void scan(Tree tree, Void unused) {
                String user = tree instanceof NewClassTree created
                        ? created.getIdentifier().toString()
                        : tree instanceof MethodInvocationTree call
                                ? call.getMethodSelect().toString()
                                : "";
                if (tree instanceof LiteralTree literal
                        && literal.getValue() instanceof String text
                        && PROSE.matcher(text).find()
                        && !SCRIPT.matcher(text).find()) {
                    found.add(text.strip());
                }
                boolean skipped = tree instanceof AnnotationTree
                        || NOT_FOR_USERS.matcher(user).matches();
                return skipped ? unused : super.scan(tree, unused);
            }
        });
        found.removeIf(text -> ALLOWED.stream().anyMatch(text::startsWith));
        assertThat(found).as("texts that belong in messages.properties").isEmpty();
    }

    /** The message keys used in the code, each with its number of arguments. */
    private static Map<String, Integer> used() throws IOException {
        Map<String, Integer> used = new TreeMap<>();
        scan(new TreeScanner<>() {
            @Override
            public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
                if (call.getMethodSelect().toString().equals("Messages.text")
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
