package dev.suil.internal.prune;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.types.contract.RunHandlers;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides at which point of a node's apply each removal happens: as late as the declared changes allow. */
final class RemovalPlaces {

    static final int FIRST = -1;
    static final int LAST = Integer.MAX_VALUE;

    /** A place in the apply: before a declared item, or at the end of a module if there is no item. */
    record Slot(Desired module, Desired.@Nullable Item item) {}

    private final List<Slot> slots = new ArrayList<>();
    private final Set<ResourceId> changing;
    private final Set<String> known;
    private final RemovalDelays delays;

    /** The first place of each module, and of each resource. */
    private final Map<String, Integer> ofModule = new HashMap<>();

    private final Map<String, Integer> ofResource = new HashMap<>();

    /** The first place that needs some paths. Thousands of lines can have the same. */
    private final Map<List<String>, Optional<Integer>> byPaths = new HashMap<>();

    private final Map<List<String>, Sharing> byHandlers = new HashMap<>();

    /**
     * The changes that notify one of some handlers.
     *
     * @param firstNew by folder, the place of the first one that makes a new path in it
     */
    private record Sharing(Map<String, Integer> firstNew, Set<String> types, Optional<Integer> last) {}

    /**
     * @param changing the declared resources that the apply may change
     * @param known the keys of the objects that the host has from earlier applies
     */
    RemovalPlaces(List<Desired> desired, Set<ResourceId> changing, Set<String> known, Facts facts) {
        this.delays = new RemovalDelays(desired, facts);
        this.changing = changing;
        this.known = known;
        for (Desired module : desired) {
            ofModule.putIfAbsent(module.module(), slots.size());
            for (Desired.Item item : module.resources()) {
                ofResource.putIfAbsent(item.id().toString(), slots.size());
                slots.add(new Slot(module, item));
            }
            slots.add(new Slot(module, null));
        }
    }

    /** A place is an index of this list, or one of the constants. */
    List<Slot> slots() {
        return slots;
    }

    /** @param dismantled whether its module also loses a service or a package, which may use it until the end */
    int of(Removing removal, boolean inTheWay, boolean dismantled) {
        LedgerEntry entry = removal.entry();
        Removable removable = removal.removable();
        String module = entry.applied().module();
        Optional<Integer> start = Optional.ofNullable(ofModule.get(module));
        // A part of a resource that is still declared goes just before it, when its server runs.
        Optional<Integer> whole = Optional.ofNullable(ofResource.get(entry.resource()));
        if (whole.isPresent() && !inTheWay && !removable.serves()) {
            return whole.get();
        } else if (removal.endsAccess()) {
            return FIRST;
        } else if (inTheWay) {
            List<String> paths = paths(removal.footprint()).toList();
            return byPaths.computeIfAbsent(
                            paths,
                            any -> first(item(item -> paths(footprint(item))
                                    .anyMatch(path ->
                                            paths.stream().anyMatch(own -> (path + "/").startsWith(own + "/"))))))
                    .orElse(FIRST);
        } else if (goesLast(removal)) {
            return LAST;
        } else if (removable.serves()) {
            return beforeServicesStart();
        }
        boolean file = !Undo.files(removal.footprint()).isEmpty();
        int unused = removable.wholePath().map(delays::until).orElse(FIRST);
        Optional<Integer> successor = beforeItsSuccessor(removal);
        if (successor.isPresent()) {
            // No handler and no validation runs inside a copied folder.
            return delays.afterCopy(successor.get(), successor.get());
        }
        // With the last change that shares a handler, the service never reads a file that refers to a removed one.
        int place = sharing(entry)
                .last()
                .or(() -> start.filter(own -> !file || !dismantled))
                .orElse(file && (dismantled || !entry.notifies().isEmpty()) ? LAST : FIRST);
        return Math.max(place, unused);
    }

    /** Packages, folders, releases and the accounts of services. */
    static boolean goesLast(Removing removal) {
        return removal.entry().removal().kind().equals("directory")
                || removal.removable().isOfService()
                || saves(removal.footprint(), Backup.PACKAGES)
                || saves(removal.footprint(), Backup.TREE);
    }

