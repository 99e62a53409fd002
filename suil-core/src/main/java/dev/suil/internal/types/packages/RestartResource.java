package dev.suil.internal.types.packages;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reboots the host if upgraded packages request it. The {@code reboot} handler does the work. */
public record RestartResource() implements BuiltInResource {

    /** Debian's packages create this file to request a reboot. */
    private static final String ASKED = "/run/reboot-required";

    /** This file exists while a reboot is pending, even if handlers run later. */
    private static final String PENDING = "/run/suil/reboot";

    @Override
    public ResourceId id() {
        return new ResourceId("upgrade", "restart");
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(FilesSource.attributes(ASKED), FilesSource.attributes(PENDING));
    }

    @Override
    public Footprint footprint() {
        return Footprint.NONE;
    }

    @Override
    public List<String> notifies() {
        return List.of("reboot");
    }

    /** Even a forced run does not reboot a host unnecessarily. */
    @Override
    public Work work(Facts facts, boolean force) {
        FileState asked = facts.get(FilesSource.attributes(ASKED));
        if (!asked.exists() || facts.get(FilesSource.attributes(PENDING)).type() == Type.FILE) {
            return Work.nothing();
        }
        return new Work(
                List.of(StepChange.of(
                        Aspect.RUN,
                        "restart",
                        asked.type() == Type.UNKNOWN ? Message.of("Change.unknown") : "needed",
                        "done")),
                List.of(Operation.of(
                        Messages.text("RestartResource.listPackages"), "cat " + ASKED + ".pkgs 2>/dev/null || :\n")),
                FilesSource.predict(ASKED, FileState.ABSENT));
    }

    @Override
    public Map<String, Object> fields(Map<String, Object> item) {
        return Map.of("reboot", true);
    }
}
