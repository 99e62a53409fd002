package dev.suil.testkit;

import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.internal.module.tests.ModuleTests;
import dev.suil.internal.module.tests.TestResult;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.module.Module;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs a module's tests inside a JUnit test. Every failure throws an {@link AssertionError}. */
public final class ModuleTest {

    private static final String NODE = "node.example.com";

    private final TestWorkspace workspace;
    private final String module;
    /** The module's code from the class path; null if the module's folder contains everything. */
    private final @Nullable Module<?> code;

    private ModuleTest(TestWorkspace workspace, String module, @Nullable Module<?> code) {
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
        return new ModuleTest(workspace, module, null);
    }

    /** Creates tests for the module in {@code folder}, such as {@code modules/nginx} in a real workspace. */
    public static ModuleTest of(Path folder) {
        return of(folder, null);
    }

    /**
     * Creates tests for a module that this project builds. The module can use the resource types on the class path.
     *
     * @param code the module on the class path; its jar need not exist
     * @param folder the folder with the module's other files: {@code tests/}, {@code data/}, {@code templates/}. The
     *     folder's name is the module's name
     */
    public static ModuleTest of(Module<?> code, Path folder) {
        return of(folder, code);
    }

    private static ModuleTest of(Path folder, @Nullable Module<?> code) {
        String name = String.valueOf(folder.getFileName());
        return new ModuleTest(TestWorkspace.empty().folder("modules/" + name, folder), name, code);
    }

    /**
     * Runs the test cases in the module's {@code tests/*.yaml} and returns their number. There must be at least one.
     */
    public int check() {
        List<TestResult> results = in(folder -> {
            ModuleHomes homes = ModuleHomes.read(folder, folder.resolve("cache"));
            return ModuleTests.run(code == null ? homes : homes.with(module, code), module, false);
        });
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
            throw new AssertionError(failures.toString());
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
        List<String> lines = new ArrayList<>(List.of("role: test", "deployment:"));
        node.deployment().forEach((key, value) -> lines.add("  " + key + ": '" + value + "'"));
        Collections.addAll(lines, config);
        TestWorkspace whole =
                workspace.role("test", "modules: [" + module + "]").node(NODE, lines.toArray(String[]::new));
        return new ModuleTest(whole, module, code).in(folder -> {
            List<String> planned = run(folder, true);
            List<String> done = run(folder, false);
            if (!planned.equals(done)) {
                throw new AssertionError("the dry run planned " + planned + ", but the apply changed " + done);
            }
            List<String> again = run(folder, false);
            if (!again.isEmpty()) {
                throw new AssertionError("a second apply changed " + again);
            }
            return done;
        });
    }

    private List<String> run(Path folder, boolean dryRun) {
        List<String> changed = Collections.synchronizedList(new ArrayList<>());
        List<String> problems = Collections.synchronizedList(new ArrayList<>());
        OpenWorkspace files = Suil.open(folder, folder.resolve("cache"));
        OpenWorkspace opened = code == null ? files : files.with(module, code);
        RunResult result = SuilRun.of(
                        opened, Run.node(NODE), RunSettings.defaults().withDryRun(dryRun))
                .apply(event -> {
                    if (event instanceof RunEvent.ResourcePlanned planned) {
                        changed.add(planned.resource().toString());
                    } else if (event instanceof RunEvent.NodeEnded ended) {
                        problems.add(ended.toString());
                    }
                });
        if (!result.ok()) {
            throw new AssertionError("the apply failed: " + problems);
        }
        return List.copyOf(changed);
    }

    private interface Step<T> {
        T run(Path folder) throws IOException;
    }

    private <T> T in(Step<T> step) {
        try {
            Path folder = Files.createTempDirectory("suil-module");
            try {
                return step.run(workspace.writeTo(folder));
            } finally {
                FileTrees.delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
