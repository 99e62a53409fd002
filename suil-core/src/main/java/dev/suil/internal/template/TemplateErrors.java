package dev.suil.internal.template;

import dev.suil.data.Origin;
import dev.suil.internal.files.Placeholder;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import io.pebbletemplates.pebble.error.AttributeNotFoundException;
import io.pebbletemplates.pebble.error.PebbleException;
import io.pebbletemplates.pebble.error.RootAttributeNotFoundException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts Pebble exceptions to problems with a location.
 *
 * @param folder the folder of the templates as shown in messages, with a trailing {@code /}
 * @param sources returns the text of a file by its display name
 */
record TemplateErrors(String folder, Function<String, Optional<String>> sources) {

    /** The file name in errors for a string or expression that is not a template file. */
    static final String IN_PLACE = "";

    private static final Pattern OPEN_BLOCK = Pattern.compile("looking for the \"(\\w+)\" tag");
    private static final Pattern UNEXPECTED =
            Pattern.compile("unexpected (?:token of value \"|character \\[)(.+?)(?:\" and type .*|])");

    /** The error for a template that cannot be compiled. */
    TemplateException compiling(RuntimeException e, Origin place) {
        @Nullable PebbleException deepest = deepest(e);
        if (deepest == null) {
            return problem(place, Messages.text("TemplateErrors.unreadable"), null);
        }
        String message = message(deepest);
        Matcher block = OPEN_BLOCK.matcher(message);
        Matcher unexpected = UNEXPECTED.matcher(message);
        if (block.find()) {
            return problem(
                    atEnd(deepest, place),
                    Messages.text("TemplateErrors.openBlock"),
                    Messages.text("TemplateErrors.closeBlock", block.group(1)));
        } else if (unexpected.matches() && unexpected.group(1).equals("\0")) {
            return problem(
                    atEnd(deepest, place),
                    Messages.text("TemplateErrors.openTag"),
                    Messages.text("TemplateErrors.closeTag"));
        } else if (unexpected.matches() && !unexpected.group(1).equals("null")) {
            String word = unexpected.group(1);
            return problem(
                    place(deepest, place, word), Messages.text("TemplateErrors.unexpected", word), Jinja.hint(message));
        }
        @Nullable String hint = deepest instanceof MistakeException mistake ? mistake.hint() : Jinja.hint(message);
        return problem(place(deepest, place, null), message, hint);
    }

    /** The error for a template that cannot be rendered with {@code variables}. */
    TemplateException rendering(Throwable e, Origin start, Variables variables) {
        @Nullable PebbleException deepest = deepest(e);
        @Nullable
        String word = deepest instanceof AttributeNotFoundException unknown ? unknown.getAttributeName() : null;
        Origin place = place(deepest, start, word);
        if (e instanceof StackOverflowError) {
            return problem(place, Messages.text("TemplateErrors.endlessRecursion"), null);
        } else if (e instanceof OutOfMemoryError) {
            return problem(place, Messages.text("TemplateErrors.outOfMemory"), null);
        } else if (deepest instanceof MistakeException mistake) {
            Origin secret = variables.secrets().failedWith();
            return secret == null
                    ? problem(place, message(mistake), mistake.hint())
                    : new TemplateException(Problem.of(
                                    ProblemCode.MODULE_TEMPLATE,
                                    place,
                                    Messages.text("TemplateErrors.withSecret", message(mistake)))
                            .withOther(secret)
                            .withHint(mistake.hint()));
        } else if (deepest instanceof DataAttributes.UnknownPart unknown) {
            return variables.isSecret(word)
                            || unknown.known().stream().anyMatch(variables::isSecret)
                            || variables.secrets().failedWith() != null
                    ? missingInSecret(place, variables.lastSecret())
                    : missing(place, String.valueOf(word), unknown.known());
        } else if (deepest instanceof RootAttributeNotFoundException && !variables.isSecret(word)) {
            String name = String.valueOf(word);
            return variables
                    .names()
                    .check(new VariableNames.NameUse(name, null, false, 1))
                    .filter(wrong -> deepest instanceof DataAttributes.UnknownVariable && !AnsibleVariables.has(name))
                    .map(wrong -> problem(place, wrong.message(), wrong.hint()))
                    .orElseGet(() -> noValue(place, name));
        } else if (variables.confidential()) {
            return problem(
                    place, Messages.text("TemplateErrors.cannotRender"), Messages.text("TemplateErrors.hiddenReason"));
        }
        return problem(place, deepest == null ? Messages.text("TemplateErrors.cannotRender") : message(deepest), null);
    }

