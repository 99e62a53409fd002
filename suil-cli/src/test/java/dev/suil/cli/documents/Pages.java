package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The README and the pages in {@code docs/}. */
final class Pages {

    static final Path DOCS = Path.of("../docs");

    private Pages() {}

    static List<Path> all() throws IOException {
        return all(Path.of(".."));
    }

    /** @param checkout of any release */
    static List<Path> all(Path checkout) throws IOException {
        try (Stream<Path> all = Files.walk(checkout.resolve("docs"))) {
            return Stream.concat(Stream.of(checkout.resolve("README.md")), all)
                    .filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }

    /** The code of the only block on a page that contains {@code part}. */
    static String block(String page, String part) {
        List<String> found = CodeBlock.in(text(DOCS.resolve(page))).stream()
                .map(CodeBlock::code)
                .filter(code -> code.contains(part))
                .toList();
        assertThat(found).as("blocks of %s with '%s'", page, part).hasSize(1);
        return found.get(0);
    }

    /** The name by which a link refers to a heading. */
    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    static String text(Path page) {
        try {
            return Files.readString(page);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
