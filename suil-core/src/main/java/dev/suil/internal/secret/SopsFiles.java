package dev.suil.internal.secret;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Recognizes a file that SOPS has encrypted. As a layer, it would send its ciphertexts to the hosts. */
public final class SopsFiles {

    private SopsFiles() {}

    /** The location of the key under which SOPS keeps its checksum; empty for any other file. */
    public static Optional<Origin> metadata(@Nullable Written root) {
        Entries<? extends Written> entries = Contents.entries(root);
        return entries != null
                        && entries.get("sops") instanceof Mapping sops
                        && sops.entries().get("mac") instanceof Scalar mac
                        && isEncrypted(mac.text())
                ? Optional.of(entries.keyOrigin(entries.indexOf("sops")))
                : Optional.empty();
    }

    static boolean isEncrypted(String value) {
        return value.startsWith("ENC[AES256_GCM,");
    }

    public static Problem notLayer(Origin place) {
        return Problem.of(ProblemCode.SECRET_MALFORMED, place, Messages.text("SopsFiles.notLayer"))
                .withHint(Messages.text("SopsFiles.notLayerHint"));
    }
}
