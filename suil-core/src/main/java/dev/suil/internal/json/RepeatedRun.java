package dev.suil.internal.json;

import dev.suil.Run;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What {@link Run#failedOf} repeats: the selection of a record, with the run's {@code name} and its {@code failed} nodes. */
public record RepeatedRun(Map<String, Object> fields) {

    /** The selection of nodes, with the overrides. */
    public Run nodes() {
        if (texts("set").stream().anyMatch(override -> override.contains(PlainSecretMask.MARK))) {
            throw Rejections.usage(
                    Messages.text("RepeatedRun.hiddenValue", fields.get("name")),
                    Messages.text("RepeatedRun.hiddenValueHint"));
        }
        Map<String, Object> nodes = new HashMap<>(fields);
        nodes.keySet().removeAll(List.of("shard", "job", "skip"));
        return RunJson.read(nodes)
                .orElseThrow(() -> Rejections.usage(
                        Messages.text("RepeatedRun.noSelection", fields.get("name")),
                        Messages.text("RepeatedRun.noSelectionHint")));
    }

    public List<String> failed() {
        List<String> failed = texts("failed");
        if (failed.isEmpty()) {
            throw Rejections.usage(Messages.text("RepeatedRun.noFailure", fields.get("name")), null);
        }
        return failed;
    }

    /** The values of a field that has one or several; empty if it is missing. */
    public List<String> texts(String key) {
        @Nullable Object value = fields.get(key);
        return (value instanceof List<?> list ? list.stream() : Stream.ofNullable(value))
                .map(String::valueOf)
                .toList();
    }
}
