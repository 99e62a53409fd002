package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.internal.workspace.FileTrees;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs a scenario in several sizes, and checks how the cost of each of its steps grows. See {@link GrowthTest}. */
abstract class GrowingHost extends PruningHost {

    static final String DRY_RUN = "apply --all --dry-run";
    static final String APPLY = "apply --all --confirm";

    private final Map<String, List<Cost>> costs = new LinkedHashMap<>();

    private record Cost(long allocated, long read) {
        static Cost soFar() throws Exception {
            Object allocated = ManagementFactory.getPlatformMBeanServer()
                    .getAttribute(ManagementFactory.getThreadMXBean().getObjectName(), "TotalThreadAllocatedBytes");
            String read = Files.readAllLines(Path.of("/proc/self/io")).get(0);
            return new Cost((Long) allocated, Long.parseLong(read.substring("rchar: ".length())));
        }

        Cost minus(Cost other) {
            return new Cost(allocated - other.allocated, read - other.read);
        }
    }

    interface Scenario {
        void run(int size) throws Exception;
    }

    void measure(String step, String command, String expected) throws Exception {
        List<ProcessHandle> others = ProcessHandle.current().children().toList();
        Cost before = Cost.soFar();
        String output = suil(0, command);
        // Linux adds the reads of a child when it has ended, and the host's shell can outlive the run.
        for (ProcessHandle child : ProcessHandle.current().children().toList()) {
            if (!others.contains(child)) {
                child.onExit().get(1, TimeUnit.MINUTES);
            }
        }
        costs.computeIfAbsent(step, any -> new ArrayList<>()).add(Cost.soFar().minus(before));
        assertThat(output).contains(expected);
    }

    void check(int usual, Scenario scenario) throws Exception {
        // The first round loads the classes.
        for (int size : List.of(20, 1, 1 + usual, 1 + usual, 1 + 10 * usual)) {
            runOnNewHost(size, scenario);
        }
        // The counters include all threads of this process, so an excess counts only if it repeats.
        if (!costs.values().stream().allMatch(GrowingHost::isLinear)) {
            runOnNewHost(1 + 10 * usual, scenario);
        }
        assertThat(costs.entrySet()).isNotEmpty().allMatch(step -> isLinear(step.getValue()), "linear growth");
    }

    private void runOnNewHost(int size, Scenario scenario) throws Exception {
        stop();
        FileTrees.delete(folder);
        Files.createDirectory(folder);
        host();
        scenario.run(size);
    }

    private static boolean isLinear(List<Cost> rounds) {
        long fixed = rounds.get(1).allocated();
        long allocated = rounds.get(2).allocated() - fixed;
        // The count of a shell that is killed at the end of a run is sometimes lost, so the usual size runs twice.
        long read = Math.max(rounds.get(2).read(), rounds.get(3).read());
        return rounds.stream()
                .skip(4)
                .anyMatch(large -> large.allocated() - fixed < 12 * allocated && large.read() < 12 * read);
    }
}
