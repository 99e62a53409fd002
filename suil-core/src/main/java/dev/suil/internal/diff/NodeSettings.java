package dev.suil.internal.diff;

import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.resolve.NodeCommand;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.ListChange;
import dev.suil.internal.support.data.WrittenMapping;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.phase.PhaseDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares what belongs to a node itself: its role, labels, modules, phase and connection. */
record NodeSettings(Side before, Side after, Edits edits) {

    List<FoundDifference> of(Node old, Node now) {
        List<FoundDifference> found = new ArrayList<>();
        if (!os(old).equals(os(now))) { // only a program can give the two workspaces different ones
            found.add(ofNode(
                    FoundDifference.Kind.CHANGED, "node", List.of(ChangeRow.of("os", os(old), os(now), null)), null));
        }
        List<ChangeRow> details = ResourceFields.details(fields(old, before), fields(now, after));
        if (!details.isEmpty()) {
            found.addAll(
                    ofNode(FoundDifference.Kind.CHANGED, "node", details, null).causedBy(edits.ofNode(now)));
        }
        for (ValueEdit edit : ValueEdit.between(KeyPath.of("deployment"), old.deployment(), now.deployment())) {
            boolean reordered = edit.before() instanceof Mapping && edit.after() instanceof Mapping;
            String key = edit.path().segments().get(edit.path().segments().size() - 1);
            ChangeRow shown = edit.detail();
            ChangeRow detail = isHidden(key)
                    ? ChangeRow.of(
                            key,
                            edit.before() == null ? null : Redactor.MARK,
                            edit.after() == null ? null : Redactor.MARK,
                            null)
                    : ChangeRow.of(
                            shown.what().substring(shown.what().indexOf('.') + 1), shown.from(), shown.to(), null);
            if (!reordered) {
                String doubt = edit.isOfSecrets() ? Messages.text("ModuleComparison.secret") : null;
                found.addAll(ofNode(FoundDifference.Kind.CHANGED, "deployment", List.of(detail), doubt)
                        .causedBy(edits.of(edit, now)));
            }
        }
        return found;
    }

    /** A node that only one of the workspaces has. */
    List<FoundDifference> alone(Node node, FoundDifference.Kind kind) {
        List<ChangeRow> details = kind == FoundDifference.Kind.ADDED ? ofNew(node) : List.of();
        return ofNode(kind, "node", details, null).causedBy(edits.ofNode(node));
    }

    /** The step of one of these differences. A new node's connection is shown as far as the commit has written it. */
    DiffStep step(FoundDifference difference, @Nullable Node old, @Nullable Node now) {
        boolean isNew = difference.kind() == FoundDifference.Kind.ADDED && now != null;
        Set<String> typed = new HashSet<>();
        if (isNew && now != null) {
            new TypedValues(edits)
                    .of("", null, now.deployment())
                    .ifPresent(values ->
                            values.difference().details().forEach(one -> typed.add("deployment." + one.what())));
        }
        DiffStep.Notes notes = isNew && now != null
                ? DiffStep.Notes.of(
                        Messages.text("NodeSettings.role", now.role(), String.join(", ", now.moduleNames())))
                : difference.kind() == FoundDifference.Kind.REMOVED
                        ? DiffStep.Notes.of(Messages.text("OtherSteps.nodeGone"))
                        : DiffStep.Notes.of();
        return OtherSteps.ofNode(
                difference,
                detail -> {
                    String what = detail.what();
                    return what.equals("modules") && now != null
                            ? new ChangeSummary(
                                            List.of(),
                                            ListChange.between(
                                                    old == null ? List.of() : old.moduleNames(), now.moduleNames()))
                                    .with(ChangeSummary.Trait.IMPLIED, isNew)
                            : ChangeSummary.PLAIN
                                    .with(ChangeSummary.Trait.IMPLIED, isNew && what.equals("role"))
                                    .with(
                                            ChangeSummary.Trait.BOOKKEEPING,
                                            isNew
                                                    && (what.startsWith("deployment.")
                                                            ? !typed.contains(what)
                                                            : what.equals("phase") && "main".equals(detail.to())));
                },
                notes);
    }

