package dev.suil.testkit;

import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.internal.moduletest.ModuleTests;
import dev.suil.internal.moduletest.TestResult;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.module.Module;
import dev.suil.resource.ResourceType;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs a module's tests inside a JUnit test. Every failure throws an {@link AssertionError}. */
public final class ModuleTest {

    private static final String NODE = "node.example.com";

    private final TestWorkspace workspace;
    private final String module;
    /** The module's code from the class path; null if the module's folder contains everything. */
    private final @Nullable Module<?> code;
    /** The folder that the module was read from; null if it comes from a {@link TestWorkspace}. */
    private final @Nullable Path source;

    private final WorkspaceOptions options;

    private ModuleTest(
            TestWorkspace workspace,
            String module,
            @Nullable Module<?> code,
            @Nullable Path source,
            WorkspaceOptions options) {
        this.options = options;
        this.source = source;
        this.workspace = workspace;
        this.module = module;
        this.code = code;
    }

    /**
     * Creates tests for {@code module}.
     *
     * @param workspace a workspace that contains the module
     */
    public static ModuleTest of(TestWorkspace workspace, String module) {
        return new ModuleTest(workspace, module, null, null, WorkspaceOptions.defaults());
    }

    /** Creates tests for the module in {@code folder}, such as {@code modules/nginx} in a real workspace. */
    public static ModuleTest of(Path folder) {
        return of(folder, null, WorkspaceOptions.defaults());
    }

    /**
     * Creates tests for a module that this project builds. The module can use the resource types on the class path.
     *
     * @param code the module on the class path; its jar need not exist
     * @param folder the folder with the module's other files: {@code tests/}, {@code data/}, {@code templates/}. The
     *     folder's name is the module's name
     */
    public static ModuleTest of(Module<?> code, Path folder) {
        return of(folder, code, WorkspaceOptions.defaults());
    }

    private static ModuleTest of(Path folder, @Nullable Module<?> code, WorkspaceOptions options) {
        String name = String.valueOf(folder.getFileName());
        return new ModuleTest(TestWorkspace.empty().folder("modules/" + name, folder), name, code, folder, options);
    }

    /** Returns a copy whose module can use {@code type}, as with {@link WorkspaceOptions#withType}. */
    public ModuleTest withType(Class<? extends ResourceType> type) {
        return new ModuleTest(workspace, module, code, source, options.withType(type));
    }

    /**
     * Returns a copy whose applies take the values of {@code !ENV} from {@code values}, as with
     * {@link WorkspaceOptions#withEnvironment}.
     */
    public ModuleTest withEnvironment(Function<String, @Nullable String> values) {
        return new ModuleTest(workspace, module, code, source, options.withEnvironment(values));
    }

    private OpenWorkspace open(Path folder) {
        WorkspaceOptions own = options.withCache(folder.resolve("cache"));
        return Suil.open(folder, code == null ? own : own.withModule(module, code));
    }

    /**
     * Runs the test cases in the module's {@code tests/*.yaml} and returns their number. There must be at least one.
     */
    public int check() {
        return passed(workspace.inFolder(folder -> cases(folder, false)));
    }

    /**
     * Writes {@code tests/*.golden} in the module's folder, as {@code suil test --update} does.
     *
     * @return the tests with the new files; {@link #check} compares the cases without {@code want} with them
     * @throws IllegalStateException if the module was not read from a folder
     */
    public ModuleTest updateGoldenFiles() {
        Path target = source;
        if (target == null) {
            throw new IllegalStateException("golden files need the module's folder: use ModuleTest.of(folder)");
        }
        return workspace.inFolder(folder -> {
            passed(cases(folder, true));
            String home = "modules/" + module + "/";
            for (String path : workspace.paths()) {
                String golden = path.replaceFirst("\\.ya?ml$", ".golden");
                if (path.startsWith(home + "tests/") && !golden.equals(path)) {
                    Path file = target.resolve(golden.substring(home.length()));
                    if (Files.exists(folder.resolve(golden))) {
                        Files.write(file, Files.readAllBytes(folder.resolve(golden)));
                    } else {
                        Files.deleteIfExists(file);
                    }
                }
            }
            return of(target, code, options);
        });
    }

    private List<TestResult> cases(Path folder, boolean update) {
        return ModuleTests.run(WorkspaceFacade.layered(open(folder)).moduleHomes(), module, update);
    }

    private int passed(List<TestResult> results) {
        if (results.isEmpty()) {
            throw new AssertionError("module " + module + " has no cases in tests/*.yaml, or no code");
        }
        StringBuilder failures = new StringBuilder();
        results.stream()
                .filter(result -> !result.passed())
                .forEach(result -> failures.append(result.name())
                        .append(": ")
                        .append(String.join("\n", result.failures()))
                        .append('\n'));
        if (!failures.isEmpty()) {
            throw new AssertionError(
                    failures.toString(),
                    results.stream()
                            .map(TestResult::cause)
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(null));
        }
        return results.size();
    }

    /**
     * Performs a dry run on a node, then applies twice. The first apply must change exactly what the dry run predicted.
     * The second must change nothing.
     *
     * @param config lines for the node's file, including the module's configuration
     * @return the resources that were changed
     */
    public List<String> apply(EmbeddedNode node, String... config) {
        return converge(node, module, RunSettings.defaults(), config);
    }

    /**
     * Takes the module from a node to which it was {@linkplain #apply applied}, and prunes, with the same checks. To
     * remove only a part, apply other data with the line <code>deployment: {prune: yes}</code>.
     *
     * @return the removals, such as {@code leftover file /etc/motd}. A leftover that stays is not among them
     */
    public List<String> remove(EmbeddedNode node) {
        return converge(node, "", RunSettings.defaults().withPrune(true));
    }

    private List<String> converge(EmbeddedNode node, String modules, RunSettings settings, String... config) {
        TestWorkspace whole = workspace
                .role("test", "modules: [" + modules + "]", "deployment: {workspace: module-test}")
                .node(NODE, "role: test", String.join("\n", config));
        Run run = on(node);
        return whole.inFolder(folder -> {
            List<String> planned = run(folder, run, settings.withDryRun(true));
            List<String> done = run(folder, run, settings);
            if (!planned.equals(done)) {
                throw new AssertionError("the dry run planned " + planned + ", but the apply changed " + done);
            }
            List<String> again = run(folder, run, settings);
            if (!again.isEmpty()) {
                throw new AssertionError("a second apply changed " + again);
            }
            return done;
        });
    }

    /** The connection overrides all layers, so that no data can send a test to another host. */
    private static Run on(EmbeddedNode node) {
        Run run = Run.node(NODE);
        for (Map.Entry<String, String> setting : node.deployment().entrySet()) {
            run = run.set("deployment." + setting.getKey(), setting.getValue());
        }
        return run;
    }

    private List<String> run(Path folder, Run run, RunSettings settings) {
        List<String> changed = Collections.synchronizedList(new ArrayList<>());
        RunResult result = SuilRun.of(open(folder), run, settings).apply(event -> {
            if (event instanceof RunEvent.ResourcePlanned planned) {
                changed.add(planned.resource().toString());
            }
        });
        if (!result.ok()) {
            throw new AssertionError(
                    "the apply failed: " + result.failures(),
                    result.failures().values().stream()
                            .flatMap(failure -> failure.cause().stream())
                            .findFirst()
                            .orElse(null));
        }
        return List.copyOf(changed);
    }
}
