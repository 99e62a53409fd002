package dev.suil.cli.render;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.data.Origin;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.internal.event.Events;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Shows problems as annotations in a merge request, at their file and line. GitHub reads them as lines on standard
 * error. GitLab reads them from a Code Quality report.
 */
public final class Annotations {

    private final boolean github;
    private final Path repository;
    private final Path workspace;

    /** @param env the environment; in a CI build, it contains the folder of the repository */
    public Annotations(Map<String, String> env, Path workspace) {
        this.github = "true".equals(env.get("GITHUB_ACTIONS"));
        this.workspace = workspace.toAbsolutePath().normalize();
        String folder = env.getOrDefault("GITHUB_WORKSPACE", env.getOrDefault("CI_PROJECT_DIR", ""));
        Path root = folder.isEmpty() ? this.workspace : Path.of(folder);
        this.repository = this.workspace.startsWith(root) ? root : this.workspace;
    }

    /** Annotations for the problems that have a location; empty outside GitHub. */
    public String errors(List<Problem> problems) {
        return all("error", problems);
    }

    public String warnings(List<Problem> warnings) {
        return all("warning", warnings);
    }

    private String all(String level, List<Problem> problems) {
        StringBuilder text = new StringBuilder();
        for (Problem problem : problems) {
            String path = problem.path() == null || problem.path().isRoot() ? "" : problem.path() + ": ";
            text.append(one(level, problem.place(), path + problem.message()));
        }
        return text.toString();
    }

    /**
     * Passes all events to {@code inner}, and prints an annotation for each failure, at the location of its resource.
     */
    public RunListener around(RunListener inner, PrintStream err) {
        if (!github) {
            return inner;
        }
        Map<String, Origin> places = new HashMap<>();
        return event -> {
            inner.on(event);
            if (event instanceof RunEvent.ResourcePlanned e) {
                e.step().place().ifPresent(place -> places.put(e.node() + " " + e.resource(), place));
            } else if (event instanceof Events.ResourceFails e) {
                err.print(one("error", e.place(), e.node() + ": " + e.message()));
                err.flush();
            } else if (event instanceof RunEvent.OperationEnded e && e.status() != 0) {
                @Nullable Origin place = places.get(e.node() + " " + e.resource());
                err.print(one(
                        "error",
                        place,
                        Messages.text("Annotations.operationFailed", e.node(), e.summary(), e.output())));
                err.flush();
            }
        };
    }

    private String one(String level, @Nullable Origin place, String message) {
        if (!github || place == null) {
            return "";
        }
        return "::" + level + " file=" + property(file(place))
                + (place.line() == 0 ? "" : ",line=" + place.line())
                + (place.column() == 0 ? "" : ",col=" + place.column())
                + "::" + data(message) + "\n";
    }

    private String file(Origin place) {
        return repository.relativize(workspace.resolve(place.file())).toString();
    }

    /** Writes the problems that have a location as a Code Quality report. */
    public void writeCodeQuality(List<Problem> problems, List<Problem> warnings, OutputStream out) throws IOException {
        JsonOutput.document(out, json -> {
            json.writeStartArray();
            for (Problem problem : problems) {
                write(problem, "major", json);
            }
            for (Problem warning : warnings) {
                write(warning, "minor", json);
            }
            json.writeEndArray();
        });
    }

    private void write(Problem problem, String severity, JsonGenerator json) throws IOException {
        @Nullable Origin place = problem.place();
        if (place != null) {
            json.writeStartObject();
            json.writeStringField("description", problem.message());
            json.writeStringField("check_name", problem.code().id());
            json.writeStringField("fingerprint", Bytes.of(problem.toString()).sha256());
            json.writeStringField("severity", severity);
            json.writeObjectFieldStart("location");
            json.writeStringField("path", file(place));
            json.writeObjectFieldStart("lines");
            json.writeNumberField("begin", Math.max(1, place.line()));
            json.writeEndObject();
            json.writeEndObject();
            json.writeEndObject();
        }
    }

    private static String data(String text) {
        return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
    }

    private static String property(String text) {
        return data(text).replace(":", "%3A").replace(",", "%2C");
    }
}
