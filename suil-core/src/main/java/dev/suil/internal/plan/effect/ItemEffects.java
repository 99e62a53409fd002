package dev.suil.internal.plan.effect;

import dev.suil.Directory;
import dev.suil.data.Origin;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.PlanScope;
import dev.suil.internal.resolve.NotATypo;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.contract.IdleFields;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.GivenContent;
import dev.suil.internal.types.service.CronResource;
import dev.suil.internal.types.write.PathScript;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the items that an apply would change without giving them the effect that they state, such as a file whose name
 * sudo ignores. An item that the host already has gets a warning instead, so that it blocks no other work.
 *
 * @param openSecrets the secrets that the host's units have already
 */
public record ItemEffects(List<Problem> refusals, List<String> warnings, List<String> openSecrets) {

    private interface Search<E extends Exception> {
        List<Flaw> run() throws E;
    }

    /** What {@link #of} asks about these declarations even if nothing changes. It is read with their other facts. */
    public static Set<Fact<?, ?>> reads(List<Desired> desired) {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>();
        if (!SshdSettings.judged(desired).isEmpty()) {
            reads.add(SshdConfig.FILES);
        }
        if (!CronJobs.in(desired).isEmpty()) {
            reads.add(CronResource.DAEMON);
        }
        return reads;
    }

    /** @param due the steps of the plan */
    public static <E extends Exception> ItemEffects of(
            PlanScope scope, DeclaredNode declared, NodeWork due, Outlook<E> outlook) throws E {
        BiPredicate<@Nullable Origin, String> meant = meant(scope.directory());
        List<Search<E>> searches = List.of(
                () -> ofFields(outlook),
                () -> UnreadFiles.in(outlook, declared.probe().os().family(), meant),
                () -> SshdSettings.in(outlook, meant),
                () -> SudoAliases.in(outlook),
                () -> new CronJobs(outlook, due, declared).inPlan(),
                () -> CronFiles.in(outlook),
                () -> UnmountedWrites.in(outlook),
                () -> UserMoves.in(outlook));
        List<Flaw> flaws = new ArrayList<>();
        for (Search<E> search : searches) {
            flaws.addAll(ifReadable(search));
        }
        Predicate<Flaw> isMeant =
                flaw -> flaw.name() != null && meant.test(flaw.item().declared().place(), flaw.name());
        flaws.removeIf(isMeant);
        ItemEffects others = of(flaws);
        // An optional item would leak its secret too.
        List<Flaw> secrets =
                UnitSecrets.in(outlook).stream().filter(isMeant.negate()).toList();
        return new ItemEffects(
                Stream.concat(
                                others.refusals.stream(),
                                secrets.stream().filter(Flaw::refuses).map(ItemEffects::refusal))
                        .toList(),
                others.warnings,
                secrets.stream()
                        .filter(flaw -> !flaw.refuses())
                        .map(flaw -> Messages.text("UnitSecrets.stays", flaw.text(), String.valueOf(flaw.name())))
                        .distinct()
                        .toList());
    }

    /** Tests whether a comment states that a name in the item at a place is meant. */
    private static BiPredicate<@Nullable Origin, String> meant(Directory directory) {
        WorkspaceData workspace = ResolvedRun.of(directory).workspace();
        return workspace == null ? (place, name) -> false : new NotATypo(workspace)::accepts;
    }

    static ItemEffects of(List<Flaw> flaws) {
        Set<Problem> refusals = new LinkedHashSet<>();
        Set<String> warnings = new LinkedHashSet<>();
        for (Flaw flaw : flaws) {
            if (flaw.refuses() && !flaw.item().declared().optional()) {
                refusals.add(refusal(flaw));
            } else {
                warnings.add(Messages.text("PlanWarnings.warning", flaw.item().id(), flaw.text()));
            }
        }
        return new ItemEffects(List.copyOf(refusals), List.copyOf(warnings), List.of());
    }

    private static Problem refusal(Flaw flaw) {
        String text =
                flaw.name() == null ? flaw.text() : Messages.text("ItemEffects.ifMeant", flaw.text(), flaw.name());
        return Problem.of(
                ProblemCode.MODULE_RESOURCE,
                flaw.item().declared().place(),
                Messages.text("ItemEffects.refused", flaw.item().id(), text));
    }

    /** A question that cannot be answered is no evidence. */
    private static <E extends Exception> List<Flaw> ifReadable(Search<E> search) throws E {
        try {
            return search.run();
        } catch (FactException e) {
            return List.of();
        }
    }

    /** The flaws that an item has by itself. */
    private static List<Flaw> ofFields(Outlook<?> outlook) {
        List<Flaw> flaws = new ArrayList<>();
        for (Desired.Item item : outlook.planned()) {
            for (IdleFields.Idle idle : ItemFields.idle(item.declared().fields())) {
                flaws.add(new Flaw(
                        item, idle.warning(), idle.refused(), idle.refused() != null && outlook.changes(item)));
            }
            Resource resource = Outlook.shown(item);
            if (resource instanceof FileResource file && file.wanted() instanceof GivenContent given) {
                // Its interpreter may still be able to read a script that is not executable.
                given.scriptWarning()
                        .ifPresent(text -> flaws.add(new Flaw(
                                item,
                                text,
                                PathScript.name(file.path()),
                                outlook.changes(item)
                                        && outlook.afterApply(file.path())
                                                .filter(then -> (then.mode() & 0111) != 0)
                                                .isPresent())));
            } else if (resource instanceof CommandResource command
                    && CommandResource.hasVariablesForConditions(command)) {
                flaws.addAll(ofConditions(item, command, outlook.now()));
            }
        }
        return flaws;
    }

    /** A condition that fails for lack of a secret decides wrongly, also if it only skips its command. */
    private static List<Flaw> ofConditions(Desired.Item item, CommandResource command, Facts facts) {
        List<Flaw> flaws = new ArrayList<>();
        for (Fact<?, ?> fact : item.declared().resource().reads()) {
            if (fact.key() instanceof CommandCheck.Succeeds check
                    && facts.has(fact)
                    && facts.get(fact).equals(false)) {
                String field = check.command().equals(command.when().unless()) ? "unless" : "only_if";
                command.lacking(check.command())
                        .forEach(name -> flaws.add(
                                new Flaw(item, Messages.text("ItemEffects.secretVariable", field, name), name, true)));
            }
        }
        flaws.sort(Comparator.comparing(Flaw::text));
        return flaws;
    }
}
