package dev.suil.internal.importer.playbook;

import dev.suil.SuilException;
import dev.suil.data.Value;
import dev.suil.internal.support.text.Messages;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives each module of a play its own copy of the handlers that it notifies. They are deferred, so they run at the end of the
 * play, and a handler that several modules have runs once.
 */
final class PlayHandlers {

    private static final String FLUSH = "run_handlers";

    /** The keyword for the conditions of a handler's role. */
    private static final String OF_ROLE = "when of the role";

    /** @param topics the names by which tasks notify it */
    private record Handler(AnsibleTask task, TaskScope scope, String name, List<String> topics) {}

    /**
     * What a handler does.
     *
     * @param name in {@code notify}
     * @param condition empty for none
     * @param definition its command, which a built-in handler needs only for its variables
     */
    record Action(String name, String condition, boolean builtIn, DraftItem definition) {

        /** @param chosen the condition under which an item names the handler; empty if it always does */
        String notification(String chosen) {
            String all = Expressions.all(Stream.of(chosen, builtIn ? condition : "")
                    .filter(one -> !one.isEmpty())
                    .toList());
            return all.isEmpty() ? name : Expressions.printed(Expressions.of(name) + " if " + all + " else ''");
        }
    }

    /** The items that stand for a task which runs if others have changed something. */
    private final Map<DraftItem, Handler> points = new HashMap<>();

    private final List<Handler> defined = new ArrayList<>();

    static DraftItem flush(AnsibleTask task, TaskScope scope) {
        return new DraftItem(task, scope, Plain.fields(FLUSH, true), "");
    }

    /**
     * A later definition replaces an earlier one from the same place.
     *
     * @param around its {@code when} has the conditions of the role
     */
    void define(List<Value> handlers, Path file, TaskScope around) {
        define(
                handlers,
                file,
                around.withKeyword(OF_ROLE, Plain.list(around.keywords().get("when"))),
                List.of());
    }

    /** @param conditions those of the blocks around them */
    private void define(List<Value> handlers, Path file, TaskScope around, List<Object> conditions) {
        for (Value value : handlers) {
            AnsibleTask task = AnsibleTask.of(value, file, around.files());
            TaskScope scope = around.withClauses(List.of())
                    .withKeyword("when", conditions)
                    .withKeyword("notify", List.of())
                    .inheriting(task.values())
                    .with(Assignment.all(Plain.map(task.get("vars")), Assignment.Level.TASK));
            if (task.has("block")
                    && !task.has("always")
                    && (!task.has("rescue")
                            || AnsibleTask.onlyReport(
                                    ProjectFiles.items(task.entries().get("rescue")).stream()
                                            .map(one -> AnsibleTask.of(one, file, around.files()))
                                            .toList(),
                                    true))) {
                define(
                        ProjectFiles.items(task.entries().get("block")),
                        file,
                        scope,
                        Plain.concat(conditions, Plain.list(task.get("when"))));
                continue;
            } else if (task.module().equals("import_tasks") && !task.has("when") && !task.has("listen")) {
                Plain.strings(task.parameters())
                        .flatMap(name ->
                                around.files().find(List.of(ProjectFiles.folder(file)), name, task.place()).stream())
                        .forEach(other -> define(around.files().items(other), other, scope.through(task), conditions));
                continue;
            }
            List<String> topics = Plain.strings(task.get("listen")).toList();
            defined.removeIf(one -> one.task.place().equals(task.place()));
            defined.add(new Handler(
                    task,
                    scope,
                    task.text("name"),
                    Plain.concat(
                            topics, List.of(ProjectFiles.name(scope.folders().get(0)) + " : " + task.text("name")))));
        }
    }

    /** Makes a handler of a task that runs if others have changed something. Returns false for any other task. */
    boolean defineIfChanged(AnsibleTask task, TaskScope scope, DraftModule module) {
        List<Object> conditions = Plain.list(scope.keywords().get("when"));
        String changed = "\\(?(\\w+)\\.changed(?:\\s*==\\s*[Tt]rue)?\\)?";
        if (conditions.size() != 1 || !conditions.get(0).toString().matches(changed + "(\\s+or\\s+" + changed + ")*")) {
            return false;
        }
        String topic = DraftItem.key(task, scope).toString();
        Map<String, Object> values = new HashMap<>(task.values());
        values.remove("when");
        Handler handler = new Handler(
                new AnsibleTask(task.file(), task.place(), task.entries(), values),
                scope.withKeyword("when", List.of()),
                "",
                List.of(topic));
        List<Action> actions = actions(handler, module);
        List<DraftItem> causes = Pattern.compile(changed)
                .matcher(conditions.get(0).toString())
                .results()
                .map(use -> scope.registered(use.group(1))
                        .filter(one -> !one.items().isEmpty()
                                && !one.task().has("changed_when")
                                && module.items.containsAll(one.items()))
                        .orElseThrow(
                                () -> new GapException(Messages.text("PlayHandlers.changedElsewhere", use.group(1)))))
                .flatMap(result -> result.items().stream())
                .toList();
        causes.forEach(item -> item.notified.add(topic));
        defined.add(
                defined.stream().takeWhile(one -> one.name.isEmpty()).toList().size(), handler);
        if (task.has("register")) {
            scope.play().assigned.add(Registered.opaque(task, causes));
        }
        // suil reloads systemd by itself.
        if (!actions.stream().allMatch(one -> one.definition.fields.containsValue(HandlerRules.RELOAD_UNITS))) {
            GapException.throwIf(
                    module.items.stream()
                            .dropWhile(item -> !causes.contains(item))
                            .anyMatch(item -> item.type().equals(FLUSH) && !points.containsKey(item)),
                    Messages.text("PlayHandlers.flush"));
            DraftItem point = flush(task, scope);
            module.items.add(point);
            points.put(point, handler);
        }
        return true;
    }

