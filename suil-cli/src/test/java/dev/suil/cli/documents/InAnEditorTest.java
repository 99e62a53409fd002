package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.data.Entries;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import dev.suil.internal.schema.EditorSchemas;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.workspace.ReadyModules;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.testing.Expected;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An editor with the schemas and the settings of the manual. */
@Tag(Tier.CI)
@Tag(Subject.DOCUMENTS)
@Needs(programs = "yaml-language-server")
final class InAnEditorTest {

    /** Each key with the start of its text. Keys that users choose have none. */
    private static final Path HOVERS = Path.of("src/test/resources/editor-hovers.txt");

    @TempDir
    Path scratch;

    @Test
    void correctWorkspaceHasNoMarkAndEachKeyHasItsOwnText() throws IOException {
        SuilCommand suil = AllTags.inTheExample(scratch);
        Path schemas = Files.createDirectory(suil.folder().resolve(".schemas"));
        for (String name : EditorSchemas.NAMES) {
            Files.writeString(
                    schemas.resolve(name + ".json"), suil.run("schema", name).out());
        }
        Set<String> hovers = new TreeSet<>();
        Set<String> ofReadyModules = new TreeSet<>();

        try (LanguageServer editor = new LanguageServer(suil, settings());
                Stream<Path> files = Files.walk(suil.folder())) {
            Path wrong =
                    Files.writeString(suil.folder().resolve("data/roles/wrong.yaml"), "deployment: {ssh_prot: 22}");
            assertThat(editor.open(wrong).toString()).contains("ssh_prot");
            Files.delete(wrong);
            for (Path file : files.filter(InAnEditorTest::hasSchema).toList()) {
                assertThat(editor.open(file)).as("%s", file).isEmpty();
                hover(
                        editor,
                        file,
                        YamlReader.readSecrets(Files.readAllBytes(file), "").root(),
                        "",
                        hovers);
            }
            for (Path file : withReadyModules(suil.folder())) {
                assertThat(editor.open(file)).as("%s", file).isEmpty();
                hover(
                        editor,
                        file,
                        YamlReader.readSecrets(Files.readAllBytes(file), "").root(),
                        "",
                        ofReadyModules);
            }
        }

        // The server joins the missing texts of alternatives like this.
        assertThat(ofReadyModules).hasSizeGreaterThan(300).noneMatch(text -> text.contains("||"));

        if (Expected.REWRITE) {
            Files.writeString(HOVERS, table(hovers));
        }
        assertThat(HOVERS).as(Expected.HINT).hasContent(table(hovers));
    }

    /** Copies the code of the ready modules, and the data that the manual shows for them. */
    private static List<Path> withReadyModules(Path workspace) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String name : ReadyModules.names()) {
            Path code = Files.createDirectories(workspace.resolve("modules/" + name + "-copy"))
                    .resolve("module.yaml");
            files.add(
                    Files.copy(Path.of("../suil-core/src/main/resources/dev/suil/modules", name, "module.yaml"), code));
            for (CodeBlock block : CodeBlock.in(Pages.text(Pages.DOCS.resolve("reference/ready/" + name + ".md")))) {
                if (block.language().equals("yaml")) {
                    files.add(Files.writeString(
                            workspace.resolve("data/roles/" + name + files.size() + ".yaml"), block.code()));
                }
            }
        }
        return files;
    }

    private static String table(Set<String> hovers) {
        return hovers.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    private static boolean hasSchema(Path file) {
        return file.toString().matches(".*/workspace/(data/.*|modules/[^/]+/(data/.*|module|requires)|modules)\\.yaml");
    }

    private static void hover(LanguageServer editor, Path file, Written value, String path, Set<String> hovers)
            throws IOException {
        Entries<? extends Written> entries = Contents.entries(value);
        if (value instanceof Tagged tagged) {
            hover(editor, file, tagged.value(), path, hovers);
        } else if (value instanceof LookupMarker lookup) {
            Origin tag = lookup.origin();
            String line = Files.readAllLines(file).get(tag.line() - 1);
            if (line.contains("field:")) {
                hovers.add("!LOOKUP.field: "
                        + start(editor.hover(file, new Origin("", tag.line(), line.indexOf("field:") + 1))));
            }
        } else if (entries != null) {
            for (int i = 0; i < entries.size(); i++) {
                String key = path + entries.key(i);
                hovers.add((key + ": " + start(editor.hover(file, entries.keyOrigin(i)))).strip());
                hover(editor, file, entries.value(i), key + ".", hovers);
            }
        } else if (Contents.isList(value)) {
            for (Written item : Contents.items(value)) {
                hover(editor, file, item, path, hovers);
            }
        }
    }

    /** The first words are enough to see whose text it is. */
    private static String start(String text) {
        return text.lines().findFirst().orElse("").replaceFirst("^(.{50}\\S*).*", "$1");
    }

    private static JsonNode settings() throws IOException {
        ObjectMapper json = new ObjectMapper();
        ObjectNode yaml = json.createObjectNode();
        json.readTree(Pages.block("reference/cli.md", "yaml.schemas"))
                .properties()
                .forEach(setting -> yaml.set(setting.getKey().substring("yaml.".length()), setting.getValue()));
        // These two would connect to the internet.
        yaml.putObject("schemaStore").put("enable", false);
        yaml.putObject("kubernetesCRDStore").put("enable", false);
        return yaml;
    }
}