    /** The error for a path without a value, whose names must not be shown. */
    TemplateException missingInSecret(Origin place, @Nullable Origin secret) {
        return new TemplateException(
                Problem.of(ProblemCode.MODULE_TEMPLATE, place, Messages.text("TemplateErrors.missingInSecret"))
                        .withOther(secret)
                        .withHint(Messages.text("TemplateErrors.missingInSecretHint")));
    }

    /** The error for a known name that has no value. */
    TemplateException noValue(Origin place, String name) {
        return new TemplateException(
                problem(place, Messages.text("ItemReader.noValue", name), Messages.text("TemplateErrors.defaultHint"))
                        .problem(),
                name);
    }

    /** The error for a path that has no value. {@code known} lists the valid names at that point. */
    TemplateException missing(Origin place, String key, Set<String> known) {
        return problem(place, Messages.text("TemplateErrors.unknownName", key), Suggest.hint(key, known));
    }

    /**
     * The problem for an unknown name at {@code line} of the template {@code file}.
     *
     * @param source the string that contains the name; empty for a file
     */
    Problem unknown(VariableNames.Wrong wrong, String file, int line, Origin place, String source) {
        boolean subtracted = Pattern.compile("\\w-" + Pattern.quote(wrong.word()) + "\\b")
                .matcher(source)
                .find();
        return Problem.of(ProblemCode.MODULE_TEMPLATE, place(file, line, place, wrong.word()), wrong.message())
                .withHint(subtracted ? Messages.text("TemplateErrors.dashedKeyHint") : wrong.hint());
    }

    /** Creates an error located at {@code place}. */
    TemplateException problem(Origin place, String message, @Nullable String hint) {
        ProblemCode code =
                Placeholder.isMessage(message) ? ProblemCode.WORKSPACE_INCOMPLETE : ProblemCode.MODULE_TEMPLATE;
        return new TemplateException(Problem.of(code, place, message).withHint(hint));
    }

    /** The location of an error at the end of a template. Pebble reports the line after the last one. */
    private Origin atEnd(PebbleException e, Origin start) {
        Origin place = place(e, start, null);
        int last = lines(place.file()).size();
        return last > 0 && place.line() > last ? new Origin(place.file(), last, 1) : place;
    }

    private Origin place(@Nullable PebbleException e, Origin place, @Nullable String word) {
        return e == null || e.getFileName() == null || e.getLineNumber() == null
                ? place
                : place(e.getFileName(), e.getLineNumber(), place, word);
    }

    Origin place(String file, int line, Origin place, @Nullable String word) {
        if (!file.equals(IN_PLACE)) {
            return new Origin(folder + file, line, line == 0 ? 0 : column(folder + file, line, word));
        }
        List<String> lines = lines(place.file());
        if (place.line() < 1 || place.line() > lines.size()) {
            return place;
        }
        String first = lines.get(place.line() - 1);
        String rest = first.substring(Math.min(first.length(), place.column() - 1));
        int actual = place.line() + line - (rest.startsWith("|") || rest.startsWith(">") ? 0 : 1);
        return actual <= place.line() || actual > lines.size()
                ? place // the value starts on this line, so use its location
                : new Origin(place.file(), actual, column(place.file(), actual, word));
    }

    /** The column of {@code word} in a tag on the line, because Pebble only reports lines. */
    private int column(String file, int line, @Nullable String word) {
        List<String> lines = lines(file);
        if (word == null || line > lines.size()) {
            return 1;
        }
        String text = lines.get(line - 1);
        String edge = word.matches("(?U)\\w.*") ? "\\b" : "";
        Matcher found = Pattern.compile("(?U)\\{[{%].*?" + edge + Pattern.quote(word) + edge)
                .matcher(text);
        return found.find() ? text.codePointCount(0, found.end() - word.length()) + 1 : 1;
    }

    private List<String> lines(String file) {
        return sources.apply(file).map(text -> text.lines().toList()).orElse(List.of());
    }

    /** The innermost Pebble exception. It has the most precise message, because Pebble wraps errors in conditions. */
    private static @Nullable PebbleException deepest(Throwable e) {
        @Nullable PebbleException found = null;
        for (@Nullable Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof PebbleException pebble
                    && (found == null || pebble.getLineNumber() != null || found.getLineNumber() == null)) {
                found = pebble;
            }
        }
        return found;
    }

    private static String message(PebbleException e) {
        String message = e.getPebbleMessage().strip();
        message = message.endsWith(".") ? message.substring(0, message.length() - 1) : message;
        return message.isEmpty()
                ? Messages.text("TemplateErrors.templateError")
                : message.substring(0, 1).toLowerCase(Locale.ROOT) + message.substring(1);
    }
}
