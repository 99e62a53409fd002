package dev.suil.internal.diff;

import dev.suil.Node;
import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.internal.diff.ModuleItems.Item;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.resource.Claim;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** All modules of one node in both revisions. */
final class BothRevisions {

    /** A file can have thousands of parts. */
    private static final int MOST_RELATED = 50;

    final Node node;
    private final boolean isNew;
    final Map<String, ModuleComparison.Input> was;
    final Map<String, ModuleComparison.Input> is;
    final CombinedModules old;
    final CombinedModules now;
    private final Lazy<Map<String, List<Resource>>> parts = new Lazy<>(this::indexParts);
    private final Map<String, List<String>> digests = new HashMap<>();

    BothRevisions(
            Node node,
            boolean isNew,
            Map<String, ModuleComparison.Input> was,
            Map<String, ModuleComparison.Input> is,
            CombinedModules old,
            CombinedModules now) {
        this.node = node;
        this.isNew = isNew;
        this.was = was;
        this.is = is;
        this.old = old;
        this.now = now;
    }

    /** Whether a module has an error. It may still declare what seems to be gone. */
    boolean isBroken() {
        return now.isBroken()
                || is.values().stream().anyMatch(input -> input.code().broken());
    }

    boolean isNew() {
        return isNew;
    }

    /** The old declarations of a subject. A command can have had another name. */
    List<Item> old(ComparedModule module, String subject) {
        List<DeclaredResource> own = module.old(subject);
        return old.of(own.isEmpty() ? subject : own.get(0).resource().id().toString(), module.name());
    }

    /** The configurations of a module in the revisions that have it. */
    Stream<Mapping> configurations(String module) {
        return Stream.of(was, is)
                .flatMap(side -> Stream.ofNullable(side.get(module)))
                .map(ModuleComparison.Input::configuration);
    }

    /** The digests that stand for the secrets of a module. */
    List<String> digests(String module) {
        return digests.computeIfAbsent(
                module,
                any -> configurations(module)
                        .flatMap(Contents::leaves)
                        .flatMap(leaf -> leaf instanceof Secret secret ? Stream.of(secret.digest()) : Stream.empty())
                        .toList());
    }

    /** The old declarations that share a file with a new one, such as the other keys of an account. */
    List<Resource> related(Resource added) {
        return parts(added)
                .flatMap(path ->
                        parts.get().getOrDefault(path, List.of()).stream().limit(MOST_RELATED))
                .distinct()
                .toList();
    }

    private static Stream<String> parts(Resource resource) {
        return resource.footprint().claims().stream()
                .filter(claim -> claim.kind().equals(Claim.PATH) && claim.isPart())
                .map(Claim::name);
    }

    /** An edit counts only if it is gone: the new one can be the same under another name. */
    private Map<String, List<Resource>> indexParts() {
        Map<String, List<Resource>> index = new HashMap<>();
        old.all()
                .filter(item -> !(BuiltInResource.innermost(item.planned()) instanceof EditResource)
                        || !now.has(item.declared().resource().id().toString()))
                .forEach(item -> parts(item.planned())
                        .forEach(path -> index.computeIfAbsent(path, any -> new ArrayList<>())
                                .add(item.planned())));
        return index;
    }
}
