package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When pruning removes a thing, and what comes back if the apply fails. */
@Tag(Tier.CI)
@Tag(Subject.PRUNING)
final class RemovalOrderTest extends PruningHost {

    private static final String FAILS = "{command: 'false', creates: HOST/never}";

    /** A server that refuses a file which uses a zone that no file defines. */
    private static final String SERVER = """
            resources: [{directory: HOST/conf}]
            handlers:
              reload: {command: 'cd HOST/conf; echo * >>../reloads; ! grep -qs use * || grep -qs zone *'}
            """;

    private void server(String modules) throws IOException {
        module("server", SERVER);
        write("data/roles/web.yaml", "modules: [server, " + modules + "]");
    }

    private static String conf(String name, String content) {
        return "resources: [{file: HOST/conf/%s, content: %s, notify: server/reload}]".formatted(name, content);
    }

    @Test
    void fileGoesWithTheLastChangeThatSharesItsHandler() throws IOException {
        server("limits, site");
        module("limits", conf("limits", "zone"));
        module("site", conf("site", "use"));
        apply();
        Files.delete(host.resolve("reloads"));

        server("site");
        module("site", conf("site", "plain"));
        prune();

        assertThat(host.resolve("reloads")).hasContent("site");
    }

    @Test
    void renamedFileGoesBeforeItsSuccessorIsLoaded() throws IOException {
        server("m, site");
        module("m", conf("old", "a"));
        module("site", conf("site", "a"));
        apply();
        Files.delete(host.resolve("reloads"));

        module("m", conf("new", "a"));
        module("site", conf("site", "b"));
        prune();

        assertThat(host.resolve("reloads")).hasContent("new site\nnew site");
    }

    @Test
    void afterAFailureTheServiceHasItsOldFilesAgainAndTheRetryPrunes() throws IOException {
        server("m");
        module("m", conf("old", "a"));
        apply();

        server("m, later");
        module("m", conf("new", "a"));
        module("later", "resources: [" + FAILS + "]");
        assertThat(suil(1, "apply --all --confirm --prune")).contains("is back: file HOST/conf/old");
        assertThat(host.resolve("reloads")).hasContent("old\nnew\nold");

        server("m");
        prune();
        assertThat(host.resolve("reloads")).hasContent("old\nnew\nold\nnew");
    }

    @Test
    void folderWaitsForTheAssertions() throws IOException {
        resources("{directory: HOST/old}");
        apply();

        resources("{directory: HOST/new}", "{assert: the old folder is in use, command: test -d HOST/old}");
        assertThat(suil(1, "apply --all --confirm --prune -v")).contains("remove HOST/old (", "is back");
        assertThat(host.resolve("old")).isDirectory();

        resources("{directory: HOST/new}", FAILS);
        assertThat(suil(1, "apply --all --confirm --prune")).doesNotContain("is back");
        assertThat(host.resolve("old")).isDirectory();
    }

    @Test
    void accessEndsFirstAndStaysEnded() throws IOException {
        write("data/roles/web.yaml", "modules: [early, m]");
        module("early", "resources: []");
        resources("{file: HOST/authorized_keys, content: key}");
        apply();

        module("early", "resources: [" + FAILS + "]");
        resources();
        suil(1, "apply --all --confirm --prune");

        assertThat(host.resolve("authorized_keys")).doesNotExist();
    }

    @Test
    void lineWithAnotherMatchIsTheSameLine() throws IOException {
        Path conf = Files.writeString(host.resolve("conf"), "k=0\nother=1\n");
        String module = """
                resources: [{line: HOST/conf, text: k=1, %s notify: restart k}]
                handlers: {restart k: {command: echo restart >>HOST/restarts}}
                """;
        module("m", module.formatted("match: ^k=,"));
        apply();

        for (String match : List.of("match: '^k *=',", "", "match: ^k,")) {
            module("m", module.formatted(match));
            assertThat(prune()).contains("nothing to do").doesNotContainIgnoringCase("no longer declared");
        }
        assertThat(host.resolve("restarts")).hasContent("restart");

        resources();
        prune();
        assertThat(conf).hasContent("k=0\nother=1\n");
    }

    @Test
    void lineMovesIntoABlockAndOutAgain() throws IOException {
        Path conf = Files.writeString(host.resolve("conf"), "other=1\n");
        resources("{line: HOST/conf, text: k=1}");
        apply();

        resources("{block: HOST/conf, content: k=1}");
        prune();
        assertThat(Files.readAllLines(conf)).hasSize(4).containsOnlyOnce("k=1");
        assertThat(prune()).contains("nothing to do").doesNotContainIgnoringCase("no longer declared");

        resources("{line: HOST/conf, text: k=1}");
        prune();
        assertThat(conf).hasContent("other=1\nk=1\n");
    }

    @Test
    void programOfADeclaredCommandStays() throws IOException {
        String command = "{command: HOST/tool, unless: 'true'}";
        resources("{file: HOST/tool, content: 'true', mode: '0755'}", command);
        apply();

        resources(command);
        assertThat(prune()).contains("file HOST/tool (stays: a declared resource still needs it: command");
        assertThat(host.resolve("tool")).exists();
    }
}
