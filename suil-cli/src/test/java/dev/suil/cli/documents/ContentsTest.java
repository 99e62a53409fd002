package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.Expected;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A long page lists its sections below its title. {@code -Dsuil.rewrite} writes the lists. */
final class ContentsTest {

    private static final int WORDS_OF_A_LONG_PAGE = 1200;
    private static final Pattern SECTION = Pattern.compile("(?m)^## (.*)$");

    /** These pages open with an overview of their own. */
    private static final List<String> WITH_THEIR_OWN =
            List.of("architecture.md", "cookbook.md", "in-ansible-in-suil.md");

    static Stream<Path> pages() throws IOException {
        return Pages.all().stream()
                .filter(page -> page.startsWith(Pages.DOCS))
                .filter(page -> !WITH_THEIR_OWN.contains(page.getFileName().toString()));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void contentsListTheSectionsOfALongPage(Path page) throws IOException {
        String bare = Pages.text(page).replaceFirst("(?s)\nContents:\n.*?\n\n", "\n");
        List<String> sections =
                SECTION.matcher(bare).results().map(heading -> heading.group(1)).toList();
        String wanted = bare;
        if (bare.split("\\s+", -1).length > WORDS_OF_A_LONG_PAGE && sections.size() > 2) {
            int afterTitle = bare.indexOf('\n') + 1;
            wanted = bare.substring(0, afterTitle) + contents(sections) + bare.substring(afterTitle);
        }
        if (Expected.REWRITE) {
            Files.writeString(page, wanted);
        }

        assertThat(page).as(Expected.HINT).hasContent(wanted);
    }

    private static String contents(List<String> sections) {
        return sections.stream()
                .map(title -> "[%s](#%s)".formatted(title, Pages.anchor(title)))
                .collect(Collectors.joining(" ·\n", "\nContents:\n", "\n"));
    }
}
