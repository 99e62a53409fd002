package dev.suil.internal.template;

import dev.suil.internal.template.reads.PathSource;
import dev.suil.internal.template.reads.PathUse;
import dev.suil.internal.template.reads.PathUse.Mark;
import dev.suil.internal.template.reads.TemplateReads;
import dev.suil.internal.template.syntax.Term;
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

    private static final Set<Mark> UNCHECKED = Set.of(Mark.UNCHECKED);

    /** Not the name of a variable. Any use of {@code outer} reads all of it, or a key of the data with that name. */
    private static final String OUTER_ITEM = "outer.item";

    private final Templates templates;
    private final List<PathUse> uses = new ArrayList<>();
    private final Set<List<String>> whole = new HashSet<>();
    private final Set<List<String>> looped = new HashSet<>();
    private final Set<String> open = new HashSet<>();
    private final Set<String> given = new HashSet<>();
    private final Set<List<Object>> done = new HashSet<>();

    /** Whether any template may be rendered in any loop. */
    private boolean anyFile;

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

    /** The variables that some template sets before it includes another. */
    public Set<String> given() {
        return Set.copyOf(given);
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

    public void text(Text text, Map<String, PathSource> scope, Set<Mark> marks) {
        if (text instanceof CompiledText compiled) {
            source(compiled.source());
            TemplateReads reads = compiled.reads(scope);
            reads.visit(compiled.template().body(), marks);
            add(reads, scope);
            boolean included = open.size() > 1;
            for (TemplateReads.Include include : reads.includes()) {
                Map<String, PathSource> inside = new HashMap<>(scope);
                inside.putAll(include.own());
                given.addAll(include.own().keySet());
                String name = include.name();
                file(
                        name == null ? null : compiled.template().resolve(name),
                        inside,
                        include.required() && !included ? marks : UNCHECKED);
            }
        } else if (text instanceof Text.YesOrNo one) {
            condition(one.condition(), scope, marks);
        } else if (text instanceof Text.Assignment one) {
            text(one.value(), scope, UNCHECKED);
        } else if (text instanceof Text.Assignments some) {
            text(some.text(), scope, UNCHECKED);
        }
    }

    private void condition(Expression condition, Map<String, PathSource> scope, Set<Mark> marks) {
        if (condition instanceof Expression.All all) {
            all.conditions().forEach(one -> condition(one, scope, marks));
        } else {
            walk(condition, scope, (reads, tree) -> {
                reads.visit(Term.condition(tree), marks);
                return PathSource.NONE;
            });
        }
    }

    /**
     * Returns the scope inside an {@code each}.
     *
     * @param items null if they are written out
     */
    public Map<String, PathSource> each(@Nullable Expression items, Map<String, PathSource> scope) {
        PathSource item = walk(items, scope, (reads, tree) -> reads.item(tree, UNCHECKED, PathUse.ANY));
        Map<String, PathSource> inside = new HashMap<>();
        Stream.ofNullable(scope.get("item")).forEach(outer -> inside.put(OUTER_ITEM, outer));
        inside.put(
                "item", items != null && items.path().isPresent() ? item : new PathSource(item.possible(), List.of()));
        inside.put("key", PathSource.NONE);
        return inside;
    }

    private PathSource walk(
            @Nullable Expression expression,
            Map<String, PathSource> scope,
            BiFunction<TemplateReads, Term, PathSource> visit) {
        if (!(expression instanceof CompiledText text)) {
            return PathSource.NONE;
        }
        TemplateReads reads = text.reads(scope);
        PathSource value = visit.apply(reads, text.expression());
        add(reads, scope);
        return value;
    }

    private void add(TemplateReads reads, Map<String, PathSource> scope) {
        uses.addAll(reads.uses());
        looped.addAll(reads.looped());
        List<String> outer = scope.getOrDefault(OUTER_ITEM, PathSource.NONE).possible();
        if (!outer.isEmpty() && reads.uses().stream().anyMatch(use -> use.read().indexOf("outer") == 0)) {
            whole.add(outer);
        }
    }

    /**
     * Adds a template file.
     *
     * @param name null if it is computed
     */
    public void file(@Nullable String name, Map<String, PathSource> scope, Set<Mark> marks) {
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
    }
}
