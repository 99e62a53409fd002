package dev.suil.internal.open;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.Run;
import dev.suil.Shell;
import dev.suil.SuilException;
import dev.suil.internal.host.Answer;
import dev.suil.internal.host.FactBatch;
import dev.suil.internal.host.Section;
import dev.suil.internal.host.Sections;
import dev.suil.internal.module.declare.AppliedModules;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.PlanScope;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.show.PlanView;
import dev.suil.internal.plan.show.SafeText;
import dev.suil.internal.plan.show.ShownPlan;
import dev.suil.internal.plan.warn.PlanWarnings;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.state.ledger.OwnRecords;
import dev.suil.internal.state.ledger.Revisions;
import dev.suil.internal.state.memory.HostSteps;
import dev.suil.internal.state.memory.ModuleTags;
import dev.suil.internal.state.memory.StepItem;
import dev.suil.internal.state.stored.LedgerList;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.state.stored.StepsFile;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.Triggers;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.validate.RunChecks;
import dev.suil.internal.validate.mistakes.LikelyMistakes;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.plan.NodePlan;
import dev.suil.problem.Problem;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import dev.suil.resource.ResourceId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the {@link NodePlanner} about a host that the caller's {@link Shell} reaches. Without Git, other hosts or root,
 * some things cannot be known: their changes are undecided, with a note. Use each instance only once.
 */
final class ShellPlanner {
    private final LayeredWorkspace workspace;
    private final Shell shell;

    private final Map<Fact<?, ?>, Object> known = new HashMap<>();

    /** Why a change may not be needed. */
    private final Map<ResourceId, String> unknown = new LinkedHashMap<>();

    private LedgerList list = LedgerList.ON_HOST;

    ShellPlanner(LayeredWorkspace workspace, Shell shell) {
        this.workspace = workspace;
        this.shell = shell;
    }

