package dev.suil.ssh.internal.text;

import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.ssh.RunEvent.ShownChange;

/** Puts the {@link PlainSecretMask} over the values of a change. */
public final class ChangeMask {

    private ChangeMask() {}

    public static ShownChange of(ShownChange change) {
        return new ShownChange(
                change.what(),
                change.from() == null ? null : PlainSecretMask.of(change.from()),
                change.to() == null ? null : PlainSecretMask.of(change.to()),
                change.diff() == null ? null : PlainSecretMask.ofDiff(change.diff(), false),
                change.secret(),
                change.preview() == null ? null : PlainSecretMask.ofDiff(change.preview(), false));
    }
}
