package dev.suil.internal.check.diff;

import dev.suil.Node;
import dev.suil.internal.check.Rendered;
import dev.suil.internal.declared.Declarations;
import dev.suil.internal.declared.Desired;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.types.base.PathFacts;
import dev.suil.internal.types.base.PathKey;
import dev.suil.internal.types.base.Replaced;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** All modules of one node in both revisions. A module that does not differ is declared only if somebody asks. */
final class BothRevisions {

    private final Node node;
    private final Map<String, ModuleComparison.Input> was;
    private final Map<String, ModuleComparison.Input> is;
    private final Lazy<Map<String, Rendered>> before;
    private final Lazy<Map<String, Rendered>> after;
    private final Lazy<Map<String, List<Owned>>> old;
    private final Lazy<Map<String, List<Owned>>> now;

    record Owned(String module, DeclaredResource declared) {}

    /** @param compared the modules that differ, by name */
    BothRevisions(
            Node node,
            Map<String, ModuleComparison.Input> was,
            Map<String, ModuleComparison.Input> is,
            Map<String, ComparedModule> compared,
            BiFunction<String, ModuleComparison.Input, Rendered> render) {
        this.node = node;
        this.was = was;
        this.is = is;
        this.after = new Lazy<>(() -> each(
                is,
                (name, input) -> compared.containsKey(name) ? compared.get(name).after() : render.apply(name, input)));
        this.before = new Lazy<>(() -> each(
                was,
                (name, input) -> compared.containsKey(name)
                        ? compared.get(name).before()
                        : after.get().getOrDefault(name, Rendered.NOTHING)));
        this.old = new Lazy<>(() -> index(before.get()));
        this.now = new Lazy<>(() -> index(after.get()));
    }

    private static Map<String, Rendered> each(
            Map<String, ModuleComparison.Input> inputs, BiFunction<String, ModuleComparison.Input, Rendered> render) {
        Map<String, Rendered> all = new LinkedHashMap<>();
        inputs.forEach((name, input) -> all.put(name, render.apply(name, input)));
        return all;
    }

    private static Map<String, List<Owned>> index(Map<String, Rendered> modules) {
        Map<String, List<Owned>> all = new LinkedHashMap<>();
        modules.forEach((module, rendered) -> ResourceComparison.byName(new Declarations(rendered.certain(), Map.of()))
                .forEach((subject, items) -> items.forEach(one ->
                        all.computeIfAbsent(subject, any -> new ArrayList<>()).add(new Owned(module, one)))));
        return all;
    }

    Node node() {
        return node;
    }

    boolean isNew() {
        return was.isEmpty();
    }

    Optional<ModuleComparison.Input> oldInput(String module) {
        return Optional.ofNullable(was.get(module));
    }

    Optional<ModuleComparison.Input> input(String module) {
        return Optional.ofNullable(is.get(module));
    }

    List<Owned> old(String subject) {
        return was.isEmpty() ? List.of() : old.get().getOrDefault(subject, List.of());
    }

    List<Owned> now(String subject) {
        return now.get().getOrDefault(subject, List.of());
    }

    /** The declarations of one revision that have another subject. */
    Stream<Owned> without(String subject, boolean isOld) {
        return (isOld ? old : now)
                .get().entrySet().stream()
                        .filter(same -> !same.getKey().equals(subject))
                        .flatMap(same -> same.getValue().stream());
    }

    /** The declarations of the new revision whose paths lie in a folder that {@code step} replaces. */
    List<Owned> in(Replaced folder, Resource step) {
        List<Owned> all = now.get().values().stream().map(same -> same.get(0)).toList();
        Facts facts = new AssumedHost()
                .facts(all.stream()
                        .flatMap(one -> one.declared().resource().reads().stream())
                        .filter(fact -> fact.key() instanceof PathKey)
                        .toList());
        Set<Fact<?, ?>> replaced =
                new PathFacts(facts, all.stream().map(one -> one.declared().resource())).in(folder, step);
        List<Resource> earlier = all.stream()
                .map(one -> one.declared().resource())
                .takeWhile(resource -> !resource.id().equals(step.id()))
                .filter(resource -> DirectoryResource.outlasts(resource, step))
                .toList();
        return all.stream()
                .filter(one -> !earlier.contains(one.declared().resource()))
                .filter(one -> !Collections.disjoint(one.declared().resource().reads(), replaced))
                .toList();
    }

    /** Whether a module has an error. It may still declare what seems to be gone. */
    boolean isBroken() {
        return is.values().stream().anyMatch(input -> input.code().broken())
                || after.get().values().stream()
                        .anyMatch(module -> !module.problems().isEmpty());
    }

    /** What the new revision certainly declares. */
    List<Desired> desired() {
        List<Desired> all = new ArrayList<>();
        after.get().forEach((name, module) -> all.add(desired(name, module, module.certain())));
        return all;
    }

    static Desired desired(String name, Rendered module, List<DeclaredResource> items) {
        Declarations whole = module.declarations();
        return Desired.open(name, new Declarations(items, whole == null ? Map.of() : whole.handlers()));
    }
}
