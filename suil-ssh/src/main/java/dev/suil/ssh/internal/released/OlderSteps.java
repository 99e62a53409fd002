package dev.suil.ssh.internal.released;

import dev.suil.diff.Difference;
import dev.suil.internal.check.diff.DiffStep;
import dev.suil.internal.plan.StepSummaries;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.ChangeSummary.Trait;
import dev.suil.internal.step.ListChange;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.plan.StepInfo.Certainty;
import dev.suil.plan.StepInfo.Kind;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent.ShownChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Guesses the stored form of steps from their text. Releases up to 0.5.0 stored none, and neither does a program that
 * makes a plan or a diff with a constructor. The words here are those of these releases, and must not change.
 */
public final class OlderSteps {

    static final String UNKNOWN = "not known yet";
    private static final String LEFTOVER = "leftover ";
    private static final Set<String> LISTS = Set.of("from", "ports", "groups", "modules", "member_of", "attributes");

    private OlderSteps() {}

    public static PlanSummary of(PlannedNode node) {
        List<StepSummary> steps = new ArrayList<>();
        Set<String> ending = new HashSet<>();
        List<String> risks = new ArrayList<>();
        for (String risk : node.risks()) {
            node.leftovers().stream()
                    .filter(one -> risk.endsWith(": access ends: " + one.name()))
                    .findFirst()
                    .ifPresentOrElse(
                            one -> ending.add(one.name()), () -> risks.add(risk.replaceFirst("^\\(\\w+\\): ", "")));
        }
        for (PlannedNode.Resource resource : node.resources()) {
            StepSummary step = of(resource, node.leftovers());
            steps.add(step.withDangers(
                    OlderAccess.of(step, resource.changes(), ending.contains(step.subject())), List.of()));
        }
        for (PlannedNode.Handler handler : node.handlers()) {
            steps.add(StepSummary.handler(StepSummaries.shown(handler.module()), handler.handler())
                    .with(handler.undecided() ? Certainty.UNDECIDED : Certainty.CERTAIN, null));
        }
        return new PlanSummary(steps, risks, List.of(), null, null, null, null, null);
    }

    public static PlanSummary of(NodeRecord node) {
        return OlderOutcomes.of(node);
    }

    public static DiffStep of(Difference difference) {
        Kind kind = switch (difference.kind()) {
            case ADDED -> Kind.CREATE;
            case CHANGED -> Kind.CHANGE;
            case REMOVED -> Kind.REMOVE;
        };
        List<ShownChange> changes = difference.details().stream()
                .map(one -> new ShownChange(one.what(), one.from(), one.to(), one.diff(), false))
                .toList();
        StepSummary step = described(difference.module(), difference.subject(), difference.subject(), kind, changes)
                .with(difference.doubt() == null ? Certainty.CERTAIN : Certainty.UNDECIDED, null);
        return new DiffStep(
                difference,
                step.withDangers(
                        OlderAccess.of(step, changes, false),
                        Stream.ofNullable(difference.risk())
                                .map(risk -> step.subject() + ": " + risk)
                                .toList()),
                changes.stream()
                        .map(one -> ChangeRow.of(
                                one.what(), one.from(), one.to(), one.diff(), describe(step, one, changes)))
                        .toList(),
                difference.handlers().stream()
                        .map(name -> StepSummary.handler(step.module(), name))
                        .toList(),
                DiffStep.Notes.of(),
                DiffStep.Scope.OWN,
                true);
    }

    private static StepSummary of(PlannedNode.Resource resource, List<PlannedLeftover> leftovers) {
        String id = resource.resource();
        boolean pruned = id.startsWith(LEFTOVER);
        String subject =
                pruned ? id.substring(LEFTOVER.length()) : id.equals("upgrade restart") ? "reboot after upgrades" : id;
        String module = leftovers.stream()
                .filter(one -> pruned && one.name().equals(subject))
                .map(PlannedLeftover::module)
                .findFirst()
                .orElse(StepSummaries.shown(resource.module()));
        boolean holds = resource.changes().stream()
                .anyMatch(one -> one.diff() == null
                        && one.preview() != null
                        && !one.preview().startsWith("@@"));
        return described(module, id, subject, pruned ? Kind.REMOVE : kind(id, resource.changes()), resource.changes())
                .with(
                        !resource.undecided() ? Certainty.CERTAIN : holds ? Certainty.RECHECKED : Certainty.UNDECIDED,
                        null);
    }

    private static StepSummary described(
            String module, String id, String subject, Kind kind, List<ShownChange> changes) {
        String[] words = (subject + " ").split(" ", 2);
        StepRole role = role(subject, words[0]);
        String name = words[1].strip();
        StepSummary step = StepSummary.of(module, words[0], name, kind, role)
                .named(id, role == StepRole.EDIT ? name.split(": ", 2)[0] : null);
        return step.withChanges(
                changes.stream().map(change -> describe(step, change, changes)).toList());
    }

