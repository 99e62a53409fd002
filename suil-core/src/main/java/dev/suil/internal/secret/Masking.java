package dev.suil.internal.secret;

/** Hides more texts in the output than the decrypted secrets themselves. */
public interface Masking {

    /** Hides {@code text}, which was computed from a secret. */
    void mask(String text);
}
