package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A purge spares a folder with the files of others, if a mistake may be why it is no longer declared. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PRUNING)
@Needs(linux = true)
final class SparedFoldersTest extends PruningHost {

    private static final String WAITS = "directory HOST/site/uploads (its removal waits: ";

    @BeforeEach
    void site() throws IOException {
        write("modules/m/data/main.yaml", "m: {writable: []}");
        write("modules/m/files/site/index.html", "hello");
        declare("site");
    }

    private void declare(String parent, String... more) throws IOException {
        resources(
                "{directory: HOST/site, source: site, purge: yes}",
                "{each: writable, directory: 'HOST/" + parent + "/{{ item }}'}"
                        + (more.length == 0 ? "" : ", " + String.join(", ", more)));
    }

    private void role(String data) throws IOException {
        write("data/roles/web.yaml", "modules: [m]\n" + data);
    }

    /** Returns the upload. The key is misspelt afterwards, by more than a slip, and the site has a stray file. */
    private Path uploadedBeforeATypo(String name, String more) throws IOException {
        role("m: {writable: [" + name + "]}\n" + more);
        apply();
        Files.writeString(host.resolve("site/stray"), "stray");
        role("m: {writeables: [" + name + "]}\n" + more);
        return Files.writeString(host.resolve("site/" + name + "/photo"), "photo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "yes", "reviewed"})
    void uploadsOutlastEachApplyWithTheTypo(String prune) throws IOException {
        Path photo = uploadedBeforeATypo("uploads", "deployment: {prune: " + prune + "}");

        assertThat(apply()).contains(WAITS);
        assertThat(prune()).contains(WAITS).doesNotContain("nothing to do");
        assertThat(suil(0, "apply --all --confirm --module m")).contains(WAITS);

        assertThat(photo).hasContent("photo");
        assertThat(host.resolve("site/stray")).doesNotExist();
        role("m: {writable: [uploads]}");
        assertThat(apply()).contains("nothing to do").doesNotContain("uploads");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--module m", "--set m.writable=[]", "--force"})
    void firstRunMayHaveOptions(String options) throws IOException {
        Path photo = uploadedBeforeATypo("uploads", "");

        assertThat(suil(0, "apply --all --confirm " + options)).contains(WAITS);
        assertThat(photo).exists();
    }

    @Test
    void oldReleaseGoesIfTheVersionComesFromTheCommandLine() throws IOException {
        write("modules/m/data/main.yaml", "m: {version: v0}");
        resources("{directory: HOST/releases, purge: yes}", "{directory: 'HOST/releases/{{ version }}'}");
        suil(0, "apply --all --confirm --set m.version=v1");
        Files.writeString(host.resolve("releases/v1/built"), "built");

        assertThat(suil(1, "apply --all --confirm --set m.version=v2")).contains("--prune");
        assertThat(host.resolve("releases/v1/built")).exists();
        assertThat(suil(0, "apply --all --confirm --prune --set m.version=v2")).contains("Risks");

        assertThat(host.resolve("releases/v1")).doesNotExist();
    }

    @Test
    void workspaceNeedsNoName() throws IOException {
        named("");
        Path photo = uploadedBeforeATypo("uploads", "");

        assertThat(apply()).contains(WAITS);
        assertThat(photo).exists();
    }

    @Test
    void deeperFolderStaysWithoutItsNeighbours() throws IOException {
        Path photo = uploadedBeforeATypo("var/a/uploads", "");
        Path stray = Files.writeString(host.resolve("site/var/stray"), "stray");

        apply();
        apply();

        assertThat(photo).exists();
        assertThat(stray).doesNotExist();
    }

    @Test
    void folderStaysWholeIfAFileInItIsStillDeclared() throws IOException {
        declare("site", "{file: HOST/site/uploads/.htaccess, content: deny}");
        Path photo = uploadedBeforeATypo("uploads", "");

        assertThat(apply()).contains(WAITS);
        assertThat(photo).exists();
    }

    @Test
    void folderWasDeclaredThroughALink() throws IOException {
        Files.createDirectory(host.resolve("site"));
        Files.createSymbolicLink(host.resolve("alias"), Path.of("site"));
        declare("alias");
        Path photo = uploadedBeforeATypo("uploads", "");

        assertThat(apply()).containsOnlyOnce("directory HOST/alias/uploads (");
        assertThat(photo).exists();
    }

    @Test
    void savedPlanSparesAndOverrules() throws IOException {
        Path photo = uploadedBeforeATypo("uploads", "");

        assertThat(suil(0, "apply --all --dry-run --out HOST/one.json")).contains(WAITS);
        suil(0, "apply --plan HOST/one.json --confirm");
        assertThat(photo).exists();

        assertThat(suil(0, "apply --all --dry-run --out HOST/two.json --prune-anyway '*/uploads'"))
                .contains("are deleted: uploads, uploads/photo")
                .doesNotContain("waits", "matches no", "(stays");
        suil(0, "apply --plan HOST/two.json --confirm");
        assertThat(host.resolve("site/uploads")).doesNotExist();
        assertThat(apply()).contains("nothing to do");
    }

    @Test
    void folderThatWasSparedGoesOnceTheDataMeansIt() throws IOException {
        Path photo = uploadedBeforeATypo("uploads", "");
        apply();
        role("m: {writable: []}");

        suil(1, "apply --all --confirm");
        assertThat(photo).exists();
        assertThat(prune()).contains("are deleted: uploads, uploads/photo");
        assertThat(photo).doesNotExist();
    }

    @Test
    void folderWithOnlyTheFilesOfSuilIsPurgedBesideATypo() throws IOException {
        write("modules/m/files/site/old/page.html", "old");
        uploadedBeforeATypo("uploads", "");
        Files.delete(workspace().resolve("modules/m/files/site/old/page.html"));
        Files.delete(workspace().resolve("modules/m/files/site/old"));

        apply();

        assertThat(host.resolve("site/old")).doesNotExist();
    }

    @Test
    void uploadsInAFolderThatLeftTheSourceAreARisk() throws IOException {
        write("modules/m/files/site/media/.gitkeep", "");
        apply();
        Files.writeString(host.resolve("site/media/photo"), "photo");
        Files.delete(workspace().resolve("modules/m/files/site/media/.gitkeep"));
        Files.delete(workspace().resolve("modules/m/files/site/media"));

        assertThat(suil(0, "apply --all --dry-run")).containsPattern("are deleted: media, .*media/photo");
    }
}
