package dev.suil.internal.importer.playbook;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.module.yaml.ModuleKeys;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.YamlScalars;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The module for one use of a role, or for a row of a play's own tasks. */
final class DraftModule {

    /** The role's name, or the play's. */
    final String name;

    final PlayState play;
    final ModuleUse use;

    /** The folder of its role; null for the tasks of a play, and for a role that is not installed. */
    final @Nullable Path role;

    final List<DraftItem> items = new ArrayList<>();
    final Map<String, DraftItem> handlers = new LinkedHashMap<>();
    final List<DraftModule> requires = new ArrayList<>();
    final List<Assignment> defaults = new ArrayList<>();

    /** The files of its {@link #defaults}. */
    final Set<Path> defaultFiles = new LinkedHashSet<>();

    /** Handlers, also of other modules, that would not run in this order by themselves. */
    final List<String> handlerOrder = new ArrayList<>();

    /** The roles whose handlers it notifies, with the names of those handlers. */
    final Map<Path, Set<String>> notified = new HashMap<>();

    /** Its templates and files, by their path in the module. */
    final Map<String, Path> files = new TreeMap<>();

    /** The places of its tasks and handlers. */
    final Set<Origin> tasks = new HashSet<>();

    /** Variables that no item needs yet, but the tasks of gaps. */
    final Set<DraftVariable> spare = new LinkedHashSet<>();

    /** Checks that need all of its items. */
    final List<Runnable> lastChecks = new ArrayList<>();

    /** Whether a part was chosen for the systems of the draft. */
    boolean dependsOnSystem;

    /** Whether one of its own tasks has updated the package index. */
    boolean updatesIndex;

    /** Why its tasks could not be read. That ends an import only if it needs the module. */
    @Nullable
    SuilException failure;

    private DraftModule(String name, PlayState play, ModuleUse use, @Nullable Path role) {
        this.name = name;
        this.play = play;
        this.use = use;
        this.role = role;
    }

    /** Starts the next module of a play. */
    static DraftModule next(String name, PlayState play, @Nullable Path role) {
        // A role that a play runs twice has two modules.
        long earlier = play.modules.stream()
                .filter(one ->
                        role != null && role.equals(one.role) && one.use.play().equals(play.part))
                .count();
        DraftModule module = new DraftModule(
                name,
                play,
                role == null
                        ? new ModuleUse(play.inputs, play.part, false)
                        : new ModuleUse(play.draft.inputs(List.of(role, earlier)), play.part, true),
                role);
        play.modules.add(module);
        return module;
    }

    /** For the tasks of a play: the line by which a later import knows the module. */
    Optional<String> description() {
        return items.stream()
                .filter(item -> role == null)
                .findFirst()
                .map(item -> "description: "
                        + YamlScalars.text(Messages.text(
                                "DraftModule.description",
                                use.play(),
                                DraftYaml.printable(
                                        item.task.has("name")
                                                ? String.valueOf(item.task.get("name"))
                                                : item.task.module()))));
    }

    /** A module without items for the same use. */
    DraftModule blank() {
        return new DraftModule(name, play, use, role);
    }

    /** The variables of its items and handlers, and the spare ones. */
    List<DraftVariable> reads() {
        return Stream.concat(
                        Plain.concat(items, handlers.values()).stream().flatMap(item -> item.allReads().stream()),
                        spare.stream())
                .toList();
    }

    /** Adds an item. If it needs a missing variable, it waits for that, after one gap for the variable. */
    void add(DraftItem item) {
        TaskScope scope = item.scope;
        for (DraftVariable one : item.reads.stream()
                .filter(read -> read.kind() == DraftVariable.Kind.MISSING)
                .toList()) {
            String reason = oneLine(Messages.text("DraftModule.missing", one.name(), one.value()));
            if (items.stream()
                    .noneMatch(
                            gap -> gap.reason.equals(reason) && scope.clauses().containsAll(gap.scope.clauses()))) {
                gap(item.task, scope, reason);
            }
            item.scope = item.scope.with(new Clause(one.name() + " is defined", List.of(one), null));
        }
        items.add(item);
    }

    private static String oneLine(String text) {
        return text.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
    }

    /** Adds an assertion that fails before any change, on each node that needs the task. */
    void gap(AnsibleTask task, TaskScope scope, String reason) {
        List<Clause> usable = scope.clauses().stream()
                .filter(clause ->
                        !clause.equals(Clause.NEVER) && !DraftVariable.any(clause.reads(), DraftVariable.Kind.FACT))
                .toList();
        List<Clause> conditions = new ArrayList<>();
        for (Clause clause : usable) {
            List<DraftVariable> entries = conditions.stream()
                    .flatMap(one -> Stream.ofNullable(one.entry()))
                    .toList();
            if (conditions.size() >= play.draft.validConditions(task, scope)
                    || clause.reads().stream()
                            .anyMatch(one -> one.kind() == DraftVariable.Kind.ENTRY && !entries.contains(one))) {
                continue;
            } else if (!clause.isLoop() || Clause.reads(usable).contains(clause.entry())) {
                conditions.add(clause);
            } else if (clause.value() instanceof String) {
                conditions.add(new Clause(clause.value(), clause.reads(), null)); // an empty list is false
            } else if (clause.value().equals(List.of())) {
                conditions.add(Clause.NEVER);
            }
        }

        long same = items.stream()
                .filter(item -> item.isGap()
                        && item.task.place().file().equals(task.place().file())
                        && item.task.place().line() == task.place().line())
                .count();
        String place = task.place().file() + ":" + task.place().line() + (same == 0 ? "" : " (" + (same + 1) + ")");
        String line = oneLine(reason);
        tasks.add(task.place());
        DraftItem gap = new DraftItem(
                task,
                scope.withClauses(
                        DraftVariable.ambiguous(Clause.reads(conditions)).isEmpty() ? conditions : List.of()),
                Plain.fields(
                        "assert",
                        Expressions.escaped(ModuleKeys.GAP + place),
                        "that",
                        false,
                        "message",
                        Expressions.escaped(line)),
                line);
        gap.blocking = Samples.isReached(gap.scope);
        items.add(gap);
    }

    /** Keeps the variables whose names a text has, for the person who closes a gap. */
    void keepVariables(String text, TaskScope scope) {
        Pattern.compile("(?<![\\w.])[A-Za-z_]\\w*")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .filter(word -> !scope.candidates(word).isEmpty()
                        || play.hosts.stream().anyMatch(host -> host.variables().containsKey(word)))
                .forEach(word -> {
                    try {
                        List<DraftVariable> reads = scope.reads(Expressions.printed(word));
                        spare.addAll(DraftVariable.any(reads, DraftVariable.Kind.FACT) ? List.of() : reads);
                    } catch (GapException e) {
                        // That variable is a part of the gap.
                    }
                });
    }

    /** Adds the files of a role's or playbook's {@code templates} or {@code files} that no item has named. */
    void copyRest(Path base, String kind) {
        ProjectFiles project = play.draft.files;
        Set<Path> copied = new HashSet<>(files.values());
        for (Path file : project.below(base.resolve(kind))) {
            if (Files.isRegularFile(file) && !copied.contains(file) && !project.isEncrypted(file)) {
                files.putIfAbsent(base.relativize(file).toString(), file);
            }
        }
    }
}
