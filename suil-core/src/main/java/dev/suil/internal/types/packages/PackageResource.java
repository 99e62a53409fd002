package dev.suil.internal.types.packages;

import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.EditedFields;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.database.DatabaseEntries;
import dev.suil.internal.types.packages.PackageTransaction.Kind;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.service.SystemdUnits;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType.BadResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Packages that are installed or removed in one transaction.
 *
 * @param manager the package manager
 * @param names one or more names that the manager accepts
 * @param wanted their desired state
 * @param options how they reach that state
 */
public record PackageResource(PackageManager manager, List<String> names, PackageState wanted, PackageOptions options)
        implements ExplainsSteps, Forecastable, UnreadableFields.Source, Warns {

    /** The change reported when the package manager must first finish interrupted work. */
    static final StepChange INTERRUPTED = StepChange.of("dpkg", "interrupted", "configured");

    private static final String ABSENT = "absent";
    private static final String INSTALLED = "installed";

    /** To add a manager, implement {@link PackageManager} and add it here. */
    private static final Map<String, PackageManager> BY_FAMILY = Map.of(
            "debian", Apt.INSTANCE,
            "redhat", ListedPackages.DNF,
            "suse", ListedPackages.ZYPPER,
            "alpine", ListedPackages.APK,
            "arch", ListedPackages.PACMAN);

    public PackageResource {
        names = names.stream().distinct().toList();
        for (String name : names) {
            if (!manager.isName(name)) {
                throw new BadResource(Messages.text("PackageResource.invalidName", name, advice(name)));
            }
        }
    }

    private static String advice(String wrongName) {
        if (wrongName.indexOf('=') > 0) {
            return Messages.text("PackageResource.versionHint");
        }
        String list = wrongName.strip().replaceAll("[,\\s]+", ", ");
        return list.contains(",") ? Messages.text("PackageResource.useList", list) : "";
    }

    /** Packages without options, for the package manager of an OS family. */
    public static PackageResource of(String family, List<String> names, PackageState wanted) {
        return of(family, names, wanted, PackageOptions.NONE);
    }

    /**
     * Packages for the package manager of an OS family.
     *
     * @throws BadResource if the family is not supported, a name is not valid, or the manager cannot choose a version
     */
    static PackageResource of(String family, List<String> names, PackageState wanted, PackageOptions options) {
        PackageManager manager = manager(family);
        PackageResource resource = new PackageResource(manager, names, wanted, options);
        if (wanted instanceof PackageState.Version exact) {
            manager.word(resource.names.get(0), exact.version());
        }
        boolean updates = manager != ListedPackages.DNF && options.index().age().isPresent();
        if (manager != Apt.INSTANCE && (updates || !options.equals(PackageOptions.only(options.index())))) {
            throw new BadResource(Messages.text("PackageResource.unsupportedFields", family));
        }
        return resource;
    }

    /** @throws BadResource if the OS family is not supported */
    static PackageManager manager(String family) {
        PackageManager manager = BY_FAMILY.get(family);
        if (manager == null) {
            throw new BadResource(Messages.text(
                    "PackageResource.unsupportedFamily", family, String.join(", ", new TreeMap<>(BY_FAMILY).keySet())));
        }
        return manager;
    }

    @Override
    public ResourceId id() {
        return new ResourceId("package", String.join(", ", names));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>();
        names.forEach(name -> reads.add(fact(name)));
        reads.addAll(manager.alsoReads(names, wanted, options));
        return reads;
    }

    @Override
    public Footprint footprint() {
        List<Claim> claims = new ArrayList<>();
        for (String name : names) {
            Claim claim = Claim.packageNamed(name);
            claims.add(isAbsent() ? claim.removed(Removal.CLEARED) : claim);
            options.hold().filter(any -> !isAbsent()).ifPresent(holds -> claims.add(HoldRemoval.claim(name, holds)));
        }
        if (options.purge()) {
            String files = Messages.text("PackageResource.configurationFiles", String.join(", ", names));
            claims.add(Claim.of(id()).saved(Backup.impossible(files)).removed(Removal.NONE));
        }
        return new Footprint(claims).and(Fetched.origin(options.url().orElse(null)));
    }

    @Override
    public List<Need> needs() {
        List<Need> needs = new ArrayList<>();
        names.forEach(name -> needs.addAll(manager.needs(name, wanted, options)));
        AptTrials.of(this).map(AptTrials::need).ifPresent(needs::add);
        return needs;
    }

    @Override
    public Optional<String> contradiction(Resource earlier) {
        return earlier instanceof PackageResource other
                ? PackageDeclarations.contradiction(other, this)
                : Optional.empty();
    }

    @Override
    public Optional<Resource> beside(Resource other) {
        return other instanceof PackageResource ? Optional.of(this) : Optional.empty();
    }

    @Override
    public Work work(Facts facts, boolean force) {
        List<StepChange> changes = new ArrayList<>();
        Map<Kind, List<String>> work = new TreeMap<>();
        Map<String, UnaryOperator<PackageStatus>> then = new HashMap<>();
        for (String name : names) {
            PackageStatus is = facts.get(fact(name));
            boolean differs = !isAsWanted(is) || EditedFields.hasSource(id(), facts);
            if (differs && is.installed() && is.held() && options.hold().isEmpty()) {
                throw new PlanException(Messages.text(
                        "PackageResource.held",
                        name,
                        is.version(),
                        isAbsent()
                                ? Messages.text("PackageResource.aptUnholdHint")
                                : Messages.text("PackageResource.unholdHint")));
            }
            if (differs) {
                Aspect aspect = isAbsent() ? Aspect.REMOVAL : is.installed() ? Aspect.OTHER : Aspect.CREATION;
                changes.add(StepChange.of(aspect, name, shown(is), shownWanted(name, is, facts)));
            }
            if (differs && isAbsent()) {
                removedToo(manager.dependents(name, facts), Message.of("PackageResource.needs", name), changes, then);
            }
            // A virtual package cannot be reinstalled under its own name.
            if (differs || force && !is.held() && (is.installed() || is.provider() == null)) {
                add(kind(), name, work);
                then.put(name, this::predict);
            } else if (is.automatic()) {
                changes.add(StepChange.of(
                        name, Message.of("PackageResource.automatic"), Message.of("PackageResource.manual")));
                add(Kind.KEEP, name, work);
                then.put(name, this::marked);
            }
            boolean hold = options.hold().orElse(is.held());
            if (hold != is.held() && (differs || is.installed())) {
                changes.add(StepChange.of(
                        name,
                        hold ? Message.of("PackageResource.notHeld") : "held",
                        hold ? "held" : Message.of("PackageResource.notHeld")));
                add(hold ? Kind.HOLD : Kind.RELEASE, name, work);
                then.putIfAbsent(name, this::marked);
            }
        }
        if (work.isEmpty()) {
            return Work.nothing();
        }
        boolean unforeseen = work.containsKey(kind());
        if (unforeseen && options.autoremove() && !changes.isEmpty()) {
            removedToo(manager.removedWith(names, facts), Message.of("PackageResource.unneeded"), changes, then);
        }
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(PackageManager.known(then, facts));
        predicted.putAll(PackageUpgrades.without(then.keySet(), facts));
        List<Operation> operations = new ArrayList<>();
        if (unforeseen) {
            manager.repair(facts, predicted).ifPresent(repair -> {
                changes.add(0, INTERRUPTED);
                operations.add(repair);
            });
        }
        // The installation holds its packages itself, so that it can share its transaction with the next item.
        List<String> held = unforeseen && !isAbsent() ? work.remove(Kind.HOLD) : null;
        work.forEach((kind, concerned) ->
                operations.add(operation(kind, concerned, kind == kind() && held != null ? held : List.of())));
        if (unforeseen && !isAbsent()) {
            predicted.putAll(unsettled(facts));
            predicted.putAll(DatabaseEntries.unsettled(facts));
        }
        return new Work(changes, operations, predicted, unforeseen, risks(then.keySet(), facts));
    }

    @Override
    public Optional<UnreadableFields> unreadableFields() {
        Optional<String> source = options.file().map(Fetched::identity);
        boolean anyVersion = wanted instanceof PackageState.Present;
        return Optional.of(UnreadableFields.atAnyStep(Message.of("PackageResource.once"), List.of(wanted, source))
                        .from(options.file().orElse(null))
                        .with("debconf", options.debconf().orElse(null))
                        .with(
                                "install_recommends",
                                options.installRecommends().map(String::valueOf).orElse(null))
                        .with(
                                "default_release",
                                options.defaultRelease()
                                        .filter(any -> anyVersion)
                                        .orElse(null)))
                .filter(any -> !isAbsent());
    }

    /** @param changed the packages that change, including those that are removed with the declared ones */
    private List<Message> risks(Set<String> changed, Facts facts) {
        List<Message> risks = new ArrayList<>();
        Set<String> others = new TreeSet<>(changed);
        names.forEach(others::remove);
        Set<String> purged = new TreeSet<>(others);
        Set<String> displaced = new TreeSet<>(AptTrials.removed(this, facts));
        for (String name : names) {
            PackageStatus is = facts.get(fact(name));
            if (!isAbsent() && !is.replaces().isEmpty()) {
                List.of(is.replaces().split(", ", -1)).forEach(displaced::remove);
                risks.add(Message.of("PackageResource.replaces", name, is.replaces()));
            } else if (!isAsWanted(is)) {
                purged.add(name);
            }
        }
        if (!displaced.isEmpty()) {
            risks.add(Message.of("PackageResource.displaces", String.join(", ", displaced)));
        }
        if (!others.isEmpty()) {
            risks.add(Message.of("PackageResource.removedToo", String.join(", ", others)));
        }
        risks.addAll(purging(purged));
        return risks;
    }

    @Override
    public List<Message> risks() {
        return purging(names);
    }

    @Override
    public List<String> warnings(Facts facts) {
        return names.stream()
                        .map(this::fact)
                        .anyMatch(fact -> facts.has(fact) && facts.get(fact).stale())
                ? List.of(Messages.text("Apt.staleIndex"))
                : List.of();
    }

    @Override
    public boolean followsItsSource(List<StepChange> changes) {
        return wanted instanceof PackageState.Latest
                && options.newest().optional()
                && changes.stream().anyMatch(change -> change.aspect() != Aspect.CREATION);
    }

    private List<Message> purging(Collection<String> purged) {
        return isAbsent() && options.purge() && !purged.isEmpty()
                ? List.of(Message.of("PackageResource.purged", String.join(", ", purged)))
                : List.of();
    }

    /** Predicts the possible side effects of packages: new files, and services that may already be running. */
    static Map<Fact<?, ?>, Object> unsettled(Facts facts) {
        Map<Fact<?, ?>, Object> unsettled = new HashMap<>(FilesSource.unsettled(facts));
        unsettled.putAll(Trees.unsettled(facts));
        unsettled.putAll(SystemdUnits.unsettled(facts));
        return unsettled;
    }

    private static void add(Kind kind, String name, Map<Kind, List<String>> work) {
        work.computeIfAbsent(kind, first -> new ArrayList<>()).add(name);
    }

    /** Adds packages that are removed although they are not in {@code names}. */
    private void removedToo(
            Set<String> others, Message why, List<StepChange> changes, Map<String, UnaryOperator<PackageStatus>> then) {
        for (String other : new TreeSet<>(others)) {
            if (!names.contains(other) && then.putIfAbsent(other, this::predict) == null) {
                changes.add(StepChange.of(other, INSTALLED, Message.of("PackageResource.removedBecause", gone(), why)));
            }
        }
    }

    private Kind kind() {
        return isAbsent() ? Kind.REMOVE : wanted instanceof PackageState.Latest ? Kind.LATEST : Kind.INSTALL;
    }

    private Operation operation(Kind kind, List<String> concerned, List<String> held) {
        List<String> words = kind == Kind.INSTALL && wanted instanceof PackageState.Version exact
                ? concerned.stream()
                        .map(name -> manager.word(name, exact.version()))
                        .toList()
                : concerned;
        return new PackageTransaction(manager, kind, concerned, words, options, held).operation();
    }

    private boolean isAbsent() {
        return wanted instanceof PackageState.Absent;
    }

    private boolean isAsWanted(PackageStatus is) {
        String version = is.version();
        if (isAbsent()) {
            return !is.installed() && version == null && !(options.purge() && is.configured());
        } else if (wanted instanceof PackageState.Version exact) {
            return is.installed() && (version == null || manager.is(exact, version));
        } else if (wanted instanceof PackageState.Latest) {
            boolean newest = version == null || is.candidate() == null || version.equals(is.candidate());
            return is.installed() && (newest || is.held() && options.hold().isEmpty());
        }
        return is.installed() || is.provider() != null;
    }

    /** The package after its marks were changed. */
    private PackageStatus marked(PackageStatus is) {
        return new PackageStatus(
                is.installed(),
                is.version(),
                is.provider(),
                is.candidate(),
                options.hold().orElse(is.held()));
    }

    private PackageStatus predict(PackageStatus is) {
        if (isAbsent()) {
            return new PackageStatus(false, null, is.provider(), is.candidate());
        }
        String version = is.candidate();
        if (wanted instanceof PackageState.Version exact) {
            version = exact.version().endsWith("*") ? null : exact.version();
        } else if (is.installed()
                && wanted instanceof PackageState.Present
                && options.url().isEmpty()) {
            version = is.version();
        }
        boolean held = options.hold().orElse(false);
        return new PackageStatus(true, version, is.provider(), is.candidate(), held);
    }

    private CharSequence shown(PackageStatus is) {
        if (!is.installed()) {
            return is.version() != null
                    ? Message.of("PackageResource.halfInstalled", is.version())
                    : options.purge() && is.configured() ? Message.of("PackageResource.configurationOnly") : ABSENT;
        }
        return is.version() == null ? INSTALLED : is.version();
    }

    private CharSequence shownWanted(String name, PackageStatus is, Facts facts) {
        if (isAbsent()) {
            return gone();
        }
        String version = wanted instanceof PackageState.Version exact ? exact.version() : is.candidate();
        if (is.installed() && EditedFields.hasSource(id(), facts)) {
            return Message.of("PackageResource.fromUrl", options.url().orElse(""));
        }
        return Message.join(
                version == null
                        ? INSTALLED
                        : version.equals(PackageStatus.NEWEST) ? Message.of("PackageStatus.newest") : version,
                options.url().isEmpty() && manager.isUnlisted(name, facts)
                        ? Message.of("PackageResource.ifIndexHasIt")
                        : "");
    }

    private String gone() {
        return options.purge() ? "purged" : ABSENT;
    }

    private Fact<?, PackageStatus> fact(String name) {
        return manager.fact(name, wanted instanceof PackageState.Latest ? options.newest() : null);
    }

    @Override
    public StepRole role() {
        return StepRole.PACKAGE;
    }

    /** If only some of its packages are missing, their changes say which. */
    @Override
    public ChangeSummary describe(StepChange change, ChangeSummary usual, List<StepChange> changes) {
        return change.aspect() == Aspect.CREATION && changes.size() != names.size() ? ChangeSummary.PLAIN : usual;
    }

    @Override
    public List<DeclaredResource> singles(DeclaredResource declared) {
        return names.size() < 2
                ? List.of(declared)
                : names.stream()
                        .map(name -> {
                            Map<String, Object> fields = new LinkedHashMap<>(declared.fields());
                            fields.put("package", List.of(name));
                            return declared.with(new PackageResource(manager, List.of(name), wanted, options))
                                    .withFields(fields);
                        })
                        .toList();
    }
}
