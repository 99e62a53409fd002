package dev.suil.internal.types.packages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.OsFacts;
import dev.suil.internal.types.Items;
import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.internal.types.file.FileResource;
import dev.suil.resource.Bytes;
import dev.suil.resource.NodeContext;
import dev.suil.resource.ResourceType.BadResource;
import dev.suil.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files written for a repository and its key. */
class RepositoryTypeTest {

    /** Output from gpg --armor --export. */
    private static final String KEY = """
            -----BEGIN PGP PUBLIC KEY BLOCK-----

            mDMEayN66xYJKwYBBAHaRw8BAQdA5xVcIqBFfwKiGT7jBK8cvv96wjjioqO1emDA
            MK7sB2G0FUtleSBhIDxhQGV4YW1wbGUuY29tPoiQBBMWCAA4FiEEn0RpMjEtA6Ux
            KN+GLe1J4mQmnrMFAmsjeusCGwMFCwkIBwIGFQoJCAsCBBYCAwECHgECF4AACgkQ
            Le1J4mQmnrM8mgEA3IDuN1LORPd5HbmHJtD9LYoswFPw/9zlp1HhQCMT/g8BAMQR
            BskqKLoxXaSq2A9fotDYMHiP4LusplnFGyVk+0sM
            =R75L
            -----END PGP PUBLIC KEY BLOCK-----
            """;

    @Test
    void aptKeyIsEmbeddedInTheSourcesFileSoBothAreTestedTogether() {
        RepositoryResource repository =
                declare("debian", Map.of("uris", "https://x/y", "suites", "stable", "key", KEY));

        assertThat(repository.key()).isNull();
        assertThat(text(repository.sources()))
                .isEqualTo("""
                # managed by suil
                Types: deb
                URIs: https://x/y
                Suites: stable
                Components: main
                Signed-By:
                """
                        + KEY.lines()
                                .map(line -> " " + (line.isEmpty() ? "." : line) + "\n")
                                .collect(Collectors.joining()));
    }

    @Test
    void rpmRepositoryWithoutAKeyUsesInstalledKeys() {
        assertThat(text(declare("redhat", Map.of("uris", "https://x/y")).sources()))
                .contains("gpgcheck=1\n");

        RepositoryResource signed = declare("suse", Map.of("uris", "https://x/y", "key", KEY));
        assertThat(text(signed.sources())).contains("gpgcheck=1\ngpgkey=file:///etc/pki/rpm-gpg/x.asc\n");
        assertThat(text((FileResource) Objects.requireNonNull(signed.key()))).isEqualTo(KEY);
    }

    @Test
    void binaryKeyIsWrittenInArmouredForm() {
        String base64 = KEY.lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("-") && !line.startsWith("="))
                .collect(Collectors.joining());
        assertThat(PublicKeys.armored(Base64.getDecoder().decode(base64))).isEqualTo(KEY);
        assertThat(PublicKeys.armored((KEY + "\n\n").getBytes(UTF_8))).isEqualTo(KEY);
    }

    @Test
    void keyFromAUrlHasItsOwnFile() {
        RepositoryResource apt = declare("debian", Map.of("uris", "https://x/y", "key_url", "https://x/key"));
        assertThat(text(apt.sources())).endsWith("Signed-By: /etc/apt/keyrings/suil-x.asc\n");
        assertThat(apt.key())
                .isEqualTo(new RepositoryKey("/etc/apt/keyrings/suil-x.asc", new Fetched("https://x/key", "")));

        String digest = "sha256:" + "0".repeat(64);
        RepositoryResource rpm =
                declare("redhat", Map.of("uris", "https://x/y", "key_url", "http://x/key", "key_checksum", digest));
        assertThat(text(rpm.sources())).endsWith("gpgkey=file:///etc/pki/rpm-gpg/x.asc\n");
        assertThat(rpm.key())
                .isEqualTo(new RepositoryKey("/etc/pki/rpm-gpg/x.asc", new Fetched("http://x/key", digest)));
    }

    @Test
    void optionsAddFieldsToTheFileAndReplaceDefaults() {
        assertThat(text(declare("debian", Map.of("uris", "https://x/y", "options", Map.of("Trusted", "yes")))
                        .sources()))
                .endsWith("Components: main\nTrusted: yes\n");
        assertThat(text(declare("redhat", Map.of("uris", "https://x/y", "options", Map.of("enabled", "0")))
                        .sources()))
                .endsWith("\nenabled=0\ngpgcheck=1\n");
    }

    /** The path of the new file replaces every {@code %s}. */
    @Test
    void trySourcesScriptHasExactlyOnePlaceholder() {
        assertThat(AptScripts.trySources().split("%s", -1)).hasSize(2);
    }

    @OnEveryNode
    @Needs(root = true)
    void aKeyIsFetchedOnceAndArmoured(LocalNode node, @TempDir Path folder) throws IOException {
        Path key = folder.resolve("key");
        Path from = folder.resolve("from");
        byte[] binary = Base64.getMimeDecoder()
                .decode(KEY.lines()
                        .filter(line -> !line.startsWith("-") && !line.startsWith("="))
                        .collect(Collectors.joining()));
        for (byte[] served : List.of(binary, KEY.getBytes(UTF_8))) {
            Files.write(from, served);
            String digest = "sha256:" + Bytes.of(served).sha256();
            RepositoryKey wanted = new RepositoryKey(key.toString(), new Fetched("file://" + from, digest));

            assertThat(node.apply(wanted).operations()).hasSize(1);
            assertThat(node.apply(wanted).operations()).isEmpty();

            List<String> lines = Files.readAllLines(key);
            assertThat(lines.get(0)).isEqualTo("-----BEGIN PGP PUBLIC KEY BLOCK-----");
            assertThat(lines.get(1)).isEqualTo("Comment: file://" + from + " " + digest);
            String body = String.join("", lines.subList(3, lines.size() - 1)).replaceFirst("=R75L$", "");
            assertThat(Base64.getDecoder().decode(body)).isEqualTo(binary);
        }
    }

    @Test
    void familyWithoutRepositorySupportIsReported() {
        assertThatExceptionOfType(BadResource.class)
                .isThrownBy(() -> declare("alpine", Map.of("uris", "https://x/y")))
                .withMessageContaining("family alpine");
    }

    private static RepositoryResource declare(String family, Map<String, Object> fields) {
        NodeContext node = new NodeContext("n", "r", new OsFacts(family, "1", family, "one", null), Map.of());
        return (RepositoryResource)
                Items.declare("repository", List.of("x"), fields, node).get(0);
    }

    private static String text(FileResource file) {
        return new String(Objects.requireNonNull(file.content()).toArray(), UTF_8);
    }
}
