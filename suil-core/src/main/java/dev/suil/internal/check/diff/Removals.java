package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import dev.suil.internal.check.Rendered;
import dev.suil.internal.declared.Declarations;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.resource.Claim;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.NodeContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** What a removal means depends on the node's other modules: one of them can still declare the thing, or clear its folder. */
final class Removals {

    private final Map<String, List<DeclaredResource>> declared = new LinkedHashMap<>();
    private final Map<String, String> modules = new HashMap<>();

    /** @param all what each module of the node declares now */
    Removals(Map<String, Rendered> all) {
        all.forEach((module, rendered) -> ResourceComparison.byName(new Declarations(rendered.certain(), Map.of()))
                .forEach((name, resources) -> {
                    declared.computeIfAbsent(name, any -> new ArrayList<>()).addAll(resources);
                    modules.putIfAbsent(name, module);
                }));
    }

    static boolean isUndeclared(Difference difference) {
        return difference.kind() == Difference.Kind.REMOVED
                && difference.details().isEmpty()
                && !difference.module().isEmpty()
                && !difference.subject().startsWith("module ");
    }

    /** @param before what a module declared in the old workspace */
    List<Difference> settle(List<Difference> differences, Function<String, Rendered> before, NodeContext host) {
        List<Difference> settled = new ArrayList<>(differences);
        Map<String, Map<String, List<DeclaredResource>>> old = new HashMap<>();
        for (Difference removal :
                differences.stream().filter(Removals::isUndeclared).toList()) {
            List<DeclaredResource> was = old.computeIfAbsent(
                            removal.module(),
                            module -> ResourceComparison.byName(
                                    new Declarations(before.apply(module).certain(), Map.of())))
                    .getOrDefault(removal.subject(), List.of());
            String heir = modules.get(removal.subject());
            if (heir != null && !was.isEmpty()) {
                // It has moved to another module, or was in two. Only other values are a change.
                settled.remove(removal);
                settled.removeIf(other ->
                        other.kind() == Difference.Kind.ADDED && other.subject().equals(removal.subject()));
                List<DeclaredResource> now = declared.getOrDefault(removal.subject(), List.of());
                new ResourceComparison(heir, host, false)
                        .of(new Declarations(was, Map.of()), new Declarations(now, Map.of())).stream()
                                .filter(change -> change.kind() != Difference.Kind.ADDED)
                                .forEach(change ->
                                        settled.add(DifferenceCopies.placed(change, removal.causes(), List.of())));
            } else {
                was.stream()
                        .flatMap(one -> one.resource().footprint().claims().stream())
                        .filter(claim -> claim.kind().equals(Claim.PATH) && claim.share() == Claim.Share.WHOLE)
                        .forEach(claim -> settled.addAll(clearing(claim.name(), removal)));
            }
        }
        return settled;
    }

    /** The resources that delete all undeclared files in a folder above {@code path}. */
    private List<Difference> clearing(String path, Difference removal) {
        List<Difference> found = new ArrayList<>();
        declared.forEach((name, resources) -> resources.stream()
                .filter(one -> one.resource() instanceof DirectoryResource folder
                        && folder.purge()
                        && path.startsWith(folder.path() + "/"))
                .limit(1)
                .forEach(one -> found.add(new Difference(
                        Difference.Kind.CHANGED,
                        modules.getOrDefault(name, ""),
                        name,
                        List.of(new Difference.Detail(path, "present", "absent", null)),
                        one.notifies(),
                        removal.doubt(),
                        null,
                        removal.causes(),
                        List.of()))));
        return found;
    }
}
