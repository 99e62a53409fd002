package dev.suil.cli.process;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@code .env} file, with lines of the form {@code [export ]NAME=VALUE}. If a name is set twice, the last value wins.
 * Other programs use the file too, so only the value that suil asks for must be valid, and in UTF-8.
 */
final class DotEnv {

    private static final int MAX_MEBIBYTES = 64;

    /** A name, and unless the line is invalid, a value in quotes or else the rest of the line. */
    private static final Pattern ASSIGNMENT = Pattern.compile("(?md)^[ \\t]*(?:export[ \\t]+)?(\\w+)(?:[ \\t]*=[ \\t]*"
            + "((?:'[^']*'|\"(?:[^\"\\\\]++|\\\\.)*+\")(?=[ \\t]*$|[ \\t]+#)|.*))?");

    private final String text;

    private DotEnv(String text) {
        this.text = text;
    }

    /** Reads {@code file}. It sets nothing if it does not exist, or is a folder, such as Python's virtual environment. */
    static DotEnv read(Path file) {
        try {
            int limit = MAX_MEBIBYTES << 20;
            if (Files.isDirectory(file)) {
                return new DotEnv("");
            } else if (Files.size(file) <= limit) {
                try (InputStream in = Files.newInputStream(file)) {
                    byte[] bytes = in.readNBytes(limit);
                    if (in.read() < 0) {
                        return new DotEnv(TextFiles.decode(bytes));
                    }
                }
            }
            throw CommandException.usage(
                    Messages.text("DotEnv.tooLarge", MAX_MEBIBYTES), Messages.text("DotEnv.tooLargeHint", file));
        } catch (NoSuchFileException e) {
            return new DotEnv("");
        } catch (TextFiles.NotUtf8Exception e) {
            throw CommandException.usage(
                    ".env:" + e.line + ":" + e.column + ": " + e.reason(), Messages.text("SourceText.encodingHint"));
        } catch (IOException e) {
            throw CommandException.usage(
                    Messages.text("DotEnv.unreadable"), Messages.text("DotEnv.unreadableHint", file));
        }
    }

    /** The names that the file sets and {@code wanted} accepts. */
    Set<String> names(Predicate<String> wanted) {
        Set<String> names = new LinkedHashSet<>();
        for (Matcher found = ASSIGNMENT.matcher(text); found.find(); ) {
            if (found.start(2) >= 0 && wanted.test(found.group(1))) {
                names.add(found.group(1));
            }
        }
        return names;
    }

    /**
     * The last value of {@code name}.
     *
     * @param setting whether it is a setting of suil. Its line also counts inside the quotes of another variable, which
     *     may lack its last quote, and it loses only ASCII spaces at its end
     * @throws CommandException if the line is invalid
     */
    Optional<DotEnvValue> value(String name, boolean setting) {
        int start = -1;
        String written = null;
        Matcher found = ASSIGNMENT.matcher(text);
        for (int from = 0; found.find(from); ) {
            boolean same = found.group(1).equals(name);
            if (same && (written == null || found.start(2) >= 0)) {
                start = found.start();
                written = found.group(2);
            }
            from = setting && !same ? found.end(1) : found.end();
        }
        if (start < 0) {
            return Optional.empty();
        }
        int line = 1 + (int) text.chars().limit(start).filter(c -> c == '\n').count();
        if (written == null) {
            throw DotEnvValue.invalid(line, Messages.text("DotEnv.invalidLine"));
        }
        return Optional.of(
                new DotEnvValue(name, line, setting ? written.replaceFirst("\\s+\\z", "") : written.strip()));
    }
}
