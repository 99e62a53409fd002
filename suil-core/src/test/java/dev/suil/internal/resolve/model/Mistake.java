package dev.suil.internal.resolve.model;

import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A problem that a model expects.
 *
 * @param other the line of the second place; 0 if there is none
 * @param mentions what the message or the hint must contain
 */
record Mistake(String code, String path, int line, int other, List<String> mentions) {

    static Mistake at(Tree value, String code, String path) {
        return new Mistake(code, path, value.line(), 0, List.of());
    }

    Mistake and(Tree second) {
        return new Mistake(code, path, line, second.line(), mentions);
    }

    Mistake withPath(String newPath) {
        return new Mistake(code, newPath, line, other, mentions);
    }

    Mistake mentioning(String text) {
        return new Mistake(
                code,
                path,
                line,
                other,
                Stream.concat(mentions.stream(), Stream.of(text)).toList());
    }

    /** Expects a suggestion if {@code word} is a typo of a known name. The generators make a typo by adding an x. */
    Mistake suggesting(String word, Collection<String> known, UnaryOperator<String> suggestion) {
        return known.stream()
                .filter(name -> word.equals(name + "x"))
                .findFirst()
                .map(name -> mentioning("'" + suggestion.apply(name) + "'?"))
                .orElse(this);
    }

    String summary() {
        return code + " at " + path + "@" + line + (other == 0 ? "" : " and @" + other);
    }
}
