package dev.suil.internal.template;

import dev.suil.internal.template.PathUse.Mark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects what strings and expressions read, with the files that they include. A scope has the variables of the loops
 * around them.
 */
public final class DataReads {

    /** With these, a file can see the variables of a loop in another file, or other items of a loop. */
    private static final Pattern SHARES_VARIABLES =
            Pattern.compile("%[-+]?\\s*(import|from|extends)\\b|#jinja2|(prev|next)item");

    /** The default values of a macro's arguments are not in the syntax tree. */
    private static final Pattern MACRO_DEFAULT = Pattern.compile("%[-+]?\\s*(macro|call)\\b[^%]*=");

    private static final Set<Mark> UNCHECKED = Set.of(Mark.UNCHECKED);

    /** Not the name of a variable. Any use of {@code outer} reads all of it, or a key of the data with that name. */
    private static final String OUTER_ITEM = "outer.item";

    private final Templates templates;
    private final List<PathUse> uses = new ArrayList<>();
    private final Set<List<String>> whole = new HashSet<>();
    private final Set<List<String>> looped = new HashSet<>();
    private final Set<String> open = new HashSet<>();
    private final Set<List<Object>> done = new HashSet<>();

    /** Whether any template may be rendered in any loop. */
    private boolean anyFile;

    /**
     * Where a value is in the data. A path is empty if there is none.
     *
     * @param possible the path that it may have
     * @param certain the path that it always has
     */
    public record Source(List<String> possible, List<String> certain) {
        static final Source NONE = new Source(List.of(), List.of());

        Source at(List<String> keys) {
            return new Source(Nodes.longer(possible, keys), Nodes.longer(certain, keys));
        }
    }

    public DataReads(Templates templates) {
        this.templates = templates;
    }

    /** What a condition outside a module reads. */
    public static List<PathUse> of(Expression condition) {
        DataReads reads = new DataReads(new Templates("", name -> Optional.empty()));
        reads.condition(condition, Map.of(), Set.of());
        return reads.uses();
    }

    public List<PathUse> uses() {
        return List.copyOf(uses);
    }

    /**
     * All that can be {@link PathUse#read read}. The empty path stands for everything.
     *
     * @param files the names of all template files of the module
     */
    public Set<List<String>> paths(List<String> files) {
        if (anyFile) {
            files.forEach(name -> file(name, Map.of(), UNCHECKED));
            whole.addAll(looped);
        }
        return Stream.concat(whole.stream(), uses.stream().map(PathUse::read).filter(path -> !path.isEmpty()))
                .collect(Collectors.toUnmodifiableSet());
    }

    public void text(Text text, Map<String, Source> scope, Set<Mark> marks) {
        if (text instanceof PebbleText compiled) {
            source(compiled.source());
            TemplateReads reads = compiled.reads(scope);
            reads.visit(compiled.template().body(), marks);
            add(reads, scope);
            boolean included = open.size() > 1;
            for (TemplateReads.Include include : reads.includes()) {
                Map<String, Source> inside = new HashMap<>(scope);
                inside.putAll(include.own());
                file(include.name(), inside, include.required() && !included ? marks : UNCHECKED);
            }
        } else if (text instanceof Text.YesOrNo one) {
            condition(one.condition(), scope, marks);
        } else if (text instanceof Text.Assignment one) {
            text(one.value(), scope, UNCHECKED);
        } else if (text instanceof Text.Assignments some) {
            text(some.text(), scope, UNCHECKED);
        }
    }

    private void condition(Expression condition, Map<String, Source> scope, Set<Mark> marks) {
        if (condition instanceof Expression.All all) {
            all.conditions().forEach(one -> condition(one, scope, marks));
        } else {
            walk(
                    condition,
                    scope,
                    (reads, tree) -> reads.visit(new Operators(templates.isJinja()).condition(tree), marks));
        }
    }

    /**
     * Returns the scope inside an {@code each}.
     *
     * @param items null if they are written out
     */
    public Map<String, Source> each(@Nullable Expression items, Map<String, Source> scope) {
        Source item = walk(items, scope, (reads, tree) -> reads.item(tree, UNCHECKED, PathUse.ANY));
        Map<String, Source> inside = new HashMap<>();
        Stream.ofNullable(scope.get("item")).forEach(outer -> inside.put(OUTER_ITEM, outer));
        inside.put("item", items != null && items.path().isPresent() ? item : new Source(item.possible(), List.of()));
        inside.put("key", Source.NONE);
        return inside;
    }

    private Source walk(
            @Nullable Expression expression, Map<String, Source> scope, BiFunction<TemplateReads, Term, Source> visit) {
        TemplateReads reads;
        Source value;
        if (expression instanceof Templates.JinjaPath path) {
            return walk(path.value(), scope, visit);
        } else if (expression instanceof Templates.PathExpression path) {
            reads = new TemplateReads(TemplateErrors.IN_PLACE, false, scope, (line, word) -> path.place());
            value = visit.apply(reads, tree(path.keys().segments()));
        } else if (expression instanceof PebbleText text && text.template().expression() instanceof Term tree) {
            reads = text.reads(scope);
            value = visit.apply(reads, tree);
        } else {
            return Source.NONE;
        }
        add(reads, scope);
        return value;
    }

    /** A dotted path as a syntax tree, which is never evaluated. */
    private static Term tree(List<String> keys) {
        Term tree = new Term(Term.Kind.VARIABLE, keys.get(0), List.of(), 1, (self, context) -> null);
        for (String key : keys.subList(1, keys.size())) {
            tree = new Term(Term.Kind.ATTRIBUTE, "", List.of(tree, Term.literal(key, 1)), 1, tree.rule());
        }
        return tree;
    }

    private void add(TemplateReads reads, Map<String, Source> scope) {
        uses.addAll(reads.uses());
        looped.addAll(reads.looped());
        List<String> outer = scope.getOrDefault(OUTER_ITEM, Source.NONE).possible();
        if (!outer.isEmpty() && reads.uses().stream().anyMatch(use -> use.read().indexOf("outer") == 0)) {
            whole.add(outer);
        }
    }

    /**
     * Adds a template file.
     *
     * @param name null if it is computed
     */
    public void file(@Nullable String name, Map<String, Source> scope, Set<Mark> marks) {
        if (name == null || !open.add(name)) {
            anyFile = true;
            return;
        }
        try {
            if (open.size() < 3 || done.add(List.of(name, scope))) { // deep includes can multiply
                text(templates.file(name), scope, marks);
                source(templates.source(name));
            }
        } catch (TemplateException e) {
            whole.add(List.of()); // it may read anything; its error is reported where it is used
        } finally {
            open.remove(name);
        }
    }

    private void source(String source) {
        anyFile |= SHARES_VARIABLES.matcher(source).find();
        if (MACRO_DEFAULT.matcher(source).find()) {
            whole.add(List.of());
        }
    }
}
