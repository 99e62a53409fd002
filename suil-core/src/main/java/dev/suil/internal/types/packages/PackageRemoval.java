package dev.suil.internal.types.packages;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Precious;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes a package that suil installed and that nothing needs, with the dependencies that only it needs. */
public record PackageRemoval(PackageManager manager, String name) implements Removable {

    /** Without these, suil is locked out, or more users get in. */
    private static final Pattern GUARDS = Pattern.compile(
            "(sudo(-.*)?|(open)?doas|openssh-(sftp-)?server|nftables|iptables(-persistent|-services|-nft)?|ufw"
                    + "|firewalld|libpam-.*|pam(_.*)?|libpwquality|selinux-policy.*)([:.].*)?");

    /** The absence of a package whose name no other one provided. */
    private static final String UNPROVIDED = "unprovided";

    /** Precedes the package that came for a virtual name. */
    private static final String PROVIDER = "=";

    /** Whether the record of a package that suil installed leaves open that another one already provided its name. */
    public static boolean mayHaveBeenProvided(Removal removal, String absence) {
        return removal.kind().equals("package") && !absence.equals(UNPROVIDED);
    }

    public static PackageRemoval of(String name, NodeContext host) {
        PackageManager manager = PackageResource.manager(host.os().family());
        if (!manager.isName(name)) {
            throw new IllegalArgumentException(name);
        }
        return new PackageRemoval(manager, name);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(manager.fact(name, null));
    }

    @Override
    public Optional<String> note(Facts facts) {
        PackageStatus is = facts.get(manager.fact(name, null));
        if (!is.installed()) {
            return Optional.empty();
        }
        return Optional.of(is.held() ? "held" : is.automatic() ? "automatic" : "installed");
    }

    @Override
    public String absence(Facts facts) {
        return facts.get(manager.fact(name, null)).provider() == null ? UNPROVIDED : "";
    }

    /** A virtual name stands for the package that it has brought. */
    @Override
    public Removable asLeftover(String absence, String left) {
        String provider = left.startsWith(PROVIDER) ? left.substring(PROVIDER.length()) : name;
        return absence.equals(UNPROVIDED) && manager.isName(provider) ? new PackageRemoval(manager, provider) : this;
    }

    @Override
    public Optional<String> identity(Facts facts) {
        return Optional.of(manager.fact(name, null))
                .filter(facts::has)
                .map(facts::get)
                .map(is -> is.installed() ? name : is.provider())
                .map(real -> "package " + real);
    }

    @Override
    public Set<String> decides(Facts facts) {
        return Set.of("package " + name);
    }

    /** The packages that its installation removed, with spaces between them, or the one that provides a virtual name. */
    @Override
    public String left(String earlier, Facts facts) {
        List<String> displaced = AptTrials.displacedBy(name, facts);
        if (displaced.isEmpty() && earlier.isEmpty() && facts.has(manager.fact(name, null))) {
            PackageStatus is = facts.get(manager.fact(name, null));
            return is.installed() || is.provider() == null ? "" : PROVIDER + is.provider();
        }
        return displaced.isEmpty() ? earlier : String.join(" ", displaced);
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return needs().isPresent() && !stays(name) ? Set.of(needs().get()) : Set.of();
    }

    private Optional<Fact<String, PackageNeeds.Others>> needs() {
        return PackageNeeds.of(manager, name);
    }

    @Override
    public boolean isCostly() {
        return !readsToPrune().isEmpty();
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        PackageStatus is = facts.get(manager.fact(name, null));
        if (!past.created()) {
            return is.held() && !"held".equals(past.found()) ? Verdict.remove(released(facts)) : Verdict.DONE;
        } else if (GUARDS.matcher(name).matches()) {
            return Verdict.keep(Messages.text("FileRemoval.limits"));
        } else if (Precious.isMountPackage(name)) {
            return Verdict.keep(Messages.text("Precious.mount"));
        } else if (needs().isEmpty()) {
            return Verdict.unproven(Messages.text("PackageRemoval.cannotTell"));
        }
        PackageNeeds.Others others = facts.get(needs().get());
        List<String> needing = stayingUsers(others, past, facts);
        if (!needing.isEmpty()) {
            return Verdict.keep(Messages.text("PackageRemoval.needed", String.join(", ", needing)));
        } else if (!others.files().isEmpty()) {
            return Verdict.keep(Messages.text("PackageRemoval.holds", String.join(", ", others.files())));
        }
        Set<String> removed = new LinkedHashSet<>(List.of(name));
        removed.addAll(others.needing());
        removed.addAll(unwanted(others.brought(), past));
        Work plan = removal(List.copyOf(removed), is, facts);
        List<String> shared = shared(others, past, facts);
        if (!shared.isEmpty()) {
            plan = plan.withRisk(Message.of("PackageRemoval.shared", String.join(", ", shared)));
        }
        List<String> lost = others.lost().stream().filter(removed::contains).toList();
        if (!lost.isEmpty()) {
            plan = plan.withRisk(Message.of("PackageRemoval.lost", String.join(", ", lost)));
        }
        List<String> displaced = Stream.of(past.left().split(" ", -1))
                .filter(other -> !other.isEmpty()
                        && !other.startsWith(PROVIDER)
                        && !past.declared().contains("package " + other))
                .toList();
        if (!displaced.isEmpty()) {
            plan = plan.withRisk(Message.of("PackageRemoval.displaced", String.join(", ", displaced)));
        }
        return Verdict.remove(plan);
    }

