package dev.suil.internal.types.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.resource.Bytes;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** openssl makes the files. */
@Tag(Tier.VERIFY)
@Needs(programs = "openssl")
final class PemFilesTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"rsa:2048", "ec -pkeyopt ec_paramgen_curve:P-256", "ed25519"})
    void onlyAKeyThatIsKnownToBeAnotherIsAStranger(String kind) throws Exception {
        Process openssl = new ProcessBuilder("sh", "-ec", """
                for n in own other; do
                  openssl req -x509 -newkey $0 -nodes -subj /CN=a -keyout $n -out $n.crt
                  openssl pkey -in $n -traditional -out $n.old || cp $n $n.old
                done
                openssl pkey -in other -aes128 -passout pass:secret -out locked
                openssl genpkey -algorithm ec -pkeyopt ec_paramgen_curve:P-384 -out larger
                cat own own.crt other.crt >bundle
                { printf '\\357\\273\\277'; sed 's/$/\\r/' own.crt; } >marked
                """, kind)
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(openssl.waitFor()).isZero();
        byte[] certificate = PemFiles.certificate(read("bundle"));
        assertThat(PemFiles.certificate(read("marked"))).isNotEmpty().isEqualTo(certificate);

        assertThat(List.of("own", "own.old", "bundle", "locked", "own.crt", "other", "other.old", "larger"))
                .filteredOn(key -> PemFiles.keyDoesNotMatch(certificate, read(key)))
                .containsExactly("other", "other.old", "larger");
    }

    private Bytes read(String name) {
        try {
            return Bytes.of(Files.readAllBytes(folder.resolve(name)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
