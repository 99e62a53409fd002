package dev.suil.testkit.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.SettingType;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.WorkspaceOptions;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A type of a third party keeps the secrets of the workspace and of the host, without any code for that. */
@Tag(Tier.VERIFY)
final class CustomTypeSecretsTest {

    private static final String SECRET = "tok3n-of-the-workspace";
    private static final String OF_HOST = "passw0rd-of-the-host";
    private static final String OPEN = "has a secret, and every user of the host can read it";

    private final EmbeddedNode host = EmbeddedNode.confined();
    private final Path file = host.root().resolve("conf");

    private String token = SECRET;

    @TempDir
    Path folder;

    CustomTypeSecretsTest() throws IOException {}

    @BeforeEach
    void openTheHost() throws IOException {
        chmod(host.root(), "rwxr-xr-x");
    }

    @AfterEach
    void stop() throws IOException {
        host.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "line", "both"})
    void newFileWithASecretIsPrivate(String how) throws IOException {
        String shown = shown(item("token", "{{ token }}", "how: " + how));

        assertThat(file).content().contains(SECRET);
        assertThat(mode()).isEqualTo("rw-------");
        assertThat(shown).doesNotContain(SECRET, OPEN);
    }

    @Test
    void newFileWithoutASecretIsOpen() throws IOException {
        assertThat(shown(item("log", "debug", ""))).contains("+log=debug");
        assertThat(mode()).isEqualTo("rw-r--r--");
    }

    @Test
    void statedModeHoldsWithAWarning() throws IOException {
        assertThat(shown(item("token", "{{ token }}", "mode: '0644'"))).contains(OPEN);
        assertThat(mode()).isEqualTo("rw-r--r--");
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "line"})
    void secretForAnOpenFileIsRefused(String how) throws IOException {
        write("a=b\n", "rw-r--r--");

        assertThat(shown(item("token", "{{ token }}", "how: " + how)))
                .contains("so suil writes no secret into it")
                .doesNotContain(SECRET);
        assertThat(file).hasContent("a=b");
    }

    @Test
    void fileIsPrivateIfALaterItemHasTheSecret() throws IOException {
        shown(item("log", "debug", "") + ", " + item("token", "{{ token }}", ""));

        assertThat(mode()).isEqualTo("rw-------");
    }

    @Test
    void builtInItemCreatesTheFileOfALaterSecretPrivately() throws IOException {
        shown("{line: '" + file + "', text: a=b, create: yes}, " + item("token", "{{ token }}", ""));

        assertThat(mode()).isEqualTo("rw-------");
    }

    @Test
    void neighbourDoesNotShowASecretThatHasLeftTheData() throws IOException {
        shown(item("token", "{{ token }}", "mode: '0644'"));

        token = "another-one";
        assertThat(shown("{line: '" + file + "', text: z=z}")).doesNotContain(SECRET);
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "copy", "value", "risk", "summary", "validate", "throw", "refuse"})
    void privateFileOfTheHostStaysPrivate(String how) throws IOException {
        write("auth=" + OF_HOST + "-1;login=" + OF_HOST + "-2\n", "rw-------");

        assertThat(shown(item("login", "new", "how: " + how))).doesNotContain(OF_HOST);
    }

    @Test
    void privateFolderCountsToo() throws IOException {
        write("auth=" + OF_HOST + ";log=info\n", "rw-r--r--");
        chmod(host.root(), "rwx------");

        assertThat(shown(item("log", "debug", "")))
                .contains("a private file was read: 1 old, 2 new")
                .doesNotContain(OF_HOST);
    }

    @Test
    void declaredValueIsShown() throws IOException {
        write("log=" + OF_HOST + "\n", "rw-------");

        assertThat(shown(item("log", "verbose", "how: value"))).contains("verbose");
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "value", "risk", "throw", "refuse"})
    void openFileIsShown(String how) throws IOException {
        write("auth=nobody;log=warning\n", "rw-r--r--");

        assertThat(shown(item("log", "debug", "how: " + how))).contains("warning");
    }

    private String item(String key, String value, String more) {
        return "{setting: %s, path: '%s', value: '%s', %s}".formatted(key, file, value, more);
    }

    /** Plans and applies the items. Returns the plans, events and records. */
    private String shown(String items) throws IOException {
        SimulatedSite.of(host)
                .module("m", "module.yaml", "resources: [" + items + "]")
                .writeTo(folder);
        OpenWorkspace opened = Suil.open(
                folder, WorkspaceOptions.defaults().withType(SettingType.class).withSecret("m.token", token));
        StringBuffer shown = new StringBuffer();
        try {
            shown.append(opened.plan(SimulatedSite.NODE, SimulatedSite.shell(host)));
        } catch (SuilException e) {
            shown.append(e.getMessage());
        }
        shown.append(SuilRun.of(opened, Run.all(), RunSettings.defaults()).plan(shown::append));
        shown.append(SuilRun.of(opened, Run.all(), RunSettings.defaults())
                .apply(shown::append)
                .failures());
        try (Stream<Path> records = Files.walk(folder.resolve(".runs"))) {
            for (Path record : records.filter(Files::isRegularFile).toList()) {
                shown.append(Files.readString(record));
            }
        }
        return shown.toString();
    }

    private void write(String text, String mode) throws IOException {
        chmod(Files.writeString(file, text), mode);
    }

    private static void chmod(Path path, String mode) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }

    private String mode() throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