    /**
     * The positions of the handlers that an item starts, with those that they notify. Each has the condition under which the
     * item names it; empty if it always does.
     */
    private Map<Integer, String> notified(DraftItem item) {
        Map<Integer, String> found = new TreeMap<>();
        List<Map.Entry<String, String>> names = new ArrayList<>();
        item.notified.forEach(name -> names.add(Map.entry(name, "")));
        for (int i = 0; i < names.size(); i++) {
            Map<Integer, String> own = named(names.get(i).getKey(), item);
            if (own.isEmpty()) {
                item.reject(Messages.text("PlayHandlers.unknown", names.get(i).getKey()));
            }
            String around = names.get(i).getValue();
            own.forEach((at, chosen) -> {
                Handler handler = defined.get(at);
                String condition = around.isEmpty() ? chosen : around;
                if (!found.containsKey(at) && !Plain.isNo(handler.task.get("changed_when"))) {
                    Plain.strings(handler.scope.keywords().get("notify"))
                            .forEach(next -> names.add(Map.entry(next, condition)));
                }
                found.merge(
                        at, condition, (one, other) -> one.isEmpty() || other.isEmpty() ? "" : one + " or " + other);
            });
        }
        return found;
    }

    /** The handlers that a name in {@code notify} can stand for. Of several with one name, the last counts. */
    private Map<Integer, String> named(String name, DraftItem item) {
        Map<Integer, String> found = new TreeMap<>();
        Map<String, Integer> byName = new LinkedHashMap<>();
        for (int at = 0; at < defined.size(); at++) {
            Handler handler = defined.get(at);
            byName.put(Expressions.compact(handler.name), at);
            if (handler.topics.contains(name)) {
                found.put(at, "");
            }
        }
        Optional.ofNullable(byName.get(Expressions.compact(name))).ifPresent(at -> found.put(at, ""));
        if (!found.isEmpty()) {
            return found;
        }
        try {
            List<String> today = Samples.texts(name, item.scope);
            Pattern form = Pattern.compile(Stream.of(Expressions.TAG.split(name, -1))
                    .map(Pattern::quote)
                    .collect(Collectors.joining(".*")));
            for (int at : byName.values()) {
                Handler handler = defined.get(at);
                boolean near = handler.scope
                        .folders()
                        .get(0)
                        .equals(item.scope.folders().get(0));
                for (String own : Plain.concat(
                        List.of(handler.name), handler.topics.subList(0, Math.max(0, handler.topics.size() - 1)))) {
                    if (!own.isEmpty()
                            && (!Collections.disjoint(today, names(own, handler))
                                    || (near && form.matcher(own).matches()))) {
                        item.reads.addAll(DraftVariable.complete(item.scope.reads(List.of(name, own))));
                        found.put(at, Expressions.of(own) + " in " + Expressions.of(List.of(name)) + " | flatten");
                    }
                }
            }
        } catch (GapException e) {
            item.reject(Messages.text("PlayHandlers.computed", name, e.reason()));
        }
        return found;
    }

    private static List<String> names(String name, Handler handler) {
        try {
            return Samples.texts(name, handler.scope);
        } catch (GapException e) {
            return List.of(); // Ansible skips a handler whose name has no value
        }
    }

