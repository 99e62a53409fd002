package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.schema.EditorSchemas;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Tests the documented settings and scripts of other programs that start {@code suil}. */
@Tag(Tier.VERIFY)
final class SettingsInDocumentsTest {

    @TempDir
    Path scratch;

    @Test
    void editorSettingsListEverySchema() throws IOException {
        String page = Pages.text(Pages.DOCS.resolve("reference/cli.md"));
        JsonNode settings = new ObjectMapper().readTree(fence(page, "json"));
        TreeSet<String> names = new TreeSet<>();
        settings.get("yaml.schemas").fieldNames().forEachRemaining(names::add);
        assertThat(names)
                .containsExactlyInAnyOrderElementsOf(EditorSchemas.NAMES.stream()
                        .map(name -> ".schemas/" + name + ".json")
                        .toList());
        assertThat(page).contains("for name in " + String.join(" ", EditorSchemas.NAMES) + "; do suil schema $name >");
    }

    @Test
    void documentedDependencyUsesTheCurrentVersion() {
        String pom = Pages.text(Path.of("../pom.xml"));
        String version = pom.substring(pom.indexOf("<version>"), pom.indexOf("</version>"));

        assertThat(fence(Pages.text(Pages.DOCS.resolve("embedding.md")), "xml"))
                .contains("<groupId>dev.suil</groupId>", "<artifactId>suil-ssh</artifactId>", version);
    }

    @Test
    void inventoryScriptPrintsAnAnsibleInventory() throws Exception {
        List<String> words =
                started(fence(Pages.text(Pages.DOCS.resolve("reference/cli.md")), "sh inventory.sh"), Map.of());
        assertThat(words).startsWith("-C", "/path/to/workspace");

        SuilCommand.Result result = SuilCommand.in(Pages.DOCS.resolve("example"), scratch)
                .run(words.subList(2, words.size()).toArray(String[]::new));

        JsonNode inventory = new ObjectMapper().readTree(result.out());
        assertThat(inventory.at("/_meta/hostvars/web-01.example.com/ansible_host"))
                .isNotNull();
        assertThat(inventory.at("/web/hosts")).isNotEmpty();
    }

    @Test
    void kubernetesJobAppliesItsShard() throws Exception {
        String page = Pages.text(Pages.DOCS.resolve("sharding.md"));
        JsonNode container = new ObjectMapper()
                .valueToTree(new Load(LoadSettings.builder().build()).loadFromString(fence(page, "yaml")))
                .at("/spec/template/spec/containers/0");
        List<String> command = new ArrayList<>();
        container.get("command").forEach(word -> command.add(word.textValue()));
        Files.writeString(scratch.resolve("apply-part"), fence(page, "sh apply-part"));

        List<String> words = started(String.join(" ", command), Map.of("JOB_COMPLETION_INDEX", "0"));

        try (ExampleWorld world = ExampleWorld.in(scratch)) {
            SuilCommand.Result result = world.suil().run(words.toArray(String[]::new));
            assertThat(result.exit()).as(result.all()).isZero();
            assertThat(result.all())
                    .contains("web-01.example.com\n", "1 changed")
                    .doesNotContain("web-02.example.com");
        }
    }

    @Test
    void kubernetesJobGivesUpOnInvalidInputAndWaitsForAnOperation() {
        String yaml = fence(Pages.text(Pages.DOCS.resolve("sharding.md")), "yaml");
        JsonNode job =
                new ObjectMapper().valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml));

        assertThat(job.at("/spec/podFailurePolicy/rules/1/action").asText()).isEqualTo("FailJob");
        assertThat(job.at("/spec/podFailurePolicy/rules/1/onExitCodes/values"))
                .map(JsonNode::asInt)
                .containsExactly(ExitCode.USAGE, ExitCode.DATA);
        assertThat(job.at("/spec/template/spec/terminationGracePeriodSeconds").asLong())
                .isGreaterThan(RunSetup.defaults().timeout().toSeconds());
    }

    /** The arguments with which a script starts suil. */
    private List<String> started(String script, Map<String, String> environment) throws Exception {
        Path suil = Files.createDirectories(scratch.resolve("bin")).resolve("suil");
        Files.writeString(suil, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        assertThat(suil.toFile().setExecutable(true)).isTrue();
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).directory(scratch.toFile());
        builder.environment().putAll(environment);
        builder.environment().merge("PATH", suil.getParent() + ":", (path, first) -> first + path);
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return new ArrayList<>(printed.lines().toList());
    }

    private static String fence(String page, String language) {
        Matcher fence = Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$").matcher(page);
        assertThat(fence.find()).isTrue();
        return fence.group(1);
    }
}
