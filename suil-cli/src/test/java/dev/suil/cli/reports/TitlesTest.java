package dev.suil.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The title of an item is shown beside its resource, and has no other effect. */
@Tag(Tier.VERIFY)
final class TitlesTest extends PruningHost {

    private static final String GREETING = "{file: HOST/motd, content: hi, title: 'Greet {{ node.name }}'}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --format text     | "Greet a"
            --format markdown | file HOST/motd "Greet a"
            --format html     | file HOST/motd &quot;Greet a&quot;
            --json            | "resource":"file HOST/motd","title":"Greet a"
            """)
    void dryRunShowsIt(String option, String shown) throws IOException {
        resources(GREETING);

        assertThat(suil(0, "apply --all --dry-run " + option)).contains(shown);
    }

    @Test
    void savedPlanAndRecordKeepIt() throws IOException {
        resources(GREETING);

        suil(0, "apply --all --dry-run --out HOST/plan.json");
        apply();

        assertThat(host.resolve("plan.json")).content().contains("Greet a");
        assertThat(suil(0, "runs show -v")).contains("file HOST/motd \"Greet a\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            command: 'false', creates: /never | command false "Do it"
            command: 'true', creates: /never  | command true "Do it"
            file: HOST/no/file, content: a    | file HOST/no/file "Do it"
            assert: works, command: 'false'   | works' "Do it"
            assert: works, that: 1 > 2        | works "Do it"
            """)
    void failureNamesIt(String item, String shown) throws IOException {
        resources("{file: HOST/first, content: a}", "{" + item + ", title: Do it}");

        SuilCommand.Result result = SuilCommand.in(workspace(), folder).line("suil apply --all --confirm -q");

        assertThat(result.exit()).isNotZero();
        assertThat(result.err().replace(host.toString(), "HOST")).contains(shown);
    }

    @Test
    void newTitleChangesPrunesAndRestartsNothing() throws IOException {
        module("m", items(""));
        apply();

        module("m", items(", title: New"));

        assertThat(prune()).contains("unchanged").doesNotContainIgnoringCase("no longer declared");
        assertThat(host.resolve("log")).hasContent("once\nhandler");
    }

    @Test
    void savedPlanAppliesAfterATitleHasChanged() throws IOException {
        module("m", items(", title: Old"));
        suil(0, "apply --all --dry-run --out HOST/plan.json");

        module("m", items(", title: New"));
        suil(0, "apply --plan HOST/plan.json --confirm");

        assertThat(host.resolve("log")).hasContent("once\nhandler");
    }

    private static String items(String title) {
        return """
                resources:
                  - {file: HOST/conf, content: a, notify: note TITLE}
                  - {command: echo once >>HOST/log, once: yes TITLE}
                handlers:
                  note: {command: echo handler >>HOST/log}
                """.replace(" TITLE", title);
    }

    @Test
    void secretInItIsNeitherShownNorStored() throws IOException {
        Age.NewKey key = Age.newKey();
        write(".env", "SUIL_AGE_KEY=" + key.identity() + "\nSUIL_AGE_RECIPIENT=" + key.recipient());
        String encrypted =
                SuilCommand.in(workspace(), folder).run("encrypt", "tr0ub4dor").out();
        write("data/roles/web.yaml", "modules: [m]\nm:\n  secret: " + encrypted);
        resources("{command: 'false', creates: /never, title: 'Use {{ secret }} {{ secret | upper }}'}");

        String output = suil(0, "apply --all --dry-run --json --out HOST/plan.json") + suil(1, "apply --all --confirm");

        assertThat(output).contains("\"Use ").doesNotContainIgnoringCase("tr0ub4dor");
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file).content().doesNotContainIgnoringCase("tr0ub4dor"));
        }
    }
}
