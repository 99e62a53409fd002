package dev.suil.internal.yaml;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the string after {@code !REF}: text with dotted paths in braces. Other braces are doubled. */
public final class ReferenceReader {

    static final String TAG = "!REF";

    private ReferenceReader() {}

    /** Parses {@code text}. If it is not valid, passes the problem to {@code report} and returns null. */
    public static @Nullable Reference read(String text, Origin place, Consumer<Problem> report) {
        List<KeyPath> paths = new ArrayList<>(2);
        List<String> literals = new ArrayList<>(3);
        StringBuilder literal = new StringBuilder();
        int at = 0;
        while (at < text.length()) {
            char c = text.charAt(at++);
            if (c != '{' && c != '}') {
                literal.append(c);
            } else if (at < text.length() && text.charAt(at) == c) {
                literal.append(c);
                at++;
            } else {
                int close = c == '{' ? close(text, at) : -1;
                if (close < 0) {
                    report.accept(bad(place, Messages.text("ReferenceReader.singleBrace", c)));
                    return null;
                }
                String inside = text.substring(at, close);
                Optional<KeyPath> path = inside.equals(inside.strip()) ? KeyPath.parse(inside) : Optional.empty();
                if (path.isEmpty()) {
                    report.accept(bad(place, Messages.text("ReferenceReader.invalidPath", Excerpt.of(inside))));
                    return null;
                }
                paths.add(path.get());
                literals.add(literal.toString());
                literal.setLength(0);
                at = close + 1;
            }
        }
        literals.add(literal.toString());
        if (paths.isEmpty() && text.matches("(?s).*\\{\\{ +[A-Za-z_][\\w.-]* +}}.*")) {
            report.accept(bad(place, Messages.text("ReferenceReader.noPath")));
            return null;
        }
        return new Reference(text, paths, literals, place);
    }

    /** The index of the brace that ends the path at {@code from}; -1 if there is none. Skips quoted keys. */
    private static int close(String text, int from) {
        boolean quoted = false;
        int at = from;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (!quoted && (c == '{' || c == '}')) {
                return c == '}' ? at : -1;
            }
            quoted ^= c == '"';
            at += quoted && c == '\\' ? 2 : 1;
        }
        return -1;
    }

    static Problem bad(Origin place, String message) {
        return Problem.of(ProblemCode.REF_BAD_VALUE, place, message).withHint(Messages.text("ReferenceReader.hint"));
    }
}
