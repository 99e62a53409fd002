package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.TagCheck;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The documents name only subjects that {@code .ci/run} knows. */
final class SubjectsInDocumentsTest {

    @Test
    void ciSectionsExist() throws IOException {
        assertThat(BuildCommandsTest.commands().filter(command -> command.startsWith(".ci/run ")))
                .flatMap(command -> List.of(command.split(" ")))
                .filteredOn(word -> !word.matches("\\.ci/run|all|missing|readme|SUBJECT[.]*|[0-9K]+/[0-9N]+|--help"))
                .isNotEmpty()
                .isSubsetOf(TagCheck.SUBJECTS);
    }
}
