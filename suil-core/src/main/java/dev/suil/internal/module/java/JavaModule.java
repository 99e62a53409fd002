package dev.suil.internal.module.java;

import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.binding.Binder;
import dev.suil.internal.binding.RecordBinding;
import dev.suil.internal.module.Configuration;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleContent;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.ModuleTemplates;
import dev.suil.internal.module.ModuleTemplates.Rendering;
import dev.suil.internal.module.ModuleWarnings;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.module.StandInSecrets;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.PlainValues;
import dev.suil.internal.template.Templates;
import dev.suil.internal.template.Variables;
import dev.suil.module.Module;
import dev.suil.module.Supports;
import dev.suil.problem.Problem;
import dev.suil.resource.Fact;
import dev.suil.resource.NodeContext;
import dev.suil.resource.ResourceType.BadResource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A module written in Java.
 *
 * @param types the resource types by name
 * @param module supplies a new instance for each declaration, so that no state passes from node to node; only an
 *     instance passed in by the calling program is reused
 */
record JavaModule(
        String digest,
        ModuleFolder folder,
        Templates templates,
        SourcePlaces places,
        Map<String, TypeRecord> types,
        Supplier<Module<?>> module,
        ModuleScope scope,
        Configuration rules)
        implements LoadedModule, ModuleTemplates, ModuleWarnings {

    @Override
    public String name() {
        return folder.name();
    }

    /** Its code can put the text of a template into any resource. */
    @Override
    public boolean rendersWithoutJinja(@Nullable Origin place) {
        try {
            return !folder.names("templates").isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean isIncomplete() {
        return folder.isIncomplete();
    }

    @Override
    public Supports supports() {
        Module<?> code;
        try {
            code = module.get();
        } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
            return Supports.ALL; // declare() reports it
        }
        try {
            return Objects.requireNonNull(code.supports(), "supports()");
        } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
            throw new SuilException(List.of(failed(e, false)));
        }
    }

    @Override
    public List<Problem> warnings() {
        return ModuleContent.warnings(folder);
    }

    @Override
    public List<Problem> check(Mapping configuration) {
        return rules.problems(configuration);
    }

    @Override
    public List<Rendering> render(String template, Mapping configuration, NodeContext node) {
        return ask(
                configuration,
                Secret::digest,
                node,
                (code, bound, variables, problems) ->
                        List.of(new ModuleContent(folder, templates, variables).rendering("", template)));
    }

    /** A call into the module's code. */
    private interface Question<T> {
        T ask(Module<Object> code, Object configuration, Variables variables, Problems problems);
    }

    @Override
    public Set<Fact<?, ?>> probes(Mapping configuration, NodeContext node) {
        Set<Fact<?, ?>> probes = probes(configuration, Secret::digest, node);
        if (!probes.isEmpty()
                && !Secrets.find(node.name(), configuration, KeyPath.ROOT).isEmpty()
                && StandInSecrets.ALL.stream().anyMatch(other -> asksOtherThan(probes, configuration, other, node))) {
            throw new SuilException(
                    List.of(ItemProblem.at(Origin.file(folder.shown()), Messages.text("JavaModule.secretInProbes"))
                            .withNode(node.name())
                            .withHint(Messages.text("NamedFact.secretHint"))));
        }
        return probes;
    }

    private boolean asksOtherThan(
            Set<Fact<?, ?>> probes, Mapping configuration, Function<Secret, String> reveal, NodeContext node) {
        try {
            return !probes.equals(probes(configuration, reveal, node));
        } catch (SuilException e) {
            return false; // the module may reject a stand-in, for example as too short
        }
    }

    private Set<Fact<?, ?>> probes(Mapping configuration, Function<Secret, String> reveal, NodeContext node) {
        return ask(
                configuration,
                reveal,
                node,
                (code, bound, variables, problems) -> Set.copyOf(code.probes(bound, node)));
    }

    @Override
    public Declarations declare(
            Mapping configuration, Function<Secret, String> reveal, NodeContext node, boolean force) {
        return ask(configuration, reveal, node, (code, bound, variables, problems) -> {
                    JavaResources resources = new JavaResources(this, node, force, configuration, variables, problems);
                    if (node.host() instanceof OfflineHost offline) {
                        offline.reads().add(""); // the code has the whole configuration
                        Declarations declared = offline.inCode(() -> {
                                    code.declare(bound, resources);
                                    return resources;
                                })
                                .declarations()
                                .with(variables.joinedLines());
                        offline.requireKnown(offline.reads().takeRendered());
                        return declared;
                    }
                    code.declare(bound, resources);
                    return resources.declarations().with(variables.joinedLines());
                })
                .withPrepared(resource -> resource.configured(configuration));
    }

    private <T> T ask(Mapping configuration, Function<Secret, String> reveal, NodeContext node, Question<T> question) {
        Problems problems = new Problems();
        problems.addAll(check(configuration));
        Variables variables = scope.variables(configuration, node, reveal);
        Optional<T> answer =
                problems.isEmpty() ? answer(configuration, reveal, variables, question, problems) : Optional.empty();
        if (!problems.isEmpty()) {
            throw new SuilException(problems.list().stream()
                    .map(problem -> problem.withNode(node.name()))
                    .toList());
        }
        return answer.orElseThrow();
    }

    /** Calls the module's code. The result is empty only if problems were reported. */
    private <T> Optional<T> answer(
            Mapping configuration,
            Function<Secret, String> reveal,
            Variables variables,
            Question<T> question,
            Problems problems) {
        try {
            @SuppressWarnings("unchecked") // the code gets an object of the type that it asks for
            Module<Object> code = (Module<Object>) module.get();
            return bind(code.configuration(), configuration, reveal, variables, problems)
                    .map(bound -> question.ask(
                            code, bound, variables.knowing(RecordBinding.keys(code.configuration())), problems));
        } catch (SuilException e) {
            problems.addAll(e.problems());
        } catch (BadResource e) {
            refused(e, variables, problems);
        } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
            problems.add(failed(e, variables.confidential()));
        }
        return Optional.empty();
    }

    private Optional<Object> bind(
            Class<Object> type,
            Mapping configuration,
            Function<Secret, String> reveal,
            Variables variables,
            Problems problems) {
        return type.isAssignableFrom(Map.class)
                ? Optional.of(PlainValues.of(configuration, reveal))
                : new Binder(name(), reveal, variables.confidential(), problems).bind(configuration, type);
    }

    private void refused(BadResource e, Variables variables, Problems problems) {
        Origin place = places.of(e).orElse(Origin.file(folder.shown()));
        if (e.problems().isEmpty()) {
            String message = variables.confidential()
                    ? Messages.text("JavaModule.hiddenReason")
                    : String.valueOf(e.getMessage());
            problems.add(ItemProblem.at(place, message));
        }
        e.problems().forEach(problem -> problems.add(ModuleContent.placed(problem, place)));
    }

    /**
     * Converts an exception from module code to a problem. The exception's message may contain any value, even a
     * secret.
     */
    private Problem failed(Throwable thrown, boolean confidential) {
        boolean wraps = thrown instanceof ExceptionInInitializerError
                || OwnCode.at(thrown).isEmpty();
        Throwable cause = wraps && thrown.getCause() != null ? thrown.getCause() : thrown;
        Origin place = places.of(cause).or(() -> places.of(thrown)).orElse(Origin.file(folder.shown()));
        return OwnCode.problem(Messages.text("JavaModule.code"), place, confidential, cause)
                .withPath(KeyPath.of(name()));
    }

    /** Omits code and templates, because they can be confidential. */
    @Override
    public String toString() {
        return "module " + name() + " " + digest;
    }

    /**
     * Maps stack frames to source lines in a Java module.
     *
     * @param sources the module's sources; empty if it consists of jars
     * @param loader the class loader of the module
     */
    record SourcePlaces(ModuleFolder folder, List<String> sources, ClassLoader loader) {

        private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

        /** The line of the module that is running now. */
        Optional<Origin> here() {
            return WALKER.walk(
                    frames -> frames.filter(frame -> frame.getDeclaringClass().getClassLoader() == loader)
                            .findFirst()
                            .flatMap(frame -> place(frame.getClassName(), frame.getFileName(), frame.getLineNumber())));
        }

        /** The line of the module that caused {@code thrown}. */
        Optional<Origin> of(Throwable thrown) {
            return Stream.of(thrown.getStackTrace())
                    .filter(element -> isOfModule(element.getClassName()))
                    .findFirst()
                    .flatMap(element -> place(element.getClassName(), element.getFileName(), element.getLineNumber()));
        }

        private boolean isOfModule(String className) {
            try {
                return Class.forName(className, false, loader).getClassLoader() == loader;
            } catch (ClassNotFoundException | LinkageError e) {
                return false;
            }
        }

        private Optional<Origin> place(String className, @org.jspecify.annotations.Nullable String file, int line) {
            if (file == null) {
                return Optional.empty();
            }
            int dot = className.lastIndexOf('.');
            String path = (dot < 0 ? "" : className.substring(0, dot).replace('.', '/') + "/") + file;
            // a source file's folder need not match its package
            return Stream.of(path, file)
                    .flatMap(end -> sources.stream().filter(source -> source.equals(end) || source.endsWith("/" + end)))
                    .findFirst()
                    .map(source -> new Origin(folder.shown() + "/" + source, Math.max(line, 0), line > 0 ? 1 : 0));
        }
    }
}
