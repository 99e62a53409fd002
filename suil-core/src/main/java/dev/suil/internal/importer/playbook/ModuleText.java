package dev.suil.internal.importer.playbook;

import dev.suil.data.Origin;
import dev.suil.internal.importer.playbook.DraftVariable.Kind;
import dev.suil.internal.yaml.YamlScalars;
import dev.suil.internal.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code module.yaml} of a draft. Neighbours with the same condition or loop become a group. A variable with one
 * meaning goes under the module's {@code vars}, and any other on a group around its items.
 */
final class ModuleText {

    private final DraftModule module;
    private final DraftYaml yaml;
    private final List<String> lines = new ArrayList<>();

    /** For each line, the items that an error in it is about. */
    private final List<List<DraftItem>> owners = new ArrayList<>();

    private final Set<List<Origin>> commented = new HashSet<>();

    ModuleText(DraftModule module) {
        this.module = module;

        this.yaml = new DraftYaml(module.play.draft.syntax);
        ModuleVariables variables = new ModuleVariables(module);
        add(module.description().stream().toList(), List.of());
        add(List.of("defer_handlers: yes"), List.of());
        if (!module.handlerOrder.isEmpty()) {
            add(yaml.lines("handler_order:", module.handlerOrder), List.of());
        }
        if (module.dependsOnSystem) {
            add(yaml.lines("supports:", module.play.draft.systems.supports()), List.of());
        }
        section("facts", variables.facts(), name -> variables.readers("facts." + name));
        section("vars", variables.values(), variables::readers);
        add(List.of("", module.items.isEmpty() ? "resources: []" : "resources:"), List.of());
        items(module.items, 0, variables.global(), "  ");
        Map<String, Object> handlers = new LinkedHashMap<>();
        module.handlers.forEach((name, handler) -> handlers.put(name, handler.fields));
        section(
                "handlers",
                handlers,
                name -> Stream.ofNullable(module.handlers.get(name)).toList());
    }

    String text() {
        return String.join("\n", lines) + "\n";
    }

    List<DraftItem> at(int line) {
        return line >= 1 && line <= owners.size() ? owners.get(line - 1) : List.of();
    }

    /** Each gap with whether it is blocking. Those that are come first. */
    Map<ImportedModule.Gap, Boolean> gaps(String file) {
        Map<ImportedModule.Gap, Boolean> gaps = new LinkedHashMap<>();
        module.items.stream()
                .filter(DraftItem::isGap)
                .sorted(Comparator.comparing(gap -> !gap.blocking))
                .forEach(gap -> gaps.put(
                        new ImportedModule.Gap(
                                gap.task.place(), gap.reason, new Origin(file, owners.indexOf(List.of(gap)) + 1, 1)),
                        gap.blocking));
        return gaps;
    }

    private void add(List<String> more, List<DraftItem> about) {
        lines.addAll(more);
        more.forEach(line -> owners.add(about));
    }

    private void section(String key, Map<String, Object> entries, Function<String, List<DraftItem>> about) {
        add(entries.isEmpty() ? List.of() : List.of("", key + ":"), List.of());
        entries.forEach(
                (name, value) -> add(yaml.lines("  " + YamlScalars.text(name) + ":", value), about.apply(name)));
    }

    private static @Nullable Clause clause(DraftItem item, int depth) {
        return depth < item.scope.clauses().size() ? item.scope.clauses().get(depth) : null;
    }

    /** The variables that must be defined before the clause at {@code depth}, or before the item. */
    private static List<DraftVariable> missing(DraftItem item, int depth, Set<DraftVariable> defined) {
        Clause clause = clause(item, depth);
        List<DraftVariable> needed = new ArrayList<>(clause == null ? item.reads : clause.reads());
        if (clause != null && clause.isLoop()) {
            // This loop hides the 'item' of the loops around it.
            List<DraftVariable> outer = item.scope.clauses().stream()
                    .limit(depth)
                    .flatMap(one -> Stream.ofNullable(one.entry()))
                    .toList();
            item.allReads().stream()
                    .filter(one -> DraftVariable.any(one.reads(), Kind.ENTRY)
                            && one.reads().stream().allMatch(read -> read.kind() != Kind.ENTRY || outer.contains(read)))
                    .forEach(one -> needed.addAll(one.withReads()));
        }
        return needed.stream()
                .filter(one -> one.kind() == Kind.COMPUTED && !defined.contains(one))
                .toList();
    }

