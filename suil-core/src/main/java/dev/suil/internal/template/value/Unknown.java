package dev.suil.internal.template.value;

import dev.suil.resource.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A text with parts that only a host or a key can give. Each such part holds its expression, and is shown as {@code
 * <host.cpus>}. The text around it stays known. Equal expressions have equal values on a host.
 *
 * <p>A text without such a part is a {@link String}, so the static methods take either. Immutable.
 */
public final class Unknown implements CharSequence {

    /** A longer expression is shown as its first source and a digest. */
    private static final int LONGEST = 60;

    private static final Pattern SOURCE =
            Pattern.compile("[\\w-]+\\.[\\w.]+ of [\\w.-]+|(host\\.|facts\\.|ansible_)[\\w.]+|sha256:\\w{8}");

    private final String shown;

    /** The unknown parts of {@link #shown}, in order, each with its angle brackets. */
    private final List<Span> holes;

    /** The gaps of lists that went into the text, as they are shown. */
    private final List<String> gaps;

    private record Span(int start, int end) {}

    private Unknown(String shown, List<Span> holes, List<String> gaps) {
        this.shown = shown;
        this.holes = holes;
        this.gaps = gaps;
    }

    /** The value of {@code expression}. */
    public static Unknown of(String expression) {
        if (expression.length() <= LONGEST && expression.indexOf('\n') < 0) {
            return block(expression);
        }
        Matcher source = SOURCE.matcher(expression);
        return block((source.find() ? source.group() + " " : "") + "... #" + digest(expression));
    }

    /** A text of any length that is unknown as a whole. */
    public static Unknown block(String text) {
        return new Unknown("<" + text + ">", List.of(new Span(0, text.length() + 2)), List.of());
    }

    public static String digest(String text) {
        String digest = Bytes.of(text).sha256();
        return digest.substring(digest.length() - 12);
    }

    /** The expression, if the whole text is one unknown part; otherwise null. */
    public @Nullable String expression() {
        return holes.get(0).equals(new Span(0, shown.length())) ? shown.substring(1, shown.length() - 1) : null;
    }

    /** The known text before the first unknown part. */
    public String knownStart() {
        return shown.substring(0, holes.get(0).start());
    }

    /** This text as an item of a list that stands for any number of items, as a lookup of unsaved facts gives it. */
    public Unknown asGap() {
        return new Unknown(shown, holes, List.of(shown));
    }

    public static boolean isGap(@Nullable Object item) {
        return item instanceof Unknown unknown && !unknown.gaps.isEmpty();
    }

    /** One of the values of a gap, and any other item as it is. */
    public static @Nullable Object single(@Nullable Object item) {
        return item instanceof Unknown gap && isGap(gap) ? new Unknown(gap.shown, gap.holes, List.of()) : item;
    }

    /** Returns this gap with {@code more} at the end of its last unknown part. */
    public Unknown extended(String more) {
        List<Span> spans = new ArrayList<>(holes);
        Span last = spans.remove(spans.size() - 1);
        spans.add(new Span(last.start(), last.end() + more.length()));
        return new Unknown(new StringBuilder(shown).insert(last.end() - 1, more).toString(), spans, gaps).asGap();
    }

    /** Returns {@code text} with an unknown in place of each match. */
    public static CharSequence replacing(String text, Pattern pattern, Function<MatchResult, Unknown> replacement) {
        Builder all = new Builder();
        int copied = 0;
        for (Matcher match = pattern.matcher(text); match.find(); copied = match.end()) {
            all.append(text.substring(copied, match.start())).append(replacement.apply(match));
        }
        return all.append(text.substring(copied)).build();
    }

    public static CharSequence join(String separator, List<? extends CharSequence> texts) {
        Builder all = new Builder();
        for (int i = 0; i < texts.size(); i++) {
            all.append(i == 0 ? "" : separator).append(texts.get(i));
        }
        return all.build();
    }

    /** The parts between the separators, without white space around them. An unknown part separates nothing. */
    public static List<CharSequence> split(CharSequence text, String separator) {
        return pieces(text, separator).stream().map(Unknown::stripped).toList();
    }

