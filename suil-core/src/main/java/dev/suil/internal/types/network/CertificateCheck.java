package dev.suil.internal.types.network;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.FileCheck;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.network.Certificates.Certificate;
import dev.suil.internal.types.network.Certificates.OtherKey;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An externally created certificate that must be valid for {@code days} more days. suil cannot renew it, so the
 * operation only reports what is wrong. For example, an earlier file or command may have installed an unexpected
 * certificate.
 *
 * @param key the path of the private key that must belong to it; null for any
 */
public record CertificateCheck(
        String path, long days, @Nullable String key) implements BuiltInResource, FileCheck {

    @Override
    public ResourceId id() {
        return new ResourceId("certificate", path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(fact());
    }

    @Override
    public List<String> files() {
        return key == null ? List.of(path) : List.of(path, key);
    }

    @Override
    public Footprint footprint() {
        return new Footprint(files().stream().map(Claim::uses).toList());
    }

    @Override
    public List<Need> needs() {
        Need sound = new Need(
                reads(),
                facts -> fault(facts.get(fact())).isEmpty(),
                "",
                changed -> changed.key() instanceof FileKey file && files().contains(file.path())
                        || Needs.bringsFiles(changed),
                facts -> fault(facts.get(fact())).orElse(""));
        return key == null ? List.of(sound) : List.of(sound, Needs.program("openssl"));
    }

    @Override
    public Optional<String> objection(Function<String, Optional<Bytes>> declared, Facts facts) {
        long now = facts.get(fact()).now();
        return declared.apply(path)
                .filter(any -> now > 0)
                .map(PemFiles::certificate)
                .flatMap(bytes -> {
                    boolean stranger = Optional.ofNullable(key)
                            .flatMap(declared)
                            .filter(file -> PemFiles.keyDoesNotMatch(bytes, file))
                            .isPresent();
                    return fault(Certificates.certificate(bytes, now, !stranger, OtherKey.NONE));
                });
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Certificate is = facts.get(fact());
        Optional<String> fault = fault(is);
        if (fault.isEmpty() && !force) {
            return Work.nothing();
        }
        StepChange change = is.days() < days
                ? StepChange.of(
                        "expires",
                        is.expires().isEmpty() ? null : is.expires(),
                        Message.of("CertificateCheck.validLongEnough", days))
                : StepChange.of("key", "another", Message.of("SelfSignedCertificate.matchingKey"));
        String script =
                fault.map(text -> "echo " + Sh.quote(text) + " >&2\nexit 1\n").orElse(":\n");
        return new Work(
                fault.isEmpty() ? List.of() : List.of(change),
                List.of(Operation.of(Messages.text("CertificateCheck.check", path), script)),
                Map.of(fact(), new Certificate("later", days, is.names(), key != null || is.hasKey())));
    }

    /** A key with a passphrase cannot be compared. */
    private Optional<String> fault(Certificate is) {
        if (is.days() < days) {
            return Optional.of(Messages.text("CertificateCheck.requiredValidity", days) + found(is));
        }
        return key == null || is.hasKey() || is.making().otherKey() == OtherKey.UNREADABLE
                ? Optional.empty()
                : Optional.of(Messages.text("CertificateCheck.otherKey", key));
    }

    private static String found(Certificate is) {
        return is.expires().isEmpty()
                ? Messages.text("CertificateCheck.butMissing")
                : is.days() < 0
                        ? Messages.text("CertificateCheck.butExpired", is.expires())
                        : Messages.text("CertificateCheck.butExpires", is.expires());
    }

    private Fact<Certificates.Key, Certificate> fact() {
        return Certificates.of(path, Objects.toString(key, ""));
    }
}
