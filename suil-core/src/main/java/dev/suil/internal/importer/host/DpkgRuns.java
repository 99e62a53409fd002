package dev.suil.internal.importer.host;

import dev.suil.internal.importer.host.HostReport.Entry;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The times when dpkg ran on a host. A file last modified during a run was written by a package script.
 *
 * <p>The dpkg log uses local times without a time zone, and the zone may have changed since. So each run is compared
 * with the modification times of the file lists that it wrote.
 */
final class DpkgRuns {

    /** Runs less than this many seconds apart belong to the same apt call. */
    private static final int BREAK = 5;
    /** The assumed maximum duration of the OS installation, in seconds. */
    private static final int INSTALLATION = 3600;
    /** Time zone offsets are multiples of this number of seconds. */
    private static final int ZONE_STEP = 900;

    private final List<long[]> runs = new ArrayList<>();
    /** The time in seconds when dpkg wrote each package's file list, by list name. */
    private final Map<String, Double> lists = new HashMap<>();

    private final double installed;

    DpkgRuns(HostReport report) {
        report.rows("unpacked").forEach(row -> lists.put(row.get(0), HostReport.number(row.get(1))));
        installed = lists.values().stream().min(Double::compare).orElse(0.0);
        List<List<String>> logged = report.rows("run");
        long offset = logged.stream()
                .flatMap(run -> offset(run.get(2)).stream())
                .findFirst()
                .orElse(0L);
        for (List<String> run : logged) {
            offset = offset(run.get(2)).orElse(offset);
            long from = seconds(run.get(0)) - offset;
            long to = seconds(run.get(1)) - offset;
            long[] last = runs.isEmpty() ? new long[] {0, Long.MIN_VALUE / 2} : runs.get(runs.size() - 1);
            if (from >= last[1] && from - last[1] <= BREAK) {
                last[1] = to;
            } else {
                runs.add(new long[] {from, to});
            }
        }
    }

    /**
     * The offset of the log's time zone during a run.
     *
     * @param unpacked words in the form {@code time=package}
     */
    private Optional<Long> offset(String unpacked) {
        for (String word : HostReport.words(unpacked)) {
            String[] parts = word.split("=", 2);
            String name = parts.length < 2 ? "" : parts[1];
            Double written = lists.getOrDefault(name + ".list", lists.get(name.replaceFirst(":.*", "") + ".list"));
            if (written != null) {
                double difference = seconds(parts[0]) - written;
                long offset = Math.round(difference / ZONE_STEP) * ZONE_STEP;
                if (Math.abs(difference - offset) <= BREAK) {
                    return Optional.of(offset);
                }
            }
        }
        return Optional.empty();
    }

    private static long seconds(String local) {
        try {
            return LocalDateTime.parse(local).toEpochSecond(ZoneOffset.UTC);
        } catch (DateTimeException e) {
            return 0;
        }
    }

    /** Whether a package was installed with the OS and has not been updated since. */
    boolean isInitial(String name) {
        return lists.getOrDefault(name + ".list", Double.MAX_VALUE) < installed + INSTALLATION;
    }

    /**
     * Whether the file was last written by a package script.
     *
     * @param named whether such a script mentions the path; this is the deciding factor for files from the first and
     *     last second of a run, and from before the log begins
     */
    boolean wrote(Entry file, boolean named) {
        // OS images often lack the log.
        if (named
                && file.time()
                        < Math.min(installed + INSTALLATION, runs.isEmpty() ? Double.MAX_VALUE : runs.get(0)[0])) {
            return true;
        }
        int edge = named ? 0 : 1;
        long second = (long) Math.floor(file.time());
        return runs.stream().anyMatch(run -> run[0] + edge <= second && second <= run[1] - edge);
    }
}
