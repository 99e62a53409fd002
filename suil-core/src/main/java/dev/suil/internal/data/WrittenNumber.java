package dev.suil.internal.data;

import java.math.BigDecimal;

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
}
