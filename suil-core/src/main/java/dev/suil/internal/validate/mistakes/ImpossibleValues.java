package dev.suil.internal.validate.mistakes;

import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleValues;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.reads.PathUse;
import dev.suil.internal.workspace.OsRelease;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds comparisons of the OS, the role or a label that never match, such as {@code os.family == "Debian"}. */
final class ImpossibleValues {
    private ImpossibleValues() {}

    static List<Problem> of(LoadedModule module, WorkspaceData data) {
        return ModuleValues.of(module).uses().stream()
                .flatMap(use -> of(use, data))
                .distinct()
                .toList();
    }

    /** A list that has the right value too gets no warning. */
    private static Stream<Problem> of(PathUse use, WorkspaceData data) {
        String path = String.join(".", use.keys());
        return use.literals().stream()
                .flatMap(literal -> meant(use, literal, data)
                        .filter(meant -> !use.literals().contains(meant))
                        .map(meant -> Problem.of(
                                        ProblemCode.MODULE_TEMPLATE,
                                        use.place().apply(use.keys().get(0)),
                                        Messages.text("ImpossibleValues.text", path, literal))
                                .withHint(Messages.text("Suggest.didYouMean", meant)))
                        .stream());
    }

    /** A value that resembles nothing is right: the module may also serve other systems and workspaces. */
    private static Optional<String> meant(PathUse use, Object literal, WorkspaceData data) {
        String path = String.join(".", use.keys());
        if (!(literal instanceof String text)) {
            return Optional.empty();
        }
        String lower = text.toLowerCase(Locale.ROOT);
        return switch (path) {
            case "os.family" -> OsRelease.family(text).or(() -> Suggest.nearest(lower, OsRelease.knownFamilies()));
            case "os.distribution", "os.codename" -> Optional.of(lower);
            default -> {
                List<String> known = path.equals("node.role")
                        ? data.roles()
                        : use.label().map(data::labelValues).orElse(List.of());
                yield known.contains(text)
                        ? Optional.empty()
                        : known.stream()
                                .filter(value -> NameTypos.mayMean(text, value))
                                .findFirst();
            }
        };
    }
}
