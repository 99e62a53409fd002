package dev.suil.cli.files;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OsFacts;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.cli.testing.SuilCommand.Result;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.ssh.internal.records.FactsFolder;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every kind of file, saved in another way, gives the same result, or a message that names the cause. */
final class SavedFilesTest {

    private static final List<String> YAML = List.of(
            "data/common.yaml",
            "data/nodes/a.yaml",
            "data/roles/web.yaml",
            "data/modules/m.yaml",
            "data/os/debian/12.yaml",
            "facts/a/suil.yaml",
            "modules.yaml",
            "modules/m/module.yaml",
            "modules/m/requires.yaml",
            "modules/m/schema.yaml",
            "modules/m/data/main.yaml",
            "modules/m/data/os/debian/12.yaml",
            "modules/m/tests/main.yaml");

    private static final List<String> OTHERS =
            List.of("data/nodes/b.json", "data/recipients.txt", ".env", "key.txt", "modules/m/tests/main.golden");

    @TempDir
    Path folder;

    private SmallSite site;
    private String expected;

    @BeforeEach
    void layOut() {
        site = SmallSite.in(folder);
        String key = site.suil().run("keygen").out();
        site.with("key.txt", key)
                .with(".env", "SUIL_AGE_KEY_FILE=key.txt\n")
                .with("data/recipients.txt", "# everyone\n" + key.replaceAll("(?s).*?(age1\\w+).*", "$1") + "\n");
        String secret = site.suil().run("encrypt", "hidden").out().strip();
        site.with("data/nodes/a.yaml", "role: web\nm:\n  password: " + secret + "\n")
                .with("data/nodes/b.json", "{\n\"role\": \"web\"\n}\n")
                .with("data/modules/m.yaml", "m:\n  from: [site]\n  text: |\n    one\n    two\n")
                .with("data/os/debian/12.yaml", "m:\n  from: [os]\n")
                .with("modules.yaml", "modules:\n  m: {}\n  ground: {}\n")
                .with("modules/ground/module.yaml", "resources: []\n")
                .with("modules/m/requires.yaml", "all: [ground]\n")
                .with("modules/m/schema.yaml", "properties:\n  tls: {type: boolean}\n")
                .with("modules/m/data/main.yaml", "m:\n  tls: no\n  from: [module]\n")
                .with("modules/m/data/os/debian/12.yaml", "m:\n  from: [module-os]\n")
                .with("modules/m/files/tree/a.conf", "a\n")
                .with(
                        "modules/m/module.yaml",
                        "resources:\n  - {directory: /etc/m, source: tree}\n  - file: /etc/m.conf\n"
                                + "    content: |\n      {{ from | join(',') }}\n      end\n")
                .with("modules/m/tests/main.yaml", "a new node:\n  os: debian/12\n");
        site.run("test --update");
        expected = results();
        assertThat(expected)
                .contains("\"module-os\"", "\"ground\"", "1 test passed", "hidden")
                .doesNotContain("warning:");
    }

    /** The output of commands that read all of the files. */
    private String results() {
        String decrypt = "decrypt " + YamlFiles.stored(site.root(), "data/nodes/a.yaml") + ":m.password";
        return Stream.of("config --all --json", "validate", "test", "secrets check", decrypt)
                .map(command -> site.suil().line("suil " + command))
                .map(result -> result.exit() + "\n" + result.all())
                .collect(Collectors.joining("\n"));
    }

    private static List<String> all() {
        return Stream.concat(YAML.stream(), OTHERS.stream()).toList();
    }

    private void save(List<String> paths, Function<String, byte[]> how) throws IOException {
        for (String path : paths) {
            Path file = site.root().resolve(path);
            Files.write(file, how.apply(Files.readString(file)));
        }
    }

    @Test
    void byteOrderMarkChangesNothing() throws IOException {
        save(all(), text -> ("\uFEFF" + text).getBytes(UTF_8));

        assertThat(results()).isEqualTo(expected);
    }

    @Test
    void crlfChangesNothing() throws IOException {
        save(all(), text -> text.replace("\n", "\r\n").getBytes(UTF_8));

        assertThat(results()).isEqualTo(expected);
    }

    @Test
    void otherEndingChangesNothing() throws IOException {
        for (String path : YAML) {
            Files.move(site.root().resolve(path), site.root().resolve(path.replace(".yaml", ".yml")));
        }

        assertThat(results().replace(".yml", ".yaml")).isEqualTo(expected);
        assertThat(site.run("explain --node a m.from")).contains("data/modules/m.yml", "modules/m/data/main.yml");
        assertThat(SuilCommand.in(site.root().resolve("modules"), folder)
                        .run("nodes")
                        .out())
                .contains("web");
    }

