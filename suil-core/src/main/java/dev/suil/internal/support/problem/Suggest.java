package dev.suil.internal.support.problem;

import dev.suil.internal.support.text.Messages;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Suggests the known word that is most similar to an unknown one: "did you mean". */
public final class Suggest {

    /** Longer words are not treated as typos, because comparing them needs quadratic memory. */
    private static final int LONGEST = 200;

    /** The maximum number of words to list. A longer list does not help, and no file format has more keys. */
    private static final int MOST = 24;

    private static final int SOME = 8;

    private Suggest() {}

    /** The most similar word in {@code known}, if it is similar enough. */
    public static Optional<String> nearest(String word, Collection<String> known) {
        if (word.length() > LONGEST) {
            return Optional.empty();
        }
        String best = null;
        int bestDistance = Math.max(1, word.length() / 3) + 1;
        for (String candidate : known) {
            // The distance is never less than the difference in length, and computing it is slow for a long word.
            if (Math.abs(word.length() - candidate.length()) >= bestDistance) {
                continue;
            }
            int distance = distance(word, candidate);
            if (distance < bestDistance) {
                best = candidate;
                bestDistance = distance;
            }
        }
        return best != null
                ? Optional.of(best)
                : known.stream().filter(name -> isFormOf(word, name)).findFirst();
    }

    /** Orders candidates as {@link #nearest} does: the lowest wins. Negative if it would never choose this one. */
    public static int rank(String word, String candidate) {
        if (word.length() > LONGEST) {
            return -1;
        }
        int limit = Math.max(1, word.length() / 3) + 1;
        int distance = Math.abs(word.length() - candidate.length()) >= limit ? limit : distance(word, candidate);
        return distance < limit ? distance : isFormOf(word, candidate) ? limit : -1;
    }

    /**
     * Whether {@code word} is the name with different capitalization, without its domain, with a folder, or with a
     * {@code .j2} extension.
     */
    private static boolean isFormOf(String word, String name) {
        String file = word.substring(word.lastIndexOf('/') + 1);
        return file.equalsIgnoreCase(name) || name.startsWith(file + ".") || file.equals(name + ".j2");
    }

    /**
     * A hint: {@code did you mean 'x'?}, or else the known words. If there are many, such as the nodes of a large
     * workspace, it names only a few that start like {@code word}.
     */
    public static String hint(String word, Collection<String> known) {
        return didYouMean(word, known)
                .orElseGet(() -> known.isEmpty()
                        ? Messages.text("Suggest.noneKnown")
                        : Messages.text("Suggest.known", some(word, known)));
    }

    /** A hint that names the {@linkplain #nearest nearest} known word, if there is one. */
    public static Optional<String> didYouMean(String word, Collection<String> known) {
        return nearest(word, known).map(near -> Messages.text("Suggest.didYouMean", near));
    }

    private static String some(String word, Collection<String> known) {
        if (known.size() <= MOST) {
            return String.join(", ", known);
        }
        List<String> first = known.stream()
                .sorted(Comparator.comparingInt((String candidate) -> -commonStart(word, candidate)))
                .limit(SOME)
                .toList();
        return Messages.text("Suggest.andMore", String.join(", ", first), known.size() - SOME);
    }

    private static int commonStart(String a, String b) {
        int length = 0;
        while (length < a.length() && length < b.length() && a.charAt(length) == b.charAt(length)) {
            length++;
        }
        return length;
    }

    /** The Damerau-Levenshtein distance, with adjacent transpositions. */
    static int distance(String one, String other) {
        int same = commonStart(one, other);
        String a = one.substring(same);
        String b = other.substring(same);
        int[][] cost = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            cost[i][0] = i;
        }
        for (int j = 0; j <= b.length(); j++) {
            cost[0][j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            for (int j = 1; j <= b.length(); j++) {
                int change = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                int least = Math.min(Math.min(cost[i - 1][j] + 1, cost[i][j - 1] + 1), cost[i - 1][j - 1] + change);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    least = Math.min(least, cost[i - 2][j - 2] + 1);
                }
                cost[i][j] = least;
            }
        }
        return cost[a.length()][b.length()];
    }
}
