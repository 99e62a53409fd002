package dev.suil.internal.json;

import dev.suil.Run;
import dev.suil.internal.support.data.Shard;
import dev.suil.internal.support.text.Messages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON form of a {@link Run} in {@code config --json} and in {@code run.json}. */
public final class RunJson {

    private RunJson() {}

    /** The fields by name, in output order. The values are strings, lists of strings and {@code true}. */
    public static Map<String, Object> of(Run run) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put(kind(run), run.isAll() ? true : run.name());
        put(map, "limit", run.limits());
        put(map, "only", run.only());
        put(map, "phase", run.phase());
        put(map, "shard", run.shard());
        put(map, "scope", run.scope() == null ? null : run.scope().word());
        put(map, "set", run.overrides());
        put(map, "job", run.job());
        put(map, "skip", run.skipped());
        return map;
    }

    private static void put(Map<String, Object> map, String key, @Nullable Object value) {
        if (value != null && !value.equals(List.of())) {
            map.put(key, value);
        }
    }

    private static String kind(Run run) {
        return run.isAll() ? "all" : run.role() == null ? "node" : "role";
    }

    /** Returns {@code run} without these fields, and without a program's condition and phases. */
    public static Run without(Run run, String... fields) {
        Map<String, Object> map = of(run);
        List.of(fields).forEach(map::remove);
        return read(map).orElseThrow();
    }

    /** Reads the fields that {@link #of} returns; empty if they are not valid. */
    public static Optional<Run> read(Map<String, Object> map) {
        if (!map.entrySet().stream().allMatch(field -> isValid(field.getKey(), field.getValue()))) {
            return Optional.empty();
        }
        Run run;
        if (map.get("role") instanceof String role) {
            run = Run.role(role);
        } else if (map.get("node") instanceof String node) {
            run = Run.node(node);
        } else if (Boolean.TRUE.equals(map.get("all"))) {
            run = Run.all();
        } else {
            return Optional.empty();
        }
        for (String limit : texts(map.get("limit"))) {
            run = run.limit(limit);
        }
        if (map.containsKey("only")) {
            run = run.only(texts(map.get("only")));
        }
        if (map.get("phase") instanceof String phase) {
            run = run.phase(phase);
        }
        if (map.get("shard") instanceof String text) {
            run = run.shard(text);
        }
        if (map.get("scope") instanceof String word) {
            run = run.scope(Run.Scope.parse(word).orElseThrow());
        }
        for (String assignment : texts(map.get("set"))) {
            run = run.set(assignment);
        }
        if (map.get("job") instanceof String job) {
            run = run.job(job);
        }
        for (String module : texts(map.get("skip"))) {
            run = run.skip(module);
        }
        return Optional.of(run);
    }

    /** Skipping a damaged field would select more nodes. */
    private static boolean isValid(String key, @Nullable Object value) {
        return switch (key) {
            case "limit", "only", "set", "skip" -> !texts(value).isEmpty();
            case "role", "node", "phase", "job" -> value instanceof String;
            case "shard" -> Shard.parse(String.valueOf(value)).isPresent();
            case "scope" -> Run.Scope.parse(String.valueOf(value)).isPresent();
            default -> true;
        };
    }

    private static List<String> texts(@Nullable Object value) {
        return value instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** The selection of a run, such as {@code role web}. */
    public static String words(Run run) {
        StringBuilder text =
                new StringBuilder(run.isAll() ? Messages.text("RunText.allNodes") : kind(run) + " " + run.name());
        if (!run.limits().isEmpty()) {
            text.append(Messages.text("RunText.limits", String.join(" or ", run.limits())));
        }
        if (run.scope() != null) {
            text.append(Messages.text("RunText.scope", run.scope().word()));
        }
        if (run.job() != null) {
            text.append(Messages.text("RunText.job", run.job()));
        }
        run.skipped().forEach(module -> text.append(Messages.text("RunText.skipped", module)));
        run.overrides().forEach(assignment -> text.append(", with ").append(assignment));
        return text.toString();
    }
}
