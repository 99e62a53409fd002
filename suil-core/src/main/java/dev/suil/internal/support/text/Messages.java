package dev.suil.internal.support.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;
import java.util.Set;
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

    private static final Properties TEXTS = new Properties();

    static {
        load(Messages.class);
    }

    private Messages() {}

    private static void load(Class<?> beside) {
        for (String file : FILES) {
            try (InputStream in = Bundled.find(beside, file)) {
                if (in != null) { // a program can use suil without the command line
                    TEXTS.load(new InputStreamReader(in, StandardCharsets.UTF_8));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static String template(String key) {
        if (!TEXTS.containsKey(key)) { // the caller's jar is in a class loader that this one does not see
            StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                    .walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                            .filter(caller -> caller != Messages.class)
                            .findFirst())
                    .ifPresent(Messages::load);
        }
        String template = TEXTS.getProperty(key);
        if (template == null) {
            throw new IllegalArgumentException("no message has the key " + key);
        }
        // A user of the command line calls no Java.
        int java = TEXTS.containsKey("ApplyCommand.summary") ? template.indexOf(" (in Java: ") : -1;
        return java < 0 ? template : template.substring(0, java) + template.substring(template.indexOf(')', java) + 1);
    }

    public static Set<String> keys() {
        return TEXTS.stringPropertyNames();
    }

    /** Returns the message for {@code key}, with the values in place of {@code {0}}, {@code {1}} and so on. */
    public static String text(String key, @Nullable Object... values) {
        String template = template(key);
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
