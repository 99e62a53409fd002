package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A secret that suil wrote goes with its declaration, or the plan says that it stays. */
@Tag(Tier.VERIFY)
final class PruningSecretsTest extends PruningHost {

    private static final String CONF = "{file: HOST/conf, content: '{{ secret }}'}";

    @BeforeEach
    void secret() throws IOException {
        Age.NewKey key = Age.newKey();
        write(".env", "SUIL_AGE_KEY=" + key.identity() + "\nSUIL_AGE_RECIPIENT=" + key.recipient());
        String encrypted =
                SuilCommand.in(workspace(), folder).run("encrypt", "tr0ub4dor").out();
        write("data/roles/web.yaml", "modules: [m]\nm:\n  secret: " + encrypted);
        Files.setPosixFilePermissions(
                Files.writeString(host.resolve("conf"), "as shipped"), PosixFilePermissions.fromString("rw-r-----"));
    }

    private String applyAndPrune(String... items) throws IOException {
        resources(items);
        apply();
        assertThat(host.resolve("conf")).hasContent("tr0ub4dor");
        resources();
        return prune();
    }

    @Test
    void originalReturnsAfterAFailedFirstApply() throws IOException {
        resources("{command: 'false', creates: /never}", CONF);
        suil(1, "apply --all --confirm");

        applyAndPrune(CONF);

        assertThat(host.resolve("conf")).hasContent("as shipped");
    }

    @Test
    void originalReturnsEachTime() throws IOException {
        applyAndPrune(CONF);
        applyAndPrune(CONF);

        assertThat(host.resolve("conf")).hasContent("as shipped");
    }

    @Test
    void secretThatWasAlreadyThereIsNoOriginal() throws IOException {
        Files.writeString(host.resolve("conf"), "tr0ub4dor");
        resources(CONF);
        apply();

        resources("{file: HOST/conf, content: open}");
        apply();

        assertThat(Path.of(host + "/var/lib/suil/originals" + host, "conf")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{file: HOST/conf, content: open, force: no}",
                "{file: HOST/conf, mode: '0640'}",
                "{file: HOST/conf, content: open, validate: 'false %s', optional: yes}"
            })
    void fileIsSecretUntilItsContentIsReplaced(String meanwhile) throws IOException {
        resources(CONF);
        apply();
        write("data/roles/web.yaml", "modules: [m]");
        resources(meanwhile);
        apply();
        assertThat(host.resolve("conf")).hasContent("tr0ub4dor");

        resources("{file: HOST/conf, content: open}");
        assertThat(apply()).doesNotContain("tr0ub4dor");

        resources("{file: HOST/conf, content: next}");
        assertThat(apply()).contains("-open");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--confirm", "--dry-run"})
    void runOfOneModuleMasksTheSecretsOfTheOthers(String mode) throws IOException {
        resources(CONF);
        apply();
        Files.writeString(host.resolve("copy"), Files.readString(host.resolve("conf")));
        write("data/nodes/a.yaml", "role: web\nmodules: !merge [o]");
        module("o", """
                resources:
                  - {file: HOST/copy, content: open}
                  - {command: 'cat HOST/conf; false', creates: /never}
                """);

        assertThat(suil(mode.equals("--confirm") ? 1 : 0, "apply --all --module o " + mode))
                .contains("***")
                .doesNotContain("tr0ub4dor");
    }

    @Test
    void planShowsTheModeOfAFileThatAnEditCreates() throws IOException {
        resources(
                "{line: HOST/closed, text: 'pw={{ secret }}', match: ^pw=, create: yes}",
                "{block: HOST/open, content: a, create: yes}");

        assertThat(apply())
                .containsPattern("HOST/closed[^/]*mode: [^/]*0600")
                .containsPattern("HOST/open[^/]*mode: [^/]*0644");
        assertThat(Files.getPosixFilePermissions(host.resolve("closed"))).hasSize(2);
    }

    @Test
    void fileThatStaysIsListedWithItsSecret() throws IOException {
        resources(CONF, "{file: HOST/plain, content: a}");
        apply();
        Files.delete(Path.of(host + "/var/lib/suil/originals" + host, "conf"));
        Files.writeString(host.resolve("plain"), "edited");
        resources();

        String secret = "the host has no original; it may still hold a secret";
        String plain = "HOST/plain (stays: it has changed since suil wrote it)";
        assertThat(prune()).contains(secret, plain);
        assertThat(prune()).contains(secret).doesNotContain(plain);
        assertThat(suil(0, "apply --all --confirm --prune -v")).contains(secret, plain);
    }
}
