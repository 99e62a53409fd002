package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes differences, and modified copies of them. */
final class DifferenceCopies {

    private DifferenceCopies() {}

    /** One that has no handlers, risk, causes and nodes yet. */
    static Difference plain(
            Difference.Kind kind,
            String module,
            String subject,
            List<Difference.Detail> details,
            @Nullable String doubt) {
        return new Difference(kind, module, subject, details, List.of(), doubt, null, List.of(), List.of());
    }

    static Difference doubted(Difference one, String doubt) {
        return one.doubt() == null ? withDoubt(one, doubt) : one;
    }

    static Difference withDoubt(Difference one, @Nullable String doubt) {
        return new Difference(
                one.kind(),
                one.module(),
                one.subject(),
                one.details(),
                one.handlers(),
                doubt,
                one.risk(),
                one.causes(),
                one.nodes());
    }

    static Difference withDetails(Difference one, List<Difference.Detail> details) {
        return new Difference(
                one.kind(),
                one.module(),
                one.subject(),
                details,
                one.handlers(),
                one.doubt(),
                one.risk(),
                one.causes(),
                one.nodes());
    }

    static Difference placed(Difference one, Collection<Difference.Cause> causes, Collection<String> nodes) {
        return new Difference(
                one.kind(),
                one.module(),
                one.subject(),
                one.details(),
                one.handlers(),
                one.doubt(),
                one.risk(),
                List.copyOf(causes),
                List.copyOf(nodes));
    }

    static List<Difference> caused(List<Difference> differences, List<Edits.Edit> edits) {
        Causes causes = new Causes();
        causes.add(edits);
        return causes.assign(differences, subject -> Set.of());
    }

    static Difference withEffects(Difference one, List<String> handlers, List<String> risks) {
        return new Difference(
                one.kind(),
                one.module(),
                one.subject(),
                one.details(),
                handlers,
                one.doubt(),
                risks.isEmpty() ? null : String.join("; ", risks),
                one.causes(),
                one.nodes());
    }
}
