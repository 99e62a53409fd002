package dev.suil.cli.command;

import dev.suil.Node;
import dev.suil.cli.process.CommandException;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads arguments that are paths to values. */
final class Paths {

    private Paths() {}

    /** Parses a path. */
    static KeyPath parse(String text) {
        return KeyPath.parse(text)
                .orElseThrow(() -> CommandException.usage(
                        Messages.text("FileArguments.invalidPath", text), Messages.text("Paths.syntaxHint")));
    }

    /** Suggests the most similar key in the same mapping if no node has a value at {@code path}; null for none. */
    static @Nullable String hint(List<Node> nodes, KeyPath path) {
        for (int depth = path.segments().size() - 1; depth >= 0; depth--) {
            KeyPath above = new KeyPath(path.segments().subList(0, depth));
            Set<String> known = new TreeSet<>();
            for (Node node : nodes) {
                if (node.get(above).orElse(null) instanceof Mapping mapping) {
                    known.addAll(mapping.entries().keys());
                }
            }
            if (known.contains(path.segments().get(depth))) {
                return Messages.text(
                        "Paths.noSuchKey", above.child(path.segments().get(depth)));
            } else if (!known.isEmpty()) {
                String word = path.segments().get(depth);
                return Suggest.nearest(word, known)
                        .map(near -> Messages.text("Suggest.didYouMean", above.child(near)))
                        .orElseGet(() -> Suggest.hint(word, known));
            }
        }
        return null;
    }
}
