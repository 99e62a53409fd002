package dev.suil.internal.template.eval;

import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.regex.Pattern;

/**
 * Two lines of a result that have become one, because a tag has swallowed the line break between them.
 *
 * @param place where the tag is
 * @param first the text before the tag
 * @param second the text that follows it on the same line
 */
public record JoinedLine(Origin place, String first, String second) {

    /** What starts a comment in most files: at the start of a line, or as a word of its own. */
    private static final Pattern COMMENT = Pattern.compile("^\\s*(#|;|//|--\\s)|\\s#\\s");

    /** Whether {@code text} has this line, with any white space around it. */
    public boolean isIn(String text) {
        return text.contains((first + second).strip());
    }

    /** Whether the second line has become a part of a comment, and so has no effect. */
    public boolean isCommentedOut() {
        return COMMENT.matcher(first).find() && !COMMENT.matcher(second).lookingAt();
    }

    /** It shows no text, which may be secret. */
    public Problem problem() {
        return Problem.of(
                        ProblemCode.MODULE_TEMPLATE,
                        place,
                        isCommentedOut() ? Messages.text("JoinedLine.comment") : Messages.text("JoinedLine.joined"))
                .withHint(Messages.text("JoinedLine.hint"));
    }

    @Override
    public String toString() {
        return place.toString();
    }
}
