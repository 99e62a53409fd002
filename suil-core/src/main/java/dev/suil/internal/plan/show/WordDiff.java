package dev.suil.internal.plan.show;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.ChangeDelta;
import com.github.difflib.patch.Chunk;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the words that differ between the removed and the added lines of a unified diff. */
public final class WordDiff {

    /** A longer word, such as an encoded key, is compared letter by letter. */
    private static final Pattern WORD =
            Pattern.compile("(?s)(?<![\\p{L}\\p{N}])[\\p{L}\\p{N}]{1,40}+(?![\\p{L}\\p{N}])|.");

    /** The search takes quadratic time for unrelated lines. After so many comparisons, all that is left counts as changed. */
    private static final int COMPARISONS = 300_000;

    private final List<String> lines;
    private final List<List<Span>> spans = new ArrayList<>();

    /** A part of a line, which starts with its sign. It is empty where only the other side has words. */
    public record Span(int start, int end) {}

    private record Word(String text, int line, int start) {}

    private static final class TooDifferentException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private WordDiff(List<String> lines) {
        this.lines = lines;
        lines.forEach(any -> spans.add(new ArrayList<>()));
    }

    /** The differing parts of each line, in order. A line that replaces nothing, or that nothing replaces, has none. */
    public static List<List<Span>> of(List<String> lines) {
        WordDiff diff = new WordDiff(lines);
        runs(lines).forEach(diff::compare);
        return diff.spans;
    }

    /** The ranges of adjacent changed lines that have both removed and added ones. */
    public static List<Span> runs(List<String> lines) {
        List<Span> runs = new ArrayList<>();
        for (int start = 0, end = 0; start < lines.size(); start = ++end) {
            Set<Character> signs = new HashSet<>();
            while (end < lines.size()
                    && !lines.get(end).isEmpty()
                    && "-+\\".indexOf(lines.get(end).charAt(0)) >= 0) {
                signs.add(lines.get(end++).charAt(0));
            }
            if (signs.contains('-') && signs.contains('+')) {
                runs.add(new Span(start, end));
            }
        }
        return runs;
    }

    private void compare(Span run) {
        List<Word> old = words(run, "-");
        List<Word> fresh = words(run, "+");
        int shorter = Math.min(old.size(), fresh.size());
        int head = 0;
        while (head < shorter && old.get(head).text().equals(fresh.get(head).text())) {
            head++;
        }
        int tail = 0;
        while (head + tail < shorter
                && old.get(old.size() - 1 - tail)
                        .text()
                        .equals(fresh.get(fresh.size() - 1 - tail).text())) {
            tail++;
        }
        for (AbstractDelta<Word> delta :
                deltas(old.subList(head, old.size() - tail), fresh.subList(head, fresh.size() - tail))) {
            mark(old, head + delta.getSource().getPosition(), delta.getSource().size());
            mark(
                    fresh,
                    head + delta.getTarget().getPosition(),
                    delta.getTarget().size());
        }
    }

    private static List<AbstractDelta<Word>> deltas(List<Word> old, List<Word> fresh) {
        List<AbstractDelta<Word>> whole = List.of(new ChangeDelta<>(new Chunk<>(0, old), new Chunk<>(0, fresh)));
        // Each word by which one side is longer costs a round of the search, also if it compares nothing.
        long excess = old.size() - fresh.size();
        if (excess * excess > COMPARISONS) {
            return whole;
        }
        int[] left = {COMPARISONS};
        try {
            return DiffUtils.diff(old, fresh, (one, other) -> {
                        if (left[0]-- < 0) {
                            throw new TooDifferentException();
                        }
                        return one.text().equals(other.text());
                    })
                    .getDeltas();
        } catch (TooDifferentException e) {
            return whole;
        }
    }

    /** Each line ends with an empty word, so that a line break is a difference too. */
    private List<Word> words(Span run, String sign) {
        List<Word> words = new ArrayList<>();
        for (int at = run.start(); at < run.end(); at++) {
            String line = lines.get(at);
            if (line.startsWith(sign)) {
                for (Matcher word = WORD.matcher(line).region(1, line.length()); word.find(); ) {
                    words.add(new Word(word.group(), at, word.start()));
                }
                words.add(new Word("", at, line.length()));
            }
        }
        return words;
    }

    private void mark(List<Word> words, int from, int count) {
        if (count == 0 && from < words.size()) {
            add(words.get(from).line(), words.get(from).start(), words.get(from).start());
        }
        for (Word word : words.subList(from, from + count)) {
            add(word.line(), word.start(), word.start() + word.text().length());
        }
    }

    /** Parts with only one sign or space between them become one. */
    private void add(int line, int start, int end) {
        List<Span> own = spans.get(line);
        Span last = own.isEmpty() ? null : own.get(own.size() - 1);
        if (last != null
                && (start == last.end()
                        || start == last.end() + 1
                                && !Character.isLetterOrDigit(lines.get(line).charAt(last.end())))) {
            own.set(own.size() - 1, new Span(last.start(), end));
        } else {
            own.add(new Span(start, end));
        }
    }
}
