package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Handlers whose order depends on which items change. */
@Tag(Tier.VERIFY)
@Needs(linux = true, programs = "git")
final class UndecidedHandlersTest extends PruningHost {

    /** The first item never changes. */
    private static final String MODULE = """
            resources:
              - {file: HOST/a, content: a, notify: %s}
              - {file: HOST/b, content: '{{ v }}', notify: %s}
              - {file: HOST/c, content: '{{ v }}', notify: %s}
            handlers:
              build: {command: 'true'}
              test: {command: 'true'}""";

    @BeforeEach
    void data() throws IOException {
        version("old");
        module("n", "resources: []\nhandlers: {pack: {command: 'true'}}");
    }

    private void version(String v) throws IOException {
        write("data/roles/web.yaml", "modules: [n, m]\nm: {v: " + v + "}");
    }

    /** Returns what {@code diff} and a dry run say about the next version. */
    private List<String> review(String a, String b, String c) throws IOException {
        module("m", MODULE.formatted(a, b, c));
        Files.writeString(host.resolve("a"), "a");
        Files.writeString(host.resolve("b"), "old");
        Files.writeString(host.resolve("c"), "old");
        version("old");
        SuilCommand.in(workspace(), folder)
                .shell("git init -q && git add -f . && git -c user.name=a -c user.email=a@example.com commit -qm one");
        version("new");
        return List.of(suil(0, "diff HEAD"), suil(0, "apply --all --dry-run"));
    }

    private List<String> handlers() {
        return Pattern.compile("\"handler\":\"([^\"]+)")
                .matcher(suil(0, "apply --all --dry-run --json"))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        build     | restart shop | build          | restart shop | build     | [build, restart shop]
        reload db | restart shop | reload db      | restart shop | reload db | [reload db, restart shop]
        n/pack    | restart shop | [n/pack, test] | restart shop | pack      | [n/pack, restart shop, test]
        """)
    void changedItemsDecideTheOrderUntilAListDoes(
            String a, String b, String c, String first, String second, String list) throws IOException {
        assertThat(review(a, b, c))
                .allSatisfy(text -> assertThat(text).contains(first, second).doesNotContain("warning", "runs before"));
        assertThat(handlers()).containsSubsequence(first, second);
        suil(0, "validate --strict");

        review(a, b, list);
        assertThat(handlers()).containsSubsequence(second, first);
    }

    @Test
    void onANewHostTheFirstItemDecides() throws IOException {
        module("m", MODULE.formatted("build", "restart shop", "build"));

        assertThat(suil(0, "apply --all --dry-run")).containsSubsequence("> build", "> restart shop");
    }
}
