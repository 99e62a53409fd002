package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the links between the pages. */
final class LinksTest {

    private static final Pattern LINK = Pattern.compile("]\\(([^)#:\\s]*)(?:#([^)]+))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    private record Link(Path file, String heading) {}

    @Test
    void everyLinkLeadsToAFileAndItsHeading() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : Pages.all()) {
            for (Link link : links(page)) {
                if (!Files.exists(link.file())
                        || !(link.heading().isEmpty() || headings(link.file()).contains(link.heading()))) {
                    broken.add(page + ": " + link);
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void theIndexHasEveryPage() throws IOException {
        Path index = Pages.DOCS.resolve("README.md");

        assertThat(Pages.all())
                .filteredOn(page -> page.startsWith(Pages.DOCS) && !page.equals(index))
                .isSubsetOf(Stream.of("README.md", "reference/resources.md", "reference/ready-modules.md")
                        .flatMap(page -> links(Pages.DOCS.resolve(page)).stream()
                                .map(Link::file)
                                .filter(file -> page.equals("README.md")
                                        || file.toString().matches(".*/(types|ready)/.*")))
                        .toList());
    }

    /** Releases print these links in {@code suil schema}, and write them with {@code new-module --copy} and {@code demo}. */
    @ParameterizedTest
    @CsvSource({
        "pruning.md, leftovers-and-pruning",
        "ready-modules.md, what-a-host-keeps",
        "ready-modules.md, backups",
        "ready-modules.md, folders-ports-and-retention",
        "cli.md, the-command-line",
        "problems.md, problem-codes",
        "records.md, formats"
    })
    void linkThatAReleasePrintsStillWorks(String page, String heading) {
        assertThat(headings(Pages.DOCS.resolve("reference").resolve(page))).contains(heading);
    }

    private static List<Link> links(Path page) {
        return LINK.matcher(Pages.text(page))
                .results()
                .map(link -> new Link(
                        link.group(1).isEmpty()
                                ? page
                                : page.resolveSibling(link.group(1)).normalize(),
                        link.group(2) == null ? "" : link.group(2)))
                .toList();
    }

    private static List<String> headings(Path page) {
        return HEADING.matcher(Pages.text(page))
                .results()
                .map(heading -> Pages.anchor(heading.group(1)))
                .toList();
    }
}
