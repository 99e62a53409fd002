package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.cli.types.TypeSteps.Step;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the types on two releases, as specified in {@code nodes/types}. Each type is a module, and all of them are
 * applied together. {@code -Dsuil.rows='file|link'} tests only the named types.
 */
@Tag(Tier.SUBJECT)
@Tag(Subject.TYPES)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        packages = Debs.PODMAN)
final class RealNodesTypesTest {

    private static final List<String> HOSTS = List.of("web-01.example.com", "web-03.example.com");

    private final RealNodes nodes = RealNodes.of(HOSTS.toArray(String[]::new));
    private final Map<String, TypeSteps> types = new TreeMap<>(TypeSteps.all());

    @TempDir
    Path scratch;

    private ExampleSite site;

    @BeforeEach
    void hostsAreNew() throws Exception {
        types.keySet().retainAll(Sample.of("types", List.copyOf(types.keySet()), 4));
        nodes.reset(HOSTS.toArray(String[]::new));
        site = ExampleSite.in(scratch, nodes.host(HOSTS.get(0)))
                .file("data/common.yaml", "# every layer is where it is by default\n");
        HOSTS.forEach(host -> site.node(nodes.host(host), "types", "deploy"));
        for (String type : types.keySet()) {
            TypeSteps.copyFiles(site.folder().resolve("modules/" + type));
        }
    }

    @Test
    void everyStepMatchesItsDryRunAndConverges() {
        int last = types.values().stream()
                .mapToInt(type -> type.steps().size())
                .max()
                .orElse(0);
        for (int at = 0; at < last; at++) {
            Map<String, Step> steps = declare(at);
            List<String> announced = planned("--dry-run");
            List<String> done = planned("--confirm");
            assertThat(done).as("step %d", at + 1).isEqualTo(announced).isNotEmpty();

            SuilCommand.Result again = site.suil().run("apply", "--role", "types", "--dry-run", "--detailed-exit-code");
            assertThat(again.exit())
                    .as("step %d again: %s", at + 1, again.all())
                    .isZero();
            for (String host : HOSTS) {
                assertThat(states(host, steps))
                        .as("step %d on %s", at + 1, host)
                        .isEqualTo(expected(steps));
            }
        }
    }

    @Test
    void everyTypeIsUndoneAfterALockOut() {
        String host = HOSTS.get(0);
        Map<String, Step> steps = declare(0);
        Map<String, String> before = states(host, steps);
        site.file("data/roles/types.yaml", roles(steps) + "  - zz-lock-out\n")
                .file("modules/zz-lock-out/module.yaml", """
                        resources:
                          - file: /etc/sudoers.d/deploy
                            content: "deploy ALL=(ALL) ALL\\n"
                            mode: "0440"
                        """);

        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--node", host));

        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).contains("logging in works again");
        Map<String, String> after = states(host, steps);
        Map<String, List<String>> left = new TreeMap<>();
        after.forEach((type, state) -> {
            List<String> lines = new ArrayList<>(state.lines().toList());
            lines.removeAll(before.getOrDefault(type, "").lines().toList());
            left.put(type, lines);
        });
        Map<String, List<String>> remains = new TreeMap<>();
        types.forEach((type, all) -> remains.put(type, all.remains()));
        assertThat(left).isEqualTo(remains);
    }

    /** Makes each type's step a module, and returns the steps by type. */
    private Map<String, Step> declare(int at) {
        Map<String, Step> steps = new LinkedHashMap<>();
        types.forEach((type, all) -> {
            if (at < all.steps().size()) {
                Step step = all.steps().get(at);
                steps.put(type, step);
                site.file("modules/" + type + "/module.yaml", step.resources());
                HOSTS.forEach(host -> nodes.shell(host, "set -e; mkdir -p /srv/types/" + type + "\n" + step.before()));
            }
        });
        site.file("data/roles/types.yaml", roles(steps));
        return steps;
    }

    private static String roles(Map<String, Step> steps) {
        return "modules:\n"
                + steps.keySet().stream().map(type -> "  - " + type + "\n").collect(Collectors.joining());
    }

    private Map<String, String> states(String host, Map<String, Step> steps) {
        Map<String, String> states = new TreeMap<>();
        steps.forEach(
                (type, step) -> states.put(type, nodes.shell(host, "exec 2>/dev/null\n" + step.state() + "\ntrue")));
        return states;
    }

    private static Map<String, String> expected(Map<String, Step> steps) {
        Map<String, String> expected = new TreeMap<>();
        steps.forEach((type, step) -> expected.put(type, step.expected().strip()));
        return expected;
    }

    /** The resources that differ, by host, with all details that a run reports. */
    private List<String> planned(String option) {
        SuilCommand.Result result = site.suil().run("apply", option, "--role", "types", "--parallel", "2", "--json");
        assertThat(result.exit()).as("%s: %s", option, result.all()).isZero();
        List<String> planned = new ArrayList<>();
        for (String line : result.out().lines().toList()) {
            try {
                JsonNode event = new ObjectMapper().readTree(line);
                if (event.path("event").asText().equals("resource_planned")) {
                    planned.add(event.path("node").asText() + " "
                            + event.path("resource").asText() + " " + event.path("changes") + " "
                            + event.path("operations"));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        planned.sort(Comparator.comparing(line -> line.substring(0, line.indexOf(' '))));
        return planned;
    }
}
