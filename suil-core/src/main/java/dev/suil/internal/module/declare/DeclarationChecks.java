package dev.suil.internal.module.declare;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.problem.Problem;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the declarations from all of a node's modules together. */
public final class DeclarationChecks {

    private DeclarationChecks() {}

    /** The problems found in all modules. These checks do not need to contact the node. */
    public static List<Problem> problems(List<Desired> modules) {
        return check(modules).problems();
    }

    /** @param modules what to plan: declarations of one object are adapted to each other */
    public record Checked(List<Desired> modules, List<Problem> problems) {}

    /** What a resource is about. Only declarations that have one of these in common are adapted to each other. */
    public static Stream<Object> objects(Resource resource) {
        return Combination.objects(resource);
    }

    /** Combines the declarations of all modules, and finds their {@link #problems}. */
    public static Checked check(List<Desired> modules) {
        return check(modules, Set.of());
    }

    /** @param undeclared the node's modules that wait for facts or have problems, so that their handlers are unknown */
    public static Checked check(List<Desired> modules, Set<String> undeclared) {
        Combination combination = new Combination(CommandNames.apart(modules));
        List<Problem> problems = new ArrayList<>(combination.problems());
        Handlers handlers = new Handlers(modules);
        problems.addAll(new Overlaps(modules).problems());
        for (Desired module : modules) {
            for (Desired.Item item : module.resources()) {
                DeclaredResource declared = item.declared();

                for (String notify : declared.notifies()) {
                    if (handlers.find(module.module(), notify).isEmpty()
                            && HandlerRef.parse(notify)
                                    .filter(other -> undeclared.contains(other.module()))
                                    .isEmpty()) {
                        problems.add(handlers.unknown(module.module(), notify, declared.place()));
                    }
                }
            }
        }
        return new Checked(combination.modules(), problems);
    }

    /**
     * Finds the edits of applied modules that another module would undo, whatever their names. A whole apply notices that
     * when it checks its result, but a job does not check the node's own modules.
     */
    public static List<Problem> undoneEdits(List<Desired> modules) {
        List<Problem> problems = new ArrayList<>();
        for (Desired applied : modules.stream().filter(Desired::touched).toList()) {
            for (Desired.Item item : applied.resources()) {
                if (BuiltInResource.innermost(item.declared().resource()) instanceof EditResource edit) {
                    modules.stream()
                            .filter(module -> !module.touched())
                            .flatMap(module -> module.resources().stream())
                            .filter(other -> !other.id().equals(item.id())
                                    && edit.disturbs(BuiltInResource.innermost(
                                            other.declared().resource())))
                            .forEach(other -> problems.add(Overlaps.undone(item.declared(), other.declared())
                                    .withHint(Messages.text("DeclarationChecks.jobHint"))));
                }
            }
        }
        return problems;
    }
}
