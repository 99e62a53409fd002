package dev.suil.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.EngineFilter.includeEngines;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherFactory;

final class OutcomeListsTest {

    @Test
    void skippedTestsAreListedWithTheirReasons(@TempDir Path record) {
        LauncherFactory.create()
                .execute(request()
                        .selectors(selectClass(Examples.class))
                        .filters(includeEngines("junit-jupiter"))
                        .configurationParameter("suil.record", record.toString())
                        .build());

        assertThat(record.resolve("ran")).content().hasLineCount(1).contains("hasItsNeeds");
        assertThat(record.resolve("without-corpora")).content().hasLineCount(1).contains("readsCorpora");
        assertThat(record.resolve("skipped"))
                .content()
                .hasLineCount(2)
                .contains("lacksPrograms()]: needs no-such-program, /no/such/file", "assumes()]: no route");
    }

    /** The input of the test above. Surefire does not run nested classes. */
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
