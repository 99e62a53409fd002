package dev.suil.internal.types.edit;

import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.lines.FileEdit;
import java.util.Optional;

/** The edit that an item of {@code line}, {@code block} or {@code replace} declares. */
public interface DeclaredEdit extends FileEdit {

    /** @see UnreadableFields.Source#unreadableFields */
    default Optional<UnreadableFields> unreadableFields() {
        return Optional.empty();
    }
}
