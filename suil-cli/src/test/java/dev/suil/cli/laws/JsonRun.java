package dev.suil.cli.laws;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.releases.BuiltSuil;
import dev.suil.cli.testing.SuilCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A command that ran with {@code --json}. As a string, it has the events that explain its result. */
public record JsonRun(String line, int exit, List<JsonNode> events, String err) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** An apply with its options, which ends where the sentence goes on. */
    private static final Pattern APPLY = Pattern.compile(
            "suil apply(?: (?:--(?:node|role|limit|out|plan|prune-anyway)" + " (?:'[^']*'|[\\w./-]*\\w)|--[a-z-]+))+");

    private static final Pattern NOISE =
            Pattern.compile("(run|phase|step)_.*|node_(started|planned)|operation_.*|module_unchanged");

    /** Runs a command. No input may make it crash, or make it blame the command line. */
    public static JsonRun of(SuilCommand suil, String line) throws IOException {
        SuilCommand.Result result = BuiltSuil.newSide().run(suil, SuilCommand.arguments(line + " --json"));
        assertThat(result.exit()).as("%s\n%s", line, result.all()).isIn(0, 1, 3, 4);
        assertThat(result.all()).as(line).doesNotContain("\tat dev.suil");
        List<JsonNode> events = JSON.readerFor(JsonNode.class)
                .<JsonNode>readValues(result.out())
                .readAll();
        return new JsonRun(line, result.exit(), events, result.err());
    }

    /** Checks that the exit code is one of these. */
    public void exits(Integer... codes) {
        assertThat(exit).as("%s", this).isIn((Object[]) codes);
    }

    public List<JsonNode> all(String event) {
        return events.stream()
                .filter(each -> each.path("event").asText().equals(event))
                .toList();
    }

    /** The names of the leftovers that the run removes, or would remove. */
    public List<String> removals() {
        return all("leftover_found").stream()
                .filter(leftover -> leftover.path("fate").asText().equals("pruned"))
                .map(leftover -> leftover.path("name").asText())
                .toList();
    }

    /** Whether the removal of a leftover waits because of a doubt. */
    public boolean waits() {
        return all("leftover_found").stream()
                .anyMatch(leftover -> leftover.path("waits").asBoolean());
    }

    /** The steps of the apply, each with its outcome. */
    public List<JsonNode> steps() {
        List<JsonNode> steps = new ArrayList<>();
        all("steps_ended").forEach(event -> event.path("steps").forEach(steps::add));
        return steps;
    }

    /** The commands that the failure of the node recommends. */
    public List<String> advice() {
        List<String> commands = new ArrayList<>();
        for (JsonNode end : all("node_ended")) {
            Matcher command = APPLY.matcher(
                    end.path("message").asText() + "\n" + end.path("hint").asText());
            command.results().forEach(found -> commands.add(found.group()));
        }
        return commands;
    }

    /** The first command with {@code option} that the failure of the node recommends. */
    public String advice(String option) {
        return advice().stream()
                .filter(command -> command.contains(option))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no command with " + option + " in: " + this));
    }

    @Override
    public String toString() {
        return events.stream()
                .filter(event -> !NOISE.matcher(event.path("event").asText()).matches())
                .map(JsonNode::toString)
                .collect(Collectors.joining("\n", line + " exited with " + exit + "\n", "\n" + err));
    }
}
