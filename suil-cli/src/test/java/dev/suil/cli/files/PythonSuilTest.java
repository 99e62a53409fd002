package dev.suil.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.git.Repository;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The workspace formats of the Python suil. */
final class PythonSuilTest {

    @TempDir
    Path folder;

    private SmallSite site;

    @BeforeEach
    void layOut() {
        site = SmallSite.in(folder);
    }

    @Test
    void requiresListHoldsOnEveryOsInItsOrder() {
        site.with("data/roles/web.yaml", "modules: [base]\n")
                .with("modules/base/requires.yaml", "---\nrequires:\n  - z\n  - m\n")
                .with("modules/z/module.yaml", "resources: []\n")
                .with("modules.yaml", "repos:\n  - repo: local\n    modules: [base, m, z]\n");

        assertThat(site.run("config --node a --json").replaceAll("\\s", ""))
                .contains("\"modules\":[\"z\",\"m\",\"base\"]")
                .doesNotContain("builtin");
    }

    @Test
    @Tag(Tier.VERIFY)
    void repositoryEntryIsInstalledPinnedAndUpdatedWithItsPrefix() throws IOException {
        Repository repository = Repository.in(folder.resolve("shared"))
                .file("modules/web-cache/module.yml", "resources: []\n")
                .file("modules/web-cache/data/main.yaml", "web-cache: {at: inner}\n")
                .file("web-cache/data/main.yaml", "web-cache: {at: outer}\n")
                .file("dns/module.yaml", "resources: []\n")
                .file("dns/data/main.yaml", "dns: {at: top}\n");
        String first = repository.commit();
        repository.git("tag", "web-cache-0.9.0");
        String second = repository.commit();
        for (String tag : new String[] {"web-cache-0.10.0", "web-cache-1.0.0-rc.1", "web-2.0.0", "v3.0.0"}) {
            repository.git("tag", tag);
        }
        String before = "repos:\r\n  - repo:    " + repository.url() + "\r\n    version: web-cache-0.9.0 # why\r\n";
        String after = "    modules: [web-cache, dns]\r\n  - {repo: local, modules: [m]}\r\n";
        site.with("modules.yml", before + after).with("data/roles/web.yaml", "modules: [m, web-cache, dns]\n");

        site.run("install --pin");
        assertThat(site.root().resolve("modules.yml")).hasContent(before + "    commit: " + first + "\r\n" + after);
        assertThat(site.run("config --node a")).contains("at: inner", "at: top").doesNotContain("warning");

        site.run("autoupdate");
        assertThat(Files.readString(site.root().resolve("modules.yml")))
                .isEqualTo(before.replace("0.9.0", "0.10.0") + "    commit: " + second + "\r\n" + after);
        assertThat(site.root().resolve("modules.yaml")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            local                                                | must be a list
            [local]                                              | must be a mapping with 'repo'
            [{modules: [m]}]                                     | needs 'repo'
            [{repo: local}]                                      | needs 'modules'
            [{repo: local, version: v1, modules: [m]}]           | cannot have a version
            [{repo: "file:///nowhere", modules: [m]}]            | needs 'version'
            [{repo: "--upload-pack=x", version: v1, modules: [m]}] | must be local, or
            [{repo: "file:///nowhere", rev: v1, modules: [m]}]   | unknown key 'rev'
            [{repo: local, modules: [m]}, {repo: local, modules: [m]}] | declared twice
            [{repo: "file:///nowhere", modules: {m: 0.1.0}}]     | version: NAME-VERSION
            """)
    void badEntryIsRefusedWithItsPlace(String repos, String says) {
        site.with("modules.yaml", "repos: " + repos + "\n");

        assertThat(site.refused("validate")).contains("modules.yaml:1:", says);
    }

    @Test
    void moduleTestsReadTheFileOfTheMajorRelease() {
        site.with("modules/m/data/os/redhat/10.yaml", "m: {name: ten}\n")
                .with("modules/m/module.yaml", "resources:\n  - file: /etc/{{ name }}\n")
                .with("modules/m/tests/main.yaml", "ten:\n  os: redhat/10.0\n  want: {changes: [file /etc/ten]}\n");

        assertThat(site.run("test")).contains("1 test passed");
    }

    @Test
    @Tag(Tier.VERIFY)
    void pythonModuleResolvesButCannotBeApplied() throws IOException {
        site.with("data/roles/web.yaml", "modules: [m, accounts]\n")
                .with("modules/accounts/code/main.py", "pass\n")
                .with("modules/accounts/data/defaults.yaml", "accounts: {shell: sh}\n");

        assertThat(site.run("config --node a")).contains("shell: sh", "written in Python");
        assertThat(site.run("validate")).contains("written in Python").doesNotContain("only data");
        try (EmbeddedNode node = SmallSite.host(folder)) {
            site.on(node);
            assertThat(site.refused("apply --node a --dry-run"))
                    .contains("modules/accounts/code/main.py", "written in Python")
                    .doesNotContain("warning");
            assertThat(site.run("apply --node a --dry-run --module m")).contains("/etc/m");
        }
    }

    @Test
    void foldedSecretIsDecryptedAndRekeyed() throws IOException {
        String key = site.suil().run("keygen").out();
        site.with(".env", "SUIL_AGE_KEY_FILE=key.txt\n")
                .with("key.txt", key)
                .with("data/recipients.txt", key.replaceAll("(?s).*?(age1\\w+).*", "$1\n"));
        String payload = site.suil().run("encrypt", "hidden").out().replaceAll("!ENC\\[|]\n", "");
        String folded = payload.replaceAll("(.{1,60})", "    $1\n");
        site.with("data/modules/m.yaml", "m:\n  password: >\n    !ENC[\n" + folded + "    ]\n  port: 1\n");

        site.with("modules/m/module.yaml", "resources: [{file: /m, content: '{{ password }} {{ port }}'}]\n");

        assertThat(site.run("config --node a")).contains("sha256:").doesNotContain("warning");
        assertThat(site.run("decrypt data/modules/m.yaml:m.password")).startsWith("hidden");
        site.run("rekey");
        assertThat(Files.readString(site.root().resolve("data/modules/m.yaml")))
                .matches("m:\n  password: !ENC\\[\\S+]\n  port: 1\n");
        assertThat(site.run("decrypt data/modules/m.yaml:m.password")).startsWith("hidden");
    }
}
