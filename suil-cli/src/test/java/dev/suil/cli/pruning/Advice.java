package dev.suil.cli.pruning;

import com.fasterxml.jackson.databind.JsonNode;
import dev.suil.cli.laws.JsonRun;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The steps that the messages of a run recommend, in their own words. */
record Advice(JsonRun run) {

    private static final Pattern ITEM =
            Pattern.compile("\\{\\w+: (?:\"[^\"]*\"|[^{}])*absent: yes[^{}]*}|\\{directory: [^{}]*}");
    private static final Pattern SQL = Pattern.compile("(?<=run this in psql, as postgres, in the database )\\w+: .*");
    private static final Pattern SPELLING = Pattern.compile("(?<=did you mean ')\\w+(?=')");

    /** The commands for the host that are due after the apply. */
    List<String> afterwards() {
        return find(SQL).stream()
                .map(words -> words.split(": ", 2))
                .map(parts -> "cd / && runuser -u postgres -- psql -X -v ON_ERROR_STOP=1 -d " + Sh.quote(parts[0])
                        + " -c " + Sh.quote(parts[1]))
                .toList();
    }

    /** The items to add to a module. */
    List<String> items() {
        return find(ITEM);
    }

    /** The keys to write in place of misspelt ones. */
    List<String> spellings() {
        return find(SPELLING);
    }

    /** The leftovers that {@code --prune-anyway} removes. */
    List<String> waiting() {
        return leftovers(leftover -> leftover.path("waits").asBoolean());
    }

    /** The leftovers for which there is an item to add. */
    List<String> endedByItems() {
        return leftovers(
                leftover -> ITEM.matcher(leftover.path("reason").asText()).find());
    }

    /** The leftovers that {@code adopt_access} would end. */
    List<String> endedByAdoption() {
        return leftovers(leftover -> !leftover.path("waits").asBoolean()
                && leftover.path("reason").asText().contains("adopt_access"));
    }

    /** The leftovers that the run has not removed. */
    List<String> staying() {
        return leftovers(leftover -> !leftover.path("fate").asText().equals("pruned"));
    }

    private List<String> leftovers(Predicate<JsonNode> wanted) {
        return run.all("leftover_found").stream()
                .filter(wanted)
                .map(leftover -> leftover.path("name").asText())
                .toList();
    }

    private List<String> find(Pattern pattern) {
        return run.events().stream()
                .flatMap(event ->
                        Stream.of("reason", "message", "hint").flatMap(key -> event.findValuesAsText(key).stream()))
                .flatMap(words -> pattern.matcher(words).results())
                .map(MatchResult::group)
                .distinct()
                .toList();
    }
}
