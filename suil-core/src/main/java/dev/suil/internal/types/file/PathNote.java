package dev.suil.internal.types.file;

import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What was at a path, in the form in which a host remembers it.
 *
 * @param detail the start of a file's digest, or the target of a link; empty if it is not known
 */
public record PathNote(FileState.Type type, Attributes attributes, String detail) {

    /** Empty if nothing is there. */
    public static Optional<String> of(FileState is) {
        if (is.type() == FileState.Type.UNKNOWN) {
            throw new PlanException(Objects.requireNonNullElse(is.refusal(), Messages.text("Leftovers.unreadable")));
        }
        String detail = is.type() == FileState.Type.LINK ? String.valueOf(is.target()) : digest(is.sha256());
        return is.exists()
                ? Optional.of(String.join(
                        ":",
                        is.type().name(),
                        is.modeText(),
                        is.owner().shown(),
                        is.group().shown(),
                        detail))
                : Optional.empty();
    }

    /** @throws PlanException if {@code note} is not from {@link #of} */
    public static PathNote parse(String note) {
        String[] parts = note.split(":", 5);
        if (parts.length != 5 || !parts[0].matches("FILE|DIRECTORY|LINK") || !parts[1].matches("[0-7]{4}")) {
            throw new PlanException(Messages.text("Leftovers.unknown"));
        }
        return new PathNote(FileState.Type.valueOf(parts[0]), new Attributes(parts[2], parts[3], parts[1]), parts[4]);
    }

    /** Shortens a SHA-256 in hex; empty for none. */
    public static String digest(@Nullable String sha256) {
        return sha256 == null ? "" : sha256.substring(0, 32);
    }

    /** Whether these attributes give a right that {@code is} does not give. */
    boolean widens(FileState is) {
        return (Integer.parseInt(String.valueOf(attributes.mode()), 8) & ~is.mode()) != 0;
    }
}
