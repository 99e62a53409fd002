package dev.suil.internal.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * User-facing messages. Each Maven module keeps them in one {@code messages.properties} file for easy editing. A key
 * starts with the name of the class that it belongs to. Other classes can use it too.
 *
 * <pre>{@code
 * Messages.text("Check.relativePath", path)    // '{0}' is not an absolute path: it must start with /
 * }</pre>
 */
public final class Messages {

    private static final List<String> FILES = List.of(
            "dev/suil/messages.properties", "dev/suil/ssh/messages.properties", "dev/suil/cli/messages.properties");

    private Messages() {}

    /** Read when the first message is needed. */
    private static final class Texts {
        private static final Properties ALL = read();

        private static Properties read() {
            Properties all = new Properties();
            for (String file : FILES) {
                try (InputStream in = Messages.class.getClassLoader().getResourceAsStream(file)) {
                    if (in != null) { // a program can use suil without the command line
                        all.load(new InputStreamReader(in, StandardCharsets.UTF_8));
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            return all;
        }
    }

    /** Returns the message for {@code key}, with the values in place of {@code {0}}, {@code {1}} and so on. */
    public static String text(String key, @Nullable Object... values) {
        String template = Texts.ALL.getProperty(key);
        if (template == null) {
            throw new IllegalArgumentException("no message has the key " + key);
        }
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
}