    /** The packages that depend on one, and that this run leaves. */
    private List<String> stayingUsers(PackageNeeds.Others others, Past past, Facts facts) {
        Set<String> going = going(others.needing(), past, facts);
        return others.needing().stream()
                .filter(other -> !going.contains(other) || stays(other))
                .toList();
    }

    /** The dependencies that go with the last of several pruned packages. Only one of these packages names each. */
    private List<String> shared(PackageNeeds.Others others, Past past, Facts facts) {
        Predicate<String> goes = user -> past.going().contains("package " + user)
                && PackageNeeds.of(manager, user)
                        .filter(fact -> facts.has(fact)
                                && stayingUsers(facts.get(fact), past, facts).isEmpty())
                        .isPresent();
        return unwanted(
                others.shared().entrySet().stream()
                        .filter(one -> one.getValue().get(0).equals(name)
                                && one.getValue().stream().allMatch(goes))
                        .map(Map.Entry::getKey)
                        .toList(),
                past);
    }

    /** Those of {@code packages} that this run prunes, and the dependencies that go with them. */
    private Set<String> going(List<String> packages, Past past, Facts facts) {
        Set<String> going = new HashSet<>();
        for (String other : packages) {
            if (past.going().contains("package " + other)) {
                going.add(other);
                PackageNeeds.of(manager, other)
                        .filter(facts::has)
                        .ifPresent(fact -> going.addAll(unwanted(facts.get(fact).brought(), past)));
            }
        }
        return going;
    }

    /** All of {@code brought}, or none if one of them must stay: it may need the others. */
    private static List<String> unwanted(List<String> brought, Past past) {
        boolean wanted =
                brought.stream().anyMatch(other -> past.declared().contains("package " + other) || stays(other));
        return wanted ? List.of() : brought;
    }

    private static boolean stays(String name) {
        return GUARDS.matcher(name).matches() || Precious.isMountPackage(name);
    }

    Work released(Facts facts) {
        return new Work(
                List.of(StepChange.of(name, "held", Message.of("PackageResource.notHeld"))),
                List.of(Operation.of(
                        Messages.text("PackageTransaction.release", name), manager.mark("unhold", List.of(name)))),
                PackageManager.known(Map.of(name, is -> new PackageStatus(true, is.version(), null, null)), facts));
    }

    private Work removal(List<String> removed, PackageStatus is, Facts facts) {
        List<StepChange> changes = new ArrayList<>(List.of(StepChange.of(name, is.version(), "absent")));
        if (removed.size() > 1) {
            changes.add(StepChange.of(
                    Message.of("PackageRemoval.with"),
                    String.join(", ", removed.subList(1, removed.size())),
                    "absent"));
        }
        Map<String, UnaryOperator<PackageStatus>> then = new HashMap<>();
        removed.forEach(other -> then.put(other, was -> new PackageStatus(false, null, null, was.candidate())));
        List<String> held = removed.stream()
                .filter(one -> facts.has(manager.fact(one, null))
                        && facts.get(manager.fact(one, null)).held())
                .toList();
        String script = (held.isEmpty() ? "" : manager.mark("unhold", held)) + script(removed);
        return new Work(
                changes,
                List.of(Operation.of(Messages.text("Operation.remove", name), script)),
                PackageManager.known(then, facts),
                true,
                List.of(Message.of("PackageRemoval.risk", String.join(", ", removed))));
    }

    private String script(List<String> removed) {
        String remove = manager.remove(removed, PackageOptions.NONE);
        String names = Sh.words(removed);
        if (manager != Apt.INSTANCE) {
            // dnf would take along whatever has come to need them.
            return "rpm -e --test --allmatches -- " + names + " </dev/null || exit\n" + remove;
        }
        return Bundled.script(PackageRemoval.class, "apt-stop-units.sh")
                + Bundled.script(PackageRemoval.class, "apt-keep-folders.sh")
                + "suil_remove() (\n" + remove + ")\n"
                + "units=$(suil_units " + names + ")\n"
                + "suil_keeping_folders suil_remove " + names + "\n"
                + "suil_stop $units\n";
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.packageNamed(name));
    }

    @Override
    public Set<String> takesAlong(Facts facts) {
        return needs().filter(facts::has).map(facts::get).stream()
                .flatMap(others -> Stream.concat(others.needing().stream(), others.brought().stream()))
                .map(other -> "package " + other)
                .collect(Collectors.toSet());
    }

    @Override
    public boolean serves() {
        return true;
    }
}
