package dev.suil.internal.moduletest;

import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.files.Revision;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleFacts;
import dev.suil.internal.module.declare.DeclarationChecks;
import dev.suil.internal.module.declare.FixedItems;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.moduletest.ModuleTests.Outcome;
import dev.suil.internal.plan.Planner;
import dev.suil.internal.plan.show.PlanText;
import dev.suil.internal.resolve.merge.Merged;
import dev.suil.internal.resolve.merge.References;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.support.data.WrittenMapping;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.template.TemplateValues;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a module's tests from {@code tests/*.yaml}. */
public final class ModuleTests {

    private final ModuleHomes.Home home;
    private final LoadedModule module;
    private final boolean update;
    /** The golden files are written last, because a changed folder cannot be read any further. */
    private final Map<Golden, Map<String, String>> written = new LinkedHashMap<>();

    private ModuleTests(ModuleHomes.Home home, LoadedModule module, boolean update) {
        this.home = home;
        this.module = module;
        this.update = update;
    }

    /**
     * Runs the tests of the module {@code name}.
     *
     * @param update whether to write golden files instead of comparing with them; ignored for modules from a repository
     * @return the results in order; none if the module has no tests or no code
     * @throws SuilException if the module or a test file is invalid
     */
    public static List<TestResult> run(ModuleHomes homes, String name, boolean update) {
        Problems problems = new Problems();
        Optional<ModuleHomes.Home> home = homes.find(name, problems);
        SuilException.throwIfAny(problems.list());
        if (home.isEmpty()) {
            return List.of();
        }
        try {
            List<String> files = files(home.get().files(), "tests");
            Optional<LoadedModule> module = files.isEmpty()
                    ? Optional.empty()
                    : new ModuleLoader(homes).forJob(true).load(name); // any module can be a job
            if (module.isEmpty()) {
                return List.of();
            }
            boolean ours = !homes.elsewhere().containsKey(name);
            ModuleTests tests = new ModuleTests(home.get(), module.get(), update && ours);
            List<TestResult> results = new ArrayList<>();
            for (String file : files) {
                results.addAll(tests.file(file, problems));
            }
            for (Map.Entry<Golden, Map<String, String>> golden : tests.written.entrySet()) {
                golden.getKey().write(golden.getValue());
            }
            SuilException.throwIfAny(problems.list());
            return results;
        } catch (IOException e) {
            throw new SuilException(List.of(TestCase.bad(
                    Origin.file(home.get().shown() + "/tests"),
                    KeyPath.ROOT,
                    Messages.text("ModuleTests.cannotRead", e.getMessage()))));
        }
    }

    private static List<String> files(FileTree module, String folder) throws IOException {
        return module.names(folder).stream()
                .filter(YamlFiles::isYaml)
                .map(YamlFiles::asYaml)
                .distinct()
                .sorted()
                .map(name -> module.stored(folder + "/" + name))
                .toList();
    }

    private ReadFile read(String path) throws IOException {
        Bytes content = home.files().content(path, Revision.LARGE).orElseThrow(() -> new NoSuchFileException(path));
        return YamlReader.readLayer(content.toArray(), home.shown() + "/" + path);
    }

    private List<TestResult> file(String file, Problems problems) throws IOException {
        ReadFile read = read(file);
        problems.addAll(read.problems());
        Entries<? extends Written> cases = Contents.entries(read.root());
        if (cases == null) {
            return List.of();
        }
        Golden golden = Golden.read(home.files(), file.replaceFirst("\\.ya?ml$", ".golden"));
        Map<String, String> plans = new LinkedHashMap<>();
        List<TestResult> results = new ArrayList<>();
        for (int i = 0; i < cases.size(); i++) {
            Problems wrong = new Problems();
            TestCase test = TestCase.read(cases.key(i), cases.keyOrigin(i), cases.value(i), wrong);
            problems.addAll(wrong.list());
            if (!wrong.isEmpty()) {
                continue;
            }
            Set<String> resources = new HashSet<>();
            Outcome outcome = outcome(test, resources, problems);
            List<String> failures = new ArrayList<>();
            TestCase.Want want = test.want();
            if (want != null) {
                failures.addAll(failures(want, outcome));
            } else {
                plans.put(test.name(), outcome.text());
                if (!update) {
                    failures.addAll(golden.failures(test.name(), outcome.text(), resources));
                }
            }
            results.add(new TestResult(
                    module.name(),
                    test.name(),
                    test.place(),
                    failures,
                    failures.isEmpty() ? null : OwnCode.firstCause(outcome.problems())));
        }
        if (update && problems.isEmpty()) {
            written.put(golden, plans);
        }
        return results;
    }

