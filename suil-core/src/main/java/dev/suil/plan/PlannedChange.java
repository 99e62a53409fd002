package dev.suil.plan;

import dev.suil.internal.text.Messages;
import dev.suil.resource.Change;

/**
 * A difference between a node and its data, and whether it is secret.
 *
 * @param secret whether a secret is part of the values, so that they must not be shown
 */
public record PlannedChange(Change change, boolean secret) {

    @Override
    public String toString() {
        return secret ? Messages.text("PlannedChange.secretDiffers", change.what()) : change.toString();
    }
}
