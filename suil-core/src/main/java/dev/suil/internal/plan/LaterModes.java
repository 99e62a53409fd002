package dev.suil.internal.plan;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.source.ArchiveResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The modes that later items set. A new path gets them at once, so that it is never open to more users, unless a step in
 * between may need it as another user.
 */
final class LaterModes {

    /** These can start a program of another user. */
    private static final Set<String> STARTING = Set.of("package", "service", "run_handlers");

    private static final int STICKY = 01000;

    private final List<Desired> modules;
    private final Lazy<NavigableMap<String, List<Setter>>> byPath = new Lazy<>(this::index);

    /** @param resource the declaration whose work the creation then does; null if that still has its own step */
    record Later(@Nullable ResourceId resource, Attributes attributes) {}

    private record Setter(int module, int item, ResourceId resource, Attributes attributes) {}

    LaterModes(List<Desired> modules) {
        this.modules = modules;
    }

    /** Empty unless {@code resource} finds its path missing. */
    Optional<Later> of(Resource resource, Desired module, Facts facts) {
        for (Fact<?, ?> fact : resource.reads()) {
            if (fact.key() instanceof FileKey file && facts.has(fact) && FileState.ABSENT.equals(facts.get(fact))) {
                Optional<Later> later = byPath.get().getOrDefault(file.path(), List.of()).stream()
                        .filter(setter -> !setter.resource().equals(resource.id()))
                        .flatMap(setter -> from(setter, resource, module, facts).stream())
                        .findFirst();
                if (later.isPresent()) {
                    return later;
                }
            }
        }
        return Optional.empty();
    }

    /** Returns an archive with the modes that hide some of its files. A symbolic one depends on the archive. */
    Resource unpacking(Resource resource, Desired module, Facts facts) {
        if (!(BuiltInResource.innermost(resource) instanceof ArchiveResource archive)) {
            return resource;
        }
        List<PathAttributes> hidden = new ArrayList<>();
        byPath.get()
                .subMap(archive.path() + "/", archive.path() + "0")
                .forEach((path, setters) -> setters.stream()
                        .filter(setter -> setter.attributes().hidesFile() && isExact(setter.attributes()))
                        .filter(setter -> !isNeededBefore(setter, resource, module, facts))
                        .forEach(setter -> hidden.add(new PathAttributes(path, whenUnpacked(setter), false))));
        return hidden.isEmpty() ? resource : AdaptsToOthers.skipping(resource, hidden);
    }

    /** An item with handlers still needs a step. So it finds the sticky bit wrong, which means nothing for a file. */
    private Attributes whenUnpacked(Setter setter) {
        Attributes wanted = setter.attributes();
        Desired.Item item = modules.get(setter.module()).resources().get(setter.item());
        int mode = Integer.parseInt(String.valueOf(wanted.mode()), 8);
        return new Attributes(
                wanted.owner(),
                wanted.group(),
                FileState.modeText(item.declared().notifies().isEmpty() ? mode : mode ^ STICKY));
    }

    private static boolean isExact(Attributes attributes) {
        return Character.isDigit(String.valueOf(attributes.mode()).charAt(0));
    }

    private Optional<Later> from(Setter setter, Resource resource, Desired module, Facts facts) {
        Attributes wanted = setter.attributes();
        int position = position(module);
        boolean laterModule = setter.module() > position;
        boolean hides = wanted.hidesFile()
                && (laterModule || setter.module() == position && index(resource, module) < setter.item())
                && !isNeededBefore(setter, resource, module, facts);
        boolean exact = laterModule && isExact(wanted);
        if ((hides || exact) && hasAccounts(wanted, facts)) {
            return Optional.of(new Later(setter.resource(), wanted));
        }
        return hides && !setter.resource().type().equals("directory")
                ? Optional.of(new Later(null, wanted.withoutAccounts()))
                : Optional.empty();
    }

    /**
     * Whether a step between {@code resource} and the setter may read the file as another user. A command with {@code as}
     * may. So may a service, if the file cannot get its owner or group yet.
     */
    private boolean isNeededBefore(Setter setter, Resource resource, Desired module, Facts facts) {
        boolean unowned = !hasAccounts(setter.attributes(), facts);
        int first = position(module);
        for (int at = first; at <= setter.module(); at++) {
            List<Desired.Item> items = modules.get(at).resources();
            int end = at == setter.module() ? setter.item() : items.size();
            for (int i = at == first ? index(resource, module) : 0; i < end; i++) {
                DeclaredResource item = items.get(i).declared();
                String type = item.resource().id().type();
                boolean restarts = at < setter.module() && !item.notifies().isEmpty();
                if (type.equals("command") && item.fields().containsKey("as")
                        || unowned && (restarts || STARTING.contains(type))) {
                    return true;
                }
            }
        }
        return false;
    }

    private int position(Desired module) {
        return modules.stream().map(Desired::module).toList().indexOf(module.module());
    }

    /** The number of items if the module lacks it. */
    private static int index(Resource resource, Desired module) {
        return (int) module.resources().stream()
                .takeWhile(one -> !one.id().equals(resource.id()))
                .count();
    }

    private static boolean hasAccounts(Attributes attributes, Facts facts) {
        return Needs.owners(attributes).stream()
                .allMatch(need -> need.reads().stream().allMatch(facts::has) && need.isMet(facts, Set.of()));
    }

    private NavigableMap<String, List<Setter>> index() {
        NavigableMap<String, List<Setter>> index = new TreeMap<>();
        for (int module = 0; module < modules.size(); module++) {
            List<Desired.Item> items = modules.get(module).resources();
            for (int at = 0; at < items.size(); at++) {
                for (PathAttributes set :
                        PathAttributes.of(items.get(at).declared().resource())) {
                    if (!set.deep() && set.attributes().mode() != null) {
                        index.computeIfAbsent(set.path(), any -> new ArrayList<>())
                                .add(new Setter(module, at, items.get(at).id(), set.attributes()));
                    }
                }
            }
        }
        return index;
    }
}
