package dev.suil.internal.types;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The pages in {@code docs/reference/types}. Each has a section for each type of one subject. */
public final class TypePages {

    static final Path INDEX = Path.of("..", "docs", "reference", "resources.md");

    /** In the order of the index. An example can need what the examples before it have made. */
    private static final List<String> SUBJECTS = List.of(
            "files",
            "sources",
            "packages",
            "services",
            "accounts",
            "network",
            "system",
            "selinux",
            "databases",
            "commands");

    private static final Pattern SECTION = Pattern.compile("(?ms)^## (\\w+)\n.*?(?=^## |\\z)");

    private TypePages() {}

    /** @param subject the name of its page, without {@code .md} */
    public record TypeSection(String subject, String type, String text) {

        Path page() {
            return TypePages.page(subject);
        }
    }

    public static List<TypeSection> sections() throws IOException {
        List<TypeSection> sections = new ArrayList<>();
        for (String subject : SUBJECTS) {
            SECTION.matcher(Files.readString(page(subject)))
                    .results()
                    .forEach(found -> sections.add(new TypeSection(subject, found.group(1), found.group())));
        }
        return sections;
    }

    private static Path page(String subject) {
        return INDEX.resolveSibling("types").resolve(subject + ".md");
    }
}
