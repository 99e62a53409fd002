package dev.suil.internal.support.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Scripts, templates and other text files in suil's jars. */
public final class Bundled {

    private static final String HEADER_END = "# shellcheck shell=sh\n";
    private static final String DIRECTIVE = "# shellcheck disable=";
    private static final Map<String, String> SCRIPTS = new ConcurrentHashMap<>();

    private Bundled() {}

    /**
     * Returns a shell script in the package of {@code owner}, as it is sent to a host. Each file is read only once.
     *
     * <p>The header, which ends with the line {@code # shellcheck shell=sh}, is left out. So are lines of the form
     * {@code # shellcheck disable=CODE # reason}. Everything else is sent, including other comments and directives
     * without a reason.
     *
     * @param name the file name, which is unique in the project
     */
    public static String script(Class<?> owner, String name) {
        String script = SCRIPTS.get(name);
        if (script == null) {
            script = sent(name, text(owner, name));
            SCRIPTS.put(name, script);
        }
        return script;
    }

    private static String sent(String name, String file) {
        int header = file.indexOf(HEADER_END);
        if (header < 0) {
            throw new IllegalStateException(name + " lacks " + HEADER_END);
        }
        StringBuilder script = new StringBuilder(file.length());
        for (String line : file.substring(header + HEADER_END.length()).split("\n", 0)) {
            String code = line.stripLeading();
            if (!code.startsWith(DIRECTIVE) || !code.contains(" # ")) {
                script.append(line).append('\n');
            }
        }
        return script.toString();
    }

    /** Reads a file. A relative {@code name} is resolved against the package of {@code owner}. */
    public static String text(Class<?> owner, String name) {
        return new String(bytes(owner, name), StandardCharsets.UTF_8);
    }

    /** Like {@link #text}, for any content. */
    public static byte[] bytes(Class<?> owner, String name) {
        try (InputStream in = Objects.requireNonNull(find(owner, name), name)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Asks the owner's module first. That takes half the time, because it does not search the JDK's modules. */
    static @Nullable InputStream find(Class<?> owner, String name) throws IOException {
        String path = name.startsWith("/") ? name : owner.getPackageName().replace('.', '/') + "/" + name;
        InputStream in = owner.getModule().getResourceAsStream(path);
        return in != null
                ? in
                : owner.getClassLoader().getResourceAsStream(path.startsWith("/") ? path.substring(1) : path);
    }
}
