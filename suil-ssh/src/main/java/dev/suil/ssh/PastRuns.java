package dev.suil.ssh;

import dev.suil.internal.support.data.Shard;
import dev.suil.ssh.internal.records.RunFolders;
import dev.suil.ssh.internal.stored.RecordedRun;
import dev.suil.ssh.internal.stored.StoredRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The recorded runs of a workspace, newest first. */
public final class PastRuns {

    /** The alias that {@link #find} accepts for the newest run. */
    public static final String LAST = "last";

    private final List<PastRun> runs;

    private PastRuns(List<RecordedRun> runs) {
        this.runs = List.copyOf(runs);
    }

    /**
     * Reads the runs that exist now. Folders without a readable run are ignored.
     *
     * @throws dev.suil.SuilException if a run has a newer format than this version reads
     */
    public static PastRuns of(Path workspace) {
        List<RecordedRun> single = RunFolders.newestFirst(workspace).stream()
                .flatMap(folder -> RecordedRun.read(folder).stream())
                .toList();
        return new PastRuns(joined(single));
    }

    public List<PastRun> list() {
        return runs;
    }

    /** Finds a run by its name, by the name of one of its shards, or by {@link #LAST}. */
    public Optional<PastRun> find(String name) {
        return runs.stream()
                .filter(run -> name.equals(LAST)
                        || run.folders().stream()
                                .anyMatch(folder ->
                                        folder.getFileName().toString().equals(name)))
                .findFirst();
    }

    /** Merges the shards of each run. */
    private static List<RecordedRun> joined(List<RecordedRun> newestFirst) {
        List<List<RecordedRun>> runs = new ArrayList<>();
        Map<Map<String, Object>, List<RecordedRun>> open = new HashMap<>();
        for (int i = 0; i < newestFirst.size(); i++) {
            RecordedRun part = newestFirst.get(i);
            @Nullable List<RecordedRun> parts = open.get(selection(part));
            if (parts == null || !belongsTo(parts, part, newestFirst.subList(i + 1, newestFirst.size()))) {
                parts = new ArrayList<>();
                open.put(selection(part), parts);
                runs.add(parts);
            }
            parts.add(part);
        }
        return runs.stream().map(PastRuns::join).toList();
    }

    /**
     * Whether a shard belongs to the same run as newer ones. Shards share no ID, so one that failed and was retried is
     * assigned to the run that is closer in time.
     */
    private static boolean belongsTo(List<RecordedRun> newer, RecordedRun part, List<RecordedRun> older) {
        Optional<Shard> shard = shard(part);
        if (shard.isEmpty()) {
            return false;
        }
        List<Optional<Shard>> found =
                newer.stream().map(PastRuns::shard).distinct().toList();
        if (!found.contains(shard)) {
            return true;
        }
        if (part.record().ended() != null && part.failed().isEmpty()) {
            return false;
        }
        long gap = started(newer.get(newer.size() - 1)) - started(part);
        return found.size() < shard.get().count()
                || older.stream()
                        .takeWhile(other -> started(part) - started(other) < gap)
                        .noneMatch(other -> selection(other).equals(selection(part))
                                && !shard(other).equals(shard));
    }

    private static long started(PastRun run) {
        return run.started().getEpochSecond();
    }

    /** The options that all shards of a run have in common. */
    private static Map<String, Object> selection(RecordedRun run) {
        Map<String, Object> selection = new HashMap<>(run.record().run());
        shard(run).ifPresent(shard -> selection.put("shard", shard.count()));
        return selection;
    }

    private static Optional<Shard> shard(RecordedRun run) {
        return run.record().run().get("shard") instanceof String text ? Shard.parse(text) : Optional.empty();
    }

    private static RecordedRun join(List<RecordedRun> parts) {
        if (parts.size() == 1) {
            return parts.get(0);
        }
        Map<Optional<Shard>, StoredRun> records = new LinkedHashMap<>();
        parts.forEach(part -> records.merge(shard(part), part.record(), StoredRun::withChangesOf));
        return new RecordedRun(
                parts.get(0).name(),
                parts.stream().flatMap(part -> part.folders().stream()).toList(),
                StoredRun.joined(List.copyOf(records.values())));
    }
}
