package dev.suil.internal.support.data;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;

/** A number that prints as written: {@code 0644}, {@code 1.10}, {@code 0x1F}. Templates can calculate with it. */
public final class WrittenNumber extends BigDecimal {

    private static final long serialVersionUID = 1L;

    private final String text;
    private final boolean ofData;

    public WrittenNumber(BigDecimal value, String text) {
        this(value, text, false);
    }

    private WrittenNumber(BigDecimal value, String text, boolean ofData) {
        super(value.unscaledValue(), value.scale());
        this.text = text;
        this.ofData = ofData;
    }

    /** The same number, known to be written in YAML, where it can be a string that only looks like a number. */
    public WrittenNumber inData() {
        return new WrittenNumber(this, text, true);
    }

    public boolean isOfData() {
        return ofData;
    }

    @Override
    public String toString() {
        return text;
    }

    @Override
    public String toPlainString() {
        return text;
    }

    /** A {@link Long} if that prints the same text, otherwise a number that keeps its text; the text if it is none. */
    public static Object parse(String text) {
        try {
            long plain = Long.parseLong(text);
            if (Long.toString(plain).equals(text)) {
                return plain;
            }
        } catch (NumberFormatException e) {
            // too large, or not written in plain decimal digits
        }
        try {
            return new WrittenNumber(decimal(text.toLowerCase(Locale.ROOT)), text);
        } catch (NumberFormatException e) {
            return text; // .inf and .nan
        }
    }

    private static BigDecimal decimal(String text) {
        if (text.startsWith("0x")) {
            return new BigDecimal(new BigInteger(text.substring(2), 16));
        } else if (text.startsWith("0o")) {
            return new BigDecimal(new BigInteger(text.substring(2), 8));
        }
        int exponent = text.indexOf('e');
        if (exponent >= 0 && text.length() - exponent > 6) {
            throw new NumberFormatException("exponent too large");
        }
        return new BigDecimal(text);
    }
}