    /**
     * What the module would do.
     *
     * @param problems why there is no plan
     */
    record Outcome(NodeWork plan, List<Problem> problems) {

        String text() {
            if (problems.isEmpty()) {
                return PlanText.golden(plan);
            }
            StringBuilder text = new StringBuilder();
            problems.forEach(problem -> text.append(problem.code().id())
                    .append(": ")
                    // A golden file must not depend on line numbers.
                    .append(problem.message()
                            .replace(problem.cause().map(OwnCode::at).orElse(""), ""))
                    .append('\n'));
            return text.toString();
        }
    }

    /** @param resources receives the ids of what the module declares */
    private Outcome outcome(TestCase test, Set<String> resources, Problems problems) throws IOException {
        NodeWork nothing = NodeWork.of(List.of());
        Problems found = new Problems();
        Mapping configuration = configuration(test, found);
        if (!found.isEmpty()) {
            // a mistake in the test file does not count as module output
            found.list().stream()
                    .filter(problem -> problem.code() == ProblemCode.MODULE_TEST)
                    .forEach(problems::add);
            return new Outcome(nothing, found.list());
        }
        unknownFacts(test, configuration, problems);
        try {
            Set<Fact<?, ?>> asked = new LinkedHashSet<>(module.probes(configuration, test.node()));
            List<DeclaredResource> first = Desired.open(
                            module.name(), declare(test, configuration, facts(test, asked, List.of(), new Problems())))
                    .resources()
                    .stream()
                    .map(Desired.Item::declared)
                    .toList();
            first.forEach(one -> asked.addAll(one.resource().reads()));
            // after the module was applied, the node may answer the module's probes differently
            Declarations declared = declare(test, configuration, facts(test, asked, first, new Problems()));
            Desired desired = Desired.open(module.name(), declared)
                    .with(true, test.force())
                    .withFixed(new FixedItems(module, configuration, test.node()));
            asked.addAll(desired.reads());
            declared.resources()
                    .forEach(one -> resources.add(one.resource().id().toString()));
            DeclarationChecks.Checked checked = DeclarationChecks.check(List.of(desired));
            if (!checked.problems().isEmpty()) {
                return new Outcome(nothing, checked.problems());
            }
            Facts facts = facts(test, asked, first, problems);
            return new Outcome(Planner.plan(checked.modules(), facts, Set.of()).orThrow(), List.of());
        } catch (SuilException e) {
            return new Outcome(nothing, e.problems());
        }
    }

    private Declarations declare(TestCase test, Mapping configuration, Facts facts) {
        NodeContext node = test.node().with(facts);
        if (test.facts().entries().isEmpty()) {
            return module.declare(configuration, Secret::digest, node, test.force());
        }
        Map<String, @Nullable Object> named =
                new LinkedHashMap<>(ModuleFacts.of(module).facts(configuration, node));
        named.putAll(new TemplateValues(Secret::digest, false).of(test.facts()));
        return ModuleFacts.of(module).assuming(named).declare(configuration, Secret::digest, node, test.force());
    }

    /** Reports facts that the test sets but the module does not declare. */
    private void unknownFacts(TestCase test, Mapping configuration, Problems problems) {
        Set<String> known =
                ModuleFacts.of(module).facts(configuration, test.node()).keySet();
        TestCase.unknown(test.facts().entries(), List.copyOf(known), KeyPath.of(test.name(), "facts"), problems);
    }

    private static Facts facts(
            TestCase test, Set<Fact<?, ?>> asked, List<DeclaredResource> applied, Problems problems) {
        return new StubFacts(test.state(), KeyPath.of(test.name(), "state"), problems).facts(asked, applied);
    }

    /** Merges the module's own data, its OS data and the test case's {@code config}, in that order. */
    private Mapping configuration(TestCase test, Problems found) throws IOException {
        Merged merged = Merged.nothing();
        for (String file : files(home.files(), "data")) {
            merged = merged.over(layer(file));
        }
        OsFacts os = test.node().os();
        for (String release : List.of(os.release(), os.major())) {
            String path = home.files().stored("data/os/" + os.family() + "/" + release + YamlFiles.YAML);
            if (home.files().isFile(path)) {
                merged = merged.over(layer(path));
                break;
            }
        }
        ArrayEntries.Builder<Written> own = new ArrayEntries.Builder<>();
        Entries<Written> config =
                ArrayEntries.Builder.<Written>startingWith(test.config(), 0).build();
        own.add(module.name(), test.place(), new WrittenMapping(config, test.place()));
        merged = merged.over(new Layer(test.place().file(), own.build(), List.of()));
        found.addAll(merged.problems());
        NodeContext node = test.node();
        References references = new References(merged.data(), node.name(), node.role(), node.labels());
        Written value =
                Objects.requireNonNullElse(references.resolve(), merged.data()).get(module.name());
        references.broken().stream()
                .map(References.Broken::problem)
                .filter(problem -> KeyPath.of(module.name()).isPrefixOf(Objects.requireNonNull(problem.path())))
                .forEach(found::add);
        return value != null && plain(value, found) instanceof Mapping mapping
                ? mapping
                : new Mapping(Entries.empty(), test.place());
    }

