package dev.suil.cli.completion;

/**
 * A possible completion at the cursor.
 *
 * @param word the whole word, including the typed part; after a trailing dot, equals sign or slash, the user can keep
 *     typing
 * @param description for shells that show one; may be empty
 */
public record Candidate(String word, String description) {}
