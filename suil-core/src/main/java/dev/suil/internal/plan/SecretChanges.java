package dev.suil.internal.plan;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.LateItem;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Way;
import dev.suil.internal.step.WholeContent;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Confidential;
import dev.suil.internal.types.contract.CustomFiles;
import dev.suil.internal.types.contract.OpenSecret;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Change;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Compares the plans of both renderings of a resource, to keep its secrets out of what is shown. */
final class SecretChanges {
    private SecretChanges() {}

    /** Everything that could become visible on the node while {@code resource} is applied. */
    static List<String> scripts(Resource resource, Facts facts) {
        return Confidential.of(resource).plan(facts, true).operations().stream()
                .map(operation -> operation.summary() + "\n" + operation.script())
                .toList();
    }

    static Problem visible(DeclaredResource shown) {
        return Problem.of(
                        ProblemCode.MODULE_RESOURCE,
                        shown.place(),
                        Messages.text("Planner.exposedSecret", shown.resource().id()))
                .withHint(Messages.text("Planner.exposedSecretHint"));
    }

    /** The changes of a plan. A change is public if the public rendering leads to the same change. */
    static List<StepChange> changes(Work work, Work open) {
        return work.changes().stream()
                .map(change -> change.withSecret(
                        open.changes().stream().noneMatch(other -> same(change.view(), other.view()))))
                .toList();
    }

    /**
     * The access of a step. A key or rule is named only if the public rendering has it too.
     *
     * @param publicly null if the resource has no secret
     */
    static List<AccessChange> access(
            Resource resource, Work work, @Nullable Resource publicly, Work open, Facts facts) {
        List<AccessChange> all = PredictedAccess.of(resource, facts, work);
        List<AccessChange> visible =
                publicly == null || all.isEmpty() ? all : PredictedAccess.of(publicly, facts, open);
        return all.stream()
                .map(one -> publicly == null || visible.contains(one)
                        ? one
                        : AccessChange.of(one.effect(), Way.RIGHT, "", Redactor.MARK))
                .distinct()
                .toList();
    }

    private static boolean same(Change a, Change b) {
        return a instanceof WholeContent left && b instanceof WholeContent right
                ? left.what().equals(right.what())
                        && Arrays.equals(left.from(), right.from())
                        && (left.toBytes() != null && right.toBytes() != null
                                ? left.toBytes().equals(right.toBytes())
                                : Arrays.equals(left.to(), right.to()))
                : a.equals(b);
    }

    /** Whether {@code resource} may create a file into which another declaration writes a secret. */
    static boolean createsSecretFile(Resource resource, Supplier<Set<String>> withSecrets) {
        Resource own = BuiltInResource.innermost(resource);
        @Nullable
        String path = own instanceof EditResource edit && edit.file().create()
                ? edit.file().path()
                : own instanceof FileResource file && file.wanted() == null ? file.path() : null;
        return path != null
                ? withSecrets.get().contains(path)
                : CustomFiles.written(own).stream()
                        .anyMatch(one -> withSecrets.get().contains(one));
    }

    /** A custom type can write several files. One that is the same in both renderings does not have the secret. */
    static List<Message> falseWarnings(Work work, Work open, Facts facts) {
        List<Message> warnings = new ArrayList<>();
        work.predicted().forEach((fact, then) -> {
            if (fact.key() instanceof FileKey key
                    && key.digest()
                    && then instanceof FileState file
                    && file.equals(open.predicted().get(fact))) {
                OpenSecret.in(key.path(), file, facts).forEach(one -> warnings.add(Message.from(one.toString())));
            }
        });
        return warnings;
    }

    /** The paths into which a declaration may write a secret. The name of an edit has more text after its path. */
    static Set<String> paths(List<Desired> desired) {
        Set<String> paths = new HashSet<>();
        for (Desired module : desired) {
            for (Desired.Item item : module.resources()) {
                if (item.hasSecret()
                        || module.late(item.id()).filter(LateItem::hasSecret).isPresent()) {
                    paths.addAll(CustomFiles.written(item.applied()));
                    String name = BuiltInResource.innermost(item.applied()).id().name() + ": ";
                    for (int end = name.indexOf(": "); end >= 0; end = name.indexOf(": ", end + 1)) {
                        paths.add(name.substring(0, end));
                    }
                }
            }
        }
        return paths;
    }
}
