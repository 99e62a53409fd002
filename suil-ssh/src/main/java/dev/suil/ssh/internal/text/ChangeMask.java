package dev.suil.ssh.internal.text;

import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.secret.Redactor;
import dev.suil.ssh.RunEvent.ShownChange;
import java.util.function.UnaryOperator;

/** Puts the {@link PlainSecretMask} over the values of a change. */
public final class ChangeMask {

    private ChangeMask() {}

    public static ShownChange of(ShownChange change) {
        return each(change, PlainSecretMask::of, diff -> PlainSecretMask.ofDiff(diff, false));
    }

    /** Plans up to 0.5.0 have no mask, or another mark. A saved plan binds hidden values by its digests. */
    public static ShownChange forComparison(ShownChange change) {
        UnaryOperator<String> plain =
                text -> PlainSecretMask.ofDiff(text, true).replace(PlainSecretMask.MARK, Redactor.MARK);
        return each(change, plain, plain);
    }

    private static ShownChange each(ShownChange change, UnaryOperator<String> value, UnaryOperator<String> lines) {
        return new ShownChange(
                change.what(),
                change.from() == null ? null : value.apply(change.from()),
                change.to() == null ? null : value.apply(change.to()),
                change.diff() == null ? null : lines.apply(change.diff()),
                change.secret(),
                change.preview() == null ? null : lines.apply(change.preview()));
    }
}
