package dev.suil.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.EngineFilter.includeEngines;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherFactory;

final class OutcomeListsTest {

    @Test
    void skippedTestsAreListedWithTheirReasons(@TempDir Path record) {
        run(Examples.class, record, new EarlierRun(""));

        assertThat(record.resolve("ran")).content().hasLineCount(1).contains("hasItsNeeds");
        assertThat(record.resolve("without-corpora")).content().hasLineCount(1).contains("readsCorpora");
        assertThat(record.resolve("skipped"))
                .content()
                .hasLineCount(2)
                .contains("lacksPrograms()]: needs no-such-program, /no/such/file", "assumes()]: no route");
    }

    @Test
    void classIsListedWithItsTimeSubjectAndFailures(@TempDir Path record) {
        run(Rows.class, record, new EarlierRun(""));

        assertThat(record.resolve("classes")).content().matches("\\d+\\.\\d\t\\S+Rows\ttypes\t1\n");
    }

    @Test
    void totalsCoverAllRuns(@TempDir Path record) throws IOException {
        run(Examples.class, record, new EarlierRun(""));
        run(Rows.class, record, new EarlierRun(""));

        assertThat(Totals.of(record)).startsWith("Tests run: 5, Failures: 1, Skipped: 4.");
    }

    @Test
    void laterRunRepeatsOnlyTheMethodsThatDidNotPassWhole(@TempDir Path first, @TempDir Path second) {
        run(Rows.class, first, new EarlierRun(""));
        run(Rows.class, second, new EarlierRun(first.resolve("passed").toString()));

        assertThat(first.resolve("ran")).content().hasLineCount(4);
        assertThat(second.resolve("ran")).content().hasLineCount(3).contains("oneRowIsSkipped", "oneRowFails");
    }

    @Test
    void nothingHasPassedInAClassThatFailsAtItsEnd(@TempDir Path record) {
        run(FailsLast.class, record, new EarlierRun(""));

        assertThat(record.resolve("ran")).content().hasLineCount(1);
        assertThat(record.resolve("passed")).doesNotExist();
    }

    private static void run(Class<?> tests, Path record, EarlierRun earlier) {
        LauncherFactory.create(LauncherConfig.builder()
                        .enablePostDiscoveryFilterAutoRegistration(false)
                        .build())
                .execute(request()
                        .selectors(selectClass(tests))
                        .filters(includeEngines("junit-jupiter"), earlier)
                        .configurationParameter("suil.record", record.toString())
                        .build());
    }

    @Tag(Tier.CI)
    @Tag(Subject.TYPES)
    static final class Rows {
        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void oneRowIsSkipped(boolean runs) {
            assumeTrue(runs);
        }

        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void oneRowFails(boolean passes) {
            assertThat(passes).isTrue();
        }

        @Test
        void passes() {}
    }

    static final class FailsLast {
        @Test
        void passes() {}

        @AfterAll
        static void fails() {
            throw new IllegalStateException();
        }
    }

    /** An input of the tests above. Surefire does not run nested classes. */
    static final class Examples {
        @Test
        @Needs(programs = "/")
        void hasItsNeeds() {}

        @Test
        @Needs(programs = {"no-such-program", "/no/such/file"})
        void lacksPrograms() {}

        @Test
        void assumes() {
            abort("no route");
        }

        @Test
        void readsCorpora() {
            abort(Corpora.MISSING);
        }
    }
}