    /**
     * @throws SuilException if the node's data is invalid, or a secret cannot be decrypted
     * @throws IOException if the host cannot be read
     */
    NodePlan plan(Run run, String name, Identities identities) throws IOException {
        Directory directory = workspace.resolveProvisionally(run, Map.of());
        Node listed = directory
                .node(name)
                .orElseThrow(() -> new IllegalArgumentException(Messages.text("ShellPlanner.notInRun", name)));
        Revealer revealer = new Revealer(identities);
        SafeText safe = new SafeText(List.of(revealer), null).withPasswordsOf(listed.config());
        try {
            List<Answer> answers = read(Stream.concat(Probe.sections().stream(), Stream.of(LedgerList.section()))
                    .toList());
            Probe probe = Probe.parse(answers);
            list = LedgerList.parse(probe, answers);
            SuilException.throwIfAny(probe.machine().changes(listed));
            Node node = directory.probed(name, probe.os());
            SuilException.throwIfAny(ModuleTags.of(directory, node).moved(probe.memory()));
            AppliedModules applied = new AppliedModules(run, Set.of());
            List<Node> nodes =
                    Stream.concat(directory.nodes().stream(), Stream.of(node)).toList();
            nodes.forEach(applied::addRequired);
            Declarer declarer = new Declarer(
                    new ModuleLoader(workspace)
                            .forJob(run.job() != null)
                            .loadAll(nodes.stream()
                                    .flatMap(one -> NodeModule.of(one).stream())
                                    .map(NodeModule::code)
                                    .distinct()
                                    .toList()),
                    applied);
            SuilException.throwIfAny(Secrets.check(
                    declarer.secrets(node), identities, workspace.surroundings().workers()));
            NodeContext host = probe.context(node).with(facts(declarer.probes(node, probe.context(node))));
            DeclaredNode declared = new DeclaredNode(
                    node,
                    probe,
                    declarer.withLateFacts(Facts.none())
                            .afterUpgrade(probe.memory().isUpgrading())
                            .declare(node, host, revealer, false),
                    declarer.facts(node, host));
            Set<ResourceId> elsewhere = elsewhere(declared, facts(NodePlanner.reads(declared.desired())));
            PlanScope scope = new PlanScope(
                    directory,
                    declarer,
                    false,
                    false,
                    leftover -> false,
                    leftover -> false,
                    Revisions.UNKNOWN,
                    OwnRecords.UNKNOWN,
                    LikelyMistakes::new);
            safe.maskNames(declared.desired());
            NodePlanner.Result planned = new NodePlanner(scope, declared)
                    .plan(elsewhere, (desired, facts) -> desired, this::facts, this::facts);
            NodeWork plan = withUnknowns(planned, declared, directory);
            List<Problem> warnings =
                    new ArrayList<>(RunChecks.forApply(directory, declarer).warnings());
            Stream.of(
                            PlanWarnings.ofState(probe),
                            PlanWarnings.ofOs(listed, declared, declarer),
                            PlanWarnings.of(scope, node, planned, planned.plan()))
                    .flatMap(List::stream)
                    .forEach(warning -> warnings.add(warning.problem()));
            return PlanView.of(safe, plan, ShownPlan.of(safe, scope, declared, planned, plan, true, false), warnings);
        } catch (SuilException e) {
            throw e.getCause() == null ? e : new SuilException(safe.all(onNode(e.problems(), name)));
        } catch (FactException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** A problem from a program's own code names the node whose host has brought it out. */
    private static List<Problem> onNode(List<Problem> problems, String node) {
        return problems.stream()
                .map(one -> one.cause().isPresent() ? one.withNodes(node, one.others()) : one)
                .toList();
    }

    private Set<ResourceId> elsewhere(DeclaredNode declared, Facts facts) {
        Set<ResourceId> elsewhere = new HashSet<>();
        for (StepItem item : StepItem.of(declared.node(), declared.desired())) {
            HostSteps steps = facts.get(StepsFile.FACT).adopted(List.of(item));
            if (steps.has(HostSteps.Mark.KNOWN, item) || steps.carries(HostSteps.Mark.KNOWN, item)) {
                elsewhere.add(item.id());
            } else if (item.once()
                    && !steps.isDone(item)
                    && !steps.carries(HostSteps.Mark.RAN, item)
                    && workspace.nodes().roles().values().stream()
                                    .filter(item.role()::equals)
                                    .count()
                            > 1) {
                unknown.put(item.id(), Messages.text("ShellPlanner.once"));
            }
        }
        return elsewhere;
    }

    private NodeWork withUnknowns(NodePlanner.Result result, DeclaredNode declared, Directory directory)
            throws IOException {
        NodeWork plan = result.plan();
        List<String> notes = new ArrayList<>(plan.notes());
        if (declared.probe().isUnreadable()) {
            notes.add(Messages.text("ShellPlanner.state"));
        }
        if (!ResolvedNode.of(declared.node()).lookups().isEmpty()
                && directory.nodes().stream()
                        .anyMatch(other -> other.provisional()
                                && !other.name().equals(declared.node().name()))) {
            notes.add(Messages.text("ShellPlanner.otherOs"));
        }
        Facts facts = facts(
                plan.resources().stream().flatMap(ShellPlanner::testedPaths).collect(Collectors.toSet()));
        for (PlannedResource resource : plan.resources()) {
            if (resource.declared().resource() instanceof Removing removal
                    && !removal.entry().applied().commit().isEmpty()) {
                unknown.put(
                        resource.id(),
                        Messages.text(
                                "ShellPlanner.commit", removal.entry().applied().commit()));
            } else if (resource.declared().resource() instanceof Removing removal
                    && removal.entry().applied().workspace().isEmpty()) {
                unknown.put(resource.id(), Messages.text("ShellPlanner.records"));
            } else if (declared.probe().isUnreadable()
                    && resource.reads().stream().anyMatch(fact -> fact.source() == Triggers.INSTANCE)) {
                unknown.put(resource.id(), Messages.text("ShellPlanner.triggers"));
            }
            testedPaths(resource)
                    .flatMap(path -> Stream.ofNullable(facts.get(path).refusal()))
                    .forEach(why -> unknown.put(resource.id(), why));
            if (unknown.containsKey(resource.id())) {
                notes.add(Messages.text("ShellPlanner.unknown", resource.id(), unknown.get(resource.id())));
            }
        }
        return plan.withEach(resource -> unknown.containsKey(resource.id()) ? resource.asUndecided() : resource)
                .withFindings(
                        Stream.concat(
                                        result.narrowed().stream(),
                                        onNode(plan.problems(), declared.node().name()).stream())
                                .toList(),
                        plan.leftovers(),
                        notes);
    }

    private static Stream<Fact<FileKey, FileState>> testedPaths(PlannedResource resource) {
        return resource.reads().stream()
                .flatMap(fact -> fact.key() instanceof CommandCheck.Exists exists
                        ? Stream.of(FilesSource.attributes(exists.path()))
                        : Stream.empty());
    }

    private Facts facts(Set<Fact<?, ?>> asked) throws IOException {
        Set<Fact<?, ?>> wanted = new LinkedHashSet<>(asked);
        wanted.removeIf(fact -> FilesSource.answers(known.get(fact), fact));
        List<FactBatch<?, ?>> batches = FactBatch.of(wanted);
        List<Answer> answers = read(batches.stream().map(FactBatch::section).toList());
        for (int i = 0; i < batches.size(); i++) {
            known.putAll(batches.get(i).parse(answers.get(i)));
        }
        Set<Fact<?, ?>> rest = FilesSource.leftOut(wanted, known);
        return rest.isEmpty() ? Facts.of(known) : facts(rest);
    }

    private List<Answer> read(List<Section> sections) throws IOException {
        if (sections.isEmpty()) {
            return List.of();
        }
        String mark = "suil" + UUID.randomUUID().toString().replace("-", "");
        return Sections.answers(mark, sections, shell.run(Sections.script(mark, list.supply(sections))));
    }
}
