package dev.suil.internal.support.text;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The messages of another build of suil. It compares that build's text with today's, by the keys and the values of the
 * messages in them. All other text must be equal.
 *
 * <pre>{@code
 * new Wording(Map.of("Operation.remove", "delete {0}")).isSame("delete /a", "remove /a")    // true
 * }</pre>
 */
public final class Wording {
    private record Reworded(MessageTemplate old, MessageTemplate now) {}

    private final List<Reworded> reworded = new ArrayList<>();

    /** @param messages the templates of the other build, by key */
    public Wording(Map<String, String> messages) {
        messages.forEach((stored, old) -> {
            // 0.3.0 and 0.4.0 stored these keys under the former name of their class.
            String key = stored.replaceFirst("^Foresight[.]", "RollbackPrechecks.");
            if (Messages.keys().contains(key) && !Messages.text(key).equals(old)) {
                reworded.add(new Reworded(MessageTemplate.of(old), MessageTemplate.of(Messages.text(key))));
            }
        });
        // A message that shows other values says something else.
        reworded.removeIf(one ->
                !Set.copyOf(one.old().values()).equals(Set.copyOf(one.now().values())));
    }

    /** Today's templates of the messages that may be a part of the strings, sorted by key. */
    public static Map<String, String> usedIn(Set<String> strings) {
        Map<String, String> used = new TreeMap<>();
        for (String key : strings.isEmpty() ? Set.<String>of() : Messages.keys()) {
            String template = Messages.text(key);
            if (strings.stream().anyMatch(MessageTemplate.of(template)::occursIn)) {
                used.put(key, template);
            }
        }
        return used;
    }

    /** Whether today's message {@code key} is a part of {@code text}, with any values. */
    public static boolean occurs(String key, String text) {
        return MessageTemplate.of(Messages.text(key)).occursIn(text);
    }

    /** Whether {@code text} starts with today's message {@code key}, with any values. */
    public static boolean starts(String key, String text) {
        return !Comparison.matches(MessageTemplate.of(Messages.text(key)), text, 0)
                .isEmpty();
    }

    /** Whether the other build wrote {@code old} for what is {@code now} today. */
    public boolean isSame(String old, String now) {
        return old.equals(now)
                || new Comparison(
                                now,
                                reworded.stream()
                                        .filter(one -> one.old().occursIn(old)
                                                && one.now().occursIn(now))
                                        .toList())
                        .ends(old, 0)
                        .contains(now.length());
    }

    /** Tries each way to read old text: messages are joined and nested, and a value can look like a message. */
    private static final class Comparison {
        private record Start(String old, int at) {}

        private record Positions(int old, int now) {}

        private record Match(Map<Integer, String> values, int end) {}

        private final String now;
        private final List<Reworded> reworded;
        private final Map<Start, Set<Integer>> known = new HashMap<>();

        Comparison(String now, List<Reworded> reworded) {
            this.now = now;
            this.reworded = reworded;
        }

        /** The positions in today's text at which {@code old} can end, if it starts {@code at}. */
        Set<Integer> ends(String old, int at) {
            List<Reworded> possible =
                    reworded.stream().filter(one -> one.old().occursIn(old)).toList();
            if (possible.isEmpty()) {
                return now.startsWith(old, at) ? Set.of(at + old.length()) : Set.of();
            }
            Set<Integer> ends = known.get(new Start(old, at));
            if (ends == null) {
                ends = search(old, at, possible);
                known.put(new Start(old, at), ends);
            }
            return ends;
        }

        private Set<Integer> search(String old, int start, List<Reworded> possible) {
            Set<Integer> ends = new HashSet<>();
            Set<Positions> seen = new HashSet<>();
            Deque<Positions> open = new ArrayDeque<>(List.of(new Positions(0, start)));
            while (!open.isEmpty()) {
                Positions at = open.pop();
                if (at.old() == old.length()) {
                    ends.add(at.now());
                } else if (seen.add(at)) {
                    if (old.regionMatches(at.old(), now, at.now(), 1)) {
                        open.push(new Positions(at.old() + 1, at.now() + 1));
                    }
                    for (Reworded one : possible) {
                        if (isEdge(old, at.old())
                                && now.startsWith(one.now().words().get(0), at.now())) {
                            for (Match match : matches(one.old(), old, at.old())) {
                                filledEnds(one.now(), match.values(), at.now())
                                        .forEach(end -> open.push(new Positions(match.end(), end)));
                            }
                        }
                    }
                }
            }
            return ends;
        }

        /** Like {@link #ends}, for today's template with old values. */
        private Set<Integer> filledEnds(MessageTemplate template, Map<Integer, String> values, int at) {
            Set<Integer> ends = Set.of(at + template.words().get(0).length());
            for (int i = 0; i < template.values().size(); i++) {
                String value =
                        Objects.requireNonNull(values.get(template.values().get(i)));
                String word = template.words().get(i + 1);
                ends = ends.stream()
                        .flatMap(start -> ends(value, start).stream())
                        .filter(end -> now.startsWith(word, end))
                        .map(end -> end + word.length())
                        .collect(Collectors.toSet());
            }
            return ends;
        }

        private static List<Match> matches(MessageTemplate template, String text, int at) {
            String first = template.words().get(0);
            List<Match> matches =
                    text.startsWith(first, at) ? List.of(new Match(Map.of(), at + first.length())) : List.of();
            for (int i = 0; i < template.values().size(); i++) {
                String word = template.words().get(i + 1);
                List<Match> longer = new ArrayList<>();
                for (Match match : matches) {
                    for (int end = match.end(); end <= text.length(); end++) {
                        if (word.isEmpty() ? isEdge(text, end) : text.startsWith(word, end)) {
                            Map<Integer, String> values = new HashMap<>(match.values());
                            String value = text.substring(match.end(), end);
                            String earlier = values.put(template.values().get(i), value);
                            if (earlier == null || earlier.equals(value)) {
                                longer.add(new Match(values, end + word.length()));
                            }
                        }
                    }
                }
                matches = longer;
            }
            return matches;
        }

        /** No message starts or ends inside a word. */
        private static boolean isEdge(String text, int at) {
            return at == 0
                    || at == text.length()
                    || !Character.isLetterOrDigit(text.charAt(at - 1))
                    || !Character.isLetterOrDigit(text.charAt(at));
        }
    }
}
