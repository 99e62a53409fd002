package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.Run;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.phase.PhaseDefinition;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.stored.PlanFile;
import dev.suil.ssh.internal.stored.PlannedPhase;
import dev.suil.ssh.internal.stored.StoredNode;
import dev.suil.ssh.internal.stored.StoredPlan;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares a run with its reviewed plan before any host is changed: the options, the nodes and their order. */
public final class PlanDifferences {

    private final StoredPlan plan;
    private final RunSetup settings;
    private final Directory directory;
    private final List<StoredNode> planned;
    private final Set<Problem> problems = new LinkedHashSet<>();

    public PlanDifferences(StoredPlan plan, RunSetup settings, Directory directory) {
        this.plan = plan;
        this.settings = settings;
        this.directory = directory;
        this.planned =
                plan.nodes().stream().filter(node -> node.message() == null).toList();
    }

    public List<Problem> problems() {
        Optional<String> otherVersion = PlanFile.otherVersion(plan);
        if (otherVersion.isPresent()) {
            changed(otherVersion.get());
            return List.copyOf(problems);
        }
        Run reviewed = plan.selected();
        boolean emptyShard = plan.nodes().isEmpty() && reviewed.shard() != null;
        if (planned.isEmpty() && !emptyShard) {
            changed(Messages.text("PlanDifferences.noNode"));
        }
        option("modules", Set.copyOf(plan.modules()).equals(settings.modules()));
        option("job", Objects.equals(reviewed.job(), directory.run().job()));
        option(
                "skip",
                Set.copyOf(reviewed.skipped()).equals(Set.copyOf(directory.run().skipped())));
        option("force", plan.force() == settings.force());
        option("prune", plan.prune() == settings.prune());
        option("handlers", plan.handlers().equals("later") == settings.handlersLater());
        List<String> paths = plan.overridden();
        if (paths.isEmpty()) {
            option("set", reviewed.overrides().equals(directory.run().overrides()));
        } else if (!paths.equals(PlannedRun.pathsOf(directory.run()))) {
            report(
                    Messages.text("PlanDifferences.otherPaths", String.join(", ", paths)),
                    Messages.text("PlanDifferences.otherPathsHint"));
        }
        order();
        plan.phases().forEach(this::limits);
        PhaseDefinition.of(directory.run()).forEach(this::commands);
        return List.copyOf(problems);
    }

    private void option(String name, boolean same) {
        if (!same) {
            report(Messages.text("PlanDifferences.option", name), Messages.text("PlanDifferences.optionHint"));
        }
    }

    /** A phase can depend on the OS, so a node is compared once its OS has been read. */
    private void order() {
        Set<String> expected = new LinkedHashSet<>();
        for (StoredNode reviewed : planned) {
            @Nullable Node node = directory.node(reviewed.name()).orElse(null);
            if (node == null) {
                changed(Messages.text("PlanDifferences.nodeMissing", reviewed.name()));
            } else if (!node.provisional() && node.phase().equals(reviewed.phase())) {
                expected.add(node.name());
            } else if (!node.provisional()) {
                changed(Messages.text("PlanDifferences.phase", node.name(), node.phase(), reviewed.phase()));
            }
        }
        Iterator<String> now = directory.nodes().stream()
                .map(Node::name)
                .filter(expected::contains)
                .iterator();
        for (String name : expected) {
            String next = now.next();
            if (!next.equals(name)) {
                changed(Messages.text("PlanDifferences.order", next, name));
                return;
            }
        }
    }

    /** Limits may be stricter than the reviewed ones, and the settings may replace them on purpose. */
    private void limits(PlannedPhase reviewed) {
        for (Directory.Phase phase : directory.phases()) {
            if (!phase.name().equals(reviewed.name())) {
                continue;
            }
            @Nullable Integer parallel = reviewed.parallel();
            // A percentage depends on which nodes the phase has.
            boolean settled = phase.nodes().stream()
                    .noneMatch(name -> directory.node(name).orElseThrow().provisional());
            if (parallel != null && settled && settings.parallel() == 0) {
                limit(phase, "parallel", phase.parallel(), parallel);
            }
            if (!settings.keepGoing()) {
                limit(phase, "max_failures", phase.maxFailures(), reviewed.failures());
            }
        }
    }

    private void limit(Directory.Phase phase, String key, int now, int reviewed) {
        if (now > reviewed) {
            changed(Messages.text("PlanDifferences.limit", key, phase.name(), now, reviewed));
        }
    }

    /** The commands of a program's phase contain code, which a plan cannot store. */
    private void commands(PhaseDefinition rule) {
        planned.stream()
                .filter(node -> rule.name().equals(node.phase()))
                .flatMap(node -> node.commands().stream())
                .map(StoredNode.Command::when)
                .filter(when -> (when.equals("before") ? rule.before() : rule.after()) == null)
                .forEach(when -> report(
                        Messages.text("PlanDifferences.command", rule.name(), when),
                        Messages.text("PlanDifferences.commandHint")));
    }

    private void changed(String message) {
        report(message, Messages.text("PlanDifferences.newPlanHint"));
    }

    private void report(String message, String hint) {
        problems.add(Problem.of(ProblemCode.PLAN_CHANGED, null, message).withHint(hint));
    }
}
