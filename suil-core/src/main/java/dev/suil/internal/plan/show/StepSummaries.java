package dev.suil.internal.plan.show;

import dev.suil.internal.module.declared.BuiltInHandlers;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.AccessChange.Effect;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.ChangeSummary.Trait;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.StepSummary.Certainty;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.database.MariadbUserType;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.packages.RestartResource;
import dev.suil.plan.Step.Kind;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes the stored form of the steps and handlers of a plan. */
public final class StepSummaries {

    private static final Pattern WORD = Pattern.compile("[a-z]+");

    private StepSummaries() {}

    public static StepSummary of(String module, PlannedResource step) {
        Resource resource = step.declared().resource();
        Kind kind = kind(step.declared(), step.changes());
        ResourceId cause = step.recheckedAfter();
        List<AccessChange> access = new ArrayList<>(step.access());
        if (cause == null) {
            Effect effect = kind == Kind.CREATE ? Effect.BEGINS : kind == Kind.REMOVE ? Effect.ENDS : Effect.CHANGES;
            PredictedAccess.stated(resource).forEach(one -> access.add(AccessChange.of(effect, one)));
        }
        return of(module, resource, kind)
                .with(
                        cause != null
                                ? Certainty.RECHECKED
                                : step.undecided() ? Certainty.UNDECIDED : Certainty.CERTAIN,
                        cause == null ? null : cause.toString())
                .withChanges(step.changes().stream()
                        .map(change -> of(step, change, kind))
                        .toList())
                .withDangers(
                        access,
                        risks(resource, step.risks()).map(Message::toString).toList());
    }

    /** Saved plans have the end of a leftover's access as a risk too. */
    public static Stream<Message> risks(Resource resource, List<Message> all) {
        return all.stream().filter(risk -> !(resource instanceof Removing && risk.is("Removing.accessEnds")));
    }

    /** A certain step without changes. */
    public static StepSummary of(String module, Resource resource, Kind kind) {
        ResourceId id = resource.id();
        Resource own = BuiltInResource.innermost(resource);
        StepSummary summary;
        if (own instanceof Removing removal) {
            String[] words = (removal.entry().name() + " ").split(" ", 2);
            summary = StepSummary.of(
                    removal.entry().applied().module(), words[0], words[1].strip(), kind, StepRole.OTHER);
        } else if (own instanceof RestartResource) {
            // Hosts and saved plans store its id, so that cannot change.
            summary = StepSummary.of(
                    module, "reboot", Messages.text("StepSummaries.afterUpgrades"), kind, StepRole.OTHER);
        } else {
            StepRole role = role(own);
            summary = StepSummary.of(shown(module), id.type(), id.name(), kind, role);
        }
        return summary.named(
                id.toString(), own instanceof EditResource edit ? edit.file().path() : null);
    }

    /** Empty for the names under which suil files its own work. */
    public static String shown(String module) {
        return module.startsWith("(") ? "" : module;
    }

    public static boolean isAbsent(DeclaredResource declared) {
        return Boolean.TRUE.equals(declared.fields().get("absent"))
                || "absent".equals(declared.fields().get("state"));
    }

    private static StepRole role(Resource own) {
        return own instanceof ExplainsSteps type ? type.role() : StepRole.OTHER;
    }

