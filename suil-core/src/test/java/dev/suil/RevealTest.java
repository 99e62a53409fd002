package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.data.Secret;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application reads its own configuration. */
final class RevealTest {

    private static final WorkspaceSecrets.Key KEY = WorkspaceSecrets.keygen();
    private static final Map<String, String> VARIABLES =
            Map.of("URL", "https://Sesame@db", "PORT", "5432", "WAIT", "30s", "TLS", "yes", "WORD", " Sesame 3\n");

    record Database(URI url, int port, Duration wait_, boolean tls, String stored, String supplied, Secret hidden) {}

    record Checked(String word) {
        Checked {
            throw new IllegalArgumentException("bad: " + word);
        }
    }

    public static final class Bean {
        public int maxSize;
        public Duration timeout;
        public List<Bean> parts;
    }

    @TempDir
    private Path folder;

    private OpenWorkspace opened;

    private Node node(String app) {
        String stored = WorkspaceSecrets.of(folder)
                .withRecipients(List.of(KEY.recipient()))
                .encrypt("Sesame 1".getBytes(StandardCharsets.UTF_8));
        opened = Suil.openLayers(
                LayerSource.of(Map.of(
                        "data/roles/prod.yaml",
                        "modules: [app]\napp:\n" + app.replace("STORED", stored).indent(2),
                        "data/nodes/eu.json",
                        "{\"role\": \"prod\"}")),
                WorkspaceOptions.defaults().withEnvironment(VARIABLES::get).withSecret("app.db.supplied", "Sesame 2"));
        return opened.resolve(Run.node("eu")).nodes().get(0);
    }

    @Test
    void everyKindOfSecretBindsToItsTypeAndTheNodeShowsNone() throws IOException {
        Node node = node("""
                unused: !ENV UNSET
                db:
                  url: !ENV URL
                  port: !ENV PORT
                  wait_: !ENV WAIT
                  tls: !ENV TLS
                  stored: STORED
                  hidden: !ENV WORD
                """);
        Node revealed = opened.reveal(node, KEY.identity());

        Database db = revealed.get("app.db", Database.class);

        assertThat(db)
                .isEqualTo(new Database(
                        URI.create("https://Sesame@db"),
                        5432,
                        Duration.ofSeconds(30),
                        true,
                        "Sesame 1",
                        "Sesame 2",
                        db.hidden()));
        assertThat(opened.reveal(db.hidden())).isEqualTo(" Sesame 3\n");
        assertThat(revealed.get("app.db", new TypeOf<Map<String, Object>>() {})).containsEntry("stored", "Sesame 1");
        assertThat(revealed + new ObjectMapper().writeValueAsString(revealed) + db.hidden())
                .doesNotContain("Sesame", KEY.identity());
        assertThat(node.get("app.db.port", Secret.class).publicForm()).isEqualTo("env:PORT");
    }

    @Test
    void errorsNameEachFieldAndShowNoValue() {
        Node node = node("""
                checked: {word: !ENV WORD}
                db:
                  url: !ENV WORD
                  port: !ENV WORD
                  wait_: !ENV UNSET
                  stored: STORED
                """);
        Node revealed = opened.reveal(node, (String) null);

        assertThatThrownBy(() -> revealed.get("app.db", Database.class))
                .isInstanceOfSatisfying(
                        SuilException.class, e -> assertThat(e.problems()).hasSize(4))
                .hasMessageContainingAll(
                        "app.db.url: the value of this secret must be a valid URI",
                        "app.db.port: the value of this secret must be a whole number",
                        "app.db.wait_: the variable UNSET is not set",
                        "app.db.stored: no key")
                .hasMessageNotContaining("Sesame");
        assertThatThrownBy(() -> revealed.get("app.checked", Checked.class))
                .hasMessageContaining("app.checked")
                .satisfies(e -> assertThat(e + " " + e.getCause()).doesNotContain("Sesame"));
    }

    @Test
    void errorOfABeanNamesItsField() {
        Node node = node("""
                good: {maxSize: 1}
                key: {max_size: 1}
                type: {timeout: 30s}
                inner: {parts: [{maxSize: 1}, {maxSize: many}]}
                """);

        assertThat(node.get("app.good", Bean.class).maxSize).isEqualTo(1);
        assertThatThrownBy(() -> node.get("app.key", Bean.class))
                .hasMessageContainingAll("app.key.max_size", "maxSize");
        assertThatThrownBy(() -> node.get("app.type", Bean.class))
                .hasMessageContainingAll("app.type.timeout", "Duration");
        assertThatThrownBy(() -> node.get("app.inner", Bean.class))
                .hasMessageContaining("prod.yaml:6:43: node eu: app.inner.parts.maxSize: must be a valid int");
    }

    @Test
    void layerInMemoryIsYamlOrJsonButNotBoth() {
        assertThatThrownBy(() -> LayerSource.of(Map.of("data/nodes/a.json", "{}", "data/nodes/a.yaml", "{}")))
                .hasMessageContaining("the same layer");
    }
}
