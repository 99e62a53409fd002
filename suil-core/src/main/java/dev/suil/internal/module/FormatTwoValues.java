package dev.suil.internal.module;

import dev.suil.internal.support.data.WrittenNumber;
import dev.suil.internal.template.python.Numbers;
import dev.suil.internal.template.value.KnownKeys;
import dev.suil.internal.template.value.MarkedText;
import org.jspecify.annotations.Nullable;

/**
 * Gives a value of a template the meaning that it had in format 2. Declaring a module with both meanings shows what the
 * upgrade of suil changes on a host.
 *
 * @param wordsWereTexts whether an unquoted {@code no} was a text, as in a workspace without an edition
 */
public record FormatTwoValues(boolean wordsWereTexts) {

    /** A copy of {@code value} with the earlier meanings. */
    public @Nullable Object of(@Nullable Object value) {
        return KnownKeys.copy(value, this::ofSingle);
    }

    private @Nullable Object ofSingle(@Nullable Object value) {
        if (value instanceof WrittenNumber number && !Numbers.isWhole(number) && !Numbers.isStringInAnsible(number)) {
            return number.doubleValue();
        }
        return value instanceof MarkedText.Word word && word.bare() && !wordsWereTexts
                ? value
                : MarkedText.unmarked(value);
    }
}
