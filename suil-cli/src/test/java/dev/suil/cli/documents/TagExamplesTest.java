package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the examples in the tables of YAML tags on the data page. */
final class TagExamplesTest {

    private static final String RECIPIENT = "age18m8vuaqm07975yrxak4vcz36uhygnuxmvx0qexwvul47xsckydesazmdy7";

    @TempDir
    Path scratch;

    @ParameterizedTest
    @ValueSource(strings = {"!replace", "!append", "!merge", "!delete", "!REF", "!LOOKUP"})
    void layersGiveTheResult(String tag) throws IOException {
        List<String> cells = examples(tag);
        boolean merges = cells.size() == 3;

        assertThat(config(merges ? cells.get(0) : "{}", cells.get(merges ? 1 : 0)))
                .isEqualTo(config("{}", cells.get(cells.size() - 1)));
    }

    @Test
    void secretIsShownAsADigest() throws IOException {
        List<String> cells = examples("!ENC");
        String secret = suil().run("encrypt", "--generate").out().strip();

        assertThat(config("{}", cells.get(0).replace("!ENC ...", secret)).replace("\"", ""))
                .startsWith(cells.get(1).replace("...", ""));
    }

    @Test
    void variableIsShownByName() throws IOException {
        List<String> cells = examples("!ENV");

        assertThat(config("{}", cells.get(0))).isEqualToIgnoringNewLines(cells.get(1));
    }

    @Test
    @Tag(Tier.VERIFY)
    void editEncryptsPlainText() throws IOException {
        List<String> cells = examples("!SECRET");
        config("{}", "{}");
        write("edited.yaml", cells.get(0));
        SuilCommand suil = suil();
        String key = suil.run("keygen").out().replaceAll("(?m)^#.*\n", "").strip();

        SuilCommand.Result result = suil.with("SUIL_AGE_KEY", key)
                .with("EDITOR", "cp '" + scratch.resolve("edited.yaml") + "'")
                .run("edit", "data/roles/web.yaml");

        assertThat(scratch.resolve("data/roles/web.yaml"))
                .as(result.all())
                .content()
                .startsWith(cells.get(1).replace("...", ""));
    }

    /** The cells of the tag's row that are only code. */
    private static List<String> examples(String tag) {
        String row = Pages.text(Pages.DOCS.resolve("reference/data.md"))
                .lines()
                .filter(line -> line.startsWith("| `" + tag + "` |"))
                .findFirst()
                .orElseThrow();
        return Pattern.compile("(?<=. \\| `)[^`]+(?=` \\|)")
                .matcher(row)
                .results()
                .map(cell -> cell.group())
                .toList();
    }

    private String config(String lower, String higher) throws IOException {
        write("data/common.yaml", "lookups: workspace\nsecret_syntax: yaml");
        write("data/roles/db.yaml", "db: {address: 192.0.2.7}");
        write("data/nodes/db-01.yaml", "role: db");
        write("data/roles/web.yaml", "modules: [web]\nweb:\n  " + lower);
        write("data/nodes/web-01.yaml", "role: web\nweb:\n  " + higher);
        SuilCommand.Result result = suil().run("config", "--node", "web-01", "web");
        assertThat(result.exit()).as(result.all()).isZero();
        return result.out();
    }

    private SuilCommand suil() {
        return SuilCommand.in(scratch, scratch).with("SUIL_AGE_RECIPIENT", RECIPIENT);
    }

    private void write(String name, String text) throws IOException {
        Path file = scratch.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, text + "\n");
    }
}
