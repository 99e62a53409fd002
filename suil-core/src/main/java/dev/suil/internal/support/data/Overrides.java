package dev.suil.internal.support.data;

import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import java.util.regex.Pattern;

/** The values of {@code --set} and {@code Run.set}. */
public final class Overrides {

    /** The start of the name that locations show for such a value. */
    public static final String SOURCE = "--set ";

    private static final Pattern DECIMAL = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?");

    private Overrides() {}

    /** Whether this place is in such a value, and so in no file. */
    public static boolean contain(Origin place) {
        return place.file().startsWith(SOURCE);
    }

    /**
     * The value for a place that needs a number. A form or a variable has only strings, so a string of an override counts
     * as the decimal number that it spells. Any other value is returned as it is.
     */
    public static Scalar asNumber(Scalar value) {
        boolean number = value.type() == Scalar.Type.TEXT
                && contain(value.origin())
                && DECIMAL.matcher(value.text()).matches();
        return number
                ? new Scalar(
                        value.text().contains(".") ? Scalar.Type.FLOAT : Scalar.Type.INTEGER,
                        value.text(),
                        value.origin())
                : value;
    }
}
