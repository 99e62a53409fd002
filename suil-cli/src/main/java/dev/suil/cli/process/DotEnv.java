package dev.suil.cli.process;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads {@code .env} files, which have lines of the form {@code [export ]NAME=VALUE}. In single quotes, all characters
 * are literal. In double quotes, a backslash makes the next character literal. An unquoted value ends before a
 * {@code #} that follows a space. Empty lines and lines that start with {@code #} are ignored. If a name is set twice,
 * the last value wins.
 */
final class DotEnv {

    private static final Pattern LINE =
            Pattern.compile("\\s*(?:export\\s+)?([A-Za-z_][A-Za-z0-9_]*)\\s*=[ \\t]*(.*?)\\s*", Pattern.DOTALL);
    private static final Pattern SINGLE = Pattern.compile("'([^']*)'(?:\\s*|\\s+#.*)");
    private static final Pattern DOUBLE = Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"(?:\\s*|\\s+#.*)");

    private static final Pattern EXPANSION = Pattern.compile("\\$[({]|`");

    /** A name, and a value in quotes or else the rest of the line. */
    private static final Pattern ASSIGNMENT = Pattern.compile("(?md)^[ \\t]*(?:export[ \\t]+)?(\\w+)[ \\t]*=[ \\t]*"
            + "((?:'[^']*'|\"(?:[^\"\\\\]++|\\\\.)*+\")(?=[ \\t]*$|[ \\t]+#)|.*)");

    private DotEnv() {}

    /** The suil variables in {@code file}; none if the file does not exist. */
    static Map<String, String> read(Path file) {
        // Other programs use the file too, and may accept lines that suil cannot read.
        List<String> lines = text(file)
                .lines()
                .map(line -> line.contains("SUIL_") ? line : "")
                .toList();
        return parse(lines, file.getFileName() + "");
    }

    /**
     * The value of a secret's variable. In quotes, it can have several lines, as a private key does.
     *
     * @throws CommandException if the value is invalid, or if other programs would read it differently
     */
    static Optional<String> secret(Path file, String name) {
        String text = text(file);
        return ASSIGNMENT
                .matcher(text)
                .results()
                .filter(found -> found.group(1).equals(name))
                .reduce((first, later) -> later)
                .map(found -> {
                    int number = (int) text.substring(0, found.end(1)).lines().count();
                    String value = found.group(2).strip();
                    String parsed = value(value, file.getFileName() + "", number);
                    if (isAmbiguous(value, parsed)) {
                        throw bad(file.getFileName() + "", number, Messages.text("DotEnv.ambiguous"));
                    }
                    return parsed;
                });
    }

    /** Whether a shell or a dotenv library would expand a part of the value, or take a backslash for something else. */
    private static boolean isAmbiguous(String written, String parsed) {
        Matcher quoted = DOUBLE.matcher(written);
        if (!quoted.matches()) {
            return !written.startsWith("'") && EXPANSION.matcher(parsed).find();
        }
        String unescaped = quoted.group(1).replaceAll("\\\\[\"\\\\$`]", "");
        return unescaped.contains("\\") || EXPANSION.matcher(unescaped).find();
    }

    private static String text(Path file) {
        try {
            return TextFiles.read(file);
        } catch (NoSuchFileException e) {
            return "";
        } catch (TextFiles.NotUtf8Exception e) {
            throw CommandException.usage(Messages.text("DotEnv.notUtf8"), file + ": " + e.getMessage());
        } catch (IOException e) {
            throw CommandException.usage(
                    Messages.text("DotEnv.unreadable"), Messages.text("DotEnv.unreadableHint", file));
        }
    }

    static Map<String, String> parse(List<String> lines, String file) {
        Map<String, String> values = new LinkedHashMap<>();
        int number = 0;
        for (String line : lines) {
            number++;
            String text = number == 1 ? TextFiles.withoutMark(line) : line;
            if (text.isBlank() || text.stripLeading().startsWith("#")) {
                continue;
            }
            Matcher matcher = LINE.matcher(text);
            if (!matcher.matches()) {
                throw bad(file, number, Messages.text("DotEnv.invalidLine"));
            }
            values.put(matcher.group(1), value(matcher.group(2), file, number));
        }
        return values;
    }

    private static String value(String text, String file, int number) {
        if (text.startsWith("'") || text.startsWith("\"")) {
            Matcher single = SINGLE.matcher(text);
            if (single.matches()) {
                return single.group(1);
            }
            Matcher twofold = DOUBLE.matcher(text);
            if (twofold.matches()) {
                return twofold.group(1).replaceAll("\\\\(.)", "$1");
            }
            throw bad(file, number, Messages.text("DotEnv.unclosedQuote"));
        }
        if (text.startsWith("#")) {
            return "";
        }
        Matcher comment = Pattern.compile("\\s#").matcher(text);
        return comment.find() ? text.substring(0, comment.start()).strip() : text;
    }

    /** An error that does not show the line, because the line may contain a key. */
    private static CommandException bad(String file, int number, String what) {
        return CommandException.usage(file + ":" + number + ": " + what, Messages.text("DotEnv.syntaxHint"));
    }
}
