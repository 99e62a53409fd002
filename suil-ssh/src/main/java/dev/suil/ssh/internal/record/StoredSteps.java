package dev.suil.ssh.internal.record;

import dev.suil.internal.step.PlanSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the steps in saved plans and records. Steps that this version cannot read count as missing. */
public final class StoredSteps {

    /** The key of the steps in a node's record. */
    public static final String OUTCOMES = "outcomes";

    public record OfPlan(@Nullable Map<String, PlanSummary> steps) {}

    public record OfRecord(@Nullable PlanSummary outcomes) {}

    private StoredSteps() {}

    public static Map<String, PlanSummary> ofPlan(byte[] json) {
        try {
            return Objects.requireNonNullElse(
                    RecordReader.read(json, OfPlan.class).steps(), Map.of());
        } catch (IOException e) {
            return Map.of();
        }
    }

    public static Optional<PlanSummary> ofRecord(Path file) {
        try {
            return Optional.ofNullable(RecordReader.read(file, OfRecord.class).outcomes());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
