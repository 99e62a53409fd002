package dev.suil.ssh.internal.report;

import dev.suil.internal.step.FolderNames;
import dev.suil.internal.step.FolderSummary;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.ChangeReport.Group;
import dev.suil.ssh.internal.report.ChangeReport.Kind;
import dev.suil.ssh.internal.stored.StoredNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects what happens on each node, and arranges it: danger first, and each thing once, with all nodes that share it. */
final class ReportBlocks {

    private final Layout layout;
    private final Map<Row, Set<String>> risks = new LinkedHashMap<>();
    private final AccessRows access = new AccessRows();
    private final Map<Row, Set<String>> leftovers = new LinkedHashMap<>();
    private final Map<List<?>, Shared> steps = new LinkedHashMap<>();
    private final Map<Block, Set<String>> failures = new LinkedHashMap<>();
    private final List<Block> others = new ArrayList<>();

    /** Whether a module is new on a node; null if only its steps can tell. */
    private @Nullable BiPredicate<String, String> isNew;

    /** A step as its first node has it. */
    private record Shared(ReportedStep step, Set<String> nodes, Set<String> places) {}

    ReportBlocks(Layout layout) {
        this.layout = layout;
    }

    /** Adds the plan of a node. */
    void add(StoredNode node, PlanSummary summary) {
        List<ReportedStep> all = PlanSteps.of(node, summary, layout);
        dangers(node.name(), summary, all, node.leftovers());
        all.forEach(step -> step(List.of(node.name()), step));
        leftovers(node.name(), summary, node.leftovers());
    }

    /** Adds the risks and the access of a node's steps, and the leftovers that ask for something. */
    void dangers(String node, PlanSummary summary, List<ReportedStep> steps, List<PlannedLeftover> left) {
        List<String> nodes = List.of(node);
        summary.risks().forEach(text -> risk(nodes, text, true));
        steps.stream().filter(step -> !step.isIdle()).forEach(step -> dangers(nodes, step, step.caveat() == null));
        counted(left.stream().filter(LeftoverText::isUrgent).toList(), summary)
                .forEach(one -> add(risks, LeftoverText.row(List.of(one), node, layout), nodes));
    }

    /** @param certainAccess false if its access is as uncertain as the step */
    void dangers(List<String> nodes, ReportedStep step, boolean certainAccess) {
        boolean certain = step.caveat() == null;
        step.summary()
                .risks()
                .forEach(text -> risk(nodes, step.module().isEmpty() ? text : step.module() + ": " + text, certain));
        step.summary().access().forEach(one -> access.add(one, certainAccess, nodes));
    }

    /** Adds the leftovers that no step removes. One that stays on purpose is listed until an apply has done so. */
    void leftovers(String node, PlanSummary summary, List<PlannedLeftover> left) {
        Map<String, List<StepSummary>> bySubject = left.isEmpty()
                ? Map.of()
                : summary.steps().stream().collect(Collectors.groupingBy(StepSummary::subject));
        Set<String> noted = new HashSet<>(summary.noted());
        List<PlannedLeftover> staying = left.stream()
                .filter(one -> !LeftoverText.isUrgent(one)
                        && bySubject.getOrDefault(one.name().strip(), List.of()).stream()
                                .noneMatch(step -> PlanSteps.prunes(step, one)))
                .filter(one ->
                        !layout.folds() || !one.fate().equals(PlannedLeftover.KEPT) || !noted.contains(one.name()))
                .toList();
        LoopRows.groups(
                        counted(staying, summary),
                        one -> one.fate().equals(PlannedLeftover.KEPT)
                                ? Arrays.asList(one.module(), one.reason())
                                : one,
                        1)
                .forEach(same -> add(leftovers, LeftoverText.row(same, node, layout), List.of(node)));
    }

    /** Many leftovers of a copied folder that have the same fate become one. */
    private List<PlannedLeftover> counted(List<PlannedLeftover> all, PlanSummary summary) {
        if (!layout.folds() || summary.copiedFolders().isEmpty()) {
            return all;
        }
        Map<String, String> names = new HashMap<>();
        LoopRows.groups(
                        all,
                        one -> Arrays.asList(one.module(), one.fate(), one.reason(), one.waits()),
                        FolderSummary.MANY)
                .forEach(same -> names.putAll(
                        FolderNames.of(same.stream().map(PlannedLeftover::name).toList(), summary.copiedFolders())));
        return all.stream()
                .map(one -> new PlannedLeftover(
                        one.module(),
                        names.getOrDefault(one.name(), one.name()),
                        one.access(),
                        one.fate(),
                        one.reason(),
                        one.waits()))
                .distinct()
                .toList();
    }