    /** Writes items whose first {@code depth} clauses are written already. */
    private void items(List<DraftItem> items, int depth, Set<DraftVariable> defined, String indent) {
        for (int start = 0; start < items.size(); ) {
            List<DraftItem> run = run(items.subList(start, items.size()), depth, defined);
            DraftItem first = run.get(0);
            add(start > 0 && !commented.contains(first.key()) ? List.of("") : List.of(), List.of());
            if (run.stream().allMatch(item -> item.key().equals(first.key())) && commented.add(first.key())) {
                List<String> comment = first.isGap() && !first.task.entries().isEmpty()
                        ? first.scope.files().excerpt(first.task.file(), first.task.place())
                        : String.valueOf(first.task.has("name") ? first.task.get("name") : "")
                                .lines()
                                .toList();
                add(
                        comment.stream()
                                .map(line -> DraftYaml.comment(indent, line))
                                .toList(),
                        List.of());
            }
            entry(run, depth, defined, indent);
            start += run.size();
        }
    }

    /** The first items, as many as can share a group. */
    private static List<DraftItem> run(List<DraftItem> items, int depth, Set<DraftVariable> defined) {
        Clause clause = clause(items.get(0), depth);
        int end = 1;
        if (missing(items.get(0), depth, defined).isEmpty()) {
            while (clause != null
                    && end < items.size()
                    && clause.equals(clause(items.get(end), depth))
                    && missing(items.get(end), depth, defined).isEmpty()) {
                end++;
            }
            return items.subList(0, end);
        }
        Set<DraftVariable> reads = new HashSet<>(items.get(0).allReads());
        for (int next = 1; next < items.size(); next++) {
            reads.addAll(items.get(next).allReads());
            if (!DraftVariable.ambiguous(reads).isEmpty()) {
                break;
            }
            end = missing(items.get(next), depth, defined).isEmpty() ? end : next + 1;
        }
        return items.subList(0, end);
    }

    /** Writes one item, or one group with all that its items have in common. */
    private void entry(List<DraftItem> run, int start, Set<DraftVariable> around, String indent) {
        DraftItem first = run.get(0);
        Map<String, Object> keys = new LinkedHashMap<>();
        Map<String, Object> vars = new LinkedHashMap<>();
        List<Object> conditions = new ArrayList<>();
        int depth = start;
        for (Clause clause = shared(run, depth);
                clause != null && vars.isEmpty() && isDefined(run, depth, around);
                clause = shared(run, ++depth)) {
            DraftVariable entry = clause.entry();
            if (entry == null) {
                conditions.add(clause.value());
            } else if (keys.containsKey("each")
                    || DraftVariable.any(Clause.reads(first.scope.clauses().subList(start, depth)), Kind.ENTRY)) {
                break;
            } else {
                keys.put("each", clause.value());
                vars.putAll(entry.name().equals("item") ? Map.of() : Map.of(entry.name(), "{{ item }}"));
            }
        }
        Set<DraftVariable> defined = new HashSet<>(around);
        if (DraftVariable.ambiguous(run.stream()
                                .flatMap(item -> item.allReads().stream())
                                .toList())
                        .isEmpty()
                || run.size() == 1) {
            for (DraftItem item : run) {
                missing(item, depth, around).stream()
                        .filter(defined::add)
                        .forEach(one -> vars.put(one.name(), one.value()));
            }
        }
        boolean alone = run.size() == 1 && vars.isEmpty() && clause(first, depth) == null;
        keys.putAll(alone ? fields(first) : Map.of());
        if (!conditions.isEmpty()) {
            keys.put("when", conditions.size() == 1 ? conditions.get(0) : conditions);
        }
        if (alone) {
            add(first.withMeantNames(yaml.lines(indent + "-", keys)), run);
            return;
        }
        keys.putAll(vars.isEmpty() ? Map.of() : Map.of("vars", vars));
        int before = lines.size();
        keys.forEach((key, value) ->
                add(yaml.lines(indent + (lines.size() == before ? "- " : "  ") + key + ":", value), run));
        add(List.of(indent + "  resources:"), run);
        items(run, depth, defined, indent + "    ");
    }

    private static boolean isDefined(List<DraftItem> run, int depth, Set<DraftVariable> defined) {
        return run.stream().allMatch(item -> missing(item, depth, defined).isEmpty());
    }

    private static @Nullable Clause shared(List<DraftItem> run, int depth) {
        Clause first = clause(run.get(0), depth);
        return run.stream().allMatch(item -> Objects.equals(first, clause(item, depth))) ? first : null;
    }

    private static Map<String, Object> fields(DraftItem item) {
        Map<String, Object> fields = new LinkedHashMap<>(item.fields);
        fields.replaceAll(
                (key, value) -> value instanceof Boolean flag ? new YamlWriter.AsWritten(flag ? "yes" : "no") : value);

        return fields;
    }
}
