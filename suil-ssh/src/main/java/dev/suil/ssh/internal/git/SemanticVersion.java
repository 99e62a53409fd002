package dev.suil.ssh.internal.git;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A tag that is a semantic version (semver.org, 2.0.0). It may start with {@code v}.
 *
 * @param numbers major, minor and patch, as digits without leading zeros
 * @param preRelease the identifiers after the dash; empty for a release
 */
record SemanticVersion(List<String> numbers, List<String> preRelease) implements Comparable<SemanticVersion> {

    private static final String NUMBER = "(0|[1-9]\\d*)";
    private static final String IDENTIFIER = "(?:0|[1-9]\\d*|\\d*[A-Za-z-][0-9A-Za-z-]*)";
    private static final Pattern VERSION = Pattern.compile("v?" + NUMBER + "\\." + NUMBER + "\\." + NUMBER + "(?:-("
            + IDENTIFIER + "(?:\\." + IDENTIFIER + ")*))?(?:\\+[0-9A-Za-z-]+(?:\\.[0-9A-Za-z-]+)*)?");

    static Optional<SemanticVersion> parse(String tag) {
        Matcher version = VERSION.matcher(tag);
        if (!version.matches()) {
            return Optional.empty();
        }
        String pre = version.group(4);
        return Optional.of(new SemanticVersion(
                List.of(version.group(1), version.group(2), version.group(3)),
                pre == null ? List.of() : Arrays.asList(pre.split("\\."))));
    }

    boolean isRelease() {
        return preRelease.isEmpty();
    }

    /** The text before the version in a tag such as {@code nginx-1.2.0}, with its dash; empty for other tags. */
    static String prefix(String tag) {
        if (parse(tag).isEmpty()) {
            for (int dash = tag.indexOf('-'); dash > 0; dash = tag.indexOf('-', dash + 1)) {
                if (parse(tag.substring(dash + 1)).isPresent()) {
                    return tag.substring(0, dash + 1);
                }
            }
        }
        return "";
    }

    /** The versions of the tags that start with {@code prefix}, without it, lowest first. */
    static List<String> sorted(Collection<String> tags, String prefix) {
        return sorted(tags.stream()
                .filter(tag -> tag.startsWith(prefix))
                .map(tag -> tag.substring(prefix.length()))
                .toList());
    }

    /** The tags that are versions, lowest first. */
    static List<String> sorted(Collection<String> tags) {
        List<String> versions = new ArrayList<>(
                tags.stream().filter(tag -> parse(tag).isPresent()).toList());
        versions.sort((a, b) -> {
            int order = parse(a).orElseThrow().compareTo(parse(b).orElseThrow());
            return order != 0 ? order : a.compareTo(b);
        });
        return versions;
    }

    @Override
    public int compareTo(SemanticVersion other) {
        int order = compare(numbers, other.numbers);
        if (order != 0) {
            return order;
        } else if (isRelease() || other.isRelease()) {
            return Boolean.compare(isRelease(), other.isRelease());
        }
        return compare(preRelease, other.preRelease);
    }

    private static int compare(List<String> one, List<String> other) {
        return Arrays.compare(one.toArray(String[]::new), other.toArray(String[]::new), SemanticVersion::identifier);
    }

    /** Compares two pre-release identifiers. Numbers come before words. */
    private static int identifier(String a, String b) {
        boolean numeric = isNumber(a);
        if (numeric != isNumber(b)) {
            return numeric ? -1 : 1;
        }
        return numeric ? number(a, b) : a.compareTo(b);
    }

    private static boolean isNumber(String text) {
        return text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    /** Compares two numbers of any length. */
    private static int number(String a, String b) {
        return a.length() != b.length() ? Integer.compare(a.length(), b.length()) : a.compareTo(b);
    }
}