    @Test
    void factsAreWrittenBackUnderTheirEnding() throws IOException {
        Path facts = site.root().resolve("facts/a/suil.yaml");
        Files.move(facts, facts.resolveSibling("suil.yml"));

        new FactsFolder(site.root()).writeOs("a", new OsFacts("debian", "13", null, null, null));

        assertThat(facts).doesNotExist();
        assertThat(facts.resolveSibling("suil.yml")).content().contains("13");
    }

    @Test
    void twoFilesOfOneLayerAreRefusedAndConfigShowsTheFirst() {
        YAML.forEach(path -> site.with(path.replace(".yaml", ".yml"), "{{ broken"));

        String validated = site.refused("validate");
        Result config = site.suil().line("suil config --node a");

        assertThat(YAML).allSatisfy(path -> {
            String warning = path.replace(".yaml", ".yml") + ": warning: this file is not read, because";
            boolean refused = !path.contains("/tests/") && !path.startsWith("facts/");
            assertThat("\n" + validated)
                    .containsOnlyOnce("\n" + (refused ? warning.replace("warning: ", "") : warning));
            assertThat(config.err().contains(warning)).as(config.err()).isEqualTo(!path.contains("/tests/"));
        });
        assertThat(config.out()).contains("module-os");
        assertThat(site.run("test")).contains("1 test passed");
    }

    @Test
    void filesOfEditorsChangeNothing() throws IOException {
        for (String path : Stream.concat(all().stream(), Stream.of("modules/m/files/tree/a.conf"))
                .toList()) {
            Path file = site.root().resolve(path);
            for (String form : List.of("._N", "N~", "#N#", ".N.swp", "N___jb_tmp___", ".DS_Store")) {
                Files.write(file.resolveSibling(form.replace("N", file.getFileName() + "")), new byte[] {0, 5, 22, -1});
            }
            Files.createSymbolicLink(file.resolveSibling(".#" + file.getFileName()), Path.of("ann@laptop.4711"));
        }

        assertThat(results()).isEqualTo(expected);
    }

    @Test
    void utf16IsRefusedWithTheFileAndTheRemedy() throws IOException {
        for (String path : all()) {
            Path file = site.root().resolve(path);
            byte[] before = Files.readAllBytes(file);
            String command =
                    path.contains("/tests/") ? "test" : OTHERS.indexOf(path) > 0 ? "secrets check" : "validate";
            for (String mark : List.of("\uFEFF", "")) {
                save(List.of(path), text -> (mark + text).getBytes(UTF_16LE));

                assertThat(site.refused(command))
                        .as(path)
                        .contains(
                                "is not UTF-8 text",
                                "save the file as UTF-8",
                                file.getFileName().toString());
                Files.write(file, before);
            }
        }
    }

    @Test
    void rekeyKeepsTheWayAFileWasSavedAndSkipsBackups() throws IOException {
        Path file = site.root().resolve("data/nodes/a.yml");
        String text = "\uFEFF"
                + Files.readString(site.root().resolve("data/nodes/a.yaml")).replace("\n", "\r\n");
        Files.delete(site.root().resolve("data/nodes/a.yaml"));
        site.with("data/nodes/a.yml", text).with("data/nodes/a.yml~", text);

        site.run("rekey");

        assertThat(Files.readString(file)).isNotEqualTo(text).matches("\uFEFFrole: web\r\nm:\r\n  password: \\S+\r\n");
        assertThat(Files.readString(site.root().resolve("data/nodes/a.yml~"))).isEqualTo(text);
    }

    @Test
    @Tag(Tier.VERIFY)
    void markThatAnEditorAddsDoesNotReachTheFile() throws IOException {
        site.with("editor.sh", "t=$(cat \"$1\"); printf '\\357\\273\\277%s\\n  port: 1\\n' \"$t\" >\"$1\"\n");

        Result result = site.suil()
                .with("EDITOR", "sh " + site.root().resolve("editor.sh"))
                .run("edit", "data/nodes/a.yaml");

        assertThat(Files.readString(site.root().resolve("data/nodes/a.yaml")))
                .as(result.all())
                .startsWith("role: web\n")
                .endsWith("  port: 1\n");
    }
}
