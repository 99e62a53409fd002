package dev.suil.cli.process;

import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A value as {@code .env} has it. In single quotes, all characters are literal. In double quotes, a backslash makes the
 * next character literal. An unquoted value ends before a {@code #} that follows a space. No message shows the value.
 */
record DotEnvValue(String name, int line, String written) {

    private static final Pattern SINGLE = Pattern.compile("'([^']*)'(?:\\s*|\\s+#.*)");
    private static final Pattern DOUBLE = Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"(?:\\s*|\\s+#.*)");
    private static final Pattern COMMENT = Pattern.compile("(?:^|\\s)#");
    private static final Pattern EXPANSION = Pattern.compile("\\$[({]|`");
    private static final Pattern VARIABLE = Pattern.compile("\\$([A-Za-z_]\\w*)");

    /** What 1Password, dotenvx, vals, Bitwarden, Keeper, Proton Pass and Berglas write in place of a value. */
    private static final Pattern REFERENCE =
            Pattern.compile("(?:op|bws?|keeper|pass|sm|berglas|ref\\+\\w+)://|encrypted:");

    /** An error that does not show the line, because the line may contain a key. */
    static CommandException invalid(int line, String what) {
        return CommandException.usage(".env:" + line + ": " + what, Messages.text("DotEnv.syntaxHint"));
    }

    /** @throws CommandException if a quote is not closed */
    String text() {
        if (!isQuoted()) {
            Matcher comment = COMMENT.matcher(written);
            return comment.find() ? written.substring(0, comment.start()).strip() : written;
        }
        Matcher single = SINGLE.matcher(written);
        return single.matches() ? single.group(1) : inDoubleQuotes().replaceAll("\\\\(.)", "$1");
    }

    /** The reason why the value is probably not meant as {@link #text} reads it; empty if there is none. */
    Optional<Problem> doubt(Predicate<String> isVariable) {
        String open = open();
        Matcher comment = COMMENT.matcher(written);
        String doubt;
        if (REFERENCE.matcher(open).lookingAt()) {
            doubt = Messages.text("DotEnvValue.reference");
        } else if (EXPANSION.matcher(open).find()
                || VARIABLE.matcher(open).results().anyMatch(found -> isVariable.test(found.group(1)))) {
            doubt = Messages.text("DotEnvValue.variable");
        } else if (open.contains("\\")) {
            doubt = Messages.text("DotEnvValue.backslash");
        } else if (!isQuoted()
                && comment.find()
                && written.substring(comment.end()).matches("(?s)\\S.*")) {
            doubt = Messages.text("DotEnvValue.cut");
        } else {
            return Optional.empty();
        }
        return Optional.of(
                Problem.of(ProblemCode.SECRET_LITERAL, null, Messages.text("DotEnvValue.at", line, name, doubt))
                        .withHint(Messages.text("DotEnvValue.hint")));
    }

    /** The characters that neither single quotes nor a backslash in double quotes protect. */
    private String open() {
        return written.startsWith("'") ? "" : isQuoted() ? inDoubleQuotes().replaceAll("\\\\[\"\\\\$`]", " ") : text();
    }

    private boolean isQuoted() {
        return written.startsWith("'") || written.startsWith("\"");
    }

    private String inDoubleQuotes() {
        Matcher quoted = DOUBLE.matcher(written);
        if (!quoted.matches()) {
            throw invalid(line, Messages.text("DotEnv.unclosedQuote"));
        }
        return quoted.group(1);
    }

    @Override
    public String toString() {
        return name;
    }
}
