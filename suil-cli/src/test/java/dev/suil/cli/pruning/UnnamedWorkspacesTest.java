package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.git.Repository;
import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two workspaces without a name share a host and the name of its node. */
@Tag(Tier.CI)
@Tag(Subject.PRUNING)
@Needs(programs = "git")
final class UnnamedWorkspacesTest extends PruningHost {

    private String current = "one";
    private Kept kept = Kept.IN_FOLDERS;
    private boolean sameModule;

    enum Kept {
        IN_FOLDERS,
        IN_TWO_REPOSITORIES,
        IN_ONE_REPOSITORY
    }

    @Override
    protected Path workspace() {
        return folder.resolve("all").resolve(current);
    }

    private void declare(String workspace, String... items) throws IOException {
        String module = sameModule ? "m" : workspace;
        current = workspace;
        named("");
        write("data/nodes/a.yaml", "role: web");
        write("data/roles/web.yaml", "modules: [" + module + "]");
        module(module, "resources: [" + String.join(", ", items) + "]");
        if (kept != Kept.IN_FOLDERS) {
            Repository.in(kept == Kept.IN_ONE_REPOSITORY ? folder.resolve("all") : workspace())
                    .commit();
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachPrunesOnlyItsOwn(Kept how) throws IOException {
        kept = how;
        sameModule = true;
        declare("one", "{file: HOST/one, content: a}");
        apply();
        declare("two", "{file: HOST/two, content: b}");
        prune();
        assertThat(host.resolve("one")).exists();

        declare("one");
        prune();

        assertThat(host.resolve("one")).doesNotExist();
        assertThat(host.resolve("two")).exists();
        current = "two";
        assertThat(prune()).contains("nothing to do");
        declare("two");
        prune();
        assertThat(host.resolve("two")).doesNotExist();
    }

    @ParameterizedTest
    @EnumSource
    void nameThatIsAddedLaterKeepsTheLeftovers(Kept how) throws IOException {
        kept = how;
        declare("one", "{file: HOST/one, content: a}");
        apply();
        declare("one");
        named("ours");

        prune();

        assertThat(host.resolve("one")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"one", "copy"})
    void eachCopyThatHasAppliedCanPrune(String pruning) throws IOException {
        sameModule = true;
        for (String workspace : List.of("one", "copy")) {
            declare(workspace, "{file: HOST/one, content: a}");
            apply();
        }
        declare(pruning);

        prune();

        assertThat(host.resolve("one")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replacingWhatTheOtherDeclaresIsARisk(boolean named) throws IOException {
        declare("one", "{file: HOST/both, content: a}", "{file: HOST/one, content: a}");
        named(named ? "one" : "");
        apply();
        Files.writeString(host.resolve("both"), "drift");

        declare("two", "{file: HOST/both, content: a}");
        assertThat(suil(0, "apply --all --dry-run")).doesNotContain("other values");

        declare("two", "{file: HOST/both, content: b}");
        assertThat(suil(0, "apply --all --dry-run")).contains("has applied this with other values");
    }

    @Test
    void refusedApplyProvesNothing() throws IOException {
        sameModule = true;
        declare("one", "{file: HOST/one, content: a}");
        apply();
        declare("two", "{file: HOST/one, content: a}", "{file: HOST/two, content: b, owner: nobody-has-this-name}");
        suil(1, "apply --all --confirm");

        declare("two");
        prune();

        assertThat(host.resolve("one")).exists();
    }

    @ParameterizedTest
    @EnumSource
    void whatBothDeclareStaysForTheOther(Kept how) throws IOException {
        kept = how;
        declare("one", "{file: HOST/both, content: a}");
        apply();
        declare("two", "{file: HOST/both, content: a}", "{file: HOST/two, content: b}");
        apply();

        declare("two");
        prune();

        assertThat(host.resolve("both")).exists();
        assertThat(host.resolve("two")).doesNotExist();
    }
}
