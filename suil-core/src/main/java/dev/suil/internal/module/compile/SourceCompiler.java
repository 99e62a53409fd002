package dev.suil.internal.module.compile;

import dev.suil.data.Origin;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the Java sources of a module. Annotation processors do not run: compiling must not execute code.
 *
 *
 * @param shown the folder as shown in messages
 * @param sources the content of the files, by their path in the folder
 */
public record SourceCompiler(String shown, Map<String, byte[]> sources) {

    /** The Java version of the sources. */
    public static final String RELEASE = "17";

    /** A source as the workspace has read it. The file on the disk may be another one by now. */
    private static final class Source extends SimpleJavaFileObject {

        private final String path;
        private final byte[] content;

        Source(String path, byte[] content) {
            // The compiler writes the last part into the class, and stack traces show it.
            super(
                    URI.create("module:/"
                            + URLEncoder.encode(path, StandardCharsets.UTF_8)
                                    .replace("%2F", "/")
                                    .replace("+", "%20")),
                    Kind.SOURCE);
            this.path = path;
            this.content = content;
        }

        @Override
        public boolean isNameCompatible(String simpleName, Kind kind) {
            return ("/" + path).endsWith("/" + simpleName + kind.extension);
        }

        @Override
        public String getName() {
            return path;
        }

        @Override
        public String getCharContent(boolean ignoreErrors) throws IOException {
            return TextFiles.decode(content);
        }
    }

    /** Compiles into {@code target}, an empty folder. Returns whether that succeeded; errors become problems. */
    public boolean compile(Path target, ClassPath classPath, Problems problems) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            problems.add(withoutCompiler());
            return false;
        }
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        try (StandardJavaFileManager files =
                compiler.getStandardFileManager(diagnostics, Locale.ENGLISH, StandardCharsets.UTF_8)) {
            List<String> options = List.of(
                    "--release",
                    RELEASE,
                    "-proc:none",
                    "-parameters",
                    "-g",
                    "-Xlint:none",
                    "-implicit:none",
                    "-classpath",
                    classPath.argument(),
                    // otherwise the compiler would also compile sources on the class path
                    "-sourcepath",
                    target.toString(),
                    "-d",
                    target.toString());
            List<Source> units = sources.entrySet().stream()
                    .map(source -> new Source(source.getKey(), source.getValue()))
                    .toList();
            boolean well = compiler.getTask(
                            null, new NestedJars(files, classPath.loader()), diagnostics, options, null, units)
                    .call();
            if (!well) {
                report(diagnostics.getDiagnostics(), problems);
            }
            return well;
        }
    }

    private Problem withoutCompiler() {
        return Problem.of(
                        ProblemCode.MODULE_CODE,
                        Origin.file(shown + "/" + sources.keySet().iterator().next()),
                        Messages.text("SourceCompiler.javaSourcesNeedJdk"))
                .withHint(Messages.text("SourceCompiler.jdkHint"));
    }

    private void report(List<Diagnostic<? extends JavaFileObject>> diagnostics, Problems problems) throws IOException {
        int before = problems.list().size();
        for (Diagnostic<? extends JavaFileObject> diagnostic : diagnostics) {
            if (diagnostic.getKind() == Diagnostic.Kind.ERROR) {
                String message = message(diagnostic);
                problems.add(Problem.of(ProblemCode.MODULE_CODE, place(diagnostic), message)
                        .withHint(
                                message.contains("java.lang.Module ")
                                        ? Messages.text("SourceCompiler.importHint")
                                        : null));
            }
        }
        if (problems.list().size() == before) {
            problems.add(
                    Problem.of(ProblemCode.MODULE_CODE, Origin.file(shown), Messages.text("SourceCompiler.failed")));
        }
    }

    /** The compiler's message on one line. */
    private static String message(Diagnostic<? extends JavaFileObject> diagnostic) {
        return diagnostic
                .getMessage(Locale.ENGLISH)
                .lines()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private Origin place(Diagnostic<? extends JavaFileObject> diagnostic) throws IOException {
        @Nullable JavaFileObject source = diagnostic.getSource();
        if (source == null) {
            return Origin.file(shown);
        }
        String name = shown + "/" + source.getName();
        int position = (int) diagnostic.getPosition();
        if (diagnostic.getPosition() == Diagnostic.NOPOS) {
            return Origin.file(name);
        }
        // in the compiler's own column number, a tab counts as several characters
        String text = source.getCharContent(true).toString();
        int start = text.lastIndexOf('\n', Math.max(0, position - 1)) + 1;
        return new Origin(
                name,
                (int) diagnostic.getLineNumber(),
                text.codePointCount(Math.min(start, position), Math.min(position, text.length())) + 1);
    }
}
