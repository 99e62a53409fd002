package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.git.Repository;
import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An empty or odd file holds back changes of access and removals only if it may have lost something. */
@Tag(Tier.VERIFY)
@Needs(programs = "git")
final class LastingOdditiesTest extends PruningHost {

    private static final String KEYS = "{file: HOST/authorized_keys, content: %s}";

    @BeforeEach
    void modulesInTheNodesFile() throws IOException {
        write("data/nodes/a.yaml", "role: web\nmodules: [m]");
        write("data/roles/web.yaml", "labels: {tier: web}");
        write(".gitignore", ".runs\nfacts");
        resources(KEYS.formatted("ann"), "{file: HOST/old, content: a}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"data/roles/web.yaml", "data/modules/m.yaml"})
    void bracesSayThatAFileIsMeantToBeEmpty(String file) throws IOException {
        apply();
        write(file, "# nothing");
        resources(KEYS.formatted("bob"));
        assertThat(suil(1, "apply --all --confirm --prune"))
                .contains(file + " is empty; if that is meant, write '{}' in it");
        assertThat(host.resolve("authorized_keys")).hasContent("ann");
        assertThat(host.resolve("old")).exists();
        write(file, "{}");

        assertThatChangesApply();
    }

    @ParameterizedTest
    @CsvSource({
        "data/roles/web.yaml, # nothing",
        "data/modules/m.yaml, # nothing",
        "data/roles/web.yaml, 'lebals: {tier: web}'"
    })
    void oddityOfTheLastApplyIsNoMistake(String file, String text) throws IOException {
        write(file, text);
        Repository repository = Repository.in(workspace());
        repository.commit();
        apply();
        write(file, "# another comment\n" + text);
        resources(KEYS.formatted("bob"));
        repository.commit();

        assertThatChangesApply();
    }

    @ParameterizedTest
    @CsvSource({
        "data/roles/web.yaml, # nothing",
        "data/roles/web.yaml, 'lebals: {tier: web}'",
        "modules/m/module.yaml, ''"
    })
    void removalKeepsWaitingForANewOddity(String file, String text) throws IOException {
        Repository repository = Repository.in(workspace());
        resources("{file: HOST/old, content: a}");
        repository.commit();
        apply();
        resources();
        write(file, text);
        repository.commit();

        prune();

        assertThat(prune()).contains("its removal waits: " + file);
        assertThat(host.resolve("old")).exists();
    }

    private void assertThatChangesApply() {
        prune();
        assertThat(host.resolve("authorized_keys")).hasContent("bob");
        assertThat(host.resolve("old")).doesNotExist();
    }
}
