package dev.suil.internal.types.account;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.removal.Grant;
import dev.suil.internal.types.removal.ItemText;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.SuilLogin;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Takes back a password that suil set. Afterwards no password is valid: the old one does not return. */
public record UserPasswordRemoval(String name) implements Grant {

    /** The digests of the fields of {@code /etc/shadow} that hold no password. */
    private static final List<String> NONE = Stream.of("*", "!", "!*", "!!", "")
            .map(field -> Bytes.of(field).sha256())
            .toList();

    static Claim claim(String name) {
        return Claim.thing("password of", Claim.user(name).toString(), Removal.of("password", name));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(UsersSource.of(name, true));
    }

    /** Four digits of a digest show a change, but identify no password. */
    @Override
    public Optional<String> note(Facts facts) {
        return Optional.ofNullable(facts.get(UsersSource.of(name, true)).passwordDigest())
                .filter(digest -> !NONE.contains(digest))
                .map(digest -> digest.substring(0, 4));
    }

    @Override
    public String left(String earlier, Facts facts) {
        return note(facts).orElse("");
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return Set.of(SuilLogin.FACT);
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        if (SuilLogin.is(name, facts)) {
            return SuilLogin.refusal();
        } else if (!past.left().isEmpty() && !past.left().equals(left("", facts)) && !UserRemoval.isGoing(name, past)) {
            return Verdict.unproven(Messages.text("FileRemoval.changed"));
        }
        // With ! instead, an sshd without PAM would refuse the keys too.
        Operation remove = Operation.of(
                Messages.text("UserPasswordRemoval.remove", name), "usermod -p '*' -- " + Sh.quote(name) + "\n");
        return Verdict.remove(new Work(
                List.of(StepChange.of("password", Check.presence(true), Check.presence(false))),
                List.of(remove),
                Map.of(
                        UsersSource.of(name, true),
                        facts.get(UsersSource.of(name, true)).withPassword(NONE.get(0)))));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.user(name));
    }

    @Override
    public List<Claim> inside() {
        return List.of(Claim.user(name));
    }

    @Override
    public List<String> endedBy(Facts facts) {
        return List.of(ItemText.of("user", name).text("password", "*").toString());
    }
}
