package dev.suil.internal.plan.order;

import dev.suil.SuilException;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Facts;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Moves the changes of a host's package repositories before the first step that can update the index. That update would
 * fail on an old address or key, and so block their repair. A new repository blocks nothing, and keeps its place.
 */
public record RepositoriesFirst(List<ModulePart> parts, Facts facts) {

    private static final Pattern SOURCES =
            Pattern.compile("/etc/(apt/sources\\.list(\\.d/.+)?|yum\\.repos\\.d/.+|zypp/repos\\.d/.+)");
    private static final Pattern KEYS =
            Pattern.compile("(/etc/apt/(keyrings|trusted\\.gpg\\.d)|/usr/share/keyrings|/etc/pki/rpm-gpg)/.+");
    private static final Pattern SETTINGS = Pattern.compile("/etc/apt/.+");

    /** What the new address of a repository may need, and what cannot move with it. */
    private static final Pattern WAY_THERE = Pattern.compile(
            "command .*|package .*(keyring|ca-certificates).*|path /etc/(hosts|resolv\\.conf)|path .*ca-(certificates|trust)/.*",
            Pattern.DOTALL);

    /** The parts of the modules, in the order of the apply. */
    public static List<ModulePart> parts(List<Desired> desired, Facts facts) {
        return new RepositoriesFirst(ModulePart.of(desired), facts).reordered();
    }

    private List<ModulePart> reordered() {
        List<Desired.Item> items =
                parts.stream().flatMap(part -> part.resources().stream()).toList();
        int update = IntStream.range(0, items.size())
                .filter(at -> updatesIndex(items.get(at)))
                .findFirst()
                .orElse(items.size());
        int last = items.size() - 1;
        while (last > update && !changesRepository(items.get(last))) {
            last--;
        }
        if (last <= update) {
            return parts;
        }
        Desired.Item first = items.get(update);
        int position = 0;
        int start = 0;
        while (!parts.get(position).resources().contains(first)) {
            start += parts.get(position++).resources().size();
        }
        List<Desired.Item> passed =
                items.subList(start, last + 1).stream().filter(this::hasWork).toList();
        Set<Object> keys = passed.stream()
                .flatMap(item -> Stream.ofNullable(item.declared().fields().get("signed_by")))
                .collect(Collectors.toSet());
        List<Desired.Item> moving =
                passed.stream().filter(item -> moves(item, keys)).toList();
        boolean possible = moving.stream().allMatch(this::canRunNow)
                && passed.stream().noneMatch(item -> claims(item).anyMatch(WAY_THERE.asMatchPredicate()));
        return possible ? before(position, moving) : parts;
    }

    private List<ModulePart> before(int position, List<Desired.Item> moving) {
        Set<ResourceId> ids = moving.stream().map(Desired.Item::id).collect(Collectors.toSet());
        List<ModulePart> all = new ArrayList<>(parts.subList(0, position));
        List<ModulePart> rest = new ArrayList<>();
        for (ModulePart part : parts.subList(position, parts.size())) {
            List<Desired.Item> early = new ArrayList<>();
            List<Desired.Item> staying = new ArrayList<>();
            part.resources().forEach(item -> (ids.contains(item.id()) ? early : staying).add(item));
            if (!early.isEmpty()) {
                all.add(new ModulePart(part.module(), early, true, List.of()));
            }
            rest.add(new ModulePart(part.module(), staying, false, part.only()));
        }
        all.addAll(rest);
        return all;
    }

    private boolean updatesIndex(Desired.Item item) {
        return item.id().type().matches("package|upgrade")
                && item.declared().resource().footprint().claims().stream()
                        .anyMatch(claim -> claim.backup() == Backup.PACKAGES
                                && !claim.removal().equals(Removal.CLEARED))
                && hasWork(item);
    }

    private boolean changesRepository(Desired.Item item) {
        return written(item)
                        .anyMatch(path -> (SOURCES.matcher(path).matches()
                                        || KEYS.matcher(path).matches())
                                && exists(path))
                && hasWork(item);
    }

    /** @param keys the paths of other keys that the repositories name */
    private boolean moves(Desired.Item item, Set<Object> keys) {
        List<String> paths = written(item).toList();
        return !paths.isEmpty()
                && paths.stream()
                        .allMatch(path -> SOURCES.matcher(path).matches()
                                ? exists(path)
                                : keys.contains(path)
                                        || KEYS.matcher(path).matches()
                                        || SETTINGS.matcher(path).matches());
    }

    private boolean canRunNow(Desired.Item item) {
        return item.declared().resource().needs().stream().allMatch(need -> need.isMet(facts, Set.of()));
    }

    private boolean exists(String path) {
        return Stream.of(FilesSource.attributes(path), FilesSource.digest(path))
                .anyMatch(fact -> facts.has(fact) && facts.get(fact).isFile());
    }

    private boolean hasWork(Desired.Item item) {
        try {
            return !BuiltInResource.workOf(item.applied(), facts, false).isNothing();
        } catch (PlanException | SuilException e) {
            return false; // the planner reports it
        }
    }

    private static Stream<String> claims(Desired.Item item) {
        return item.declared().resource().footprint().claims().stream().map(Claim::toString);
    }

    private static Stream<String> written(Desired.Item item) {
        return Undo.files(item.declared().resource().footprint()).stream().map(Claim::name);
    }
}
