package dev.suil.internal.module.yaml;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.module.ModuleContent;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.Texts;
import dev.suil.internal.template.Expression;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Templates;
import dev.suil.internal.template.Text;
import dev.suil.internal.template.VariableNames;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds unknown names in everything that a {@code module.yaml} renders, even if no node needs it now: a condition with
 * a typo would otherwise disable its item silently.
 */
final class NameCheck {

    private final ModuleFolder folder;
    private final Templates templates;
    private final ModuleYaml yaml;
    /**
     * The problems, cached by the set of known names. Most nodes configure a module with the same keys, so they share
     * an entry.
     */
    private final Map<Map<String, Set<String>>, List<Problem>> found = new ConcurrentHashMap<>();

    NameCheck(ModuleFolder folder, Templates templates, ModuleYaml yaml) {
        this.folder = folder;
        this.templates = templates;
        this.yaml = yaml;
    }

    /** Returns the problems, given the {@code known} names that are available outside an {@code each}. */
    List<Problem> with(VariableNames known) {
        return found.computeIfAbsent(known.parts(), parts -> new Search().all(known));
    }

    private final class Search {
        private final List<Problem> problems = new ArrayList<>();

        List<Problem> all(VariableNames names) {
            yaml.items().forEach(item -> item(item, names));
            yaml.handlers().forEach((name, handler) -> {
                VariableNames known = names.with(handler.condition().guarded());
                expression(handler.when(), KeyPath.of("handlers", name, "when"), known);
                texts(handler.command(), known);
                texts(handler.as(), known);
                texts(handler.chdir(), known);
            });
            return List.copyOf(problems);
        }

        private void item(YamlItem item, VariableNames around) {
            YamlItem.Common common = item.common();
            VariableNames outside = around.with(common.guarded());
            VariableNames inside = common.each() == null ? outside : outside.with(ModuleScope.OF_EACH);
            if (common.each() != null) {
                expression(common.each().items(), ItemReader.RESOURCES.child("each"), outside);
                @Nullable ModuleVariable written = common.each().written();
                if (written != null) {
                    written.check(outside)
                            .forEach(problem -> problems.add(problem.withPath(ItemReader.RESOURCES.child("each"))));
                }
            }
            expression(common.when(), ItemReader.RESOURCES.child("when"), inside);
            texts(common.notifies(), inside);
            texts(common.as(), inside);
            texts(common.optional(), inside);
            if (item instanceof YamlItem.Group group) {
                group.fields().values().forEach(texts -> texts(texts, inside));
                group.items().forEach(one -> item(one, inside));
            } else if (item instanceof YamlItem.Typed typed) {
                texts(typed.names(), inside);
                typed.fields().values().forEach(texts -> texts(texts, inside));
                @Nullable Texts template = typed.fields().get("template");
                if (template != null
                        && template.parts().size() == 1
                        && template.parts().get(0) instanceof Text.Literal name) {
                    template(name.text(), typed.place(), inside);
                }
            }
        }

        private void expression(@Nullable Expression expression, KeyPath path, VariableNames known) {
            if (expression != null) {
                expression.check(known).forEach(problem -> problems.add(problem.withPath(path)));
            }
        }

        private void texts(@Nullable Texts texts, VariableNames known) {
            if (texts != null) {
                texts.parts()
                        .forEach(part -> part.check(known)
                                .forEach(problem -> problems.add(Texts.placed(problem, texts.place(), texts.path()))));
            }
        }

        private void template(String name, Origin place, VariableNames known) {
            try {
                Optional<Problem> missing = ModuleContent.missing(folder, "templates", name);
                if (missing.isPresent()) {
                    problems.add(ModuleContent.placed(missing.get(), place));
                } else {
                    templates.file(name).check(known).forEach(problem -> problems.add(problem.withOther(place)));
                }
            } catch (TemplateException e) {
                problems.add(e.problem().withOther(place));
            } catch (IOException e) {
                // declaring the resource reports it
            }
        }
    }
}
