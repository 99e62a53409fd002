package dev.suil.data;

/**
 * An encrypted value, one from the environment, or one from a program. It never shows its plain text: use
 * {@link dev.suil.OpenWorkspace#reveal(Secret, String...)} for that. Only suil implements this interface.
 */
public non-sealed interface Secret extends Value {

    /** A digest that says nothing about the value: {@code sha256:} and 64 hex digits. */
    String digest();

    /** What suil shows instead of the secret: {@code env:NAME} for {@code !ENV NAME}, else the {@link #digest}. */
    String publicForm();
}
