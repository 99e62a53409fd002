package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each result that changes has an entry in {@code intended.txt}, with two tests and narrow patterns. */
final class IntendedTest {

    /** The pages about the changes since the oldest release that can be the old side. */
    private static final List<String> PAGES = List.of("CHANGELOG.md", "upgrading.md");

    /** One difference of each kind, which no change intends. */
    private static final List<String> UNRELATED = List.of(
            "exits with 1 instead of 0: other",
            "exits with 3 instead of 0: other",
            "exits with 4 instead of 0: plans file /other",
            "exits with 0 instead of 1: other",
            "exits with 0 instead of 3: other",
            "prints 'other' instead of 'one'",
            "the host has +path /other content 1",
            "the host lacks +path /other content 1",
            "the host did not see start other.service",
            "the host also saw start other.service",
            "the host saw 'start other.service' before 'write /other'",
            ".other is lost",
            ".other was 1, and is 2",
            ".resource_planned[web file /other] is lost",
            ".resource_planned[web file /other] is new",
            ".resource_planned[web file /other].changes[owner].to was \"a\", and is \"b\"",
            ".resource_planned has 'web file /other' before 'web file /one'");

    @Test
    void eachRowHasAnEntry() throws IOException {
        List<Intended> entries = Intended.all();
        List<String> missing = new ArrayList<>();
        for (String page : PAGES) {
            rows(page).stream()
                    .filter(row ->
                            entries.stream().noneMatch(one -> one.page().equals(page) && row.contains(one.words())))
                    .forEach(row -> missing.add("\n\n%s: %s\n  wrong:\n  right:".formatted(page, row)));
        }

        assertThat(String.join("", missing)).as("entries to add").isEmpty();
    }

    @Test
    void eachEntryNamesOneRow() throws IOException {
        List<Intended> wrong = new ArrayList<>();
        for (Intended entry : Intended.all()) {
            List<String> rows = PAGES.contains(entry.page()) ? rows(entry.page()) : List.of();
            if (rows.stream().filter(row -> row.contains(entry.words())).count() != 1) {
                wrong.add(entry);
            }
        }

        assertThat(wrong)
                .as("entries whose words are not in exactly one row of %s", PAGES)
                .isEmpty();
    }

    @Test
    void eachEntryNamesATestForEachSide() throws IOException {
        List<Path> sources = testSources();
        List<String> faults = new ArrayList<>();
        for (Intended entry : Intended.all()) {
            for (String key : List.of("wrong", "right")) {
                List<String> tests = entry.values(key);
                for (String test : tests.isEmpty() ? List.of("") : tests) {
                    if (!exists(test, sources)) {
                        faults.add("\n%s: '%s: %s' names no test".formatted(entry, key, test));
                    }
                }
            }
        }

        assertThat(String.join("", faults)).isEmpty();
    }

    @Test
    void noPatternExcusesAWholeOutput() throws IOException {
        assertThat(Intended.all().stream().flatMap(entry -> entry.accepted().stream()))
                .isNotEmpty()
                .allSatisfy(accepted ->
                        assertThat(UNRELATED).noneMatch(accepted.difference().asMatchPredicate()));
    }

    @Test
    void conditionsHoldForThePatternsBelowThem() {
        List<Intended.Accepted> accepted = Intended.parse("""
                CHANGELOG.md: words
                  for: shop
                  with: warning
                  accept: a
                  accept: b
                  for: wiki
                  accept: c
                """).get(0).accepted();

        assertThat(accepted.get(1).excuses("b", "a shop", "a warning")).isTrue();
        assertThat(accepted.get(1).excuses("b and more", "a shop", "a warning")).isFalse();
        assertThat(accepted.get(1).excuses("b", "a wiki", "a warning")).isFalse();
        assertThat(accepted.get(1).excuses("b", "a shop", "")).isFalse();
        assertThat(accepted.get(2).excuses("c", "a wiki", "")).isTrue();
    }

    @Test
    void misspeltLineIsRefused() {
        assertThatThrownBy(() -> Intended.parse("CHANGELOG.md: words\n  whith: warning\n"))
                .hasMessageContaining("whith");
    }

    @ParameterizedTest
    @CsvSource({"0.5.0, 0.6.0, true", "0.5.0, 0.10.0, true", "0.6.0, 0.7.0, false", "0.5.0, 0.5.0, false"})
    void entryCountsOnlyBetweenTheSides(String old, String next, boolean counts) throws IOException {
        Intended entry = new Intended("upgrading.md", "", List.of());

        assertThat(entry.isBetween(Version.parse(old), Version.parse(next))).isEqualTo(counts);
    }

    /** The first cell of each row of the table, and each bullet. */
    private static List<String> rows(String page) throws IOException {
        String section = Files.readString(Path.of("../docs", page))
                .split("\n#+ Results that change\n", -1)[1]
                .split("\n#+ ", -1)[0];
        return Pattern.compile("(?m)^\\| (?!what is different|---)(.*?) \\| |^- (.*(?:\n  .*)*)")
                .matcher(section)
                .results()
                .map(row -> row.group(1) != null ? row.group(1) : row.group(2).replace("\n  ", " "))
                .toList();
    }

    /** It reads the sources, because the tests of other Maven modules are not on the class path. */
    private static boolean exists(String test, List<Path> sources) throws IOException {
        String[] parts = test.split("[# ]", 3);
        for (Path source : sources) {
            if (parts.length > 1 && source.endsWith(parts[0] + ".java")) {
                String method = "(?m)^ +(void|boolean|Stream<Dynamic\\w+>) " + Pattern.quote(parts[1]) + "\\(";
                if (Pattern.compile(method).matcher(Files.readString(source)).find()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static List<Path> testSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : List.of("suil-core", "suil-ssh", "suil-testkit", "suil-cli")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/test/java"))) {
                files.forEach(sources::add);
            }
        }
        return sources;
    }
}