    private static Kind kind(DeclaredResource declared, List<StepChange> changes) {
        Resource own = BuiltInResource.innermost(declared.resource());
        if (own instanceof Removing || isAbsent(declared)) {
            return Kind.REMOVE;
        } else if (own instanceof BuiltInResource) {
            boolean runs =
                    role(own) == StepRole.COMMAND || changes.stream().anyMatch(change -> change.aspect() == Aspect.RUN);
            // A resource that only removes other objects, as a purged folder does, still claims its own.
            boolean goes = !changes.isEmpty()
                    && changes.get(0).aspect() == Aspect.REMOVAL
                    && (own instanceof MariadbUserType
                            || own.footprint().claims().stream()
                                    .allMatch(claim -> claim.removal().equals(Removal.CLEARED)
                                            || claim.removal().equals(Removal.NONE)));
            return runs
                    ? Kind.RUN
                    : goes
                            ? Kind.REMOVE
                            : (own instanceof ExplainsSteps type
                                            ? type.isCreatedBy(changes)
                                            : ExplainsSteps.startsWithCreation(changes))
                                    ? Kind.CREATE
                                    : Kind.CHANGE;
        }
        Aspect first = changes.isEmpty() ? Aspect.OTHER : ofCustomType(changes.get(0));
        return first == Aspect.CREATION ? Kind.CREATE : first == Aspect.REMOVAL ? Kind.REMOVE : Kind.CHANGE;
    }

    /** A custom type says with the value {@code absent} in its first change that its object comes or goes. */
    private static Aspect ofCustomType(StepChange change) {
        Message absent = Message.from(Check.presence(false));
        return absent.equals(change.from())
                ? Aspect.CREATION
                : absent.equals(change.to()) ? Aspect.REMOVAL : Aspect.OTHER;
    }

    public static ChangeSummary of(PlannedResource step, StepChange change, Kind kind) {
        Resource own = BuiltInResource.innermost(step.declared().resource());
        if (change.secret()) {
            return ChangeSummary.PLAIN;
        }
        Aspect aspect = own instanceof BuiltInResource ? change.aspect() : ofCustomType(change);
        ChangeSummary usual = new ChangeSummary(List.of(), change.items())
                .with(Trait.IMPLIED, isImplied(change, aspect, kind))
                .with(Trait.REMOVAL, aspect == Aspect.REMOVAL)
                .with(Trait.UNREAD, change.isUnread())
                .with(
                        Trait.COPY,
                        change.content() != null
                                && change.content().isNew()
                                && step.declared().fields().containsKey("source"));
        return own instanceof ExplainsSteps builtIn ? builtIn.describe(change, usual, step.changes()) : usual;
    }

    /** A version, a server or a list of files says more than the mark of the row. */
    private static boolean isImplied(StepChange change, Aspect aspect, Kind kind) {
        String to = change.to() == null || change.to().key() != null
                ? null
                : change.to().toString();
        return switch (kind) {
            case CREATE ->
                aspect == Aspect.CREATION && to != null && WORD.matcher(to).matches()
                        || change.from() == null && "".equals(to);
            case REMOVE ->
                aspect == Aspect.REMOVAL
                        && (change.isUnread()
                                || change.from() != null
                                        && change.from().key() == null
                                        && WORD.matcher(change.from()).matches());
            case RUN -> aspect == Aspect.RUN;
            default -> false;
        };
    }

    /** A certain handler. */
    public static StepSummary handler(String module, String name) {
        return StepSummary.handler(shown(module), name)
                .withDangers(List.of(), risks(name).map(Message::toString).toList());
    }

    public static List<StepSummary> handlers(String module, Collection<String> names) {
        return names.stream().map(name -> handler(module, name)).toList();
    }

    public static Stream<Message> risks(String handler) {
        return handler.equals(BuiltInHandlers.REBOOT) ? Stream.of(Message.of("StepSummaries.reboot")) : Stream.empty();
    }

    /** @param notifying the steps that notify it, of all modules */
    public static StepSummary of(PlannedHandler handler, boolean certain, Stream<PlannedResource> notifying) {
        StepSummary summary =
                handler(handler.handler().module(), handler.handler().name());
        if (certain) {
            return summary;
        }
        List<PlannedResource> steps = notifying.toList();
        boolean rechecked = !steps.isEmpty() && steps.stream().allMatch(step -> step.recheckedAfter() != null);
        return rechecked
                ? summary.with(Certainty.RECHECKED, String.valueOf(steps.get(0).recheckedAfter()))
                : summary.with(Certainty.UNDECIDED, null);
    }
}