    /** The last point at which no other service can have asked for a port or a name. */
    int beforeServicesStart() {
        Optional<Integer> starts =
                first(changed(item -> saves(footprint(item), Backup.UNIT) || saves(footprint(item), Backup.PACKAGES)));
        Optional<Integer> restarts =
                first(changed(item -> !item.declared().notifies().isEmpty())).map(this::beforeHandlers);
        return Math.min(starts.orElse(LAST), restarts.orElse(LAST));
    }

    private int beforeHandlers(int from) {
        int at = from;
        while (item(item -> !(item.applied() instanceof RunHandlers)).test(slots.get(at))) {
            at++;
        }
        return at;
    }

    /** A new file in the same folder that shares a handler may be the same one under another name. */
    private Optional<Integer> beforeItsSuccessor(Removing removal) {
        Sharing sharing = sharing(removal.entry());
        return paths(removal.footprint())
                .map(Check::parent)
                .flatMap(folder -> Stream.ofNullable(sharing.firstNew().get(folder)))
                .min(Integer::compare);
    }

    /** Whether a change of the same type has notified its handlers already, as a new release does. */
    boolean isReplaced(LedgerEntry entry) {
        return sharing(entry).types().stream().anyMatch(type -> entry.resource().startsWith(type + " "));
    }

    private Sharing sharing(LedgerEntry entry) {
        List<String> own = entry.notifies().stream()
                .map(notify -> handler(entry.applied().module(), notify))
                .toList();
        return byHandlers.computeIfAbsent(own, this::sharing);
    }

    private Sharing sharing(List<String> handlers) {
        Map<String, Integer> firstNew = new HashMap<>();
        Set<String> types = new HashSet<>();
        Optional<Integer> last = Optional.empty();
        for (int at : all(changed(item -> true)).toList()) {
            Slot slot = slots.get(at);
            Desired.Item item = Objects.requireNonNull(slot.item());
            if (item.declared().notifies().stream()
                    .anyMatch(notify -> handlers.contains(handler(slot.module().module(), notify)))) {
                paths(footprint(item))
                        .filter(path ->
                                LedgerEntry.OF_ONE_TYPE.stream().noneMatch(kind -> known.contains(kind + " " + path)))
                        .forEach(path -> firstNew.putIfAbsent(Check.parent(path), at));
                types.add(item.id().type());
                last = Optional.of(at);
            }
        }
        return new Sharing(firstNew, types, last);
    }

    /** Every reload and restart of a service counts as one handler, whichever module has it. */
    private static String handler(String module, String notify) {
        HandlerRef handler = HandlerRef.parse(notify).orElse(new HandlerRef(module, notify));
        return Objects.requireNonNullElse(HandlerRef.service(handler.name()), handler.toString());
    }

    private Optional<Integer> first(Predicate<Slot> wanted) {
        return all(wanted).findFirst();
    }

    private Stream<Integer> all(Predicate<Slot> wanted) {
        return IntStream.range(0, slots.size()).boxed().filter(at -> wanted.test(slots.get(at)));
    }

    private Predicate<Slot> changed(Predicate<Desired.Item> wanted) {
        return item(item -> changing.contains(item.id()) && wanted.test(item));
    }

    private static Predicate<Slot> item(Predicate<Desired.Item> wanted) {
        return slot -> Optional.ofNullable(slot.item()).filter(wanted).isPresent();
    }

    private static Footprint footprint(Desired.Item item) {
        return item.declared().resource().footprint();
    }

    private static boolean saves(Footprint footprint, Backup backup) {
        return footprint.claims().stream().anyMatch(claim -> claim.backup().equals(backup));
    }

    static Stream<String> paths(Footprint footprint) {
        return footprint.claims().stream()
                .filter(claim -> claim.kind().equals(Claim.PATH) && claim.name().startsWith("/"))
                .map(Claim::name);
    }
}