    /** The lines, with their indentation. */
    public static List<CharSequence> lines(CharSequence text) {
        return pieces(text, "\n").stream().map(line -> join("", line)).toList();
    }

    private static List<List<CharSequence>> pieces(CharSequence text, String separator) {
        List<List<CharSequence>> pieces = new ArrayList<>();
        pieces.add(new ArrayList<>());
        for (CharSequence part : parts(text)) {
            if (part.equals(separator)) {
                pieces.add(new ArrayList<>());
            } else {
                pieces.get(pieces.size() - 1).add(part);
            }
        }
        return pieces;
    }

    private static CharSequence stripped(List<CharSequence> parts) {
        int start = 0;
        int end = parts.size();
        while (start < end && parts.get(start).toString().isBlank()) {
            start++;
        }
        while (start < end && parts.get(end - 1).toString().isBlank()) {
            end--;
        }
        return join("", parts.subList(start, end));
    }

    /** Whether two texts differ, whatever their unknown parts turn out to be. */
    public static boolean differ(CharSequence one, CharSequence other) {
        if (!gaps(one).equals(gaps(other))) {
            return false;
        }
        List<CharSequence> a = parts(one);
        List<CharSequence> b = parts(other);
        int shorter = Math.min(a.size(), b.size());
        int start = 0;
        int end = 0;
        while (start < shorter && a.get(start).equals(b.get(start))) {
            start++;
        }
        while (start + end < shorter && a.get(a.size() - 1 - end).equals(b.get(b.size() - 1 - end))) {
            end++;
        }
        a = a.subList(start, a.size() - end);
        b = b.subList(start, b.size() - end);
        if (a.isEmpty() || b.isEmpty()) {
            return Stream.concat(a.stream(), b.stream()).anyMatch(String.class::isInstance);
        }
        return (a.get(0) instanceof String && b.get(0) instanceof String)
                || (a.get(a.size() - 1) instanceof String && b.get(b.size() - 1) instanceof String);
    }

    private static List<String> gaps(CharSequence text) {
        return text instanceof Unknown unknown ? unknown.gaps : List.of();
    }

    /** Each known character, and each unknown part. */
    private static List<CharSequence> parts(CharSequence text) {
        List<CharSequence> parts = new ArrayList<>();
        String all = text.toString();
        int at = 0;
        for (Span hole : text instanceof Unknown unknown ? unknown.holes : List.<Span>of()) {
            all.substring(at, hole.start()).chars().forEach(c -> parts.add(String.valueOf((char) c)));
            parts.add(block(all.substring(hole.start() + 1, hole.end() - 1)));
            at = hole.end();
        }
        all.substring(at).chars().forEach(c -> parts.add(String.valueOf((char) c)));
        return parts;
    }

    @Override
    public int length() {
        return shown.length();
    }

    @Override
    public char charAt(int index) {
        return shown.charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return shown.subSequence(start, end);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Unknown that
                && shown.equals(that.shown)
                && holes.equals(that.holes)
                && gaps.equals(that.gaps);
    }

    @Override
    public int hashCode() {
        return shown.hashCode();
    }

    /** The text as it is shown. Nothing in it says any longer which parts are unknown. */
    @Override
    public String toString() {
        return shown;
    }

    /** Joins texts, and keeps their unknown parts. */
    public static class Builder {

        protected final StringBuilder text = new StringBuilder();
        private final List<Span> holes = new ArrayList<>(0);
        private final List<String> gaps = new ArrayList<>(0);

        public Builder append(CharSequence more) {
            if (more instanceof Unknown unknown) {
                int before = text.length();
                unknown.holes.forEach(hole -> holes.add(new Span(before + hole.start(), before + hole.end())));
                gaps.addAll(unknown.gaps);
            }
            if (text.length() + (long) more.length() > Sizes.MOST_CHARACTERS) {
                throw Sizes.tooLarge();
            }
            text.append(more.toString());
            return this;
        }

        /** A {@link String} if all of it is known. */
        public CharSequence build() {
            return holes.isEmpty()
                    ? text.toString()
                    : new Unknown(text.toString(), List.copyOf(holes), List.copyOf(gaps));
        }
    }
}
