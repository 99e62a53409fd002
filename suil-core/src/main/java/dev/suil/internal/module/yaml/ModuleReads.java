package dev.suil.internal.module.yaml;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.module.ModuleContent;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.ReadKeys;
import dev.suil.internal.module.Texts;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.template.DataReads;
import dev.suil.internal.template.Expression;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Templates;
import dev.suil.internal.template.Text;
import dev.suil.internal.template.reads.PathSource;
import dev.suil.internal.template.reads.PathUse;
import dev.suil.internal.template.reads.PathUse.Mark;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a {@code module.yaml} and its templates read, even if no node needs it now: a condition with a typo would
 * otherwise disable its item silently. Thread-safe.
 */
final class ModuleReads {

    private static final Set<Mark> CHECKED = Set.of();
    private static final Set<Mark> UNCHECKED = Set.of(Mark.UNCHECKED);

    private final ModuleFolder folder;
    private final Templates templates;
    private final DataReads reads;
    private final List<PathUse> uses;
    private final Lazy<ReadKeys> keys = new Lazy<>(this::readKeys);

    /** Each finds the unknown names in one string or file. */
    private final List<Function<VariableNames, Stream<Problem>>> checks = new ArrayList<>();

    /** By the known names. Most nodes configure a module with the same keys, so they share an entry. */
    private final Map<Map<String, Set<String>>, List<Problem>> unknown = new ConcurrentHashMap<>();

    /** @param names the names that loops and guards add */
    private record Scope(Map<String, PathSource> loops, List<String> names) {
        static final Scope TOP = new Scope(Map.of(), List.of());

        Scope with(List<String> more) {
            return new Scope(loops, Stream.concat(names.stream(), more.stream()).toList());
        }
    }

    ModuleReads(ModuleFolder folder, Templates templates, ModuleYaml yaml) {
        this.folder = folder;
        this.templates = templates;
        this.reads = new DataReads(templates);
        // Definitions checks the names in facts and variables, because they depend on each other.
        for (NamedFact fact : yaml.facts()) {
            read(fact.about());
            Stream.ofNullable(fact.users()).forEach(users -> reads.text(new Text.YesOrNo(users), Map.of(), UNCHECKED));
        }
        yaml.vars().forEach(one -> one.texts().values().forEach(text -> reads.text(text, Map.of(), CHECKED)));
        yaml.items().forEach(item -> item(item, Scope.TOP));
        yaml.handlers().forEach((name, handler) -> {
            Scope scope = Scope.TOP.with(handler.condition().guarded());
            when(handler.when(), KeyPath.of("handlers", name, "when"), scope);
            texts(handler.command(), scope, CHECKED);
            texts(handler.as(), scope, UNCHECKED);
            texts(handler.chdir(), scope, UNCHECKED);
            read(handler.environment());
            read(handler.stdin());
        });
        this.uses = reads.uses();
    }

    Set<String> given() {
        return reads.given();
    }

    List<PathUse> uses() {
        return uses;
    }

    /** What the module can read of its configuration. */
    ReadKeys keys() {
        return keys.get();
    }

    private ReadKeys readKeys() {
        try {
            return new ReadKeys(reads.paths(folder.names("templates")));
        } catch (IOException e) {
            return ReadKeys.ALL; // loading the module reports it
        }
    }

    /** @param known the names that are available outside an {@code each} */
    List<Problem> unknownNames(VariableNames known) {
        return unknown.computeIfAbsent(
                known.parts(),
                parts -> checks.stream().flatMap(check -> check.apply(known)).toList());
    }

    private void item(YamlItem item, Scope around) {
        YamlItem.Common common = item.common();
        YamlItem.Each each = common.each();
        Scope outside = around.with(common.guarded());
        Scope scope = each == null ? outside : enter(each, outside);
        Expression when = common.when();
        when(when, ItemReader.RESOURCES.child("when"), scope);
        if (when != null && each != null && !common.asksOfEach()) {
            reads.text(new Text.YesOrNo(when), outside.loops(), UNCHECKED);
        }
        texts(common.notifies(), scope, UNCHECKED);
        texts(common.as(), scope, UNCHECKED);
        texts(common.optional(), scope, UNCHECKED);
        if (item instanceof YamlItem.Group group) {
            Scope inside = define(group.vars(), scope);
            group.fields().values().forEach(texts -> texts(texts, inside, CHECKED));
            group.items().forEach(one -> item(one, inside));
        } else if (item instanceof YamlItem.Typed typed) {
            texts(typed.names(), scope, CHECKED);
            typed.fields().values().forEach(texts -> texts(texts, scope, CHECKED));
            Texts template = typed.fields().get("template");
            if (template != null
                    && template.parts().size() == 1
                    && template.parts().get(0) instanceof Text.Literal name) {
                reads.file(name.text(), scope.loops(), CHECKED);
                checks.add(known -> template(name.text(), typed.place(), known.with(scope.names())));
            } else if (template != null) {
                reads.file(null, scope.loops(), UNCHECKED);
            }
        }
    }

    private Scope define(List<ModuleVariable> vars, Scope outside) {
        Scope scope = outside;
        for (ModuleVariable one : vars) {
            one.texts().values().forEach(text -> reads.text(text, outside.loops(), CHECKED));
            scope = scope.with(List.of(one.name()));
            check(one::check, scope, problem -> problem.withPath(one.path()));
        }
        return scope;
    }

    private Scope enter(YamlItem.Each each, Scope outside) {
        KeyPath path = ItemReader.RESOURCES.child("each");
        Stream.ofNullable(each.items())
                .forEach(items -> check(items::check, outside, problem -> problem.withPath(path)));
        ModuleVariable written = each.written();
        if (written != null) {
            written.texts().values().forEach(text -> reads.text(text, outside.loops(), UNCHECKED));
            check(written::check, outside, problem -> problem.withPath(path));
        }
        return new Scope(reads.each(each.items(), outside.loops()), outside.names()).with(ModuleScope.OF_EACH);
    }

    private void when(@Nullable Expression when, KeyPath path, Scope scope) {
        if (when != null) {
            reads.text(new Text.YesOrNo(when), scope.loops(), Set.of(Mark.WHEN));
            check(when::check, scope, problem -> problem.withPath(path));
        }
    }

    private void texts(@Nullable Texts texts, Scope scope, Set<Mark> marks) {
        if (texts != null) {
            for (Text part : texts.parts()) {
                reads.text(part, scope.loops(), marks);
                check(part::check, scope, problem -> Texts.placed(problem, texts.place(), texts.path()));
            }
        }
    }

    private void read(@Nullable Texts texts) {
        if (texts != null) {
            texts.parts().forEach(text -> reads.text(text, Map.of(), UNCHECKED));
        }
    }

    private void check(Function<VariableNames, List<Problem>> check, Scope scope, UnaryOperator<Problem> placed) {
        checks.add(known -> check.apply(known.with(scope.names())).stream().map(placed));
    }

    private Stream<Problem> template(String name, Origin place, VariableNames known) {
        try {
            Optional<Problem> missing = ModuleContent.missing(folder, "templates", name);
            return missing.isPresent()
                    ? Stream.of(ModuleContent.placed(missing.get(), place))
                    : templates.file(name).check(known).stream().map(problem -> problem.withOther(place));
        } catch (TemplateException e) {
            return Stream.of(e.problem().withOther(place));
        } catch (IOException e) {
            return Stream.empty(); // declaring the resource reports it
        }
    }
}
