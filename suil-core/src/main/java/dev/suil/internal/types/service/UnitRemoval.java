package dev.suil.internal.types.service;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.facts.HostFacts;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Precious;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Removal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Takes back the state of a service. One that did not exist is stopped and disabled. In any other, each property that
 * suil set returns to what it was.
 *
 * @param declared the letters of {@link #state}; {@code -} for a property that suil left alone
 */
public record UnitRemoval(String unit, String declared, boolean openRc) implements Removable {

    /** Stopping these locks suil out, or opens ports. */
    private static final Pattern GUARDS =
            Pattern.compile("(sshd?|nftables|ufw|firewalld|ip6?tables|netfilter-persistent)(\\.service|\\.socket)?");

    static Removal stated(String unit, @Nullable Boolean running, @Nullable Boolean enabled, @Nullable Boolean masked) {
        return Removal.of("unit", unit, letter(running) + letter(enabled) + letter(masked));
    }

    /** The removal of a unit with two declarations: it takes back each property that either sets. */
    public static Removal both(Removal first, Removal second) {
        if (first.arguments().size() < 2 || second.arguments().size() < 2) {
            return first.arguments().size() < second.arguments().size() ? second : first;
        }
        char[] letters = first.arguments().get(1).toCharArray();
        for (int i = 0; i < letters.length; i++) {
            letters[i] = letters[i] == '-' ? second.arguments().get(1).charAt(i) : letters[i];
        }
        return Removal.of("unit", first.arguments().get(0), new String(letters));
    }

    /** A name alone stands for a unit that suil started and enabled. */
    public static UnitRemoval of(List<String> arguments, NodeContext host) {
        boolean openRc = HostFacts.init(host).equals("openrc");
        String unit = openRc ? arguments.get(0) : SystemdUnitName.full(arguments.get(0));
        return new UnitRemoval(unit, arguments.size() > 1 ? arguments.get(1) : "yy-", openRc);
    }

    private static String letter(@Nullable Boolean value) {
        return value == null ? "-" : value ? "y" : "n";
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(openRc ? OpenRcServices.of(unit) : SystemdUnits.of(unit));
    }

    @Override
    public Optional<String> note(Facts facts) {
        if (openRc) {
            OpenRcService is = facts.get(OpenRcServices.of(unit));
            return is.state().isEmpty() ? Optional.empty() : Optional.of(state(is.running(), is.enabled(), false));
        }
        SystemdUnit is = facts.get(SystemdUnits.of(unit));
        return is.load().equals("not-found") && !is.running()
                ? Optional.empty()
                : Optional.of(state(is.running(), is.mayBeEnabled(), is.masked()));
    }

    private static String state(boolean running, boolean enabled, boolean masked) {
        return letter(running) + letter(enabled) + letter(masked);
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        String found = Objects.requireNonNullElse(past.found(), "nnn");
        if (GUARDS.matcher(unit).matches() || found.length() != 3 || declared.length() != 3) {
            return Verdict.keep(Messages.text("FileRemoval.limits"));
        } else if (Precious.isMountUnit(unit) && declared.contains("y") && declared.charAt(2) != 'y') {
            return Verdict.keep(Messages.text("Precious.mount"));
        }
        @Nullable Boolean running = restored(found, 0);
        @Nullable Boolean enabled = restored(found, 1);
        BuiltInResource service = openRc
                ? new OpenRcServiceResource(unit, running, enabled)
                : new SystemdServiceResource(unit, running, enabled, restored(found, 2));
        Work plan = service.work(facts, false);
        boolean stops = Boolean.FALSE.equals(running) && note(facts).orElse("").startsWith("y");
        return Verdict.remove(stops ? plan.withRisk(Message.of("UnitRemoval.risk", unit)) : plan);
    }

    private @Nullable Boolean restored(String found, int property) {
        char set = declared.charAt(property);
        return set == '-' || set == found.charAt(property) ? null : found.charAt(property) == 'y';
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.unit(unit));
    }

    @Override
    public Set<Fact<?, ?>> readsToIdentify() {
        return openRc ? Set.of() : Set.of(Dependencies.of("unit " + unit));
    }

    @Override
    public Optional<String> identity(Facts facts) {
        return Optional.of(Dependencies.of("unit " + unit))
                .filter(facts::has)
                .map(fact -> facts.get(fact).name())
                .filter(name -> !name.isEmpty())
                .map(name -> "unit " + name);
    }

    @Override
    public boolean serves() {
        return true;
    }
}
