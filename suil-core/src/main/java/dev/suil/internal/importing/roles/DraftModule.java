package dev.suil.internal.importing.roles;

import dev.suil.data.Origin;
import dev.suil.internal.module.yaml.ModuleKeys;
import dev.suil.internal.support.text.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The module for one use of a role, or for a row of a play's own tasks. */
final class DraftModule {

    /** The role's name, or the play's. */
    final String name;

    final PlayState play;
    final List<DraftItem> items = new ArrayList<>();
    final Map<String, DraftItem> handlers = new LinkedHashMap<>();
    final List<DraftModule> requires = new ArrayList<>();
    final List<Assignment> defaults = new ArrayList<>();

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

    /** The later module at whose end its handlers run; null for its own end. */
    @Nullable
    DraftModule handlersAfter;

    DraftModule(String name, PlayState play) {
        this.name = name;
        this.play = play;
        play.modules.add(this);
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
        List<Clause> conditions = new ArrayList<>();
        for (Clause clause : scope.clauses()) {
            if (conditions.size() < play.draft.validConditions(task, scope)
                    && clause.value() instanceof String
                    && !clause.equals(Clause.NEVER)
                    && !DraftVariable.any(clause.reads(), DraftVariable.Kind.FACT)
                    && !DraftVariable.any(clause.reads(), DraftVariable.Kind.ENTRY)) {
                conditions.add(new Clause(clause.value(), clause.reads(), null)); // an empty list is false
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
        items.add(new DraftItem(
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
                line));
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