    private Layer layer(String path) throws IOException {
        ReadFile read = read(path);
        Entries<Written> data = ArrayEntries.Builder.<Written>startingWith(Contents.entriesOrNone(read.root()), 0)
                .build();
        return new Layer(path, data, read.problems());
    }

    private static Value plain(Written value, Problems found) {
        if (value instanceof Value plain) {
            return plain;
        } else if (value instanceof Reference) {
            return new Sequence(List.of(), value.origin()); // it is broken, and was reported
        } else if (findsNothing(value)) {
            return new Sequence(List.of(), value.origin());
        } else if (value instanceof LookupMarker) {
            found.add(TestCase.bad(value.origin(), KeyPath.ROOT, Messages.text("ModuleTests.lookupInTest"))
                    .withHint(Messages.text("ModuleTests.lookupHint")));
            return new Sequence(List.of(), value.origin());
        }
        Entries<? extends Written> entries = Contents.entries(value);
        if (entries != null) {
            return Contents.changed(entries, value.origin(), (key, inner) -> plain(inner, found));
        }
        return new Sequence(
                Contents.items(value).stream()
                        .filter(item -> !findsNothing(item))
                        .map(item -> plain(item, found))
                        .toList(),
                value.origin());
    }

    private static boolean findsNothing(Written value) {
        return value instanceof LookupMarker marker && marker.optional() && !marker.one();
    }

    private static List<String> failures(TestCase.Want want, Outcome outcome) {
        List<String> failures = new ArrayList<>();
        if (want.problems().isPresent()) {
            problems(want.problems().get(), outcome.problems(), failures);
            return failures;
        }
        if (!outcome.problems().isEmpty()) {
            outcome.problems()
                    .forEach(problem -> failures.add((problem.place() == null ? "" : problem.place() + ": ")
                            + problem.message() + " [" + problem.code().id() + "]"));
            return failures;
        }
        if (want.nothing() && !outcome.plan().isEmpty()) {
            failures.add(Messages.text("ModuleTests.unexpectedChanges", outcome.text()));
        }
        want.changes()
                .ifPresent(list -> compare(
                        "changes",
                        list,
                        outcome.plan().modules().stream()
                                .flatMap(module -> module.resources().stream())
                                .map(resource -> resource.id().toString())
                                .toList(),
                        failures));
        want.operations()
                .ifPresent(list -> compare(
                        "operations",
                        list,
                        outcome.plan().modules().stream()
                                .flatMap(module -> Stream.concat(
                                        module.resources().stream().flatMap(resource -> resource.operations().stream()),
                                        module.handlers().stream().map(PlannedHandler::operation)))
                                .map(operation -> operation.summary())
                                .toList(),
                        failures));
        want.handlers()
                .ifPresent(list -> compare(
                        "handlers",
                        list,
                        outcome.plan().modules().stream()
                                .flatMap(module -> module.handlers().stream())
                                .map(handler -> handler.handler().name())
                                .toList(),
                        failures));
        return failures;
    }

    private static void compare(String what, List<String> wanted, List<String> came, List<String> failures) {
        List<String> missing = new ArrayList<>(wanted);
        came.forEach(missing::remove);
        List<String> more = new ArrayList<>(came);
        wanted.forEach(more::remove);
        missing.forEach(one -> failures.add(Messages.text("ModuleTests.missingItem", what, one)));
        more.forEach(one -> failures.add(Messages.text("ModuleTests.unexpectedItem", what, one)));
        if (missing.isEmpty() && more.isEmpty() && !wanted.equals(came)) {
            failures.add(Messages.text("ModuleTests.wrongOrder", what, String.join(", ", came)));
        }
    }

    private static void problems(List<String> wanted, List<Problem> came, List<String> failures) {
        List<String> texts = came.stream()
                .map(problem -> problem.code().id() + ": " + problem.path() + ": " + problem.message())
                .toList();
        for (String one : wanted) {
            if (texts.stream().noneMatch(text -> text.contains(one))) {
                failures.add(Messages.text("ModuleTests.missingProblem", one));
            }
        }
        for (String text : texts) {
            if (wanted.stream().noneMatch(text::contains)) {
                failures.add(Messages.text("ModuleTests.unexpectedProblem", text));
            }
        }
    }
}
