package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.apply.MeetingItems.Promise;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** If declarations can hold together, they do, also after one of them is pruned. If they cannot, nothing is changed. */
@Tag(Tier.CI)
@Tag(Subject.APPLY)
@Needs(hosts = "web-01")
final class RealNodesCombinationsTest {

    private static final String HOST = "web-01.example.com";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    private ExampleSite site;
    private String functions;

    static List<MeetingItems> draws() {
        return MeetingItems.draws(12);
    }

    @ParameterizedTest(name = "{0}")
    @SampleSource(value = "draws", few = 10)
    void declarationsHoldTogetherOrAreRefused(MeetingItems drawn) throws IOException {
        functions = drawn.functions();
        String before = shell(drawn.preparation() + "\neverything");
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .node(nodes.host(HOST), "law", "deploy")
                .file("data/roles/law.yaml", "modules: [m0, m1, m2]\ndeployment: {workspace: law, watch: 0}\n");

        SuilCommand.Result first = apply(drawn, "--all");
        if (first.exit() != 0) {
            if (!drawn.runsPrograms() || !first.all().contains("declare a directory resource first")) {
                assertThat(shell("everything"))
                        .as("the host after %s", first.all())
                        .isEqualTo(before);
            }
            assertThat(drawn.contradict() || drawn.lackSomething())
                    .as("a reason for %s", first.all())
                    .isTrue();
            if (drawn.contradictWithoutAHost()) {
                assertThat(site.suil().run("validate").exit())
                        .as("validate, after %s", first.all())
                        .isNotZero();
            }
            return;
        }
        assertHold(drawn, first);

        MeetingItems rest = drawn.without(drawn.number() / 5 % drawn.items().size());
        SuilCommand.Result pruned = apply(rest, "--all", "--prune");
        assertThat(pruned.exit()).as("pruning to %s: %s", rest, pruned.all()).isZero();
        assertHold(rest, pruned);
    }

    @Test
    void sharedFileGoesWithItsLastDeclaration() {
        nodes.shell(HOST, "rm -rf /var/lib/suil");
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .node(nodes.host(HOST), "law", "deploy")
                .file("modules/content/module.yaml", "resources: [{file: /srv/shared, content: a}]")
                .file("modules/owner/module.yaml", "resources: [{file: /srv/shared, owner: daemon}]")
                .file("modules/other/module.yaml", "resources: []");
        for (String modules : List.of("content, owner", "owner", "other")) {
            site.file("data/roles/law.yaml", "modules: [" + modules + "]\ndeployment: {workspace: law}\n")
                    .apply("--all", "--prune");
            assertThat(nodes.shell(HOST, "cat /srv/shared 2>/dev/null || :"))
                    .as(modules)
                    .isEqualTo(modules.equals("other") ? "" : "a");
        }
    }

    private void assertHold(MeetingItems drawn, SuilCommand.Result applied) {
        List<Promise> promises = List.copyOf(drawn.promises().values());
        List<String> answers = shell(promises.stream()
                        .map(promise -> "echo \"=$(" + drawn.named(promise.question()) + ")\"\n")
                        .collect(Collectors.joining()))
                .lines()
                .toList();
        assertThat(answers).hasSameSizeAs(promises);
        for (int i = 0; i < promises.size(); i++) {
            Promise promise = promises.get(i);
            if (promise.rank() == Promise.OWN || !answers.get(i).equals("=none")) {
                assertThat(answers.get(i))
                        .as("%s for %s, after %s", promise.question(), drawn, applied.all())
                        .isEqualTo("=" + promise.answer());
            }
        }
        assertThat(site.suil().run("apply", "--all", "--dry-run").all())
                .as("another run of %s, after %s", drawn, applied.all())
                .contains("1 unchanged");
    }

    private SuilCommand.Result apply(MeetingItems drawn, String... options) {
        for (int module = 0; module < 3; module++) {
            site.file("modules/m" + module + "/module.yaml", drawn.module(module));
        }
        return site.suil().run(ExampleSite.applyArguments(options));
    }

    private String shell(String script) {
        return nodes.shell(HOST, functions + script);
    }
}