    void failure(String node, Failure failure) {
        add(failures, failure.block(layout), List.of(node));
    }

    void risk(List<String> nodes, String text, boolean certain) {
        Row row = sentence(text);
        add(risks, certain ? row : Row.of(RowMark.UNKNOWN, row.subject()).withNotes(row.notes()), nodes);
    }

    void step(List<String> nodes, ReportedStep step) {
        if (nodes.isEmpty()) {
            return;
        }
        Shared shared = steps.computeIfAbsent(
                step.identity(), any -> new Shared(step, new LinkedHashSet<>(), new LinkedHashSet<>()));
        shared.nodes().addAll(nodes);
        shared.places().addAll(step.places());
    }

    void warnings(List<String> all) {
        List<Row> rows = all.stream().map(ReportBlocks::sentence).toList();
        if (!rows.isEmpty()) {
            others.add(Block.of(Kind.WARNINGS, Messages.text("ReportBlocks.warnings"), List.of(), rows));
        }
    }

    private static Row sentence(String text) {
        List<String> lines = text.lines().map(String::strip).toList();
        return Row.of(RowMark.NONE, lines.isEmpty() ? "" : lines.get(0))
                .withNotes(lines.stream().skip(1).toList());
    }

    void block(Block block) {
        others.add(block);
    }

    void newModules(BiPredicate<String, String> onNode) {
        isNew = onNode;
    }

    private static <T> void add(Map<T, Set<String>> all, T one, List<String> nodes) {
        all.computeIfAbsent(one, any -> new LinkedHashSet<>()).addAll(nodes);
    }

    List<Block> list() {
        Map<Set<String>, List<ReportedStep>> removals = new LinkedHashMap<>();
        Map<Set<String>, List<ReportedStep>> changes = new LinkedHashMap<>();
        for (Shared shared : withHandlersBesideCauses()) {
            ReportedStep step = shared.step().withPlaces(List.copyOf(shared.places()));
            boolean inside =
                    layout.isBrief(step.module()) && ReadyRows.effect(step).isEmpty();
            (step.removes() && !inside ? removals : changes)
                    .computeIfAbsent(shared.nodes(), any -> new ArrayList<>())
                    .add(step);
        }
        Map<Row, Set<String>> removed = new LinkedHashMap<>();
        removals.forEach((nodes, own) -> removalRows(own).forEach(row -> add(removed, row, List.copyOf(nodes))));
        List<Block> blocks = new ArrayList<>();
        listed(Kind.RISKS, Messages.text("ReportBlocks.risks"), risks).ifPresent(blocks::add);
        listed(Kind.ACCESS, Messages.text("ReportBlocks.access"), access.rows()).ifPresent(blocks::add);
        listed(Kind.REMOVALS, Messages.text("ReportBlocks.removals"), removed).ifPresent(blocks::add);
        blocks.addAll(ofChanges(changes, ModuleRows.text(blocks.stream().flatMap(block -> block.groups().stream()))));
        listed(Kind.LEFTOVERS, Messages.text("ReportBlocks.leftovers"), leftovers)
                .ifPresent(blocks::add);
        failures.forEach((one, nodes) -> blocks.add(new Block(
                one.kind(),
                layout.names(List.copyOf(nodes)) + " " + one.heading(),
                one.text(),
                List.copyOf(nodes),
                "",
                one.groups())));
        blocks.addAll(others);
        blocks.sort(Comparator.comparing(Block::kind));
        return blocks;
    }

