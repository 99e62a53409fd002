package dev.suil.internal.secret;

/**
 * A string to redact.
 *
 * @param text the string to find
 * @param before how many characters before it also contain bits of the secret
 * @param after how many characters after it also contain bits of the secret
 * @param alone whether it counts only if no letter or digit is next to it
 */
record SecretPattern(String text, int before, int after, boolean alone) {

    static SecretPattern of(String text) {
        return new SecretPattern(text, 0, 0, false);
    }

    /** Omits the string, which is secret. */
    @Override
    public String toString() {
        return "pattern of " + text.length();
    }
}
