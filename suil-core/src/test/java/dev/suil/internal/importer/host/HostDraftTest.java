package dev.suil.internal.importer.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.workspace.NewFiles;
import dev.suil.resource.Bytes;
import dev.suil.testing.Expected;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HostDraftTest {

    private static final Path RECORDED = Path.of("src/test/resources/draft");
    private static final Recipients RECIPIENTS = Recipients.parse(Age.newKey().recipient());
    private static final String DEBIAN =
            "os\t=ID=debian\nos\t=VERSION_ID=\"12\"\nos\t=VERSION_CODENAME=bookworm\nuid\t0\n";

    @TempDir
    Path scratch;

    private static ModuleDraft draft(String output, @Nullable Recipients recipients) {
        return HostDraft.of("web-01.example.com", "web-01", Bytes.of(output), recipients);
    }

    private static String file(ModuleDraft draft, String name) {
        Bytes content = draft.files(SecretSyntax.BRACKETS).get(name);
        return content == null ? "" : new String(content.toArray(), StandardCharsets.UTF_8);
    }

    private static String module(String lines) {
        return file(draft(DEBIAN + lines + "end\n", RECIPIENTS), "module.yaml");
    }

    /** A file that was written long after the installation. */
    private static String entry(String path, String mode, String owner, String content) {
        return "entry\t%s\tf\t%s\t%s\troot\t1900000000.5\t%d\t=\t=\n".formatted(path, mode, owner, content.length())
                + "content\t" + path + "\t="
                + Base64.getEncoder().encodeToString(content.getBytes(StandardCharsets.UTF_8))
                + "\n";
    }

    /** {@code -Dsuil.rewrite} regenerates the modules. Review them before you commit them. */
    @ParameterizedTest
    @ValueSource(strings = {"bookworm", "trixie"})
    void aHostThatWasConfiguredByHandBecomesAModule(String release) throws IOException {
        ModuleDraft draft = draft(Files.readString(RECORDED.resolve(release + ".txt")), RECIPIENTS);
        Path expected = RECORDED.resolve(release + ".yaml");
        String files = draft.files(SecretSyntax.BRACKETS).keySet().stream()
                .filter(name -> !name.equals("module.yaml"))
                .map(name -> "# " + name + "\n")
                .collect(Collectors.joining());
        String drafted = file(draft, "module.yaml") + "\n" + files;

        if (Expected.REWRITE) {
            Files.writeString(expected, drafted);
        }
        assertThat(drafted).isEqualTo(Files.readString(expected));
        assertThat(draft.files(SecretSyntax.BRACKETS).values())
                .allSatisfy(file -> assertThat(new String(file.toArray(), StandardCharsets.ISO_8859_1))
                        .doesNotContain("plain-", "plain Shop", "PRIVATE KEY"));
    }

    @Test
    void secretIsRemovedFromEveryFileThatContainsIt() {
        ModuleDraft draft = draft(
                DEBIAN
                        + entry("/etc/shop.conf", "644", "shop", "host=db\npassword=tr0ub4dor\n")
                        + entry("/etc/notes", "644", "root", "it is tr0ub4dor now\n")
                        + "end\n",
                RECIPIENTS);

        assertThat(file(draft, "templates/etc/shop.conf")).isEqualTo("host=db\npassword={{ secrets.shop_password }}\n");
        assertThat(file(draft, "templates/etc/notes")).isEqualTo("it is {{ secrets.shop_password }} now\n");
        assertThat(file(draft, "data/main.yaml")).contains("web-01:\n  secrets:\n    shop_password: !ENC[");
        assertThat(file(draft, "module.yaml"))
                .contains("file: /etc/shop.conf\n    template: etc/shop.conf\n    owner: shop\n    mode: \"0644\"\n");
    }

    @Test
    void privateFilesAreEncryptedUnlessTheySayWhoHasAccess() {
        ModuleDraft draft = draft(
                DEBIAN
                        + "entry\t/etc/closed\td\t700\troot\troot\t1900000000.5\t0\t=\t=\n"
                        + entry("/etc/closed/pin", "644", "root", "4711\n")
                        + entry("/etc/pin", "640", "root", "4711\n")
                        + entry("/etc/shop.conf", "600", "shop", "pin 4711\npassword=tr0ub4dor\n")
                        + entry("/etc/shop.key", "600", "shop", "encrypted as a whole\n")
                        + entry("/etc/notes", "644", "root", "4712\n")
                        + entry("/etc/sudoers.d/ann", "440", "root", "ann ALL=(ALL) ALL\n")
                        + "end\n",
                RECIPIENTS);

        assertThat(draft.unencrypted()).singleElement().asString().endsWith("etc/sudoers.d/ann");
        assertThat(draft.files(SecretSyntax.BRACKETS).values())
                .allSatisfy(file -> assertThat(new String(file.toArray(), StandardCharsets.ISO_8859_1))
                        .doesNotContain("4711", "tr0ub4dor", "as a whole"));
        assertThat(file(draft, "module.yaml") + file(draft, "files/etc/notes")).contains("4712");
    }

    @Test
    void privateUnitIsMeantAsItIsUnlessItHasAPassword() {
        String unit = "[Service]\nExecStart=/bin/true\n";

        assertThat(module(entry("/etc/systemd/system/a.service", "600", "root", unit)
                        + entry("/etc/systemd/system/b.service", "644", "root", unit + "Nice=1\n")
                        + entry("/etc/systemd/system/c.service", "600", "root", unit + "Environment=PASSWORD=x7Kq\n")))
                .contains("file: /etc/systemd/system/c.service\n")
                .contains("file: /etc/systemd/system/a.service  # not a typo: a.service\n")
                .containsOnlyOnce("not a typo");
    }

    @Test
    void keyWithTwoSetsOfOptionsKeepsItsFileWhole() {
        String key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B\n";
        String ann = "user\t=ann:x:1001:1001::/home/ann:/bin/sh\n";
        String path = "/home/ann/.ssh/authorized_keys";

        assertThat(module(ann + entry(path, "600", "ann", "from=\"192.0.2.1\" " + key + "restrict " + key)))
                .contains("file: " + path)
                .doesNotContain("authorized_key:");
        assertThat(module(ann + entry(path, "600", "ann", key + key)))
                .contains("authorized_key: ann")
                .containsOnlyOnce("AAAAC3")
                .doesNotContain("file: " + path);
        assertThat(module(ann + entry(path, "600", "ann", key + key.strip() + " ann@laptop\n")))
                .contains("authorized_key: ann");
    }

    @Test
    void withoutRecipientsAFileWithASecretIsLeftOut() {
        ModuleDraft draft = draft(
                DEBIAN
                        + entry("/etc/shop.conf", "600", "shop", "password=tr0ub4dor\n")
                        + entry("/etc/notes", "644", "root", "it is tr0ub4dor now\n")
                        + "end\n",
                null);

        assertThat(draft.files(SecretSyntax.BRACKETS)).containsOnlyKeys("module.yaml");
        assertThat(draft.leftOut()).containsEntry(ModuleDraft.SECRETS, "/etc/notes, /etc/shop.conf");
    }

    @Test
    void aHostCannotChooseAFileOutsideTheModule() {
        ModuleDraft draft = draft(
                DEBIAN
                        + Stream.of(
                                        "/etc/../../../x",
                                        "//etc/x",
                                        "etc/x",
                                        "/etc/a/.git/config",
                                        "/etc/.GIT/x",
                                        "/etc/x\\y")
                                .map(path -> entry(path, "644", "root", "x"))
                                .collect(Collectors.joining())
                        + "end\n",
                RECIPIENTS);

        assertThat(draft.files(SecretSyntax.BRACKETS)).containsOnlyKeys("module.yaml");
        assertThat(draft.groups()).isEmpty();
    }

    @Test
    void aHostCannotWriteTemplates() {
        assertThat(module("user\t=ann:x:1000:1000:{{ secrets.x }}:/home/ann:/bin/sh\n"))
                .contains("comment: \"{% verbatim %}{{ secrets.x }}{% endverbatim %}\"");
        assertThat(module("user\t=ann:x:1000:1000:{% endverbatim %}{{ secrets.x }}:/home/ann:/bin/sh\n"))
                .doesNotContain("ann");
        ModuleDraft draft = draft(
                DEBIAN + entry("/etc/x", "644", "root", "password=tr0ub4dor {{ secrets.other }}\n") + "end\n",
                RECIPIENTS);
        assertThat(file(draft, "module.yaml")).contains("content: \"{{ secrets.x }}\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "os\t=ID=debian\n",
                "hello\nend\n",
                "entry\t/etc/x\nend\n",
                "end\nend\n",
                "content\tx\t=?\nend\n"
            })
    void unexpectedAnswerIsAnError(String output) {
        assertThatExceptionOfType(FactException.class).isThrownBy(() -> draft(output, null));
    }

    @Test
    void onlyDebianIsSupported() {
        assertThatExceptionOfType(FactException.class)
                .isThrownBy(() -> draft("os\t=ID=fedora\nend\n", null))
                .withMessageContaining("redhat");
    }

    @Test
    void theModuleIsWrittenOnceAndCompletely() throws IOException {
        ModuleDraft draft = draft(DEBIAN + entry("/etc/x", "644", "root", "x") + "end\n", null);
        Path folder = scratch.resolve("modules/web-01");

        NewFiles.writeFolder(folder, draft.files(SecretSyntax.BRACKETS));

        assertThat(folder.resolve("files/etc/x")).hasContent("x");
        assertThatExceptionOfType(FileAlreadyExistsException.class)
                .isThrownBy(() -> NewFiles.writeFolder(folder, draft.files(SecretSyntax.BRACKETS)));
        try (Stream<Path> all = Files.list(scratch.resolve("modules"))) {
            assertThat(all).containsExactly(folder);
        }
    }
}