    /** Writes the handlers of modules between which Ansible runs none by itself. */
    void place(List<DraftModule> modules) {
        HandlerSequence sequence = new HandlerSequence();
        for (DraftModule module : modules) {
            Map<DraftItem, Map<Integer, String>> notifying = new LinkedHashMap<>();
            List.copyOf(module.items).forEach(item -> notifying.put(item, notified(item)));
            Map<Integer, List<Action>> actions = new TreeMap<>();
            notifying.values().forEach(own -> own.keySet().forEach(at -> actions.put(at, List.of())));
            actions.replaceAll((at, none) -> actionsOrGap(
                            defined.get(at),
                            module,
                            notifying.keySet().stream()
                                    .filter(item -> notifying
                                            .getOrDefault(item, Map.of())
                                            .containsKey(at))
                                    .toList())
                    .stream()
                    .map(action -> action.builtIn ? action : add(action, module))
                    .toList());
            notifying.forEach((item, own) -> {
                Map<Action, String> chosen = new LinkedHashMap<>();
                own.forEach((at, condition) ->
                        actions.getOrDefault(at, List.of()).forEach(one -> chosen.put(one, condition)));
                write(item, "notify", chosen);
                own.keySet().forEach(at -> sequence.add(module, item, at, actions.getOrDefault(at, List.of())));
                Map<Action, String> here = new LinkedHashMap<>();
                actions.getOrDefault(points.containsKey(item) ? position(points.get(item)) : -1, List.of())
                        .forEach(one -> here.put(new Action(one.name, "", one.builtIn, one.definition), ""));
                write(item, "only", here);
            });
            notifying.keySet().stream().filter(DraftItem::isGap).forEach(gap -> keepHandlers(gap, module));
            module.items.removeIf(item -> points.containsKey(item) && !item.fields.containsKey("only"));
        }
        sequence.state();
    }

    /** Keeps the commands that the task of a gap notifies, for the person who closes it. */
    private void keepHandlers(DraftItem gap, DraftModule module) {
        List<String> names = Plain.strings(gap.task.get("notify")).toList();
        for (Handler handler : defined) {
            try {
                if (names.contains(handler.name) || !Collections.disjoint(names, handler.topics)) {
                    actions(handler, module).stream()
                            .filter(one -> !one.builtIn)
                            .forEach(one -> add(one, module));
                }
            } catch (GapException e) {
                // That handler is a part of the gap.
            }
        }
    }

    private static void write(DraftItem item, String field, Map<Action, String> actions) {
        List<String> names = actions.entrySet().stream()
                .map(one -> one.getKey().notification(one.getValue()))
                .distinct()
                .toList();
        if (!names.isEmpty()) {
            item.fields.put(field, names.size() == 1 ? names.get(0) : names);
            actions.keySet().stream().filter(Action::builtIn).forEach(one -> item.reads.addAll(one.definition.reads));
            DraftVariable.ambiguous(item.allReads())
                    .forEach(name -> item.reject(Messages.text("Translation.twoValues", name)));
        }
    }

    private int position(Handler handler) {
        return defined.stream()
                .map(one -> DraftItem.key(one.task, one.scope))
                .toList()
                .indexOf(DraftItem.key(handler.task, handler.scope));
    }

    /** In all uses of a role, a name stands for one command. */
    private static Action add(Action action, DraftModule module) {
        String base = Expressions.TAG
                .matcher(action.name)
                .replaceAll("$1")
                .replaceAll("[^\\p{L}\\p{N}@._-]+", " ")
                .strip();
        for (int number = 1; ; number++) {
            String name = number == 1 && !base.isEmpty() ? base : (base + " " + number).strip();
            if (module.use
                    .inputs()
                    .handlers
                    .computeIfAbsent(name, any -> action.definition.fields)
                    .equals(action.definition.fields)) {
                module.handlers.putIfAbsent(name, action.definition);
                return new Action(name, action.condition, false, action.definition);
            }
        }
    }

    /** A gap keeps the conditions that all {@code notifying} items have. */
    private static List<Action> actionsOrGap(Handler handler, DraftModule module, List<DraftItem> notifying) {
        module.tasks.add(handler.task.place());
        if (!handler.name.isEmpty()) {
            module.notified
                    .computeIfAbsent(handler.scope.folders().get(0), any -> new TreeSet<>())
                    .add(handler.name);
        }
        String reason;
        try {
            return actions(handler, module);
        } catch (GapException e) {
            reason = e.reason();
        } catch (SuilException e) {
            throw e;
        } catch (RuntimeException e) {
            reason = Messages.text("TaskWalk.failed", e);
        }
        TaskScope first = notifying.get(0).scope;
        List<Clause> common = first.clauses().stream()
                .filter(clause ->
                        notifying.stream().allMatch(item -> item.scope.clauses().contains(clause)))
                .toList();
        module.gap(
                handler.task,
                handler.scope.in(module.use).withClauses(common),
                Messages.text("PlayHandlers.gap", reason));
        return List.of(new Action(
                handler.name,
                "",
                false,
                new DraftItem(handler.task, handler.scope, Plain.fields("command", "false"), "")));
    }

    private static List<Action> actions(Handler handler, DraftModule module) {
        module.play.draft.requireAccepted(handler.task, handler.scope);
        TaskScope scope = handler.name.isEmpty() ? handler.scope : handler.scope.now();
        // The items of the role itself have its conditions already.
        if (module.role == null || !scope.folders().contains(module.role)) {
            Map<String, Object> keywords = scope.keywords();
            scope = scope.withKeyword(
                    "when", Plain.concat(Plain.list(keywords.get(OF_ROLE)), Plain.list(keywords.get("when"))));
        }
        return new HandlerRules(handler.task, scope.in(module.use), module).actions();
    }
}
