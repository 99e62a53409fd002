package dev.suil.internal.plan;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Claim;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks the declarations from all of a node's modules together. */
public final class DeclarationChecks {

    private DeclarationChecks() {}

    /** The problems found in all modules. These checks do not need to contact the node. */
    public static List<Problem> problems(List<Desired> modules) {
        return check(modules).problems();
    }

    /** @param modules what to plan: declarations of one thing are adapted to each other */
    public record Checked(List<Desired> modules, List<Problem> problems) {}

    /** Combines the declarations of all modules, and finds their {@link #problems}. */
    public static Checked check(List<Desired> modules) {
        Combination combination = new Combination(modules);
        List<Problem> problems = new ArrayList<>(combination.problems());
        Handlers handlers = new Handlers(modules);
        Map<String, DeclaredResource> filled = new HashMap<>();
        Map<String, DeclaredResource> edited = new HashMap<>();
        for (Desired module : modules) {
            for (Desired.Item item : module.resources()) {
                DeclaredResource declared = item.declared();
                try {
                    undone(filled, edited, declared, problems);
                } catch (ResourceType.BadResource e) {
                    problems.add(Problem.of(
                            ProblemCode.MODULE_RESOURCE, declared.place(), item.id() + ": " + e.getMessage()));
                }
                for (String notify : declared.notifies()) {
                    if (handlers.find(module.module(), notify).isEmpty()) {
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
                            .forEach(other -> problems.add(undone(item.declared(), other.declared())
                                    .withHint(Messages.text("DeclarationChecks.jobHint"))));
                }
            }
        }
        return problems;
    }

    /** Reports resources that undo each other: one claims a whole thing that the other claims too. */
    private static void undone(
            Map<String, DeclaredResource> filled,
            Map<String, DeclaredResource> edited,
            DeclaredResource declared,
            List<Problem> problems) {
        ResourceId id = declared.resource().id();
        for (Claim claim : declared.resource().footprint().claims()) {
            if (claim.share() == Claim.Share.SHARED) {
                continue;
            }
            String thing = claim.toString();
            boolean whole = claim.share() == Claim.Share.WHOLE;
            @Nullable DeclaredResource before = filled.getOrDefault(thing, whole ? edited.get(thing) : null);
            (whole ? filled : edited).putIfAbsent(thing, declared);
            if (before != null && !before.resource().id().equals(id)) {
                problems.add(undone(declared, before).withHint(hint(claim)));
            }
        }
    }

    private static String hint(Claim claim) {
        return switch (claim.kind()) {
            case Claim.PATH -> Messages.text("DeclarationChecks.pathConflictHint");
            case Claim.ENTRIES -> Messages.text("DeclarationChecks.entriesConflictHint", claim.name());
            default -> Messages.text("DeclarationChecks.claimConflictHint", claim);
        };
    }

    private static Problem undone(DeclaredResource declared, DeclaredResource before) {
        return Problem.of(
                        ProblemCode.MODULE_RESOURCE,
                        declared.place(),
                        Messages.text(
                                "DeclarationChecks.undoEachOther",
                                declared.resource().id(),
                                before.resource().id()))
                .withOther(before.place());
    }
}
