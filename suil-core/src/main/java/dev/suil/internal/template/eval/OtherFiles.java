package dev.suil.internal.template.eval;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.eval.TemplateScope.Frame;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.internal.template.syntax.Statement;
import dev.suil.internal.template.syntax.Term;
import dev.suil.internal.template.value.Sizes;
import dev.suil.internal.template.value.Unknown;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The tags of one rendering that use another template file: {@code include}, {@code import} and {@code extends}. */
final class OtherFiles {

    private static final int DEEPEST = 50;

    /** The folder of the scripts that every module can include. What follows such a script starts on a new line. */
    private static final String SHARED = "suil/";

    private final Rendering rendering;

    /** The parents that are yet to be rendered, by the text of their children. */
    private final Map<RenderedText, Parent> parents = new IdentityHashMap<>(2);

    private record Parent(Frame child, ParsedTemplate template) {}

    OtherFiles(Rendering rendering) {
        this.rendering = rendering;
    }

    void include(Statement.Include include, TemplateScope scope, RenderedText text) {
        Term variables = include.variables();
        Object more = variables == null ? null : rendering.terms.evaluate(variables, scope);
        Object wanted = rendering.terms.evaluate(include.file(), scope);
        Sizes.checkContent(wanted);
        Guards guards = rendering.guards();
        if (guards != null && guards.holdsUnknown(wanted)) {
            text.append(unknownFile(wanted));
            return;
        }
        List<String> names = (wanted instanceof List<?> some ? some : Collections.singletonList(wanted))
                .stream().map(Python::plain).toList();
        Optional<ParsedTemplate> found =
                names.stream().flatMap(name -> open(name, scope).stream()).findFirst();
        if (found.isEmpty() && !include.optional()) {
            throw missing(String.join(", ", names), scope, include.line());
        }
        found.ifPresent(template -> {
            TemplateScope inner =
                    new TemplateScope(scope, enter(template, scope.frame().seesData(), scope, include.line()));
            if (more instanceof Map<?, ?> given) {
                given.forEach((name, value) -> inner.put(String.valueOf(name), value));
            }
            rendering.statements.template(inner, text);
            if (template.name().startsWith(SHARED)) {
                text.endLine();
            }
        });
    }

    private Unknown unknownFile(@Nullable Object name) {
        Unknown text = Unknown.of("include " + UnknownTerms.written(name));
        Objects.requireNonNull(rendering.rules.reads()).giveUp();
        return text;
    }

    void imports(Statement.Import imported, TemplateScope scope) {
        ParsedTemplate template = required(imported.file(), scope);
        boolean shares = imported.withContext();
        TemplateScope own = new TemplateScope(
                shares ? scope : null, enter(template, shares && scope.frame().seesData(), scope, imported.line()));
        rendering.statements.template(own, new RenderedText());
        Map<String, @Nullable Object> defined = own.own();
        imported.names().forEach((name, there) -> {
            if (!there.isEmpty() && !defined.containsKey(there)) {
                throw new MissingValueException(there, new TreeSet<>(defined.keySet()), scope.file(), imported.line());
            }
            scope.put(name, there.isEmpty() ? defined : defined.get(there));
        });
    }

    void extend(Statement.Extends parent, TemplateScope scope, RenderedText text) {
        ParsedTemplate template = required(parent.file(), scope);
        if (parents.put(text, new Parent(scope.frame(), template)) != null
                || scope.frame().lineage().contains(template)) {
            throw new MistakeException(Messages.text("OtherFiles.extendsAgain"), null, scope.file(), parent.line());
        }
    }

    /** Whether the template that prints {@code text} has said that it extends another. */
    boolean hasParent(RenderedText text) {
        return !parents.isEmpty() && parents.containsKey(text);
    }

    void renderParent(TemplateScope scope, RenderedText text) {
        Parent parent = parents.isEmpty() ? null : parents.remove(text);
        if (parent != null) {
            List<ParsedTemplate> lineage = new ArrayList<>(parent.child().lineage());
            lineage.add(parent.template());
            Frame frame = new Frame(
                    parent.template(), parent.child().seesData(), parent.child().depth(), lineage, "");
            rendering.statements.template(new TemplateScope(scope, frame), text);
        }
    }

    /** The text of the block in the first template of the lineage that has it, from the position {@code first} on. */
    CharSequence block(String name, int first, TemplateScope scope, int line) {
        rendering.count(Messages.text("Rendering.template"), scope, line);
        Frame frame = scope.frame();
        for (ParsedTemplate template :
                frame.lineage().subList(first, frame.lineage().size())) {
            Statement.Block block = template.block(name);
            if (block != null) {
                Frame own = new Frame(template, frame.seesData(), frame.depth(), frame.lineage(), name);
                return rendering.statements.captured(block.body(), new TemplateScope(scope, own));
            }
        }
        throw new MistakeException(Messages.text("OtherFiles.noBlock"), null, scope.file(), line);
    }

    /** {@code super()} */
    CharSequence parentBlock(TemplateScope scope, int line) {
        Frame frame = scope.frame();
        return block(frame.block(), frame.lineage().indexOf(frame.template()) + 1, scope, line);
    }

    private Frame enter(ParsedTemplate template, boolean seesData, TemplateScope scope, int line) {
        rendering.count(Messages.text("Rendering.template"), scope, line);
        if (scope.frame().depth() >= DEEPEST) {
            throw new MistakeException(Messages.text("IncludedFile.tooDeep", DEEPEST), null, scope.file(), line);
        }
        return Frame.of(template, seesData, scope.frame().depth() + 1);
    }

    private ParsedTemplate required(Term file, TemplateScope scope) {
        Object wanted = rendering.terms.evaluate(file, scope);
        if (wanted instanceof Unknown) {
            unknownFile(wanted);
            throw new UnknownFileException();
        }
        String name = Python.plain(wanted);
        return open(name, scope).orElseThrow(() -> missing(name, scope, file.line()));
    }

    private Optional<ParsedTemplate> open(String written, TemplateScope scope) {
        ParsedTemplate from = scope.frame().template();
        RecordedReads reads = rendering.rules.reads();
        for (String name : from.candidates(written)) {
            if (reads != null) {
                reads.file("templates/" + name);
            }
            Optional<ParsedTemplate> found = from.other(name);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** A name that is computed may be a secret. */
    private MistakeException missing(String name, TemplateScope scope, int line) {
        String shown = rendering.secrets.hasPlainText() ? "..." : name;
        return new MistakeException(Messages.text("Templates.unknownTemplate", shown), null, scope.file(), line);
    }

    /** Thrown if only a host can say which file a template imports or extends. All of its text is then unknown. */
    static final class UnknownFileException extends RuntimeException {

        private static final long serialVersionUID = 1L;
    }
}
