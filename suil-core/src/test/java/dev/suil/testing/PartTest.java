package dev.suil.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasses;
import static org.junit.platform.launcher.EngineFilter.includeEngines;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherFactory;

/** The parts together run each test, and each row of each table, exactly once. */
final class PartTest {

    private static final List<String> RAN = new ArrayList<>();

    @TempDir
    Path record;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 16})
    void partsRunEachRowOnce(int count) {
        List<String> ran = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            List<String> own = run(new Part(number, count), "");
            assertThat(own).filteredOn(row -> row.startsWith("large")).hasSizeBetween(40 / count, 40 / count + 1);
            ran.addAll(own);
        }

        assertThat(ran)
                .containsExactlyInAnyOrderElementsOf(Stream.of(
                                Stream.of("plain", "nested"),
                                rows("large", 40),
                                rows("small", 2),
                                rows("listed", 3),
                                rows("dynamic", 3),
                                rows("first of a class", 3),
                                rows("second of a class", 3))
                        .flatMap(rows -> rows)
                        .toList());
        assertThat(record.resolve("skipped")).doesNotExist();
        assertThat(record.resolve("classes")).content().doesNotContainPattern("(?m)\t[1-9]\\d*$");
    }

    @Test
    void resumedPartRunsOnlyWhatIsMissing() throws IOException {
        List<String> whole = run(new Part(1, 1), "");
        Path passed = record.resolve("passed");
        assertThat(run(new Part(1, 1), passed.toString())).isEmpty();

        Files.write(
                passed,
                Files.readAllLines(passed).stream()
                        .filter(method -> method.contains("$Tables"))
                        .toList());

        assertThat(run(new Part(1, 1), passed.toString()))
                .containsExactlyElementsOf(
                        whole.stream().filter(row -> row.contains("of a class")).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3", "0/4", "5/4", "1/0", "all"})
    void partThatDoesNotExistIsAnError(String text) {
        assertThatThrownBy(() -> Part.parse(text)).hasMessageContaining("write 3/16");
    }

    private List<String> run(Part part, String earlier) {
        RAN.clear();
        LauncherFactory.create(LauncherConfig.builder()
                        .enablePostDiscoveryFilterAutoRegistration(false)
                        .build())
                .execute(request()
                        .selectors(selectClasses(Tables.class, TableOfClasses.class))
                        .filters(
                                includeEngines("junit-jupiter"),
                                new PartFilter(Optional.of(part)),
                                new EarlierRun(earlier))
                        .configurationParameter(Part.PROPERTY, part.number() + "/" + part.count())
                        .configurationParameter("suil.record", record.toString())
                        .build());
        return List.copyOf(RAN);
    }

    private static Stream<String> rows(String table, int count) {
        return IntStream.range(0, count).mapToObj(row -> table + " " + row);
    }

    static final class Tables {
        static Stream<String> large() {
            return rows("large", 40);
        }

        @ParameterizedTest
        @SampleSource("large")
        void large(String row) {
            RAN.add(row);
        }

        static Stream<String> small() {
            return rows("small", 2);
        }

        @ParameterizedTest
        @SampleSource("small")
        void small(String row) {
            RAN.add(row);
        }

        @ParameterizedTest
        @ValueSource(ints = {0, 1, 2})
        void listed(int row) {
            RAN.add("listed " + row);
        }

        @TestFactory
        Stream<DynamicTest> dynamic() {
            return rows("dynamic", 3).map(row -> DynamicTest.dynamicTest(row, () -> RAN.add(row)));
        }

        @Test
        void plain() {
            RAN.add("plain");
        }

        @Nested
        final class Inner {
            @Test
            void nested() {
                RAN.add("nested");
            }
        }
    }

    @ParameterizedClass
    @SampleSource("table")
    record TableOfClasses(String row) {
        static Stream<String> table() {
            return rows("of a class", 3);
        }

        @Test
        void first() {
            RAN.add("first " + row);
        }

        @Test
        void second() {
            RAN.add("second " + row);
        }
    }
}
