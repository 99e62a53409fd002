package dev.suil.internal.template;

import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.TimeLimit;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Compares values. Two numbers are compared by value, and strings that start with a digit as versions: {@code "12"} is
 * greater than {@code "9"}. A string equals a number that is written in the same way, and {@code yes} equals
 * {@code true}.
 */
final class Comparison {

    private static final Pattern EPOCH = Pattern.compile("\\d+:(?=\\d)");
    private static final Pattern ZEROS = Pattern.compile("(\\.0+)+(?![.\\d])");
    private static final Pattern PART = Pattern.compile("(\\D*)(\\d*)");

    private Comparison() {}

    static boolean equal(@Nullable Object a, @Nullable Object b) {
        if (a == null || b == null) {
            return a == b;
        } else if (a instanceof Number && b instanceof Number) {
            return number(a).compareTo(number(b)) == 0;
        } else if (a instanceof Boolean || b instanceof Boolean) {
            @Nullable Object word = a instanceof Boolean ? a : Truth.ofWord(a.toString());
            return word != null && word.equals(b instanceof Boolean ? b : Truth.ofWord(b.toString()));
        } else if (isGroup(a) && b instanceof Number || isGroup(b) && a instanceof Number) {
            throw incomparable(a, b);
        } else if (a instanceof Map<?, ?> left && b instanceof Map<?, ?> right) {
            TimeLimit.check();
            return left.size() == right.size()
                    && left.entrySet().stream()
                            .allMatch(entry -> right.containsKey(entry.getKey())
                                    && equal(entry.getValue(), right.get(entry.getKey())));
        } else if (a instanceof Collection<?> left && b instanceof Collection<?> right) {
            TimeLimit.check();
            Iterator<?> others = right.iterator();
            return left.size() == right.size() && left.stream().allMatch(item -> equal(item, others.next()));
        }
        return !isGroup(a) && !isGroup(b) && a.toString().equals(b.toString());
    }

    /**
     * Compares like {@code compareTo}.
     *
     * @throws IllegalArgumentException if they cannot be compared; the message names their types, but not their values
     */
    static int compare(Object a, Object b) {
        if (a instanceof Number && b instanceof Number) {
            return number(a).compareTo(number(b));
        } else if (isGroup(a) || isGroup(b) || a instanceof Boolean || b instanceof Boolean) {
            throw incomparable(a, b);
        }
        String left = a.toString();
        String right = b.toString();
        if (isVersion(left) && isVersion(right)) {
            return versions(left, right);
        } else if (a instanceof Number || b instanceof Number) {
            throw incomparable(a, b);
        }
        return left.compareTo(right);
    }

    /** Whether a list has an equal item, a mapping has the key, or a string contains the other string. */
    static boolean contains(@Nullable Object container, @Nullable Object item) {
        if (container == null) {
            return false;
        } else if (container instanceof Collection<?> list) {
            return list.stream().anyMatch(one -> equal(one, item));
        } else if (container instanceof Map<?, ?> map) {
            return item != null && map.containsKey(item.toString());
        } else if (container instanceof String text) {
            return item != null && !isGroup(item) && text.contains(item.toString());
        }
        throw new IllegalArgumentException(Messages.text("Comparison.notContainer", PlainValues.kind(container)));
    }

    /**
     * Compares versions. For example, in ascending order: {@code 1.9}, {@code 1.10~rc1}, {@code 1.10} (equal to
     * {@code 1.10.0}), {@code 2:1.11-3}.
     */
    static int versions(String a, String b) {
        boolean epochs = EPOCH.matcher(a).lookingAt() && EPOCH.matcher(b).lookingAt();
        Matcher left = PART.matcher(significant(a, epochs));
        Matcher right = PART.matcher(significant(b, epochs));
        while (true) {
            boolean more = left.find() && !left.group().isEmpty();
            boolean others = right.find() && !right.group().isEmpty();
            if (!more && !others) {
                return 0;
            }
            int order = words(more ? left.group(1) : "", others ? right.group(1) : "");
            order = order != 0
                    ? order
                    : number(more ? left.group(2) : "").compareTo(number(others ? right.group(2) : ""));
            if (order != 0) {
                return order;
            }
        }
    }

    /** An epoch counts only if both versions have one, because users do not write it in conditions. */
    private static String significant(String version, boolean epoch) {
        String rest = epoch ? version : EPOCH.matcher(version).replaceFirst("");
        return ZEROS.matcher(rest).replaceFirst("");
    }

    /**
     * {@code ~} sorts before the end of a version, and everything else sorts after it. Letters sort before other
     * characters.
     */
    private static int words(String a, String b) {
        for (int i = 0; i < Math.max(a.length(), b.length()); i++) {
            int order = Integer.compare(weight(a, i), weight(b, i));
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    private static int weight(String text, int position) {
        if (position >= text.length()) {
            return 0;
        }
        char c = text.charAt(position);
        return c == '~' ? -1 : Character.isLetter(c) ? c : c + Character.MAX_VALUE;
    }

    private static boolean isVersion(String text) {
        return !text.isEmpty() && text.charAt(0) >= '0' && text.charAt(0) <= '9';
    }

    private static boolean isGroup(Object value) {
        return value instanceof Map || value instanceof Collection;
    }

    private static BigDecimal number(Object value) {
        String text = value.toString();
        return value instanceof BigDecimal number ? number : text.isEmpty() ? BigDecimal.ZERO : new BigDecimal(text);
    }

    private static IllegalArgumentException incomparable(Object a, Object b) {
        return new IllegalArgumentException(
                Messages.text("Comparison.notComparable", PlainValues.kind(a), PlainValues.kind(b)));
    }

    /** The order for sorting. Values that cannot be compared are compared as strings. */
    static int order(Object a, Object b) {
        try {
            return compare(a, b);
        } catch (IllegalArgumentException e) {
            if (isGroup(a) || isGroup(b)) {
                throw e;
            }
            return a.toString().compareTo(b.toString());
        }
    }
}
