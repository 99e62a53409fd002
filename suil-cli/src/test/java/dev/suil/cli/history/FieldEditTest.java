package dev.suil.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.module.declared.TypeRecord;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FieldEditTest {

    /** These types need other hosts than plain twins. The subjects containers, nixos and types edit them. */
    private static final String ELSEWHERE = "compose|nixos|selinux_.*";

    @Test
    void tableHasAnEditOfEveryField() throws IOException {
        List<String> covered = FieldEdit.all(0).stream().map(FieldEdit::field).toList();

        assertThat(TypeRecord.installed().stream()
                        .filter(type -> type.type().getName().contains(".internal.types."))
                        .filter(type -> !type.name().matches(ELSEWHERE))
                        .flatMap(type -> type.fields().stream().map(field -> type.name() + "." + field.name()))
                        .filter(field -> !covered.contains(field)))
                .isEmpty();
    }
}
