package dev.suil.internal.template;

import dev.suil.data.Origin;
import dev.suil.internal.files.Placeholder;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.eval.MissingValueException;
import dev.suil.internal.template.reads.AnsibleVariables;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts the mistakes of templates to problems with a location.
 *
 * @param folder the folder of the templates as shown in messages, with a trailing {@code /}
 * @param sources returns the text of a file by its display name
 */
record TemplateErrors(String folder, Function<String, Optional<String>> sources) {

    /** @param start where the string or the template file is written */
    TemplateException of(MistakeException e, Origin start) {
        return problem(place(e.file(), e.line(), start, e.word()), e.getMessage(), e.hint());
    }

    /** The error for a template that cannot be rendered with {@code variables}. */
    TemplateException rendering(MistakeException e, Origin start, Variables variables) {
        Origin place = place(e.file(), e.line(), start, e.word());
        Origin secret = variables.secrets().failedWith();
        if (!(e instanceof MissingValueException missing)) {
            return secret == null
                    ? of(e, start)
                    : new TemplateException(Problem.of(
                                    ProblemCode.MODULE_TEMPLATE,
                                    place,
                                    Messages.text("TemplateErrors.withSecret", e.getMessage()))
                            .withOther(secret)
                            .withHint(e.hint()));
        }
        String name = String.valueOf(e.word());
        Set<String> known = missing.known();
        if (variables.isSecret(name)
                || (known != null && (secret != null || known.stream().anyMatch(variables::isSecret)))) {
            return new TemplateException(
                    Problem.of(ProblemCode.MODULE_TEMPLATE, place, Messages.text("TemplateErrors.missingInSecret"))
                            .withOther(variables.lastSecret())
                            .withHint(Messages.text("TemplateErrors.missingInSecretHint")));
        } else if (known != null) {
            return problem(place, e.getMessage(), keyHint(name, known));
        }
        return variables
                .names()
                .check(new VariableNames.NameUse(name, null, false, 1))
                .filter(wrong -> missing.isVariable() && !AnsibleVariables.has(name))
                .map(wrong -> problem(place, wrong.message(), wrong.hint()))
                .orElseGet(() -> noValue(place, name));
    }

    private static String keyHint(String name, Set<String> known) {
        if (known.isEmpty() && (name.equals("key") || name.equals("value"))) {
            return Messages.text("TemplateErrors.pairHint");
        }
        return Suggest.didYouMean(name, known)
                .orElseGet(() -> known.isEmpty()
                        ? Messages.text("TemplateErrors.optionalKey")
                        : Suggest.hint(name, known) + "; " + Messages.text("TemplateErrors.optionalKey"));
    }
    /** The error for a known name that has no value. */
    private TemplateException noValue(Origin place, String name) {
        return new TemplateException(
                problem(place, Messages.text("ItemReader.noValue", name), Messages.text("TemplateErrors.defaultHint"))
                        .problem(),
                name);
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

    TemplateException problem(Origin place, String message, @Nullable String hint) {
        ProblemCode code =
                Placeholder.isMessage(message) ? ProblemCode.WORKSPACE_INCOMPLETE : ProblemCode.MODULE_TEMPLATE;
        return new TemplateException(Problem.of(code, place, message).withHint(hint));
    }

    /** The location of {@code word} on a line of a template file, or of the string that is written at {@code place}. */
    Origin place(String file, int line, Origin place, @Nullable String word) {
        if (!file.equals(MistakeException.IN_PLACE)) {
            return new Origin(folder + file, line, column(folder + file, line, word));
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

    /** The column of {@code word} in a tag on the line. */
    private int column(String file, int line, @Nullable String word) {
        List<String> lines = word == null ? List.of() : lines(file);
        if (word == null || line > lines.size()) {
            return 1;
        }
        String text = lines.get(line - 1);
        String edge = word.matches("(?U)\\w.*") ? "\\b" : "";
        Matcher tag = Pattern.compile("\\{[{%]").matcher(text);
        Matcher found =
                Pattern.compile("(?U)" + edge + Pattern.quote(word) + edge).matcher(text);
        return tag.find() && found.find(tag.end()) ? text.codePointCount(0, found.start()) + 1 : 1;
    }

    private List<String> lines(String file) {
        return sources.apply(file).map(text -> text.lines().toList()).orElse(List.of());
    }
}