    private static boolean isHidden(String key) {
        return key.endsWith("password") || key.equals("bootstrap");
    }

    private List<ChangeRow> ofNew(Node node) {
        Map<String, Object> fields = fields(node, after);
        fields.values().removeIf(""::equals);
        List<ChangeRow> details = new ArrayList<>(ResourceFields.details(Map.of(), fields));
        Entries<Value> deployment = node.deployment().entries();
        for (String key : deployment.keys()) {
            ValueEdit.between(KeyPath.of("deployment", key), null, deployment.get(key)).stream()
                    .flatMap(ValueEdit::details)
                    .map(one -> isHidden(key) ? ChangeRow.of(one.what(), null, Redactor.MARK, null) : one)
                    .forEach(details::add);
        }
        return details;
    }

    private static String os(Node node) {
        return node.os()
                .map(os -> Objects.requireNonNullElse(os.distribution(), os.family()) + " " + os.release())
                .orElse("");
    }

    private static Map<String, Object> fields(Node node, Side side) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("role", node.role());
        node.labels().forEach((name, value) -> fields.put("label " + name, value));
        fields.put("modules", String.join(", ", node.moduleNames()));
        fields.put("phase", node.phase());
        ResolvedRun run = ResolvedRun.of(side.directory());
        try {
            run.before(node).ifPresent(command -> fields.put("before", text(command)));
            run.after(node).ifPresent(command -> fields.put("after", text(command)));
        } catch (SuilException e) {
            fields.put("commands of the phase", e.problems().get(0).message());
        }
        return fields;
    }

    private static String text(NodeCommand command) {
        return Messages.text(
                "NodeSettings.command",
                command.command(),
                command.on().stream().map(Node::name).collect(Collectors.joining(", ")));
    }

    /** The order and the limits of the phases, which all nodes share. */
    List<FoundDifference> phases() {
        List<ChangeRow> details = ResourceFields.details(phases(before), phases(after));
        return details.isEmpty()
                ? List.of()
                : ofNode(FoundDifference.Kind.CHANGED, "phases", details, null).causedBy(edits.file(CommonFile.FILE));
    }

    private static Map<String, Object> phases(Side side) {
        Map<String, Object> fields = new LinkedHashMap<>();
        List<PhaseDefinition> rules = side.workspace().data().common().phases();
        fields.put("order", rules.stream().map(PhaseDefinition::name).collect(Collectors.joining(", ")));
        for (PhaseDefinition rule : rules) {
            fields.put(rule.name() + ".parallel", text(rule.parallel()));
            fields.put(rule.name() + ".max_failures", String.valueOf(rule.maxFailures()));
        }
        return fields;
    }

    private static String text(PhaseDefinition.Amount amount) {
        return amount.number() + (amount.percent() ? "%" : "");
    }

    /** What a node whose OS is only assumed may get from the layers of any OS. */
    List<FoundDifference> osLayers() {
        Map<String, Layer> old = new TreeMap<>();
        before.workspace().osLayers().forEach(layer -> old.put(layer.file(), layer));
        List<String> changed = new ArrayList<>();
        for (Layer layer : after.workspace().osLayers()) {
            Layer was = old.remove(layer.file());
            if (was == null || !ValueEdit.isSame(whole(was), whole(layer))) {
                changed.add(layer.file());
            }
        }
        changed.addAll(old.keySet());
        List<Edits.Edit> causes =
                changed.stream().flatMap(file -> edits.file(file).stream()).toList();
        return causes.isEmpty()
                ? List.of()
                : ofNode(FoundDifference.Kind.CHANGED, "OS layers", List.of(), Messages.text("Side.osUnknown"))
                        .causedBy(causes);
    }

    private static Written whole(Layer layer) {
        return new WrittenMapping(layer.data(), Origin.file(layer.file()));
    }

    static FoundDifference ofNode(
            FoundDifference.Kind kind, String subject, List<ChangeRow> details, @Nullable String doubt) {
        return FoundDifference.plain(kind, "", subject, details, doubt);
    }
}
