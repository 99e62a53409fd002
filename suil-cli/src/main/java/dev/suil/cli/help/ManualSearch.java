package dev.suil.cli.help;

import dev.suil.cli.help.Manual.Entry;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the sections and keys that best contain some words. Rare words, headings and the exact phrase count more. */
final class ManualSearch {

    private static final int SHOWN = 6;
    private static final String FILLERS =
            "an?|the|i|my|to|do(es)?|how|what|is|are|can|of|in|on|it|for|with|and|or|suil|";

    private ManualSearch() {}

    static List<Entry> best(Manual manual, String question) {
        String phrase = question.toLowerCase(Locale.ROOT);
        List<Entry> all = manual.entries.stream()
                .filter(entry -> entry.row().isEmpty() || entry.kind().equals("key"))
                .toList();
        List<String> texts = all.stream()
                .map(entry -> entry.row().isEmpty() ? entry.section().text() : String.join(" ", entry.row()))
                .map(text -> text.toLowerCase(Locale.ROOT))
                .toList();
        double[] scores = new double[all.size()];
        for (String word : phrase.split("[^\\p{L}\\d_]+", -1)) {
            if (word.matches(FILLERS)) {
                continue;
            }
            String stem = word.replaceFirst("(?<=...)(ing|ion|ed|ies|es|[esy])$", "");
            Pattern start = Pattern.compile("(?<![a-z])" + Pattern.quote(stem));
            double rarity = Math.log(1
                    + all.size()
                            / (texts.stream()
                                            .filter(text -> text.contains(stem))
                                            .count()
                                    + 1.0));
            for (int i = 0; i < scores.length; i++) {
                double score = score(all.get(i), texts.get(i), start);
                scores[i] += score == 0 ? 0 : rarity * (score + (texts.get(i).contains(phrase) ? 1 : 0.5));
            }
        }
        return IntStream.range(0, scores.length)
                .filter(i -> scores[i] > 0)
                .boxed()
                .sorted(Comparator.comparingDouble(i -> -scores[i]))
                .map(all::get)
                .limit(SHOWN)
                .toList();
    }

    /** 1 for the word in the heading, and up to 1 for the text: more the more often, less the longer the text is. */
    private static double score(Entry entry, String text, Pattern word) {
        ManualSection section = entry.section();
        long times = word.matcher(text).results().count();
        boolean heads = entry.row().isEmpty() && word.matcher(section.anchor()).find();
        double score = (heads ? 1 : 0) + times / (times + 0.4 + text.length() / 3000.0);
        return section.path().matches("CHANGELOG.md|upgrading.md") ? score / 2 : score;
    }
}
