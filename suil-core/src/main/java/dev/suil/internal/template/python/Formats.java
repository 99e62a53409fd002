package dev.suil.internal.template.python;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Tuple;
import dev.suil.internal.template.value.Undefined;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Python's two ways to format a string: {@code '%s' % x} and <code>'{}'.format(x)</code>. */
final class Formats {

    private static final Pattern PERCENT =
            Pattern.compile("%(?:\\(([^)]*)\\))?([-+ 0]*)(\\d{0,6})(?:\\.(\\d{1,3}))?(.?)", Pattern.DOTALL);
    private static final Pattern BRACES = Pattern.compile("\\{\\{|}}|\\{([\\w.]*)(?:!([rs]))?(?::([^{}]*))?}|[{}]");
    private static final Pattern SPEC =
            Pattern.compile("(?:(.)?([<>^]))?([+ ]?)(0?)(\\d{0,6})(?:\\.(\\d{1,3}))?([sdfxXobe]?)");

    private Formats() {}

    static String percent(String format, @Nullable Object given) {
        Deque<Optional<Object>> values = new ArrayDeque<>();
        (given instanceof Tuple tuple ? tuple : Collections.singletonList(given))
                .forEach(one -> values.add(Optional.ofNullable(one)));
        String result = PERCENT.matcher(format).replaceAll(place -> {
            if (place.group().equals("%%")) {
                return "%";
            } else if (place.group(1) == null && values.isEmpty()) {
                throw mismatch();
            }
            Object value = place.group(1) == null
                    ? values.remove().orElse(null)
                    : Python.item(Python.mapping(given), place.group(1), missing());
            String flags = place.group(2);
            String type = place.group(5);
            if (type.equals("b")) {
                throw unsupported();
            }
            String text = converted(value, type, place.group(4));
            boolean number = !"sr".contains(type);
            text = number ? signed(text, flags.contains("+") ? "+" : flags.contains(" ") ? " " : "") : text;
            boolean zeros = number && flags.contains("0") && !flags.contains("-");
            return Matcher.quoteReplacement(padded(
                    text, width(place.group(3)), zeros ? "0" : " ", zeros ? "=" : flags.contains("-") ? "<" : ">"));
        });
        if (!values.isEmpty() && !(given instanceof Map || (given instanceof List && !(given instanceof Tuple)))) {
            throw mismatch();
        }
        return result;
    }

    static String braces(String format, Builtin.Arguments args) {
        long[] next = {0};
        return BRACES.matcher(format).replaceAll(place -> {
            String field = place.group(1);
            if (field == null) {
                if (place.group().length() == 1) {
                    throw unsupported();
                }
                return place.group().substring(1);
            }
            Object value = Undefined.used(
                    field.isEmpty()
                            ? Python.item(args.positional(), next[0]++, missing())
                            : Python.attribute(
                                    Character.isDigit(field.charAt(0)) ? args.positional() : args.named(), field));
            value = place.group(2) == null ? value : converted(value, place.group(2), null);
            return Matcher.quoteReplacement(
                    place.group(3) == null || place.group(3).isEmpty()
                            ? Python.str(value)
                            : specified(value, place.group(3)));
        });
    }

    private static String specified(@Nullable Object given, String specification) {
        Object value = MarkedText.unmarked(given);
        Matcher spec = SPEC.matcher(specification);
        boolean number = value instanceof Number;
        if (!spec.matches()
                || !(number || value instanceof String)
                || (number && spec.group(7).isEmpty() && spec.group(6) != null)) {
            throw unsupported();
        }
        String text =
                signed(converted(value, spec.group(7).isEmpty() ? "s" : spec.group(7), spec.group(6)), spec.group(3));
        boolean zeros = !spec.group(4).isEmpty();
        String side = spec.group(2) != null ? spec.group(2) : !number ? "<" : zeros ? "=" : ">";
        return padded(text, width(spec.group(5)), spec.group(1) != null ? spec.group(1) : zeros ? "0" : " ", side);
    }

    private static String converted(@Nullable Object value, String type, @Nullable String precision) {
        int places = precision == null ? 6 : Integer.parseInt(precision);
        return switch (type) {
            case "s", "r" ->
                (String) Python.slice(
                        type.equals("s") ? Python.str(value) : Python.repr(value),
                        null,
                        precision == null ? null : Long.valueOf(places),
                        null);
            case "d", "i" -> digits(Numbers.exact(value).toBigInteger(), 10, precision == null ? 0 : places);
            case "x", "o", "b" ->
                digits(
                        Numbers.whole(value),
                        type.equals("x") ? 16 : type.equals("o") ? 8 : 2,
                        precision == null ? 0 : places);
            case "X" -> converted(value, "x", precision).toUpperCase(Locale.ROOT);
            case "f" ->
                sign(value)
                        + Numbers.exact(value)
                                .abs()
                                .setScale(places, RoundingMode.HALF_EVEN)
                                .toPlainString();
            case "e" -> {
                BigDecimal number =
                        Numbers.exact(value).abs().round(new MathContext(places + 1, RoundingMode.HALF_EVEN));
                int exponent = number.precision() - number.scale() - 1;
                yield sign(value)
                        + number.movePointLeft(exponent).setScale(places).toPlainString()
                        + Numbers.exponent(exponent);
            }
            default -> throw unsupported();
        };
    }

    private static String digits(BigInteger number, int base, int least) {
        return (number.signum() < 0 ? "-" : "") + padded(number.abs().toString(base), least, "0", ">");
    }

    private static String sign(@Nullable Object number) {
        return Python.str(number).startsWith("-") ? "-" : "";
    }

    private static String signed(String number, String plus) {
        return number.startsWith("-") ? number : plus + number;
    }

    private static int width(String digits) {
        return digits.isEmpty() ? 0 : Integer.parseInt(digits);
    }

    /** @param side where the text goes: {@code <}, {@code >}, {@code ^}, or {@code =} to fill in after a sign */
    static String padded(String text, int width, String fill, String side) {
        int room = Math.max(0, width - Python.length(text));
        if (side.equals("=") && !text.isEmpty() && "+- ".indexOf(text.charAt(0)) >= 0) {
            return text.charAt(0) + fill.repeat(room) + text.substring(1);
        }
        int left = side.equals("<") ? 0 : side.equals("^") ? room / 2 : room;
        return fill.repeat(left) + text + fill.repeat(room - left);
    }

    private static Undefined missing() {
        return new Undefined(Formats::mismatch);
    }

    private static IllegalArgumentException mismatch() {
        return new IllegalArgumentException(Messages.text("Formats.mismatch"));
    }

    private static IllegalArgumentException unsupported() {
        return new IllegalArgumentException(Messages.text("Formats.unsupported"));
    }
}
