package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In each of these, a file is missing from the declarations, and pruning must leave it. */
@Tag(Tier.CI)
@Tag(Subject.PRUNING)
final class PruneGuardsTest extends PruningHost {

    private static final String FILE = "{file: HOST/a, content: a}";

    @AfterEach
    @Needs(linux = true, programs = "git")
    void fileIsStillThere() {
        assertThat(host.resolve("a")).hasContent("a");
    }

    private void applied() throws IOException {
        resources(FILE);
        apply();
        resources();
    }

    /** The first run stores what it saw, which must not make the second one sure. */
    private void onlyListed(String why) {
        assertThat(prune())
                .containsPattern("file HOST/a \\((stays|its removal waits): ")
                .contains(why);
        assertThat(prune())
                .containsPattern("file HOST/a \\((stays|its removal waits): ")
                .contains(why);
    }

    @Test
    void workspaceWithoutANameAndItsRecords() throws IOException {
        named("");
        applied();
        Files.move(workspace().resolve(".runs"), folder.resolve("runs"));
        onlyListed("neither the commits nor the records");
    }

    @Test
    void secondWorkspace() throws IOException {
        applied();
        named("theirs");
        assertThat(prune()).contains("the workspace ours has applied");
        resources(FILE);
        prune();
        resources();
        onlyListed("the workspace ours has applied it too");
    }

    @Test
    void otherNodeOnTheSameHost() throws IOException {
        applied();
        Files.move(workspace().resolve("data/nodes/a.yaml"), workspace().resolve("data/nodes/b.yaml"));
        onlyListed("as the node a");
    }

    @Test
    void narrowedRunAndMovedResource() throws IOException {
        applied();
        module("n", "resources: []");
        write("data/roles/web.yaml", "modules: [m, n]");
        assertThat(suil(0, "apply --all --confirm --prune --module n"))
                .doesNotContainIgnoringCase("no longer declared");
        module("n", "resources: [" + FILE + "]");
        assertThat(suil(0, "apply --all --confirm --prune --module m"))
                .doesNotContainIgnoringCase("no longer declared");
        assertThat(prune()).doesNotContainIgnoringCase("no longer declared");
    }

    @Test
    void otherNameOfADeclaredFile() throws IOException {
        applied();
        Files.createSymbolicLink(host.resolve("here"), Path.of("."));
        resources("{file: HOST/here/a, content: a}");
        onlyListed("still needs it");
    }

    @Test
    void factWithoutAValue() throws IOException {
        Files.writeString(host.resolve("wanted"), "yes");
        module("m", """
                facts: {wanted: {command: cat HOST/wanted}}
                resources: [{file: HOST/a, content: a, when: facts.wanted}]
                """);
        apply();
        Files.delete(host.resolve("wanted"));
        onlyListed("the fact wanted has no value");
    }

    @Test
    void moduleWithoutCode() throws IOException {
        applied();
        Files.delete(workspace().resolve("modules/m/module.yaml"));
        write("data/roles/web.yaml", "modules: [m]\nm: {a: b}");
        onlyListed("the module m has no code");
    }

    @Test
    void override() throws IOException {
        write("data/roles/web.yaml", "modules: [m]\nm: {wanted: yes}");
        resources("{file: HOST/a, content: a, when: wanted}");
        apply();
        assertThat(suil(0, "apply --all --confirm --prune --set m.wanted=no")).contains("--set may be why");
    }

    @Test
    void narrowedLookup() throws IOException {
        write("data/roles/other.yaml", "modules: [m]\nm: {name: a, names: []}");
        write("data/nodes/b.yaml", "role: other");
        write("data/roles/web.yaml", "modules: [m]\nm: {name: c, names: !LOOKUP {field: m.name}}");
        resources("{each: names, file: 'HOST/{{ item }}', content: a}");
        suil(0, "facts --node b");
        suil(0, "apply --role web --confirm --scope workspace");
        for (int run = 0; run < 2; run++) {
            assertThat(suil(0, "apply --role web --confirm --prune --scope run"))
                    .contains("fewer nodes");
        }
    }

    @Test
    void checkoutWithoutTheCommit() throws Exception {
        assertThat(git("init -q")).isTrue();
        resources();
        git("add data modules; git commit -qm one");
        resources(FILE);
        git("commit -qam two");
        apply();
        git("reset -q --hard HEAD^");
        onlyListed("lacks the commit");
    }

    @Test
    void failedRun() throws IOException {
        applied();
        resources("{file: HOST/missing/b, content: b}");
        suil(1, "apply --all --confirm --prune");
    }

    @Test
    void damagedState() throws IOException {
        applied();
        Files.writeString(state(), Files.readString(state()).replace("\"groups\":[", "\"groups\":[1,"));
        assertThat(prune()).contains("damaged");
        prune();
    }

    @Test
    void stateOfARelease() throws IOException {
        applied();
        Files.writeString(state(), "{\"resources\":{\"m\":[\"file " + host + "/a\"]}}");
        resources(FILE);
        apply();
        resources();
        onlyListed("does not say who created it");
    }

    private Path state() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.endsWith("state.json")).findFirst().orElseThrow();
        }
    }

    private boolean git(String arguments) throws Exception {
        ProcessBuilder git = new ProcessBuilder("sh", "-c", "git " + arguments)
                .directory(workspace().toFile());
        Stream.of("AUTHOR", "COMMITTER").forEach(who -> {
            git.environment().put("GIT_" + who + "_NAME", "test");
            git.environment().put("GIT_" + who + "_EMAIL", "test@example.com");
        });
        return git.start().waitFor() == 0;
    }
}
