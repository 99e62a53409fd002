package dev.suil.cli.completion;

import java.util.List;
import java.util.Optional;

/**
 * The names in a workspace and its records. Errors are ignored, because a shell asks for the names while the user
 * types.
 */
public interface Known {

    List<String> roles();

    List<String> nodes();

    List<String> modules();

    List<String> phases();

    /** The names of recorded runs, newest first. */
    List<String> runs();

    List<String> exports();

    List<String> schemas();

    /**
     * The keys under a path in the data of the selected nodes.
     *
     * @param role the role to select, if {@code node} is empty; every node if both are empty
     * @param parent a dotted path; empty for the top level
     */
    List<Key> keys(Optional<String> role, Optional<String> node, String parent);

    /**
     * A key of a mapping, or a position in a list.
     *
     * @param text as written in a dotted path
     * @param goesOn whether it has nested keys
     */
    record Key(String text, boolean goesOn) {}
}