    private static StepRole role(String subject, String type) {
        return switch (type) {
            case "file" -> StepRole.FILE;
            case "line", "block", "replace" -> StepRole.EDIT;
            case "directory" -> StepRole.FOLDER;
            case "package" -> StepRole.PACKAGE;
            case "service" -> StepRole.SERVICE;
            case "sysctl" -> StepRole.KERNEL_SETTING;
            case "firewall" -> subject.equals("firewall default") ? StepRole.FIREWALL : StepRole.FIREWALL_RULE;
            case "command" -> StepRole.COMMAND;
            case "assert", "risk" -> StepRole.CHECK;
            default ->
                type.matches("user|group|authorized_key|(postgresql|mariadb)_.*") ? StepRole.NAMED : StepRole.OTHER;
        };
    }

    private static Kind kind(String id, List<ShownChange> changes) {
        if (id.matches("(?s)(command|wait_for|http) .*|upgrade restart")) {
            return Kind.RUN;
        } else if (changes.isEmpty() || id.matches("(?s)(upgrade|service|sysctl) .*")) {
            return Kind.CHANGE;
        }
        ShownChange first = changes.get(0);
        boolean keys = id.startsWith("authorized_key ") && !first.secret();
        List<String> lines = changes.stream()
                .flatMap(change -> Objects.toString(change.diff(), "").lines())
                .filter(line -> line.matches("(?s)[-+].*"))
                .toList();
        if (isGone(first) && !first.what().matches("others|old files|comment") && !"undeclared".equals(first.from())
                || keys && changes.stream().allMatch(change -> change.to() == null)
                || !id.matches("(?s)(file|firewall) .*")
                        && !lines.isEmpty()
                        && lines.stream().allMatch(line -> line.startsWith("-"))) {
            return Kind.REMOVE;
        }
        boolean fresh = (keys || id.matches("(?s)(git|archive|certificate) .*"))
                && changes.stream().allMatch(change -> change.from() == null && !change.secret());
        return fresh || isMissing(first) ? Kind.CREATE : Kind.CHANGE;
    }

    static boolean isGone(ShownChange change) {
        return !change.what().equals("comment") && ("absent".equals(change.to()) || "purged".equals(change.to()));
    }

    private static boolean isMissing(ShownChange change) {
        return "absent".equals(change.from()) || UNKNOWN.equals(change.from());
    }

    private static ChangeSummary describe(StepSummary step, ShownChange change, List<ShownChange> all) {
        String what = change.what();
        boolean lines = change.diff() != null;
        boolean list = !lines
                && (LISTS.contains(what) || what.endsWith("key") && (change.from() == null) != (change.to() == null));
        return new ChangeSummary(List.of(), list ? items(change) : null)
                .with(Trait.IMPLIED, !lines && !change.secret() && isImplied(step, change, all))
                .with(Trait.REMOVAL, isGone(change))
                .with(Trait.UNREAD, UNKNOWN.equals(change.from()))
                .with(Trait.COPY, lines && change.preview() != null)
                .with(
                        Trait.GENERATED,
                        lines
                                && (step.role() == StepRole.FIREWALL
                                        || step.role() == StepRole.KERNEL_SETTING && all.size() > 1));
    }

    static ListChange items(ShownChange change) {
        Function<@Nullable String, List<String>> split = list -> list == null || list.isEmpty()
                ? List.of()
                : change.what().endsWith("key") ? List.of(list) : List.of(list.split(", ?", -1));
        return ListChange.between(split.apply(change.from()), split.apply(change.to()));
    }

    private static boolean isImplied(StepSummary step, ShownChange change, List<ShownChange> all) {
        String what = change.what();
        boolean presence = what.equals(step.type())
                || what.equals(step.name())
                || what.matches("(.* )?type|state|exists|ready|role|database")
                        && !step.type().startsWith("selinux_");
        if (Objects.toString(change.preview(), "").startsWith("@@")) {
            return false;
        }
        return switch (step.kind()) {
            case CREATE ->
                change.from() == null
                        ? "".equals(change.to())
                                || step.type().matches("cron|firewall") && what.matches("mode|owner|group")
                        : isMissing(change)
                                && (presence && String.valueOf(change.to()).matches("[a-z]+")
                                        || "installed".equals(change.to())
                                                && all.size() == step.name().split(", ", -1).length);
            case REMOVE ->
                presence
                        && isGone(change)
                        && (isMissing(change) || !String.valueOf(change.from()).contains(" "));
            case RUN -> presence && !"done with other triggers".equals(change.from());
            default -> false;
        };
    }
}
