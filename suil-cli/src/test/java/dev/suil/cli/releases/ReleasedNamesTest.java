package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.command.Commands;
import dev.suil.cli.command.Options;
import dev.suil.cli.testing.SuilCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No command, option, resource field or Java member of a release is gone. */
final class ReleasedNamesTest {

    @ParameterizedTest
    @EnumSource
    void commandsKeepTheirOptions(Release release) throws IOException {
        Set<String> missing = pairs(release.file("flags.txt"));
        for (String command : Commands.NAMES) {
            Definition definition = Commands.named(command).orElseThrow().definition();
            for (Option option : definition.with(Options.COMMON).options()) {
                for (String name : option.names()) {
                    missing.remove(command + " " + name + ":" + option.kind());
                    if (option.kind() == Option.Kind.VALUES) {
                        missing.remove(command + " " + name + ":" + Option.Kind.VALUE);
                    }
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void resourceTypesKeepTheirFields(Release release, @TempDir Path folder) throws IOException {
        Set<String> missing = pairs(release.file("fields.txt"));
        String schema = SuilCommand.in(folder, folder).run("schema", "module").out();
        for (JsonNode type : new ObjectMapper().readTree(schema).at("/$defs/item/allOf")) {
            String name = type.at("/if/required/0").asText();
            type.at("/then/properties").fieldNames().forEachRemaining(field -> missing.remove(name + " " + field));
        }
        assertThat(missing).isEmpty();
    }

    /** {@code PublicApiTest} compares today's list with the classes. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FIRST")
    void javaTypesKeepTheirMembers(Release release) throws IOException {
        Set<String> missing = members(release.file("public-api.txt"));
        assertThat(missing).isNotEmpty();
        missing.removeAll(members(Path.of("src/test/resources/public-api.txt")));
        assertThat(missing).isEmpty();
    }

    /** The first word of each line, paired with each other word. */
    private static Set<String> pairs(Path file) throws IOException {
        Set<String> pairs = new TreeSet<>();
        for (String line : Files.readAllLines(file)) {
            String[] words = line.split(" ", -1);
            Stream.of(words).skip(1).forEach(word -> pairs.add(words[0] + " " + word));
        }
        assertThat(pairs).isNotEmpty();
        return pairs;
    }

    private static Set<String> members(Path file) throws IOException {
        Set<String> members = new TreeSet<>();
        String type = "";
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith(" ")) {
                members.add(type + line);
            } else {
                type = line;
                members.add(type);
            }
        }
        return members;
    }
}
