package dev.suil.internal.types.packages;

import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.packages.AptTrials.Outcome;
import dev.suil.resource.Backup;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Simulates a plan's installations in the transactions in which they will run, and gives each item its share. */
public final class AptForecast {

    private final List<Transaction> transactions = new ArrayList<>();
    private final boolean updateFails;

    /** How many transactions run before the repositories change. A change before the first does not count. */
    private int withSameSources = Integer.MAX_VALUE;

    /** @param exact false if an earlier change affects packages in a way that the simulation lacks */
    private record Transaction(ResourceId first, List<AptTrials.Key> items, List<String> earlier, boolean exact) {
        Fact<AptTrials.Key, Outcome> trial() {
            List<String> words =
                    items.stream().flatMap(item -> item.words().stream()).toList();
            return new Fact<>(
                    AptTrials.INSTANCE,
                    new AptTrials.Key(words, items.get(0).latest(), items.get(0).options(), earlier));
        }
    }

    public AptForecast(NodeWork plan, Facts facts) {
        updateFails = !(plan.problems().isEmpty() && plan.warnings().isEmpty()) && AptUpdateErrors.occurred(facts);
        Map<String, String> earlier = new LinkedHashMap<>();
        boolean exact = plan.problems().isEmpty();
        for (PlannedResource planned : plan.resources()) {
            Resource resource = BuiltInResource.innermost(planned.declared().resource());
            Set<Message> changed =
                    planned.changes().stream().map(StepChange::what).collect(Collectors.toSet());
            exact &= !changed.contains(PackageResource.INTERRUPTED.what());
            List<AptTrials.Key> items = items(planned);
            for (AptTrials.Key item : items) {
                add(new Transaction(
                        Objects.requireNonNullElse(planned.with(), planned.id()),
                        new ArrayList<>(List.of(item)),
                        List.copyOf(earlier.values()),
                        exact));
                item.words().stream()
                        .filter(word -> changed.contains(Message.from(name(word))))
                        .forEach(word -> earlier.put(name(word), word));
            }
            if (resource instanceof PackageResource packages) {
                exact &= packages.options().hold().orElse(true)
                        && packages.options().defaultRelease().isEmpty();
                if (packages.wanted() instanceof PackageState.Absent) {
                    packages.names().stream()
                            .filter(name -> changed.contains(Message.from(name)))
                            .forEach(name -> earlier.put(name, name + "-"));
                }
            } else {
                exact &= !(resource instanceof UpgradeResource)
                        && resource.footprint().claims().stream().noneMatch(claim -> claim.backup() == Backup.PACKAGES);
                if (!transactions.isEmpty() && choosesVersions(resource)) {
                    withSameSources = Math.min(withSameSources, transactions.size());
                }
            }
        }
    }

    /** Whether a change of it can give packages other candidates. */
    public static boolean choosesVersions(Resource resource) {
        return resource.footprint().claims().stream()
                .anyMatch(claim -> claim.name().startsWith("/etc/apt/sources")
                        || claim.name().startsWith("/etc/apt/preferences"));
    }

    /** Whether it wants the candidates of its packages, whatever they are. */
    public static boolean wantsCandidates(Resource resource) {
        return BuiltInResource.innermost(resource) instanceof PackageResource packages
                && packages.wanted() instanceof PackageState.Latest;
    }

    private void add(Transaction next) {
        AptTrials.Key item = next.items().get(0);
        transactions.stream()
                .filter(same -> same.first().equals(next.first())
                        && same.items().get(0).latest() == item.latest()
                        && same.items().get(0).options().equals(item.options()))
                .findFirst()
                .ifPresentOrElse(same -> same.items().add(item), () -> transactions.add(next));
    }

    private static List<AptTrials.Key> items(PlannedResource planned) {
        return planned.declared().resource().needs().stream()
                .flatMap(need -> need.reads().stream())
                .filter(AptTrials::isTrial)
                .map(fact -> (AptTrials.Key) fact.key())
                .toList();
    }

    private static String name(String word) {
        return word.replaceFirst("=.*", "");
    }

    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>();
        transactions.forEach(transaction -> reads.add(transaction.trial()));
        if (updateFails) {
            reads.add(AptUpdateErrors.FACT);
        }
        return reads;
    }

    /** For the shell of an apply with several transactions: keeps apt's cache, and downloads the later packages early. */
    public Optional<String> preparation(Facts facts) {
        List<String> arguments = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        transactions.stream()
                .limit(withSameSources)
                .map(Transaction::trial)
                .filter(trial -> facts.has(trial) && !trial.key().options().contains("-t "))
                .filter(trial -> !facts.get(trial).installed().isEmpty())
                .forEach(trial -> arguments.addAll(List.of(
                        trial.key().toString(),
                        facts.get(trial).installed().stream().filter(seen::add).collect(Collectors.joining(" ")))));
        return transactions.size() < 2 ? Optional.empty() : Optional.of(AptScripts.prepareApply(arguments));
    }

    /** Whether apt has reported a problem or a removal. */
    public boolean changesPlan(Facts facts) {
        return updateFails
                || transactions.stream()
                        .map(transaction -> facts.get(transaction.trial()))
                        .anyMatch(is -> !(is.missing().isEmpty()
                                && is.removed().isEmpty()
                                && is.unsolvable().isEmpty()));
    }

    /** Returns {@code facts}, which has the {@link #reads}, with an outcome for each item. */
    public Facts shared(Facts facts) {
        Map<Fact<?, ?>, Outcome> shares = new HashMap<>();
        for (Transaction transaction : transactions) {
            for (AptTrials.Key item : transaction.items()) {
                shares.put(
                        new Fact<>(AptTrials.INSTANCE, item), share(item, transaction, facts.get(transaction.trial())));
            }
        }
        return facts.with(shares);
    }

    /** What no single item causes goes to the first one. */
    private static Outcome share(AptTrials.Key item, Transaction transaction, Outcome whole) {
        List<String> names = item.words().stream().map(AptForecast::name).toList();
        AptTrials.Key first = transaction.items().get(0);
        List<String> removed = whole.removed().stream()
                .filter(other -> names.stream().anyMatch(name -> whole.causes().contains(name + " " + other))
                        || item.equals(first) && whole.causes().stream().noneMatch(pair -> pair.endsWith(" " + other)))
                .toList();
        AptTrials.Key blamed = transaction.items().stream()
                .filter(one ->
                        one.words().stream().anyMatch(word -> whole.unsolvable().contains(" " + name(word) + " : ")))
                .findFirst()
                .orElse(first);
        return new Outcome(
                whole.missing().stream().filter(names::contains).toList(),
                removed,
                whole.causes(),
                whole.installed(),
                transaction.exact() && item.equals(blamed) ? whole.unsolvable() : "");
    }

    /** The packages that come with a change, by the {@link #shared} facts; none if that is not known. */
    public static List<String> installedWith(PlannedResource planned, Facts facts) {
        return items(planned).stream()
                .map(item -> new Fact<>(AptTrials.INSTANCE, item))
                .filter(facts::has)
                .flatMap(trial -> facts.get(trial).installed().stream())
                .toList();
    }
}
