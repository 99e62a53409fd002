package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.git.Repository;
import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A host can answer with a secret that suil has written there. */
@Tag(Tier.VERIFY)
final class SecretsInFactsTest extends PruningHost {

    @BeforeEach
    void encrypt() throws IOException {
        Age.NewKey key = Age.newKey();
        write(".env", "SUIL_AGE_KEY=" + key.identity() + "\nSUIL_AGE_RECIPIENT=" + key.recipient());
        String encrypted =
                SuilCommand.in(workspace(), folder).run("encrypt", "tr0ub4dor").out();
        write("data/roles/web.yaml", "modules: [m]\nm:\n  secret: " + encrypted);
    }

    @Test
    void aFactWithASecretIsNeverAsked() throws IOException {
        module("m", "facts: {f: {command: 'echo {{ secret }} >HOST/asked'}}\nresources: []");

        assertThat(suil(3, "apply --all --confirm")).contains("facts.f", "'stdin'", "'triggers'");
        assertThat(suil(3, "facts --all")).contains("facts.f");
        assertThat(host.resolve("asked")).doesNotExist();
    }

    @Test
    @Needs(programs = "git")
    void factOfAModuleWithoutASecretIsSavedButNotCommitted() throws IOException {
        write("data/roles/web.yaml", "modules: [m]");
        module(
                "m",
                "{facts: {text: {command: echo harmless}}, resources: [{file: HOST/a, content: '{{ facts.text }}'}]}");
        write(".gitignore", ".env");

        apply();

        assertThat(workspace().resolve("facts/a/facts.yaml")).content().contains("harmless");
        Repository repository = Repository.in(workspace());
        repository.git("add", "-A");
        assertThat(repository.git("ls-files", "facts", ".runs").lines())
                .contains("facts/a/suil.yaml")
                .allMatch(name -> name.endsWith("/suil.yaml") || name.endsWith(".gitignore"));
    }

    @Test
    void savedFactsHaveNoSecretOfTheRun() throws IOException {
        module("m", """
                facts:
                  text: {command: cat HOST/conf}
                  lines: {command: cat HOST/conf, output: lines}
                resources:
                  - {file: HOST/conf, content: "pw={{ secret }}"}
                  - {assert: it is there, command: cat HOST/conf}
                """);

        apply();
        apply();

        assertThat(workspace().resolve("facts/a/facts.yaml")).doesNotExist();
        try (Stream<Path> files = Files.walk(workspace().resolve("facts"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("tr0ub4dor"));
        }
    }
}
