package dev.suil.internal.types.service;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.Quoting;
import dev.suil.resource.ResourceType.BadResource;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the variables and the command of a job so that cron passes them on unchanged.
 *
 * @param debian true for Debian's cron, false for cronie
 */
record CronSyntax(Map<String, String> environment, boolean debian) {

    /** Debian's cron cuts a longer line with a variable, and ignores a file with a longer command. */
    private static final int MAX_BYTES = Quoting.MAX_CRON_BYTES;

    /** The settings of cron itself. Quotes around their values can only be meant as cron's own quotes. */
    private static final Set<String> SETTINGS = Set.of(
            "MAILTO",
            "MAILFROM",
            "SHELL",
            "HOME",
            "PATH",
            "LOGNAME",
            "CRON_TZ",
            "RANDOM_DELAY",
            "CONTENT_TYPE",
            "CONTENT_TRANSFER_ENCODING");

    private static final Pattern SPECIAL = Pattern.compile("\\\\*%|\\\\+");

    /** The lines that set the variables. */
    String variables() {
        StringBuilder lines = new StringBuilder();
        environment.forEach((name, value) -> {
            if (!name.matches("[A-Za-z_][A-Za-z0-9_]*") || !value.matches(".*") || value.contains("\0")) {
                throw new BadResource(Messages.text("CronType.invalidEnvironment"));
            }
            String line = name + "=" + written(name, value);
            if (isTooLong(line)) {
                throw new BadResource(Messages.text("CronSyntax.longVariable", name, MAX_BYTES));
            }
            lines.append(line).append('\n');
        });
        return lines.toString();
    }

    private String written(String name, String value) {
        if (needsPadding(name, value)) {
            if (environment.getOrDefault("SHELL", "").matches(".*(csh|fish)[\"']?")) {
                throw new BadResource(Messages.text("CronSyntax.needsPosixShell", name));
            }
            return "_" + value + "_";
        } else if (value.isBlank()) {
            return "\"\"";
        } else if (!value.strip().matches("[^\"'].*|\"[^\"]*\"|'[^']*'")) {
            throw new BadResource(Messages.text("CronSyntax.strayQuote", name));
        }
        return value;
    }

    /**
     * cron removes quotes and spaces at the ends of a value, even inside other quotes. Such a value gets an underscore
     * at each end, which the command removes. The value itself stays out of the command, because cron logs that.
     */
    private static boolean needsPadding(String name, String value) {
        return !SETTINGS.contains(name) && value.matches("[\\s\"'].*|.*\\s");
    }

    /** The command field that runs {@code command}. */
    String command(String command) {
        StringBuilder line = new StringBuilder();
        environment.forEach((name, value) -> {
            if (needsPadding(name, value)) {
                line.append("@=${@#_}; @=${@%_}; ".replace("@", name));
            }
        });
        String field = SPECIAL.matcher(line.append(command))
                .replaceAll(special -> Matcher.quoteReplacement(escaped(special.group())));
        if (isTooLong(field)) {
            throw new BadResource(Messages.text("CronSyntax.longCommand", MAX_BYTES));
        }
        return field;
    }

    /** cron ends the command at a % that is not escaped. Debian's cron also turns two backslashes into one. */
    private String escaped(String special) {
        if (!special.endsWith("%")) {
            return debian && special.length() > 1 ? special + special : special;
        }
        String backslashes = special.substring(0, special.length() - 1);
        // A command that is copied from a crontab has the escape already.
        if (backslashes.length() % 2 == 1) {
            return special;
        }
        return backslashes.repeat(debian ? 2 : 1) + "\\%";
    }

    private boolean isTooLong(String text) {
        return debian && text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES;
    }
}
