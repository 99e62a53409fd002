package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.NodePlan;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An object that suil applied earlier, that is no longer declared, and that still exists on the host.
 *
 * @param module the module that declared it
 * @param name such as {@code file /etc/motd}; {@code suil forget} takes it
 * @param access whether it lets a user log in or gives a right
 * @param fate one of the constants of this class
 * @param reason why it stays, or why a part of it does; null if nothing stays
 * @param waits whether pruning would remove it, but keeps it because it may have left the data by mistake
 */
public record PlannedLeftover(
        String module,
        String name,
        boolean access,
        String fate,
        @Nullable String reason,
        boolean waits) {

    /** The plan removes it. */
    public static final String PRUNED = "pruned";

    /** A run with pruning would remove it. */
    public static final String PRUNABLE = "prunable";

    /** It stays, and is listed again. */
    public static final String KEPT = "kept";

    /** It stays, and the host stops tracking it. */
    public static final String FORGOTTEN = "forgotten";

    /** As the API shows it. */
    public NodePlan.Leftover view() {
        return new View(
                module,
                name,
                access,
                fate.equals(PRUNED),
                fate.equals(PRUNABLE),
                waits,
                Optional.ofNullable(reason),
                this);
    }

    private record View(
            String module,
            String name,
            boolean access,
            boolean pruned,
            boolean prunable,
            boolean waits,
            Optional<String> reason,
            @JsonValue PlannedLeftover row)
            implements NodePlan.Leftover {
        @Override
        public String toString() {
            return row.toString();
        }
    }

    /** Its line in the text of a plan. */
    @Override
    public String toString() {
        return Messages.text("PlanText.leftover", name, fate, reason == null ? "" : ": " + reason);
    }

    /** Whether {@code pattern} is its name. In it, {@code *} matches any text. */
    public boolean matches(String pattern) {
        return name.matches("(?s)" + Pattern.quote(pattern).replace("*", "\\E.*\\Q"));
    }
}
