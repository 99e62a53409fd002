package dev.suil.internal.released;

import dev.suil.internal.step.Step;
import dev.suil.internal.types.base.Effect;
import dev.suil.internal.types.base.NewContent;
import dev.suil.internal.types.base.TextFile;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Operation;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Edits that the host's shell computes, for a program that runs the operations of a plan itself. Unlike an apply, it
 * does not plan an edit again after a package or a command has changed the file.
 */
public final class HostEdits {
    private HostEdits() {}

    public static PlannedResource in(PlannedResource resource) {
        return resource.operations().stream().noneMatch(Effect::edits)
                ? resource
                : Step.of(resource)
                        .withOperations(
                                resource.operations().stream()
                                        .map(HostEdits::of)
                                        .toList(),
                                resource.with())
                        .view();
    }

    private static Operation of(Operation now) {
        if (!Effect.edits(now) || Effect.files(now).anyMatch(file -> isBeyondShell(file.content()))) {
            return now;
        }
        Operation old = ReleasedOperations.OLDER.of(now);
        return new Operation(
                now.summary(), old.script(), null, now.timeout(), now.user(), null, now.trigger(), old.inputBytes());
    }

    /** The shell matches bytes, and knows neither a byte order mark nor mixed line endings. */
    private static boolean isBeyondShell(@Nullable NewContent content) {
        return content instanceof NewContent.Edited edited
                && edited.before() != null
                && (!new TextFile(edited.before()).isPlain()
                        || !StandardCharsets.US_ASCII
                                .newEncoder()
                                .canEncode(edited.edit().name()));
    }
}
