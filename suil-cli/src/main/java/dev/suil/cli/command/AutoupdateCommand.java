package dev.suil.cli.command;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.render.Columns;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.ssh.GitModules;
import java.io.IOException;
import java.util.List;

/** {@code suil autoupdate}: updates the modules from Git repositories to their newest versions. */
final class AutoupdateCommand implements Subcommand {

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("AutoupdateCommand.summary"), Messages.text("AutoupdateCommand.details"))
                .with(Options.AS_JSON)
                .example("suil autoupdate", Messages.text("AutoupdateCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        GitModules.UpdateResult update = GitModules.of(invocation.workspace())
                .withEnvironment(invocation.context().env())
                .update();
        if (invocation.json()) {
            invocation.print(out -> JsonOutput.document(out, json -> write(update, json)));
            return GitProblems.exitCode(update.problems());
        }
        invocation
                .text()
                .print(Columns.of(update.moved().stream()
                        .map(moved -> List.of(moved.name(), moved.from() + " -> " + moved.to()))
                        .toList()));
        if (update.moved().isEmpty() && update.problems().isEmpty()) {
            invocation.text().println(Messages.text("AutoupdateCommand.upToDate"));
        } else if (update.problems().isEmpty()) {
            invocation.err().println(Messages.text("AutoupdateCommand.installHint"));
        }
        GitProblems.report(update.problems(), invocation);
        return GitProblems.exitCode(update.problems());
    }

    private static void write(GitModules.UpdateResult update, JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("moved");
        for (GitModules.Moved moved : update.moved()) {
            json.writeStartObject();
            json.writeStringField("name", moved.name());
            json.writeStringField("from", moved.from());
            json.writeStringField("to", moved.to());
            json.writeStringField("commit", moved.commit());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("problems");
        for (Problem problem : update.problems()) {
            RecordJson.write(problem.toJava(), json);
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
