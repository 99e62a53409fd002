package dev.suil.internal.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.SuilException;
import dev.suil.testing.Corpora;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads the os-release files of real systems in {@code suil.corpora}, and compares the results with other parsers. */
class OsReleaseCorpusTest {

    /** Maps our families to Ansible's. Ansible families with a single distribution are not compared. */
    private static final Map<String, String> FAMILIES = Map.of(
            "Debian",
            "debian",
            "RedHat",
            "redhat",
            "Suse",
            "suse",
            "Archlinux",
            "arch",
            "Alpine",
            "alpine",
            "Gentoo",
            "gentoo");

    private Path folder;
    private List<JsonNode> entries;

    @BeforeEach
    void readManifest() throws IOException {
        folder = Corpora.folder("os-release");
        entries = new ArrayList<>();
        for (JsonNode entry :
                new ObjectMapper().readTree(folder.resolve("manifest.json").toFile())) {
            // The manifest lists a few files that may be missing from a copy of the corpus.
            if (Files.exists(file(entry))) {
                entries.add(entry);
            }
        }
        assertThat(entries).hasSizeGreaterThan(300);
    }

    @Test
    void everyFileIsRefusedOrMatchesTwoOtherParsers() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        List<String> refused = new ArrayList<>();
        for (JsonNode entry : entries) {
            String name = entry.get("file").asText();
            Map<String, String> fields = OsRelease.fields(text(entry));
            entry.get("two_parsers_agree_on")
                    .fields()
                    .forEachRemaining(expected -> softly.assertThat(fields.getOrDefault(expected.getKey(), ""))
                            .as(name + " " + expected.getKey())
                            .isEqualTo(expected.getValue().asText()));
            try {
                OsRelease.facts(text(entry), "x86_64");
            } catch (SuilException e) {
                refused.add(name);
            }
        }
        // Its release is 7.0(BUILDER), which cannot be part of a path.
        softly.assertThat(refused).isSubsetOf("chef/nexus_7");
        softly.assertAll();
    }

    @Test
    void familyMatchesAnsible() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        int compared = 0;
        for (JsonNode entry : entries) {
            String expected = FAMILIES.get(
                    entry.at("/expected_by_source/ansible/os_family").asText());
            if (expected != null) {
                compared++;
                softly.assertThat(OsRelease.facts(text(entry), null).family())
                        .as(entry.get("file").asText())
                        .isEqualTo(expected);
            }
        }
        assertThat(compared).isPositive();
        softly.assertAll();
    }

    private String text(JsonNode entry) throws IOException {
        return new String(Files.readAllBytes(file(entry)), StandardCharsets.UTF_8);
    }

    private Path file(JsonNode entry) {
        return folder.resolve("files").resolve(entry.get("file").asText());
    }
}
