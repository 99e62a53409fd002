package dev.suil.cli.command;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.render.Columns;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.ssh.GitModules;
import java.io.IOException;
import java.util.List;

/** {@code suil install}: clones the modules from Git repositories. */
final class InstallCommand implements Subcommand {

    private static final String PIN = "--pin";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("InstallCommand.summary"), Messages.text("InstallCommand.details"))
                .with(Option.flag(PIN, Messages.text("InstallCommand.pinOption")), Options.AS_JSON)
                .example("suil install", Messages.text("InstallCommand.example"))
                .example("suil install --pin", Messages.text("InstallCommand.pinExample"));
    }

    @Override
    public int run(Invocation invocation) {
        GitModules modules = GitModules.of(invocation.workspace())
                .withCache(invocation.settings().cache())
                .withEnvironment(invocation.context().env());
        GitModules.InstallResult installation = invocation.has(PIN) ? modules.pinAndInstall() : modules.install();
        if (invocation.json()) {
            invocation.print(out -> JsonOutput.document(out, json -> write(installation, json)));
        } else {
            show(installation, invocation);
        }
        return GitProblems.exitCode(installation.problems());
    }

    private static void show(GitModules.InstallResult installation, Invocation invocation) {
        if (installation.installed().isEmpty() && installation.problems().isEmpty()) {
            invocation.text().println(Messages.text("InstallCommand.noGitModules"));
        }
        invocation
                .text()
                .print(Columns.of(installation.installed().stream()
                        .map(module -> List.of(
                                module.name(),
                                module.version(),
                                module.commit().substring(0, 12),
                                module.fresh() ? "installed" : Messages.text("InstallCommand.alreadyInstalled")))
                        .toList()));
        GitProblems.report(installation.problems(), invocation);
        invocation.warn(installation.warnings());
    }

    private static void write(GitModules.InstallResult installation, JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("modules");
        for (GitModules.Installed module : installation.installed()) {
            json.writeStartObject();
            json.writeStringField("name", module.name());
            json.writeStringField("git", module.url());
            json.writeStringField("version", module.version());
            json.writeStringField("commit", module.commit());
            json.writeBooleanField("fresh", module.fresh());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("problems");
        for (Problem problem : installation.problems()) {
            RecordJson.write(problem.toJava(), json);
        }
        json.writeEndArray();
        json.writeArrayFieldStart("warnings");
        for (Problem warning : installation.warnings()) {
            RecordJson.write(warning.toJava(), json);
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
