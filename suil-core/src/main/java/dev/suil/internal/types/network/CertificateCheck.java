package dev.suil.internal.types.network;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.base.FileKey;
import dev.suil.internal.types.base.Needs;
import dev.suil.internal.types.network.Certificates.Certificate;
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
import java.util.Set;

/**
 * An externally created certificate that must be valid for {@code days} more days. suil cannot renew it, so the
 * operation only reports what is wrong. For example, an earlier file or command may have installed an unexpected
 * certificate.
 */
public record CertificateCheck(String path, long days) implements BuiltInResource {

    @Override
    public ResourceId id() {
        return new ResourceId("certificate", path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(fact());
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.uses(path));
    }

    @Override
    public List<Need> needs() {
        return List.of(new Need(
                reads(),
                facts -> facts.get(fact()).days() >= days,
                Messages.text("CertificateCheck.requiredValidity", days),
                changed ->
                        changed.key() instanceof FileKey file && file.path().equals(path) || Needs.bringsFiles(changed),
                facts -> found(facts.get(fact()))));
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Certificate is = facts.get(fact());
        boolean valid = is.days() >= days;
        if (valid && !force) {
            return Work.nothing();
        }
        String expires = is.expires().isEmpty() ? null : is.expires();
        String script = valid
                ? ":\n"
                : "echo " + Sh.quote(Messages.text("CertificateCheck.requiredValidity", days) + found(is))
                        + " >&2\nexit 1\n";
        return new Work(
                valid
                        ? List.of()
                        : List.of(StepChange.of(
                                "expires", expires, Message.of("CertificateCheck.validLongEnough", days))),
                List.of(Operation.of(Messages.text("CertificateCheck.check", path), script)),
                Map.of(fact(), new Certificate("later", days, is.names(), is.hasKey())));
    }

    private static String found(Certificate is) {
        return is.expires().isEmpty()
                ? Messages.text("CertificateCheck.butMissing")
                : is.days() < 0
                        ? Messages.text("CertificateCheck.butExpired", is.expires())
                        : Messages.text("CertificateCheck.butExpires", is.expires());
    }

    private Fact<Certificates.Key, Certificate> fact() {
        return Certificates.of(path, "");
    }
}
