package dev.suil.internal.yaml;

import java.util.ArrayList;
import java.util.List;

/** The tags that a file may contain, in addition to those of YAML's core schema. */
enum TagSet {
    /** Files that are merged: all suil tags except {@code !SECRET}. */
    LAYER,
    /** The data of a module from outside the workspace: the tags of {@link #LAYER}, except {@code !ENV}. */
    EXTERNAL_LAYER,
    /** Files that are edited, with secrets in plain text: the tags of {@link #LAYER} and {@code !SECRET}. */
    EDITED,
    /** Files that are not merged: only encrypted secrets. */
    PLAIN,
    /** Ansible files: tags that mark strings. Unquoted text is read by the rules of {@link Yaml11Scalars}. */
    ANSIBLE;

    /** Marks a string that must be encrypted. */
    static final String SECRET = "!SECRET";

    static final String ENC = "!ENC";
    static final String ENV = "!ENV";

    /** The same as {@code !replace !REF}. In valid YAML, a value has only one tag. */
    static final String REPLACING_REFERENCE = "!replace+REF";

    private static final List<String> MERGING =
            List.of("!replace", "!append", "!merge", "!delete", "!LOOKUP", "!REF", REPLACING_REFERENCE);
    private static final List<String> OF_ANSIBLE = List.of("!vault", "!vault-encrypted", "!unsafe");
    private static final List<String> ANYWHERE =
            List.of(ENC, "!!str", "!!int", "!!float", "!!bool", "!!null", "!!map", "!!seq");

    /** Whether merge tags, lookups and references are allowed. */
    boolean merges() {
        return readsEnvironment() || this == EXTERNAL_LAYER;
    }

    /** Whether {@link #ENV} is allowed. */
    boolean readsEnvironment() {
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
        if (readsEnvironment()) {
            known.add(ENV);
        }
        known.addAll(ANYWHERE);
        return known;
    }
}
