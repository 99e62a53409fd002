package dev.suil.internal.validate.mistakes;

import dev.suil.data.Origin;
import dev.suil.internal.resolve.UsedKeys;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.resolve.phase.Phases;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.DataReads;
import dev.suil.internal.template.reads.PathUse;
import dev.suil.internal.workspace.OsRelease;
import dev.suil.internal.workspace.phase.PhaseCondition;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds comparisons of the OS, the role or a label that never match, such as {@code os.family == "Debian"}. */
final class ImpossibleValues {

    private ImpossibleValues() {}

    /** A line that also has the right value is not reported. */
    static List<Mistake> of(List<PathUse> uses, WorkspaceData data) {
        List<Mistake> found = new ArrayList<>();
        for (PathUse use : uses) {
            for (Object literal : use.literals()) {
                if (literal instanceof String text) {
                    meant(use, text, data)
                            .filter(meant -> !meant.equals(text) && !isBeside(meant, use, uses))
                            .ifPresent(meant -> found.add(mistake(use, text, meant)));
                }
            }
        }
        return found;
    }

    private static boolean isBeside(String meant, PathUse use, List<PathUse> uses) {
        return uses.stream()
                .filter(other ->
                        other.keys().equals(use.keys()) && other.literals().contains(meant))
                .map(ImpossibleValues::place)
                .anyMatch(other -> other.file().equals(place(use).file())
                        && other.line() == place(use).line());
    }

    private static Origin place(PathUse use) {
        return use.place().apply(use.keys().get(0));
    }

    /** {@link LabelTypos} finds the nodes that a slip in a label concerns. A module from elsewhere may know other roles. */
    private static Mistake mistake(PathUse use, String text, String meant) {
        boolean certain = use.keys().get(0).equals("os")
                ? OsRelease.family(text).isPresent() || text.equalsIgnoreCase(meant) || NameTypos.isSlip(text, meant)
                : use.label().isEmpty() && NameTypos.isSlip(text, meant) && !UsedKeys.isForOthers(place(use));
        return never(ProblemCode.MODULE_TEMPLATE, place(use), String.join(".", use.keys()), text, meant, certain);
    }

    private static Mistake never(
            ProblemCode code, Origin place, String what, String text, String meant, boolean certain) {
        return Mistake.of(
                Problem.of(code, place, Messages.text("ImpossibleValues.text", what, text))
                        .withHint(Messages.text("Suggest.didYouMean", meant)),
                certain,
                text);
    }

    /** A value that resembles nothing is right: the module may also serve other systems and workspaces. */
    private static Optional<String> meant(PathUse use, String text, WorkspaceData data) {
        String path = String.join(".", use.keys());
        String lower = text.toLowerCase(Locale.ROOT);
        return switch (path) {
            case "os.family" -> OsRelease.family(text).or(() -> Suggest.nearest(lower, OsRelease.knownFamilies()));
            case "os.distribution", "os.codename" -> Optional.of(lower);
            case "node.role" -> near(text, data.roles());
            default -> near(text, use.label().map(data::labelValues).orElse(List.of()));
        };
    }

    private static Optional<String> near(String text, Collection<String> known) {
        return known.contains(text)
                ? Optional.empty()
                : known.stream()
                        .filter(value -> NameTypos.mayMean(text, value))
                        .min(Comparator.comparing(value -> !NameTypos.isSlip(text, value)));
    }

    /** The conditions of phases that name a role or a module with a slip, so that its nodes go into another phase. */
    static List<Mistake> inPhases(WorkspaceData data) {
        List<Mistake> found = new ArrayList<>();
        Phases.conditions(data.common().phases())
                .flatMap(PhaseCondition::leaves)
                .forEach(condition -> {
                    if (condition instanceof PhaseCondition.Role role) {
                        found.addAll(unknown("role", role.any(), role.place(), data.roles(), name -> false));
                    } else if (condition instanceof PhaseCondition.Module module) {
                        found.addAll(unknown(
                                "module",
                                module.any(),
                                module.place(),
                                data.modules().names(),
                                data.otherReaders()::isModule));
                    } else if (condition instanceof PhaseCondition.Holds holds) {
                        of(DataReads.of(holds.expression()), data).stream()
                                .filter(Mistake::refused)
                                .forEach(found::add);
                    }
                });
        return found;
    }

    private static List<Mistake> unknown(
            String what, List<String> names, Origin place, Collection<String> known, Predicate<String> exists) {
        return names.stream()
                .flatMap(name -> near(name, known)
                        .filter(meant -> NameTypos.isSlip(name, meant) && !names.contains(meant) && !exists.test(name))
                        .map(meant -> never(ProblemCode.PHASE_BAD, place, what, name, meant, true))
                        .stream())
                .toList();
    }
}
