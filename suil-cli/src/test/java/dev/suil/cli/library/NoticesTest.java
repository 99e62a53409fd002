package dev.suil.cli.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class NoticesTest {

    /** A provided library counts too, because its classes are compiled into the program's jar. */
    @Test
    void noticesNameExactlyTheShippedLibraries() throws IOException {
        List<String> shipped = find("target/libraries.txt", "([\\w.-]+:[\\w.-]+):jar:\\S+:(compile|runtime|provided)");

        assertThat(shipped).contains("info.picocli:picocli");
        assertThat(find("THIRD-PARTY-NOTICES", "(?m)^Library: (\\S+)$")).containsExactlyInAnyOrderElementsOf(shipped);
    }

    private static List<String> find(String file, String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(Path.of(file)))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
