package dev.suil.internal.support.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * User-facing messages. Each Maven module keeps them in one {@code messages.properties} file for easy editing. A key
 * starts with the name of the class that it belongs to. Other classes can use it too. A message takes one line.
 *
 * <pre>{@code
 * Messages.text("Check.relativePath", path)    // '{0}' is not an absolute path: it must start with /
 * }</pre>
 */
public final class Messages {

    private static final List<String> FILES = List.of(
            "/dev/suil/messages.properties", "/dev/suil/ssh/messages.properties", "/dev/suil/cli/messages.properties");

    private Messages() {}

    /** A run needs few of the messages, and parsing all would delay every start. So each line is parsed when it is used. */
    private static final class Texts {
        /** The line of each key, with one character for each byte. */
        private static final Map<String, String> LINES = new ConcurrentHashMap<>(4096);

        private static final Map<String, String> PARSED = new ConcurrentHashMap<>();

        static {
            load(Messages.class);
        }

        private static void load(Class<?> beside) {
            for (String file : FILES) {
                try (InputStream in = Bundled.find(beside, file)) {
                    if (in != null) { // a program can use suil without the command line
                        index(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1));
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }

        private static void index(String file) {
            for (int from = 0, end; (end = file.indexOf('\n', from)) >= 0; from = end + 1) {
                String line = file.substring(from, end);
                int space = line.indexOf(' ');
                if (space > 0 && line.charAt(0) != '#') {
                    LINES.put(line.substring(0, space), line);
                }
            }
        }

        static String of(String key) {
            String template = PARSED.get(key);
            if (template == null) {
                if (!LINES.containsKey(key)) { // the caller's jar is in a class loader that this one does not see
                    StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                            .walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                                    .filter(caller -> caller.getNestHost() != Messages.class)
                                    .findFirst())
                            .ifPresent(Texts::load);
                }
                template = parsed(key, LINES.getOrDefault(key, ""));
                PARSED.put(key, template);
            }
            return template;
        }

        private static String parsed(String key, String line) {
            Properties one = new Properties();
            try {
                one.load(new StringReader(
                        new String(line.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            String template = one.getProperty(key);
            if (template == null) {
                throw new IllegalArgumentException("no message has the key " + key);
            }
            // A user of the command line calls no Java.
            int java = LINES.containsKey("ApplyCommand.summary") ? template.indexOf(" (in Java: ") : -1;
            return java < 0
                    ? template
                    : template.substring(0, java) + template.substring(template.indexOf(')', java) + 1);
        }
    }

    public static Set<String> keys() {
        return Collections.unmodifiableSet(Texts.LINES.keySet());
    }

    /** Returns the message for {@code key}, with the values in place of {@code {0}}, {@code {1}} and so on. */
    public static String text(String key, @Nullable Object... values) {
        String template = Texts.of(key);
        StringBuilder text = new StringBuilder();
        int from = 0;
        for (int at = template.indexOf('{'); at >= 0; at = template.indexOf('{', at + 1)) {
            int value =
                    at + 2 < template.length() && template.charAt(at + 2) == '}' ? template.charAt(at + 1) - '0' : -1;
            if (value >= 0 && value < values.length) {
                text.append(template, from, at).append(values[value]);
                from = at + 3;
            }
        }
        return text.append(template, from, template.length()).toString();
    }

    /** A count with its noun, such as {@code 1 node} or {@code 2 directories}. */
    public static String count(int number, String noun) {
        return number + " " + (number == 1 ? noun : (noun + "s").replaceFirst("(?<=[^aeiou])ys$", "ies"));
    }
}
