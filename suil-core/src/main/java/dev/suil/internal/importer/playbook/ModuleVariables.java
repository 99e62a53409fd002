package dev.suil.internal.importer.playbook;

import dev.suil.internal.importer.playbook.DraftVariable.Kind;
import dev.suil.internal.support.text.Messages;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses what goes under {@code facts} and {@code vars} of a drafted module. */
final class ModuleVariables {

    private final CompiledTexts texts;
    private final List<DraftItem> items;
    private final Set<DraftVariable> all = new LinkedHashSet<>();
    private final Set<DraftVariable> global = new LinkedHashSet<>();

    ModuleVariables(DraftModule module) {
        this.texts = module.play.draft.texts;
        this.items = Plain.concat(module.items, module.handlers.values());
        items.forEach(item -> all.addAll(item.allReads()));
        for (DraftVariable spare : module.spare) {
            if (all.containsAll(spare.reads())
                    && all.stream().noneMatch(one -> one.name().equals(spare.name()))) {
                all.add(spare);
            }
        }
        Set<String> ambiguous = DraftVariable.ambiguous(all);
        all.stream()
                .filter(one -> one.withReads().stream()
                        .noneMatch(read ->
                                read.kind() == Kind.ENTRY || (!read.isData() && ambiguous.contains(read.name()))))
                .forEach(global::add);
        for (DraftItem item : items) {
            item.allReads().stream()
                    .filter(one ->
                            !global.contains(one) && (one.kind() == Kind.FACT || module.handlers.containsValue(item)))
                    .forEach(one -> item.reject(Messages.text("ModuleVariables.local", one.name())));
        }
    }

    Set<DraftVariable> global() {
        return global;
    }

    List<DraftItem> readers(String name) {
        return items.stream()
                .filter(item ->
                        item.allReads().stream().anyMatch(one -> one.name().equals(name)))
                .toList();
    }

    Map<String, Object> facts() {
        Map<String, Object> facts = new LinkedHashMap<>();
        global.stream()
                .filter(one -> one.kind() == Kind.FACT)
                .forEach(one -> facts.put(one.name().replaceFirst("facts\\.", ""), one.value()));
        return facts;
    }

    /** A name that some nodes lack is an error even in a skipped item, unless the module declares it. */
    Map<String, Object> values() {
        Set<String> required = new HashSet<>();
        all.forEach(one -> required(texts.strings(one.value()))
                .filter(name -> !name.equals(one.name()))
                .forEach(required::add));
        for (DraftItem item : items) {
            List<Object> clauses =
                    item.scope.clauses().stream().map(Clause::template).toList();
            required(Plain.concat(texts.strings(List.of(item.fields, clauses)), item.templates))
                    .filter(name -> !clauses.contains(Expressions.printed(name + " is defined")))
                    .forEach(required::add);
        }
        Map<String, Object> values = new LinkedHashMap<>();
        global.stream()
                .filter(one -> one.isData() && one.kind() != Kind.DATA && required.contains(one.name()))
                .forEach(one -> values.put(one.name(), Expressions.printed(one.name())));
        global.stream().filter(one -> one.kind() == Kind.COMPUTED).forEach(one -> values.put(one.name(), one.value()));
        return values;
    }

    private static Stream<String> required(List<CompiledTexts.Parsed> texts) {
        return texts.stream().flatMap(text -> text.required().stream());
    }
}
