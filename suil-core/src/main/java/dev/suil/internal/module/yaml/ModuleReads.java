package dev.suil.internal.module.yaml;

import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ReadKeys;
import dev.suil.internal.module.Texts;
import dev.suil.internal.template.DataReads;
import dev.suil.internal.template.Expression;
import dev.suil.internal.template.Templates;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds what a {@code module.yaml} and its templates can read of the configuration, on any node. */
final class ModuleReads {

    private final DataReads reads;

    private ModuleReads(Templates templates) {
        this.reads = new DataReads(templates);
    }

    static ReadKeys of(ModuleFolder folder, Templates templates, ModuleYaml yaml) {
        ModuleReads module = new ModuleReads(templates);
        module.add(yaml);
        try {
            return new ReadKeys(module.reads.paths(folder.names("templates")));
        } catch (IOException e) {
            return ReadKeys.ALL; // loading the module reports it
        }
    }

    private void add(ModuleYaml yaml) {
        for (NamedFact fact : yaml.facts()) {
            add(fact.about(), Map.of());
            Stream.ofNullable(fact.users()).forEach(users -> reads.condition(users, Map.of()));
        }
        yaml.vars().forEach(one -> one.texts().values().forEach(text -> reads.text(text, Map.of())));
        yaml.items().forEach(item -> add(item, Map.of()));
        for (ModuleYaml.Handler handler : yaml.handlers().values()) {
            Stream.ofNullable(handler.when()).forEach(when -> reads.condition(when, Map.of()));
            add(handler.command(), Map.of());
            add(handler.as(), Map.of());
            add(handler.environment(), Map.of());
            add(handler.stdin(), Map.of());
            add(handler.chdir(), Map.of());
        }
    }

    private void add(YamlItem item, Map<String, List<String>> outside) {
        YamlItem.Common common = item.common();
        YamlItem.Each each = common.each();
        Map<String, List<String>> scope = each == null ? outside : enter(each, outside);
        Expression when = common.when();
        if (when != null) {
            reads.condition(when, scope);
            reads.condition(when, common.asksOfEach() ? scope : outside);
        }
        add(common.notifies(), scope);
        add(common.as(), scope);
        add(common.optional(), scope);
        if (item instanceof YamlItem.Group group) {
            group.fields().values().forEach(texts -> add(texts, scope));
            group.items().forEach(one -> add(one, scope));
        } else if (item instanceof YamlItem.Typed typed) {
            add(typed.names(), scope);
            typed.fields().values().forEach(texts -> add(texts, scope));
            Stream.ofNullable(typed.fields().get("template"))
                    .forEach(names -> names.parts().forEach(name -> reads.template(name, scope)));
        }
    }

    private Map<String, List<String>> enter(YamlItem.Each each, Map<String, List<String>> outside) {
        Stream.ofNullable(each.written())
                .forEach(written -> written.texts().values().forEach(text -> reads.text(text, outside)));
        Expression items = each.items();
        Map<String, List<String>> inside = new HashMap<>();
        Stream.ofNullable(outside.get("item")).forEach(outer -> inside.put("outer", outer));
        inside.put("item", items == null ? List.of() : reads.each(items, outside));
        inside.put("key", List.of());
        return inside;
    }

    private void add(@Nullable Texts texts, Map<String, List<String>> scope) {
        if (texts != null) {
            texts.parts().forEach(text -> reads.text(text, scope));
        }
    }
}