    /**
     * The blocks with most nodes come first. A value of the commit that one of them shows is not repeated for its nodes.
     *
     * @param dangers the text of the blocks at the top
     */
    private List<Block> ofChanges(Map<Set<String>, List<ReportedStep>> changes, String dangers) {
        record Shown(Set<String> nodes, Map<String, String> byModule) {}
        Map<String, List<Shown>> byNode = new HashMap<>();
        List<Block> blocks = new ArrayList<>();
        for (Set<String> nodes : changes.keySet().stream()
                .sorted(Comparator.comparingInt(set -> -set.size()))
                .toList()) {
            List<Shown> wider = nodes.stream()
                    .limit(1)
                    .flatMap(node -> byNode.getOrDefault(node, List.of()).stream())
                    .filter(shown -> shown.nodes().containsAll(nodes))
                    .toList();
            UnaryOperator<String> above = module -> wider.stream()
                    .map(shown -> shown.byModule().getOrDefault(module, ""))
                    .collect(Collectors.joining("", dangers, ""));
            Block block =
                    ModuleRows.block(List.copyOf(nodes), changes.getOrDefault(nodes, List.of()), isNew, above, layout);
            if (block.groups().isEmpty() && block.aside().isEmpty() && !wider.isEmpty()) {
                continue;
            }
            blocks.add(block);
            if (nodes.size() > 1) {
                Shown shown = new Shown(nodes, new HashMap<>());
                block.groups()
                        .forEach(group -> shown.byModule()
                                .merge(group.module(), ModuleRows.text(Stream.of(group)), String::concat));
                nodes.forEach(node ->
                        byNode.computeIfAbsent(node, any -> new ArrayList<>()).add(shown));
            }
        }
        return blocks;
    }

    /** A handler that many nodes share is shown with the changes of its module, even if those differ from node to node. */
    private List<Shared> withHandlersBesideCauses() {
        Map<String, Set<Set<String>>> changing = new HashMap<>();
        List<Shared> all = new ArrayList<>();
        for (Shared one : steps.values()) {
            if (!one.step().is(StepRole.HANDLER) && !one.step().removes()) {
                changing.computeIfAbsent(one.step().module(), any -> new LinkedHashSet<>())
                        .add(one.nodes());
            }
        }
        for (Shared one : steps.values()) {
            Set<String> rest = new LinkedHashSet<>(one.nodes());
            Set<Set<String>> blocks = one.step().is(StepRole.HANDLER)
                    ? changing.getOrDefault(one.step().module(), Set.of())
                    : Set.of();
            for (Set<String> nodes : blocks.contains(rest) ? Set.<Set<String>>of() : blocks) {
                if (rest.containsAll(nodes)) {
                    rest.removeAll(nodes);
                    all.add(new Shared(one.step(), nodes, one.places()));
                }
            }
            if (!rest.isEmpty()) {
                all.add(new Shared(one.step(), rest, one.places()));
            }
        }
        return all;
    }

    /** Each removal is named. Packages and the like share a row if nothing else is to say of them. */
    private List<Row> removalRows(List<ReportedStep> all) {
        Map<Object, List<ReportedStep>> alike = new LinkedHashMap<>();
        for (ReportedStep step : all) {
            Row row = StepRow.of(step, layout);
            boolean joins = layout.folds()
                    && step.name().matches("[\\w.+-]+")
                    && step.title() == null
                    && row.diffs().isEmpty();
            alike.computeIfAbsent(
                            joins ? List.of(step.module(), step.type(), row.mark(), row.parts(), row.aside()) : step,
                            any -> new ArrayList<>())
                    .add(step);
        }
        return alike.values().stream()
                .map(same -> {
                    ReportedStep first = same.get(0);
                    Row row = StepRow.of(
                            layout.isBrief(first.module())
                                    ? ReadyRows.effect(first).orElse(first)
                                    : first,
                            layout);
                    String more = same.stream()
                            .skip(1)
                            .map(step -> ", " + step.name())
                            .collect(Collectors.joining());
                    return row.withSubject(row.subject() + more)
                            .withAside(
                                    row.aside().isEmpty() && !first.module().isEmpty()
                                            ? "module " + first.module()
                                            : row.aside());
                })
                .toList();
    }

    /** One block for all nodes. Its heading names them if each row is about all, and otherwise each row names its own. */
    private Optional<Block> listed(Kind kind, String heading, Map<Row, Set<String>> rows) {
        List<String> nodes =
                rows.values().stream().flatMap(Set::stream).distinct().toList();
        if (rows.values().stream().allMatch(own -> own.size() == nodes.size())) {
            String title = Messages.text("ReportBlocks.on", heading, layout.names(nodes));
            return rows.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Block.of(kind, title, nodes, List.copyOf(rows.keySet())));
        }
        List<Group> groups = LoopRows.groups(List.copyOf(rows.keySet()), rows::get, 1).stream()
                .map(same -> new Group(layout.names(List.copyOf(rows.getOrDefault(same.get(0), Set.of()))), "", same))
                .toList();
        return Optional.of(new Block(kind, heading, "", nodes, "", groups));
    }
}
