package dev.suil.cli.command;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.RunText;
import dev.suil.internal.check.tests.ModuleTests;
import dev.suil.internal.check.tests.TestResult;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.nix.NixRun;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** {@code suil test}: runs the module tests. */
final class TestCommand implements Subcommand {

    private static final String MODULE = "--module";
    private static final String UPDATE = "--update";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("TestCommand.summary"), Messages.text("TestCommand.details"))
                .with(
                        Option.values(MODULE, "MODULE", Messages.text("TestCommand.moduleOption")),
                        Option.flag(UPDATE, Messages.text("TestCommand.updateOption")),
                        Options.AS_JSON)
                .example("suil test", Messages.text("TestCommand.example"))
                .example("suil test --module nginx --update", Messages.text("TestCommand.updateExample"));
    }

    @Override
    public int run(Invocation invocation) {
        Set<String> names = new LinkedHashSet<>(invocation.options(MODULE));
        Set<String> known = new LinkedHashSet<>();
        WorkspaceFacade.layered(invocation.open()).modules().forEach(module -> known.add(module.name()));
        for (String name : names) {
            if (!known.contains(name)) {
                throw CommandException.usage(
                        Messages.text("TestCommand.noModule", name), Messages.text("TestCommand.listModulesHint"));
            }
        }
        List<TestResult> results = results(
                invocation, invocation.open(), Run.all(), names.isEmpty() ? known : names, invocation.has(UPDATE));
        if (invocation.json()) {
            invocation.print(out -> JsonOutput.document(out, json -> write(results, json)));
        } else if (results.isEmpty()) {
            invocation.text().println(Messages.text("TestCommand.noTests"));
        } else {
            show(results, invocation.text(), invocation.verbosity() > 0);
        }
        return results.stream().allMatch(TestResult::passed) ? ExitCode.OK : ExitCode.FAILED;
    }

    /**
     * Runs the tests of a run's modules before the run.
     *
     * @throws CommandException if a test fails
     */
    static void before(Invocation invocation, OpenWorkspace workspace, Run run, Set<String> modules) {
        List<TestResult> results = results(invocation, workspace, run, modules, false);
        if (results.stream().anyMatch(result -> !result.passed())) {
            show(results, invocation.err(), false);
            throw new CommandException(
                    ExitCode.FAILED,
                    Messages.text("TestCommand.testsFailed"),
                    Messages.text("TestCommand.testsFailedHint"));
        }
        if (!invocation.json()) {
            invocation.err().println(Messages.text("TestCommand.modulesPassed", RunText.count(results.size(), "test")));
        }
    }

    private static List<TestResult> results(
            Invocation invocation, OpenWorkspace workspace, Run run, Set<String> modules, boolean update) {
        Path cache = invocation.settings().cache();
        List<TestResult> results = new ArrayList<>();
        for (String module : modules) {
            results.addAll(ModuleTests.run(invocation.workspace(), cache, module, update));
        }
        NixRun nix = new NixRun(workspace, run, invocation.settings().nixWorkers());
        results.addAll(nix.test(modules, line -> {
            invocation.err().println(line);
            invocation.err().flush();
        }));
        return results;
    }

    private static void show(List<TestResult> results, PrintStream out, boolean all) {
        int failed = 0;
        for (TestResult result : results) {
            if (result.passed() && all) {
                out.println(Messages.text("TestCommand.casePassed", result.module(), result.name()));
            } else if (!result.passed()) {
                failed++;
                out.println(Messages.text("TestCommand.caseFailed", result.module(), result.name(), result.place()));
                result.failures()
                        .forEach(failure ->
                                out.println("    " + failure.stripTrailing().replace("\n", "\n    ")));
            }
        }
        out.println(
                failed == 0
                        ? Messages.text("TestCommand.allPassed", RunText.count(results.size(), "test"))
                        : Messages.text("TestCommand.failed", failed, RunText.count(results.size(), "test")));
    }

    private static void write(List<TestResult> results, JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("tests");
        for (TestResult result : results) {
            json.writeStartObject();
            json.writeStringField("module", result.module());
            json.writeStringField("name", result.name());
            json.writeStringField("file", result.place().file());
            json.writeNumberField("line", result.place().line());
            json.writeBooleanField("passed", result.passed());
            json.writeArrayFieldStart("failures");
            for (String failure : result.failures()) {
                json.writeString(failure);
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
