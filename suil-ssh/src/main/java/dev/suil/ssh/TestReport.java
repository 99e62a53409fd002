package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.moduletest.ModuleTests;
import dev.suil.internal.moduletest.TestResult;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.nix.NixRun;
import dev.suil.ssh.internal.settings.RunSetup;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The results of the tests of modules, with those of their NixOS systems. {@link SuilRun#test} tests the modules of a run.
 *
 * <pre>{@code
 * TestReport tests = TestReport.of(workspace, Set.of(), RunSettings.defaults(), System.err::println);
 * System.out.print(tests.text(false));
 * }</pre>
 */
public final class TestReport {

    private final List<TestResult> results = new ArrayList<>();

    TestReport(NixRun run, Set<String> modules, boolean update, Consumer<String> progress) {
        for (String module : modules) {
            results.addAll(
                    ModuleTests.run(WorkspaceFacade.layered(run.workspace()).moduleHomes(), module, update));
        }
        results.addAll(run.test(modules, progress));
    }

    /**
     * Runs the tests of a workspace, as {@code suil test} does. No host is contacted.
     *
     * @param modules empty for all
     * @param progress receives lines about the builds of NixOS tests
     * @throws dev.suil.SuilException if a module does not exist or is invalid
     */
    public static TestReport of(
            OpenWorkspace workspace, Set<String> modules, RunSettings settings, Consumer<String> progress) {
        return ofAll(workspace, modules, settings, false, progress);
    }

    /** Like {@link #of}, but writes the golden files again, as {@code suil test --update} does. */
    public static TestReport updating(
            OpenWorkspace workspace, Set<String> modules, RunSettings settings, Consumer<String> progress) {
        return ofAll(workspace, modules, settings, true, progress);
    }

    private static TestReport ofAll(
            OpenWorkspace workspace,
            Set<String> names,
            RunSettings settings,
            boolean update,
            Consumer<String> progress) {
        NixRun run = new NixRun(workspace, Run.all(), RunSetup.of(settings).nixWorkers());
        Set<String> known = new LinkedHashSet<>();
        WorkspaceFacade.layered(workspace).modules().forEach(module -> known.add(module.name()));
        for (String name : names) {
            if (!known.contains(name)) {
                throw Rejections.usage(
                        Messages.text("TestReport.noModule", name), Messages.text("TestReport.listModulesHint"));
            }
        }
        return new TestReport(run, names.isEmpty() ? known : names, update, progress);
    }

    /** Whether no case has failed. */
    public boolean ok() {
        return results.stream().allMatch(TestResult::passed);
    }

    /** The number of cases. */
    public int count() {
        return results.size();
    }

    /**
     * The failed cases with their differences, and a summary.
     *
     * @param all whether to list the cases that have passed too
     */
    public String text(boolean all) {
        List<String> lines = new ArrayList<>();
        int failed = 0;
        for (TestResult result : results) {
            if (result.passed() && all) {
                lines.add(Messages.text("TestReport.casePassed", result.module(), result.name()));
            } else if (!result.passed()) {
                failed++;
                lines.add(Messages.text("TestReport.caseFailed", result.module(), result.name(), result.place()));
                result.failures()
                        .forEach(failure ->
                                lines.add("    " + failure.stripTrailing().replace("\n", "\n    ")));
            }
        }
        String tests = Messages.count(count(), "test");
        lines.add(
                failed == 0
                        ? Messages.text("TestReport.allPassed", tests)
                        : Messages.text("TestReport.failed", failed, tests));
        return String.join("\n", lines) + "\n";
    }

    /** The document of {@code suil test --json}, in plain maps and lists. Jackson writes this. */
    @JsonValue
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(this::fields);
    }

    /** Writes that document, and flushes {@code out}, which stays open. */
    public void write(OutputStream out) throws IOException {
        JsonOutput.object(out, this::fields);
    }

    private void fields(JsonGenerator json) throws IOException {
        json.writeArrayFieldStart("tests");
        for (TestResult result : results) {
            json.writeStartObject();
            json.writeStringField("module", result.module());
            json.writeStringField("name", result.name());
            json.writeStringField("file", result.place().file());
            json.writeNumberField("line", result.place().line());
            json.writeBooleanField("passed", result.passed());
            RecordJson.field("failures", result.failures(), json);
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
