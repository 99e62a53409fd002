package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.SuilCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Collects what the new side does differently from the old one, for one input. */
public final class Differences {

    static final Path INTENDED = Path.of("src/test/releases/intended.txt");
    private static final String HOST = "the new side's host has ";

    private final BuiltSuil old = BuiltSuil.oldSide();
    private final BuiltSuil next = BuiltSuil.newSide();
    private final List<String> found = new ArrayList<>();

    /**
     * An entry of {@code intended.txt}.
     *
     * @param page in {@code docs}
     * @param words a part of that page's line about it
     */
    record Intended(Pattern difference, String page, String words) {}

    static List<Intended> intended() throws IOException {
        return Pattern.compile("(?m)^([^#\\s].*)\n  (\\S+): (.*)$")
                .matcher(Files.readString(INTENDED))
                .results()
                .map(entry ->
                        new Intended(Pattern.compile(entry.group(1), Pattern.DOTALL), entry.group(2), entry.group(3)))
                .toList();
    }

    /** @param line of a host's state, after {@code +} if only the new side has it, and after {@code -} if it lacks it */
    public void addOfHost(String line) {
        add(HOST + line);
    }

    public void add(String difference) {
        found.add(difference);
    }

    /**
     * Runs a command with both sides. If the old one succeeds, the new one must too, and print all of its JSON keys.
     *
     * @return whether both succeeded
     */
    public boolean compare(SuilCommand forOld, SuilCommand forNew, String... arguments) {
        SuilCommand.Result before = old.run(forOld, arguments);
        return before.exit() == 0 && compare(before, forNew, arguments);
    }

    /** Runs a command with the new side, which must succeed. */
    public boolean succeeds(SuilCommand workspace, String... arguments) {
        return compare(new SuilCommand.Result(0, "", ""), workspace, arguments);
    }

    /** @param before the result of the old side */
    public boolean compare(SuilCommand.Result before, SuilCommand workspace, String... arguments) {
        SuilCommand.Result now = next.run(workspace, arguments);
        String command = String.join(" ", arguments);
        if (now.exit() != 0) {
            add("'%s' exits with %d:\n%s".formatted(command, now.exit(), now.all()));
            return false;
        }
        if (command.contains("--json")) {
            Set<String> lost = keys(before.out());
            lost.removeAll(keys(now.out()));
            lost.forEach(key -> add("'%s' has lost %s".formatted(command, key)));
        }
        return true;
    }

    /**
     * Lets the old side write the golden files of a workspace, and the new side run the tests.
     *
     * @return whether the old side could write them
     */
    public boolean compareGoldenFiles(SuilCommand workspace) {
        boolean written = old.run(workspace, "test", "--update").exit() == 0;
        if (written) {
            succeeds(workspace, "test");
        }
        return written;
    }

    /** Fails unless each difference is an intended one. */
    public void assertNone(Object input) throws IOException {
        List<String> unexplained = new ArrayList<>(found);
        for (Intended one : intended()) {
            if (one.page().equals("CHANGELOG.md") || !old.isLastRelease()) {
                unexplained.removeIf(text ->
                        one.difference().matcher(text + "\nfor " + input).find());
            }
        }
        if (found.stream().anyMatch(one -> one.startsWith(HOST))) {
            // Other work has other events. The difference of the hosts is the one to explain.
            unexplained.removeIf(one -> one.matches("'[^']*' has lost .*"));
        }
        assertThat(unexplained).as("differences for %s", input).isEmpty();
    }

    /** The path and the type of each value, below the name of its event. */
    static Set<String> keys(String json) {
        Set<String> keys = new TreeSet<>();
        try (MappingIterator<JsonNode> documents =
                new ObjectMapper().readerFor(JsonNode.class).readValues(json)) {
            documents.forEachRemaining(
                    document -> addKeys(document.path("event").asText(), document, keys));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return keys;
    }

    private static void addKeys(String path, JsonNode value, Set<String> keys) {
        keys.add(path);
        if (!value.isNull()) {
            keys.add(path + " as " + value.getNodeType());
        }
        if (value.isArray()) {
            value.forEach(item -> addKeys(path + "[]", item, keys));
        }
        value.properties().forEach(entry -> addKeys(path + "." + entry.getKey(), entry.getValue(), keys));
    }
}
