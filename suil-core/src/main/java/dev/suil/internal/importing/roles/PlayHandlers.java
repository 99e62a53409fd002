package dev.suil.internal.importing.roles;

import dev.suil.data.Value;
import dev.suil.internal.support.text.Messages;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Gives the handlers of a play to the modules that notify them. Ansible runs them at the end of the play, and suil at the
 * end of a module. So they move to a later module if that one notifies them too, or writes files that concern them.
 */
final class PlayHandlers {

    private static final String FLUSH = "run_handlers";

    /** @param topics the names by which tasks notify it */
    private record Handler(AnsibleTask task, TaskScope scope, String name, List<String> topics) {}

    /**
     * What a handler does.
     *
     * @param name in {@code notify}
     * @param condition empty for none
     * @param definition its command, which a built-in handler needs only to keep its place in the order
     */
    record Action(String name, String condition, boolean builtIn, DraftItem definition) {

        String notification(String prefix) {
            return condition.isEmpty() || (!builtIn && prefix.isEmpty())
                    ? prefix + name
                    : Expressions.printed(Expressions.of(prefix + name) + " if " + condition + " else ''");
        }
    }

    private final List<Handler> defined = new ArrayList<>();

    static DraftItem flush(AnsibleTask task, TaskScope scope) {
        return new DraftItem(task, scope, Plain.fields(FLUSH, true), "");
    }

