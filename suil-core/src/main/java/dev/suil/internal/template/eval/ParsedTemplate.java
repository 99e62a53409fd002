package dev.suil.internal.template.eval;

import dev.suil.internal.template.reads.TemplateReads;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.internal.template.syntax.Statement;
import dev.suil.internal.template.syntax.SyntaxNode;
import dev.suil.internal.template.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A template that is ready to be rendered. Thread-safe. */
public final class ParsedTemplate {

    private final String name;
    private final Statement.Body body;
    private final TemplateFiles files;
    private final TemplateReads.Needs needs;
    private final Map<String, Statement.Block> blocks = new HashMap<>();

    /** The terms that name the files which it includes, imports or extends. */
    private final List<Term> others = new ArrayList<>();

    /** The number of line breaks at the end of the source. Ansible gives the result at least as many. */
    private final int finalBreaks;

    private boolean hasChangingMethod;
    private volatile @Nullable Boolean changes;

    ParsedTemplate(String name, String source, Statement.Body body, TemplateFiles files) {
        this.name = name;
        this.body = body;
        this.files = files;
        this.needs = TemplateReads.of(body, name);
        this.finalBreaks = RenderedText.finalBreaks(source);
        body.forEach(this::note);
    }

    private void note(SyntaxNode node) {
        if (node instanceof Term term) {
            hasChangingMethod |= term.changesInput();
        } else if (node instanceof Statement.Block block) {
            blocks.put(block.name(), block);
        } else if (node instanceof Statement.Include include) {
            others.add(include.file());
        } else if (node instanceof Statement.Import imported) {
            others.add(imported.file());
        } else if (node instanceof Statement.Extends parent) {
            others.add(parent.file());
        }
    }

    /** Its name in errors. */
    public String name() {
        return name;
    }

    public Statement.Body body() {
        return body;
    }

    public TemplateReads.Needs needs() {
        return needs;
    }

    int finalBreaks() {
        return finalBreaks;
    }

    Statement.@Nullable Block block(String block) {
        return blocks.get(block);
    }

    /** The expression, if the template is only one <code>{{ expression }}</code>; otherwise null. */
    public @Nullable Term expression() {
        return finalBreaks == 0
                        && body.children().size() == 1
                        && body.children().get(0) instanceof Statement.Print only
                ? only.value()
                : null;
    }

    /** The names that this template can mean by {@code written}. Ansible also looks beside it and in the role. */
    List<String> candidates(String written) {
        String plain = written.startsWith("./") ? written.substring(2) : written;
        return List.of(
                plain,
                plain.startsWith("templates/") ? plain.substring("templates/".length()) : plain,
                name.substring(0, name.lastIndexOf('/') + 1) + plain);
    }

    /** The name of the file that this template means by {@code written}. */
    public String resolve(String written) {
        return candidates(written).stream().filter(files::has).findFirst().orElse(written);
    }

    /** @throws MistakeException if the file is not a valid template */
    public Optional<ParsedTemplate> other(String file) {
        return files.file(file);
    }

    /** Whether it, or a file that it uses, may change a list or a mapping. It then needs a copy of the data. */
    boolean changesValues() {
        Boolean known = changes;
        if (known == null) {
            known = changesValues(new HashSet<>());
            changes = known;
        }
        return known;
    }

    private boolean changesValues(Set<String> seen) {
        return hasChangingMethod
                || others.stream().map(Term::text).anyMatch(written -> {
                    try {
                        return written == null
                                || other(resolve(written))
                                        .filter(file -> seen.add(file.name) && file.changesValues(seen))
                                        .isPresent();
                    } catch (MistakeException e) {
                        return false; // it cannot be rendered, and reports that if it is needed
                    }
                });
    }
}
