package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.plan.PlanJson;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Change;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A difference between a node and its data, and whether it is secret.
 *
 * @param secret whether a secret is part of the values, so that they must not be shown. A plan from
 *     {@code OpenWorkspace} then has no values in {@code change}
 */
public record PlannedChange(Change change, boolean secret) {

    @Override
    public String toString() {
        return secret ? Messages.text("PlannedChange.secretDiffers", change.what()) : change.toString();
    }

    @JsonValue
    Map<String, @Nullable Object> json() {
        return PlanJson.of(this);
    }
}
