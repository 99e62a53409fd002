package dev.suil.internal.module.declare;

import dev.suil.Node;
import dev.suil.Run;
import dev.suil.internal.workspace.NodeModule;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The modules that a run applies. Thread-safe. */
public final class AppliedModules {
    private final Run run;
    private final Set<String> only = ConcurrentHashMap.newKeySet();

    /** @param named the only modules to apply beside the job; empty for all, if the run has no job */
    public AppliedModules(Run run, Set<String> named) {
        this.run = run;
        only.addAll(named.isEmpty() ? run.repeatedModules().orElse(named) : named);
        Optional.ofNullable(run.job()).ifPresent(only::add);
    }

    /** Adds what the job requires on {@code node}. That can depend on its OS, so call this again when the OS is read. */
    public void addRequired(Node node) {
        String job = run.job();
        if (job == null) {
            return;
        }
        Set<String> required = new HashSet<>(Set.of(job));
        // Each module comes after those that it requires.
        for (int i = NodeModule.of(node).size() - 1; i >= 0; i--) {
            NodeModule module = NodeModule.of(node).get(i);
            if (required.contains(module.name())) {
                required.addAll(module.requires());
            }
        }
        only.addAll(required);
    }

    boolean hasJob() {
        return run.job() != null;
    }

    boolean isWhole() {
        return only.isEmpty() && run.skipped().isEmpty();
    }

    boolean contains(String module) {
        return (only.isEmpty() || only.contains(module)) && !run.skipped().contains(module);
    }
}
