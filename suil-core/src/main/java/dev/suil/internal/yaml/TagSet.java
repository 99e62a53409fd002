package dev.suil.internal.yaml;

import java.util.ArrayList;
import java.util.List;

/** The tags that a file may contain, in addition to those of YAML's core schema. */
enum TagSet {
    /** Files that are merged: all suil tags except {@code !SECRET}. */
    LAYER,
    /** Files that are edited, with secrets in plain text: the tags of {@link #LAYER} and {@code !SECRET}. */
    EDITED,
    /** Files that are not merged: only encrypted secrets. */
    PLAIN,
    /** Ansible files: tags that mark strings. Unquoted text is read by the rules of {@link OldScalars}. */
    ANSIBLE;

    /** Marks a string that must be encrypted. */
    static final String SECRET = "!SECRET";

    private static final List<String> MERGING = List.of("!replace", "!append", "!merge", "!delete", "!LOOKUP", "!REF");
    private static final List<String> OF_ANSIBLE = List.of("!vault", "!vault-encrypted", "!unsafe");
    private static final List<String> ANYWHERE =
            List.of("!ENC[...]", "!!str", "!!int", "!!float", "!!bool", "!!null", "!!map", "!!seq");

    /** Whether merge tags, lookups and references are allowed. */
    boolean merges() {
        return this == LAYER || this == EDITED;
    }

    /** Whether {@link #SECRET} is allowed. */
    boolean holdsPlainSecrets() {
        return this == EDITED;
    }

    /** Whether {@code tag} only marks a string, which is read as it is. */
    boolean marksString(String tag) {
        return this == ANSIBLE && OF_ANSIBLE.contains(tag);
    }

    /** All allowed tags, as written. */
    List<String> known() {
        List<String> known = new ArrayList<>(merges() ? MERGING : this == ANSIBLE ? OF_ANSIBLE : List.of());
        known.addAll(ANYWHERE);
        return known;
    }
}
