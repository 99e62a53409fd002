package dev.suil.internal.module.declare;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.AuthorizedKeyResource;
import dev.suil.internal.types.account.GroupWithMembers;
import dev.suil.internal.types.account.SshKey;
import dev.suil.internal.types.account.UserResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Partial;
import dev.suil.internal.types.contract.RunAs;
import dev.suil.internal.types.fields.FieldConflict;
import dev.suil.internal.types.prepared.PreparedResource;
import dev.suil.internal.types.source.ArchivePart;
import dev.suil.internal.types.source.ArchiveResource;
import dev.suil.internal.types.source.SharedFolders;
import dev.suil.problem.Problem;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType.BadResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets several declarations of one object hold together, and finds those that cannot.
 *
 * <p>Each declaration keeps its place in the run, since it may need what comes just before it, such as the group of a
 * package. It sees only the public rendering of the others, so no secret moves to another module.
 */
final class Combination {

    /** Whether a class of resources has its own rule for other declarations. */
    private static final ClassValue<Boolean> LOOKS_AT_OTHERS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Stream.of(type.getMethods())
                    .anyMatch(method -> method.getName().matches("beside|contradiction")
                            && method.getDeclaringClass() != Resource.class);
        }
    };

    private final List<Desired> modules;
    private final List<Entry> entries = new ArrayList<>();
    private final Set<Problem> problems = new LinkedHashSet<>();

    /** The objects that a loop declares in several ways. Each is reported once. */
    private final Set<ResourceId> repeated = new HashSet<>();

    /** A declaration, and its two renderings as they are adapted to the others. */
    private static final class Entry {
        private final String module;
        private final DeclaredResource declared;
        private final ResourceId id;
        private final Resource original;
        private final boolean hasSecret;
        private Resource shown;
        private Resource applied;

        Entry(String module, Desired.Item item) {
            this.module = module;
            this.declared = item.declared();
            this.id = item.id();
            this.original = plain(declared.resource());
            this.hasSecret = item.hasSecret();
            this.shown = declared.resource();
            this.applied = item.applied();
        }

        Map<String, Object> stated() {
            Map<String, Object> fields = new LinkedHashMap<>(declared.fields());
            if (original instanceof BuiltInResource own) {
                new TreeMap<>(own.statedByOmission()).forEach(fields::putIfAbsent);
            }
            return fields;
        }

        void replace(Resource merged) {
            shown = shown instanceof RunAs as ? new RunAs(merged, as.user()) : merged;
            applied = shown;
        }

        /** Returns false if the type has no rule of its own for {@code other}. */
        boolean adapt(Entry other) {
            Optional<Resource> adapted = beside(shown, other.original);
            if (adapted.isPresent()) {
                shown = adapted.get();
                applied = beside(applied, other.original).orElse(applied);
            }
            return adapted.isPresent();
        }
    }

    Combination(List<Desired> modules) {
        this.modules = modules;
        modules.forEach(module -> module.resources().forEach(item -> entries.add(new Entry(module.module(), item))));
        SharedFolders folders = new SharedFolders(
                List.of(entries.stream().map(entry -> entry.original).toList()));
        Map<Entry, ArchivePart> parts = new LinkedHashMap<>();
        entries.forEach(entry -> folders.part(entry.original).ifPresent(part -> parts.put(entry, part)));
        Map<Object, List<Entry>> byObject = new LinkedHashMap<>();
        for (Entry entry : entries) {
            ArchivePart part = parts.get(entry);
            Stream.<Object>concat(
                            Stream.of(part == null ? entry.id : part.id()),
                            claims(entry.original).map(Claim::toString))
                    .distinct()
                    .forEach(object -> byObject.computeIfAbsent(object, first -> new ArrayList<>())
                            .add(entry));
        }
        byObject.forEach((object, same) -> combine(same, object instanceof ResourceId));
        joinMembers();
        shareFolders(parts, folders);
        findRemovedNeeds();
    }

    /** Archives in one folder hold together if they include different files. */
    private void shareFolders(Map<Entry, ArchivePart> parts, SharedFolders shared) {
        Map<String, Map<ArchivePart, Entry>> folders = new HashMap<>();
        parts.forEach((entry, part) -> {
            Map<ArchivePart, Entry> earlier = folders.computeIfAbsent(part.path(), any -> new LinkedHashMap<>());
            if (!earlier.containsKey(part)) {
                earlier.forEach((other, first) -> part.overlap(other)
                        .ifPresent(name -> reportDuplicate(
                                entry, first, Optional.of(Messages.text("Combination.bothInclude", name)))));
                earlier.put(part, entry);
            }
            entry.shown = shared.named(entry.shown, part);
            entry.applied = shared.named(entry.applied, part);
        });
    }

    /** A list of members and the groups of a user hold together, although they need not share a claim. */
    private void joinMembers() {
        for (Entry group : entries) {
            for (Entry user : group.original instanceof GroupWithMembers ? entries : List.<Entry>of()) {
                if (user.original instanceof UserResource) {
                    group.adapt(user);
                    user.adapt(group);
                }
            }
        }
    }

    /** Combines each pair that can matter: thousands of lines can claim one file, and ignore each other. */
    private void combine(List<Entry> same, boolean sameId) {
        List<Entry> all = new ArrayList<>();
        List<Entry> attentive = new ArrayList<>();
        int known = problems.size();
        boolean open = false;
        for (Entry later : same) {
            boolean looks = sameId || LOOKS_AT_OTHERS.get(later.original.getClass());
            for (Entry earlier : looks ? all : attentive) {
                try {
                    open |= !OwnCode.call(
                            () -> later.id,
                            later.declared.place(),
                            earlier.hasSecret || later.hasSecret,
                            () -> combine(earlier, later));
                } catch (SuilException e) {
                    problems.addAll(e.problems());
                }
            }
            all.add(later);
            if (looks) {
                attentive.add(later);
            }
        }
        if (sameId && open && problems.size() == known && !(same.get(0).original instanceof Partial)) {
            merge(same);
        }
    }

    /** Gives each declaration the fields of the others. Its defaults would otherwise undo them. */
    private void merge(List<Entry> same) {
        Entry first = same.get(0);
        Entry last = same.get(same.size() - 1);
        try {
            if (same.stream().anyMatch(entry -> entry.hasSecret)) {
                throw new BadResource(Messages.text("Combination.secretInOne"));
            }
            Optional<Resource> merged = ItemFields.merged(
                    same.stream().map(entry -> entry.declared.fields()).toList());
            if (merged.isPresent()) {
                same.forEach(entry -> entry.replace(merged.get()));
            } else {
                reportDuplicate(last, first, Optional.empty());
            }
        } catch (BadResource e) {
            reportDuplicate(last, first, Optional.ofNullable(e.getMessage()));
        }
    }

    List<Problem> problems() {
        return List.copyOf(problems);
    }

    /** The modules with the adapted resources. Resources that still have the same id are equal. */
    List<Desired> modules() {
        Map<ResourceId, Resource> taken = new HashMap<>();
        Iterator<Entry> next = entries.iterator();
        List<Desired> combined = new ArrayList<>();
        for (Desired module : modules) {
            List<Desired.Item> items = new ArrayList<>();
            for (int i = 0; i < module.resources().size(); i++) {
                items.add(item(next.next(), taken));
            }
            combined.add(module.with(items, module.handlers()));
        }
        return combined;
    }

    private static Desired.Item item(Entry entry, Map<ResourceId, Resource> taken) {
        ResourceId own = entry.original instanceof ArchiveResource ? entry.shown.id() : entry.id;
        ResourceId id = own;
        for (int n = 1; !Objects.equals(taken.computeIfAbsent(id, free -> entry.shown), entry.shown); n++) {
            id = new ResourceId(id.type(), own.name() + " (" + entry.module + (n == 1 ? "" : " " + n) + ")");
        }
        boolean first = id.equals(own);
        DeclaredResource declared = entry.declared;
        return new Desired.Item(
                declared.with(first ? entry.shown : new Addition(entry.shown, id)),
                first ? entry.applied : new Addition(entry.applied, id));
    }

    /** A list of members holds together with the groups of any user. */
    static Stream<Object> objects(Resource resource) {
        Resource own = plain(resource);
        Stream<Object> members =
                own instanceof UserResource || own instanceof GroupWithMembers ? Stream.of("members") : Stream.empty();
        Stream<Object> folder =
                own instanceof ArchiveResource archive ? Stream.of("archives in " + archive.path()) : Stream.empty();
        return Stream.of(Stream.<Object>of(resource.id()), claims(own).<Object>map(Claim::toString), members, folder)
                .flatMap(one -> one)
                .distinct();
    }

    private static Stream<Claim> claims(Resource resource) {
        try {
            return resource.footprint().claims().stream();
        } catch (BadResource e) {
            return Stream.empty(); // DeclarationChecks reports it
        }
    }

    /** Returns true if they are equal, or if their type has adapted them to each other. */
    private boolean combine(Entry earlier, Entry later) {
        if (earlier.declared.resource().equals(later.declared.resource())) {
            return true;
        }
        boolean sameId = earlier.id.equals(later.id);
        Optional<String> why = later.original.contradiction(earlier.original);
        if (why.isEmpty()) {
            boolean first = earlier.adapt(later);
            boolean second = later.adapt(earlier);
            if (first && second || !sameId) {
                return first && second;
            }
            why = FieldConflict.in(earlier.stated(), later.stated());
            if (!describesObject(earlier.original) || !describesObject(later.original)) {
                reportDuplicate(later, earlier, why);
                return false;
            }
        }
        why.map(reason -> sameId
                        ? Messages.text("Combination.twoDeclarations", later.id, reason)
                        : Messages.text("Combination.contradict", later.id, earlier.id, reason))
                .ifPresent(message ->
                        report(later, earlier, message, hint(later, Messages.text("Combination.contradictHint"))));
        return false;
    }

    /** Whether it states the fields of an object, unlike a command or a check. A custom type says itself how it combines. */
    private static boolean describesObject(Resource resource) {
        return resource instanceof BuiltInResource
                && !(resource instanceof PreparedResource)
                && claims(resource)
                        .map(Claim::removal)
                        .anyMatch(removal -> !removal.equals(Removal.NONE) && !removal.equals(Removal.IMPOSSIBLE));
    }

    private void reportDuplicate(Entry later, Entry earlier, Optional<String> why) {
        report(
                later,
                earlier,
                why.map(reason -> Messages.text("Combination.twoDeclarations", later.id, reason))
                        .orElseGet(() -> Messages.text("DeclarationChecks.twoDifferentDeclarations", later.id)),
                later.id.type().equals("command")
                        ? Messages.text("DeclarationChecks.ownNameHint")
                        : hint(later, Messages.text("DeclarationChecks.duplicateHint")));
    }

    private static String hint(Entry entry, String usual) {
        return entry.original instanceof ArchiveResource ? Messages.text("Combination.ownInclude", usual) : usual;
    }

    /** The user of {@code as} does not count: a last command can run as a user who is then removed. */
    private void findRemovedNeeds() {
        Map<Fact<?, ?>, Entry> removed = new HashMap<>();
        entries.forEach(entry -> entry.original.removes().forEach(fact -> removed.putIfAbsent(fact, entry)));
        if (removed.isEmpty()) {
            return;
        }
        for (Entry entry : entries) {
            for (Fact<?, ?> fact : entry.declared.optional() ? List.<Fact<?, ?>>of() : needed(entry)) {
                @Nullable Entry remover = removed.get(fact);
                if (remover != null && !remover.id.equals(entry.id)) {
                    report(
                            entry,
                            remover,
                            Messages.text("Combination.needsRemoved", entry.id, remover.id),
                            Messages.text("Combination.needsRemovedHint", remover.id));
                }
            }
        }
    }

    private static List<Fact<?, ?>> needed(Entry entry) {
        List<Fact<?, ?>> facts = new ArrayList<>();
        entry.original.needs().forEach(need -> facts.addAll(need.reads()));
        return facts;
    }

    private void report(Entry entry, Entry other, String message, String hint) {
        Origin place = entry.declared.place();
        Problem problem = ItemProblem.at(place, message);
        if (place == null || !place.equals(other.declared.place()) || !entry.id.equals(other.id)) {
            problems.add(problem.withOther(other.declared.place()).withHint(hint));
        } else if (repeated.add(entry.id)) {
            problems.add(problem.withHint(forLoop(entry, other)
                    .map(advice -> Messages.text("Combination.repeated", advice))
                    .orElse(hint)));
        }
    }

    /** What to do if two rounds of one loop declare the same object. */
    private static Optional<String> forLoop(Entry entry, Entry other) {
        return Optional.ofNullable(
                switch (entry.id.type()) {
                    case "block" -> Messages.text("Combination.ownMarker");
                    case "line" -> Messages.text("Combination.ownMatch");
                    default ->
                        entry.original instanceof AuthorizedKeyResource one
                                        && one.exact()
                                        && other.original instanceof AuthorizedKeyResource first
                                ? Messages.text("Combination.oneKeyList", shown(first), shown(one))
                                : null;
                });
    }

    private static String shown(AuthorizedKeyResource resource) {
        return resource.keys().stream().map(SshKey::shown).collect(Collectors.joining(", "));
    }

    private static Resource plain(Resource resource) {
        return resource instanceof RunAs as ? as.resource() : resource;
    }

    private static Optional<Resource> beside(Resource resource, Resource other) {
        return resource instanceof RunAs as
                ? as.resource().beside(other).map(adapted -> new RunAs(adapted, as.user()))
                : resource.beside(other);
    }
}