    /** A later definition replaces an earlier one from the same place. */
    void define(List<Value> handlers, Path file, TaskScope around) {
        for (Value value : handlers) {
            AnsibleTask task = AnsibleTask.of(value, file, around.files());
            TaskScope scope = around.withClauses(List.of())
                    .withKeyword("when", List.of())
                    .withKeyword("notify", List.of())
                    .inheriting(task.values())
                    .with(Assignment.all(Plain.map(task.get("vars")), Assignment.Level.TASK));
            if (task.module().equals("import_tasks") && !task.has("when") && !task.has("listen")) {
                Plain.strings(task.parameters())
                        .flatMap(name ->
                                around.files().find(List.of(ProjectFiles.folder(file)), name, task.place()).stream())
                        .forEach(other -> define(around.files().items(other), other, scope.through(task)));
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
        DraftItem flush = flush(task, scope);
        module.items.add(flush);
        module.lastChecks.add(() -> keepPlace(
                flush,
                causes,
                module,
                actions.stream().allMatch(one -> one.definition.fields.containsValue(HandlerRules.RELOAD_UNITS))));
        return true;
    }

    /** Such a handler must run where its task stood, but no other handler may run there. */
    private void keepPlace(DraftItem flush, List<DraftItem> causes, DraftModule module, boolean reloadsUnits) {
        int at = module.items.indexOf(flush);
        List<DraftItem> since = List.copyOf(module.items.subList(module.items.indexOf(causes.get(0)), at));
        if (reloadsUnits
                || at == module.items.size() - 1
                || module.items.get(at + 1).type().equals(FLUSH)) {
            module.items.remove(at);
        } else if (module.items.subList(0, at).stream()
                .flatMap(item -> notified(item).stream())
                .anyMatch(one -> !one.name.isEmpty())) {
            flush.reject(Messages.text("PlayHandlers.flush"));
        }
        if (!reloadsUnits && since.stream().anyMatch(item -> item.type().equals(FLUSH))) {
            flush.reject(Messages.text("PlayHandlers.flush"));
        }
    }

    /** The handlers that an item starts, with those that they notify, in the order of their definition. */
    private List<Handler> notified(DraftItem item) {
        Set<Integer> found = new TreeSet<>();
        List<String> names = new ArrayList<>(item.notified);
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            int last = defined.stream().map(Handler::name).toList().lastIndexOf(name);
            List<Integer> own = IntStream.range(0, defined.size())
                    .filter(at -> at == last || defined.get(at).topics.contains(name))
                    .boxed()
                    .toList();
            if (own.isEmpty()) {
                item.reject(Messages.text("PlayHandlers.unknown", name));
            }
            own.stream()
                    .filter(found::add)
                    .map(defined::get)
                    .filter(one -> !Plain.isNo(one.task.get("changed_when")))
                    .forEach(one ->
                            Plain.strings(one.scope.keywords().get("notify")).forEach(names::add));
        }
        return found.stream().map(defined::get).toList();
    }

    /** Writes the handlers of modules between which Ansible runs none by itself. */
    void place(List<DraftModule> modules) {
        for (int i = 0; i < modules.size(); i++) {
            DraftModule module = modules.get(i);
            List<DraftItem> items = List.copyOf(module.items);
            List<Handler> named =
                    items.stream().flatMap(item -> notified(item).stream()).toList();
            List<Integer> order = named.stream().map(this::position).distinct().toList();
            Map<Integer, List<Action>> actions = new TreeMap<>();
            order.forEach(at -> actions.put(at, actionsOrGap(defined.get(at), module)));
            boolean waits = items.stream().noneMatch(item -> item.type().equals(FLUSH));
            DraftModule owner = waits ? owner(actions, modules.subList(i, modules.size())) : module;
            module.handlersAfter = owner == module ? null : owner;
            // Built-in handlers run in the order in which changes name them.
            boolean ordered = isOrderKept(items, actions);
            actions.replaceAll((at, own) -> own.stream()
                    .map(action ->
                            action.builtIn && (ordered || action.name.equals("reboot")) ? action : add(action, owner))
                    .toList());
            for (DraftItem item : items) {
                List<Action> own = notified(item).stream()
                        .flatMap(one -> actions.getOrDefault(position(one), List.of()).stream())
                        .toList();
                if (!own.isEmpty()) {
                    item.fields.put("notify", own);
                    own.stream()
                            .filter(one -> one.builtIn || (owner != module && !one.condition.isEmpty()))
                            .forEach(one -> item.reads.addAll(one.definition.reads));
                    DraftVariable.ambiguous(item.allReads())
                            .forEach(name -> item.reject(Messages.text("Translation.twoValues", name)));
                }
            }
            if (waits && !actions.isEmpty() && owner != modules.get(modules.size() - 1)) {
                module.play.draft.remark(PlaybookDraft.Remark.EARLY_HANDLER, module.play.source.place());
            }
        }
    }

    private int position(Handler handler) {
        return defined.stream()
                .map(one -> DraftItem.key(one.task, one.scope))
                .toList()
                .indexOf(DraftItem.key(handler.task, handler.scope));
    }

    /** Whether each command and each built-in handler are named in the order of their definition. */
    private boolean isOrderKept(List<DraftItem> items, Map<Integer, List<Action>> actions) {
        List<List<Integer>> lists = items.stream()
                .map(item -> notified(item).stream().map(this::position).toList())
                .toList();
        List<Integer> named = lists.stream().flatMap(List::stream).toList();
        Map<Boolean, List<Integer>> builtIn = actions.keySet().stream()
                .filter(at -> !defined.get(at).name.isEmpty()
                        && actions.getOrDefault(at, List.of()).stream()
                                .noneMatch(one -> one.definition.fields.containsValue(HandlerRules.RELOAD_UNITS)))
                .collect(Collectors.partitioningBy(
                        at -> actions.getOrDefault(at, List.of()).stream().anyMatch(Action::builtIn)));
        return builtIn.getOrDefault(true, List.of()).stream()
                .allMatch(one -> builtIn.getOrDefault(false, List.of()).stream()
                        .allMatch(other -> named.lastIndexOf(Math.min(one, other)) < named.indexOf(Math.max(one, other))
                                || lists.stream().anyMatch(list -> list.contains(one) && list.contains(other))));
    }

    private static Action add(Action action, DraftModule module) {
        String base = Expressions.TAG
                .matcher(action.name)
                .replaceAll("$1")
                .replaceAll("[^\\p{L}\\p{N}@._-]+", " ")
                .strip();
        for (int number = 1; ; number++) {
            String name = number == 1 && !base.isEmpty() ? base : (base + " " + number).strip();
            if (module.handlers
                    .computeIfAbsent(name, any -> action.definition)
                    .fields
                    .equals(action.definition.fields)) {
                return new Action(name, action.condition, false, action.definition);
            }
        }
    }

    /** The last of {@code modules} that must come before these handlers of the first. */
    private DraftModule owner(Map<Integer, List<Action>> actions, List<DraftModule> modules) {
        DraftModule first = modules.get(0);
        DraftModule owner = first;
        List<Action> all = actions.values().stream().flatMap(List::stream).toList();
        List<String> subjects =
                all.stream().flatMap(one -> one.definition.subjects.stream()).toList();
        String texts = all.isEmpty()
                ? ""
                : subjects + " "
                        + first.items.stream()
                                .filter(item -> !item.notified.isEmpty())
                                .map(item -> item.fields.get("content"))
                                .toList()
                        + first.files.entrySet().stream()
                                .filter(file -> file.getKey().startsWith(SourceCopies.TEMPLATES))
                                .map(file -> first.play.draft.files.text(file.getValue()))
                                .toList();
        for (DraftModule later : modules.subList(1, modules.size())) {
            for (DraftItem item : later.items) {
                List<Action> again = notified(item).stream()
                        .flatMap(one -> actions.getOrDefault(position(one), List.of()).stream())
                        .toList();
                Predicate<String> concerns = path -> path.startsWith("/")
                        && !new KnownPaths().isFolder(path)
                        && (texts.contains(path)
                                || (!new KnownPaths().isFolder(KnownPaths.parent(path))
                                        && subjects.stream().anyMatch(one -> one.contains(KnownPaths.parent(path))))
                                || (again.isEmpty()
                                        && all.stream()
                                                .filter(Action::builtIn)
                                                .flatMap(one -> one.definition.subjects.stream())
                                                .anyMatch(service -> path.contains("/" + service))));
                if (again.stream()
                                .anyMatch(one ->
                                        !one.builtIn && !one.definition.fields.containsValue(HandlerRules.RELOAD_UNITS))
                        || (item.type().matches("file|link|line|block|replace")
                                && item.subjects.stream().anyMatch(concerns))) {
                    owner = later;
                } else if (item.type().equals(FLUSH)) {
                    return owner;
                }
            }
        }
        return owner;
    }

    private List<Action> actionsOrGap(Handler handler, DraftModule module) {
        module.tasks.add(handler.task.place());
        try {
            return actions(handler, module);
        } catch (GapException e) {
            module.gap(handler.task, handler.scope, Messages.text("PlayHandlers.gap", e.reason()));
            return List.of(new Action(
                    handler.name,
                    "",
                    false,
                    new DraftItem(handler.task, handler.scope, Plain.fields("command", "false"), "")));
        }
    }

    private static List<Action> actions(Handler handler, DraftModule module) {
        module.play.draft.requireAccepted(handler.task, handler.scope);
        return new HandlerRules(handler.task, handler.name.isEmpty() ? handler.scope : handler.scope.now(), module)
                .actions();
    }
}
