package dev.suil.cli.failures;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.failures.GroupCase.Trouble;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * The law "alone equals joined". One host gets the items of a {@link GroupCase} one by one, and the other gets them in
 * groups. The rows have names such as {@code useradd_fails busybox 0}.
 */
@Tag(Subject.FAILURES)
@Needs(
        hosts = {"alone-01", "joined-01"},
        packages = "busybox e2fsprogs")
final class RealNodesGroupsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final RealNodes nodes = RealNodes.of("alone-01.example.com", "joined-01.example.com");

    @TempDir
    private Path scratch;

    static Stream<GroupCase> cases() {
        return IntStream.range(0, 2)
                .boxed()
                .flatMap(round -> Stream.of(Trouble.values())
                        .flatMap(trouble -> Stream.of(false, true)
                                .map(busyBox -> new GroupCase(trouble, busyBox, 2 * Sample.seed() + round))));
    }

    @Test
    @Tag(Tier.CI)
    void failedGroupOfAccountsEndsAsItsItemsWould() throws IOException {
        aloneEqualsJoined(new GroupCase(Trouble.USERADD_FAILS_ONCE, false, Sample.seed()));
    }

    @Test
    @Tag(Tier.SUBJECT)
    void fullDiskLeavesTheKeysWithBusyBox() throws IOException {
        aloneEqualsJoined(new GroupCase(Trouble.DISK_FULL_FOR_KEY, true, 0));

        assertThat(nodes.shell("joined-01.example.com", "cat $(findmnt -rno TARGET -S small)/.ssh/authorized_keys"))
                .contains("Q0Z");
    }

    @ParameterizedTest
    @Tag(Tier.SUBJECT)
    @SampleSource(value = "cases", few = 4)
    void aloneEqualsJoined(GroupCase given) throws IOException {
        Side alone = new Side("alone-01.example.com");
        Side joined = new Side("joined-01.example.com");

        CompletableFuture<List<String>> other = CompletableFuture.supplyAsync(() -> alone.live(given, given.apart()));
        List<String> together;
        try {
            together = joined.live(given, given.joined());
        } finally {
            other.exceptionally(failure -> List.of()).join();
        }
        List<String> oneByOne = other.join();

        String story = (given.before() + given.joined()).replaceAll("x{100,}", "x...");
        assertThat(alone.sizes).as("changes in each operation, alone").containsOnly(1);
        assertThat(joined.sizes.stream()
                        .filter(size -> size > 1)
                        .mapToInt(size -> size)
                        .sum())
                .as("joined changes in %s of%n%s", joined.sizes, story)
                .isGreaterThanOrEqualTo(2 * given.reached());
        assertThat(Stream.concat(only("alone", oneByOne, together), only("joined", together, oneByOne)))
                .as(story)
                .isEmpty();
    }

    private static Stream<String> only(String side, List<String> lines, List<String> others) {
        List<String> rest = new ArrayList<>(lines);
        others.forEach(rest::remove);
        return rest.stream().map(line -> "\nonly " + side + ", " + line);
    }

    /** One host with its workspace. */
    private final class Side {
        private final String host;
        private final ExampleSite site;
        private final String functions = Files.readString(Path.of("src/test/resources/nodes/groups.sh"));
        private final List<String> seen = new ArrayList<>();

        /** How many changes each operation of the first apply has made. */
        private final List<Integer> sizes = new ArrayList<>();

        Side(String host) throws IOException {
            this.host = host;
            this.site = ExampleSite.in(Files.createDirectories(scratch.resolve(host)), nodes.host(host))
                    .file("data/roles/law.yaml", "modules: [law]\ndeployment: {workspace: law}\n")
                    .node(nodes.host(host), "law", "deploy");
        }

        /** Applies and prunes the module, and returns all that must be equal. */
        List<String> live(GroupCase given, String module) {
            shell("[ -e /bin/busybox ] || { apt-get update -q && apt-get install -y -q acl busybox e2fsprogs; }");
            shell("start\n" + given.before());
            site.file("modules/law/module.yaml", module);
            apply("first apply", given.victim());
            int last = 0;
            for (String line : shell("uniq /run/law/sent").lines().toList()) {
                int sent = Integer.parseInt(line);
                if (sent > last) {
                    sizes.add(sent - last);
                }
                last = sent;
            }
            shell("heal");
            if (given.isRetried()) {
                apply("second apply", "");
            }
            site.file("modules/law/module.yaml", "resources: []\n");
            apply("pruning", "", "--prune");
            return seen;
        }

        private void apply(String stage, String victim, String... more) {
            SuilCommand.Result result = site.suil()
                    .run(ExampleSite.applyArguments(
                            Stream.concat(Stream.of("--all"), Stream.of(more)).toArray(String[]::new)));
            assertThat(result.exit())
                    .as("%s of %s: %s", stage, host, result.all())
                    .isEqualTo(victim.isEmpty() ? 0 : 1);
            JsonNode record = json(site.lastRecord(host));
            String message = record.path("message").asText("").replaceAll(" \\(modules/[^)]*\\)", "");
            if (host.startsWith("alone")) {
                assertThat(message).contains(victim);
            }
            // That list is cut after ten items, among them separators. The outcomes have it whole.
            note(stage + ", message", message.lines().filter(line -> !line.startsWith("these stay changed")));
            note(
                    stage + ", outcome",
                    StreamSupport.stream(record.at("/outcomes/steps").spliterator(), false)
                            .map(step -> step.path("resource") + " " + step.path("outcome")));
            JsonNode log = json(shell("tail -n 1 /var/lib/suil/log"));
            Stream.of("changed", "handlers").forEach(key -> note(stage + ", " + key, items(log.path(key))));
            json(shell("cat /var/lib/suil/state.json"))
                    .findValues("things")
                    .forEach(things -> note(stage + ", ledger", items(things)));
            note(stage + ", leftover", items(record.path("leftovers")));
            note(stage + ", host", shell("host").lines());
        }

        private void note(String what, Stream<String> lines) {
            lines.filter(line -> !line.contains(GroupCase.SEPARATOR)).forEach(line -> seen.add(what + ": " + line));
        }

        private String shell(String script) {
            return nodes.shell(host, functions + script);
        }
    }

    private static Stream<String> items(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false).map(JsonNode::toString);
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
