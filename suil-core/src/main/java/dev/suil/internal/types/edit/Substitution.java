package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.resource.ResourceType.BadResource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces matches of an {@link Ere} with text. In the text, {@code \1} stands for what the first group matches, and so
 * on. The result is that of {@code sed -E}.
 */
final class Substitution {

    private static final Pattern GROUP = Pattern.compile("\\\\([1-9])");

    /** How much longer a match can be than the one that Java finds. Limits the work on very long lines. */
    private static final int LONGER = 1_000;

    private final Pattern pattern;

    private final String text;

    Substitution(String match, String text) {
        this.pattern = Ere.compile("match", match);

        this.text = text;
        List<Boolean> repeated = repeatedGroups(pattern.pattern());
        GROUP.matcher(text).results().map(group -> group.group(1)).forEach(number -> {
            int group = Integer.parseInt(number) - 1;
            if (group >= repeated.size()) {
                throw new BadResource(Messages.text("Substitution.unknownGroup", number));
            } else if (repeated.get(group)) {
                throw new BadResource(Messages.text("Substitution.repeatedGroup", number));
            }
        });
    }

    /** For each group, whether it or a group around it is repeated. */
    private static List<Boolean> repeatedGroups(String pattern) {
        List<Boolean> repeated = new ArrayList<>();
        Deque<Integer> open = new ArrayDeque<>();
        for (int i = 0; i < pattern.length(); i++) {
            if (pattern.charAt(i) == '(') {
                open.push(repeated.size());
                repeated.add(false);
            } else if (pattern.charAt(i) == ')') {
                int group = open.pop();
                if (i + 1 < pattern.length() && "*+{".indexOf(pattern.charAt(i + 1)) >= 0) {
                    Collections.fill(repeated.subList(group, repeated.size()), true);
                }
            }
        }
        return repeated;
    }

    /** True if the result depends on the line. */
    boolean usesGroups() {
        return GROUP.matcher(text).find();
    }

    /** Another text arrives only if the expression still finds the last one. With groups, only the host can tell. */
    Optional<UnreadableFields> unreadableFields() {
        return !usesGroups() && pattern.matcher(text).find()
                ? Optional.empty()
                : Optional.of(UnreadableFields.atAnyStep(Message.of("Substitution.once"), usesGroups() ? text : "")
                        .about("replacement")
                        .with("text", text));
    }

    /** Returns {@code line} with every match replaced. */
    String all(String line) {
        return Characters.bytes(LargeStack.ifNeeded(() -> replaceAll(Characters.of(line))));
    }

    private String replaceAll(String line) {
        Matcher matcher = pattern.matcher(line);
        StringBuilder changed = new StringBuilder();
        int done = 0;
        int last = -1;
        for (int from = 0; find(matcher, from, line.length()); from = Math.max(matcher.end(), next(line, from))) {
            // An empty match at the end of another one does not count.
            if (matcher.end() > last) {
                changed.append(line, done, matcher.start()).append(filled(matcher));
                done = matcher.end();
                last = done;
            }
        }
        return changed.append(line, done, line.length()).toString();
    }

    /** The replacement text for the first match in {@code line}. */
    String first(String line) {
        String characters = Characters.of(line);
        Matcher matcher = pattern.matcher(characters);
        return LargeStack.ifNeeded(
                () -> find(matcher, 0, characters.length()) ? Characters.bytes(filled(matcher)) : line);
    }

    private static int next(String line, int at) {
        return at < line.length() ? line.offsetByCodePoints(at, 1) : at + 1;
    }

    /** Finds the leftmost longest match, as POSIX requires. Java's leftmost match is not always the longest. */
    private static boolean find(Matcher matcher, int from, int length) {
        matcher.useAnchoringBounds(false).useTransparentBounds(true);
        if (from > length || !matcher.region(from, length).find()) {
            return false;
        }
        int start = matcher.start();
        int end = Math.min(length, matcher.end() + LONGER);
        while (!matcher.region(start, end).matches()) {
            end--;
        }
        return true;
    }

    private String filled(Matcher matcher) {
        return GROUP.matcher(text).replaceAll(group -> {
            String part = matcher.group(Integer.parseInt(group.group(1)));
            return part == null ? "" : Matcher.quoteReplacement(part);
        });
    }
}
