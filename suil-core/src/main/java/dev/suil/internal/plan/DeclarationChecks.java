package dev.suil.internal.plan;

import dev.suil.internal.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.ResourceId;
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
        List<Problem> problems = new ArrayList<>();
        Handlers handlers = new Handlers(modules);
        Map<ResourceId, DeclaredResource> first = new HashMap<>();
        Map<String, DeclaredResource> filled = new HashMap<>();
        Map<String, DeclaredResource> edited = new HashMap<>();
        for (Desired module : modules) {
            for (Desired.Item item : module.resources()) {
                DeclaredResource declared = item.declared();
                twice(first, declared, problems);
                undone(filled, edited, declared, problems);
                for (String notify : declared.notifies()) {
                    if (handlers.find(module.module(), notify).isEmpty()) {
                        problems.add(handlers.unknown(module.module(), notify, declared.place()));
                    }
                }
            }
        }
        return problems;
    }

    /** Reports conflicting declarations of one resource. Two modules may declare the same package. */
    private static void twice(
            Map<ResourceId, DeclaredResource> first, DeclaredResource declared, List<Problem> problems) {
        ResourceId id = declared.resource().id();
        @Nullable DeclaredResource before = first.putIfAbsent(id, declared);
        if (before != null && !before.resource().equals(declared.resource())) {
            problems.add(Problem.of(
                            ProblemCode.MODULE_RESOURCE,
                            declared.place(),
                            Messages.text("DeclarationChecks.twoDifferentDeclarations", id))
                    .withOther(before.place())
                    .withHint(
                            id.type().equals("command")
                                    ? Messages.text("DeclarationChecks.ownNameHint")
                                    : Messages.text("DeclarationChecks.duplicateHint")));
        }
    }

    /** Reports resources that undo each other: one sets a whole file that the other sets or edits too. */
    private static void undone(
            Map<String, DeclaredResource> filled,
            Map<String, DeclaredResource> edited,
            DeclaredResource declared,
            List<Problem> problems) {
        ResourceId id = declared.resource().id();
        for (String path : declared.resource().fills()) {
            @Nullable DeclaredResource before = filled.putIfAbsent(path, declared);
            before = before == null ? edited.get(path) : before;
            if (before != null && !before.resource().id().equals(id)) {
                problems.add(undone(declared, before));
            }
        }
        for (String path : declared.resource().edits()) {
            @Nullable DeclaredResource before = filled.get(path);
            if (before != null) {
                problems.add(undone(declared, before));
            }
            edited.putIfAbsent(path, declared);
        }
    }

    private static Problem undone(DeclaredResource declared, DeclaredResource before) {
        return Problem.of(
                        ProblemCode.MODULE_RESOURCE,
                        declared.place(),
                        Messages.text(
                                "DeclarationChecks.undoEachOther",
                                declared.resource().id(),
                                before.resource().id()))
                .withOther(before.place())
                .withHint(Messages.text("DeclarationChecks.pathConflictHint"));
    }
}
