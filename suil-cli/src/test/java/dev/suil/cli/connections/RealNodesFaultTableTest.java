package dev.suil.cli.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.connections.FaultTable.Cell;
import dev.suil.cli.connections.FaultTable.Step;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.RealNodes.Host;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests every step of a node with every fault, in parallel on the hosts called {@code fault-*}.
 * The rows have names such as {@code killed at operation 3}.
 */
@Tag(Tier.SUBJECT)
@Tag(Subject.CONNECTIONS)
@Needs(
        hosts = {
            "fault-01 tmpfs=150m",
            "fault-02 tmpfs=150m",
            "fault-03 tmpfs=150m",
            "fault-04 tmpfs=150m",
            "fault-05 tmpfs=150m",
            "fault-06 tmpfs=150m",
            "fault-07 tmpfs=150m",
            "fault-08 tmpfs=150m",
            "fault-09 tmpfs=150m",
            "fault-10 tmpfs=150m",
            "fault-11 tmpfs=150m",
            "fault-12 tmpfs=150m"
        })
final class RealNodesFaultTableTest {

    private static final String REPORT = "target/fault-table.md";

    /** A cell to run. */
    private record Place(Step step, Fault fault) {
        @Override
        public String toString() {
            return fault.name().toLowerCase(Locale.ROOT) + " at " + step.text();
        }
    }

    @TestFactory
    Stream<DynamicTest> everyFaultIsHandledAtEveryStep(@TempDir Path scratch) throws Exception {
        RealNodes nodes = RealNodes.of();
        List<Host> hosts = nodes.named("fault-");
        List<Place> chosen = Sample.of("faults", all(), 6);
        BlockingQueue<Host> free = new ArrayBlockingQueue<>(hosts.size(), false, hosts);
        Map<String, Object> results = Collections.synchronizedMap(new TreeMap<>());
        ExecutorService pool = Executors.newFixedThreadPool(hosts.size());
        List<Future<?>> running = new ArrayList<>();
        for (Place place : chosen) {
            running.add(pool.submit(() -> results.put(place.toString(), result(place, nodes, free, scratch))));
        }
        for (Future<?> future : running) {
            future.get();
        }
        pool.shutdown();
        report(results);
        return chosen.stream()
                .map(place -> DynamicTest.dynamicTest(
                        place.toString(),
                        () -> assertThat(results.get(place.toString())).isInstanceOf(Cell.class)));
    }

    private static Object result(Place place, RealNodes nodes, BlockingQueue<Host> free, Path scratch)
            throws InterruptedException {
        Host host = free.take();
        Path folder = scratch.resolve(place.toString().replace(' ', '-'));
        try {
            Files.createDirectories(folder);
            return new FaultTable(nodes, host).run(place.step(), place.fault(), folder);
        } catch (IOException | AssertionError | RuntimeException e) {
            System.out.println(place + ": " + e);
            nodes.reset(host.name()); // so that the next cell does not fail because of this one
            return e;
        } finally {
            free.add(host);
        }
    }

    private static List<Place> all() {
        List<Place> all = new ArrayList<>();
        for (Fault fault : Fault.values()) {
            for (Step step : Step.values()) {
                all.add(new Place(step, fault));
            }
        }
        return all;
    }

    private static void report(Map<String, Object> results) throws IOException {
        StringBuilder text = new StringBuilder("| step |");
        for (Fault fault : Fault.values()) {
            text.append(' ').append(fault.name().toLowerCase(Locale.ROOT)).append(" |");
        }
        text.append("\n|").append(" --- |".repeat(Fault.values().length + 1)).append('\n');
        for (Step step : Step.values()) {
            text.append("| ").append(step.text()).append(" |");
            for (Fault fault : Fault.values()) {
                Object result = results.get(new Place(step, fault).toString());
                text.append(' ')
                        .append(
                                result instanceof Cell cell
                                        ? cell.exit() + ", " + cell.rest()
                                        : result == null ? "" : "FAILED")
                        .append(" |");
            }
            text.append('\n');
        }
        text.append("\nMessages:\n\n");
        results.forEach((place, result) -> {
            if (result instanceof Cell cell && !cell.message().isEmpty()) {
                text.append("- ")
                        .append(place)
                        .append(": ")
                        .append(cell.message())
                        .append('\n');
            }
        });
        Path report = Path.of(REPORT);
        Files.createDirectories(report.toAbsolutePath().getParent());
        Files.writeString(report, text);
    }
}
