package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OsFacts;
import dev.suil.cli.testing.PruningHost;
import dev.suil.internal.types.facts.HostFacts;
import dev.suil.resource.Bytes;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A step uses what an earlier step has made. */
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
final class LateFactsTest extends PruningHost {

    private static final String GENERATE =
            "{command: 'od -An -N8 -tx8 /dev/urandom | tr -d \" \" >HOST/token', creates: HOST/token}";
    private static final String FILE = "{file: HOST/env, content: 'TOKEN={{ facts.token }}'}";

    @Test
    @Tag(Tier.CI)
    void secretIsWrittenInTheFirstApplyAndStoredNowhere() throws IOException {
        items(", secret: yes, required: yes", GENERATE, FILE, "{command: cat HOST/env, triggers: 1}");
        String output = suil(0, "apply --all --dry-run") + suil(0, "apply --all --confirm -v");
        assertThat(output).contains("facts.token: known during the apply").doesNotContain("has no value");
        assertThat(host.resolve("env")).hasContent("TOKEN=" + token());
        assertThat(apply()).contains("nothing to do");
        output += stored();
        Files.writeString(host.resolve("env"), "other");
        output += apply() + suil(0, "facts --all") + suil(0, "validate") + stored();

        assertThat(output)
                .contains("<facts.token>")
                .doesNotContain(
                        token(),
                        Bytes.of(token()).sha256(),
                        Bytes.of("TOKEN=" + token()).sha256());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "templates: jinja\n"})
    void valueReachesVariablesTemplatesHandlersAndTypedFields(String language) throws IOException {
        write("modules/m/templates/t", "{% set t = line %}{% if t %}{{ t }}{% endif %} {{ item }}");
        module("m", language + """
                facts: {token: {command: cat HOST/token}, more: {command: cat HOST/json, output: json}}
                vars: {line: 'T={{ facts.token }}'}
                resources:
                  - %s
                  - {command: 'echo ''{"to": "there"}'' >HOST/json', creates: HOST/json}
                  - {each: [x], file: [HOST/a, HOST/b], template: t}
                  - {link: HOST/link, target: '{{ facts.more.to }}', notify: tell}
                  - {command: 'echo {{ facts.token }} >HOST/c', name: use it, creates: HOST/c}
                handlers: {tell: {command: 'echo {{ facts.token }} >>HOST/told'}}
                """.formatted(GENERATE));
        suil(0, "apply --all --dry-run");
        suil(0, "validate");
        assertThat(apply()).doesNotContain("has no value", "now needed");

        assertThat(host.resolve("b")).hasContent("T=" + token() + " x");
        assertThat(Files.readSymbolicLink(host.resolve("link"))).hasToString("there");
        assertThat(host.resolve("told")).hasContent(token());
        assertThat(host.resolve("c")).hasContent(token());
        assertThat(apply()).contains("nothing to do");

        Files.delete(host.resolve("json"));
        assertThat(prune()).doesNotContainIgnoringCase("no longer declared");
        resources();
        prune();
        assertThat(host.resolve("b")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{run_handlers: yes}", "{command: 'true', triggers: '{{ 1 }}'}"})
    void nullFailsWithTheErrorOfItsCommand(String first) throws IOException {
        items(", required: yes", first, FILE);
        assertThat(suil(1, "apply --all --confirm")).contains("prints facts.token, which has no value", "No such file");
        items(", required: yes, secret: yes", first.replace('1', '2'), FILE);
        assertThat(suil(1, "apply --all --confirm")).contains("has no value").doesNotContain("No such file");
        assertThat(host.resolve("env")).doesNotExist();
        items("", first.replace('1', '3'), FILE);
        assertThat(suil(1, "apply --all --confirm"))
                .containsOnlyOnce("has no value")
                .contains("No such file");
        assertThat(host.resolve("env")).doesNotExist();
        items("", first.replace('1', '4'), FILE.replace("token }}", "token | default(none) }}"));
        apply();
        assertThat(host.resolve("env")).hasContent("TOKEN=");
    }

    @Test
    void recordShowsTheValueThatWasWritten() throws IOException {
        items("", GENERATE, "{file: HOST/env, content: 'serial {{ facts.token }}'}");
        apply();

        assertThat(suil(0, "runs show --json")).contains("+serial " + token());
    }

    @Test
    void valueReachesTheVariablesOfAGroup() throws IOException {
        items(
                "",
                GENERATE,
                "{each: [x], vars: {line: '{{ item }}={{ facts.token }}'}, resources: [{each: [a], file: 'HOST/{{ item }}', content: '{{ line }}'}]}");

        assertThat(apply()).doesNotContain("has no value", "now needed");
        assertThat(host.resolve("a")).hasContent("x=" + token());
    }

    @Test
    void expectedNullIsNoFailure() throws IOException {
        items(
                "",
                "{file: HOST/a, content: '{{ facts.token | default(1) }}{{ facts.token ? 2 : 3 }}{% set t = facts.token %}{% if t %}{{ t }}{% endif %}'}",
                "{assert: no token, that: not facts.token, message: 'found {{ facts.token }}'}",
                "{when: facts.token, file: HOST/b, content: '{{ facts.token }}'}");
        assertThat(apply()).doesNotContain("has no value");
        assertThat(apply()).contains("nothing to do");
    }

    @Test
    void savedPlanBindsTheExpression() throws IOException {
        String plan = folder.resolve("plan.json").toString();
        items("", GENERATE, FILE);
        suil(0, "apply --all --dry-run --out " + plan);
        items("", GENERATE, FILE.replace("token }}", "token | upper }}"));
        suil(1, "apply --confirm --plan " + plan);
        items("", GENERATE, FILE);
        suil(0, "apply --confirm --plan " + plan);
        assertThat(host.resolve("env")).hasContent("TOKEN=" + token());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", secret: yes", ", required: yes"})
    @Tag(Tier.CI)
    void savedPlanIsRetriedOnceItsFactHasAValue(String options) throws IOException {
        String plan = folder.resolve("plan.json").toString();
        String flaky = "{command: 'test ! -e HOST/broken && touch HOST/ran', name: flaky, creates: HOST/ran}";
        String line = "{line: HOST/lines, text: 'token {{ facts.token }}', match: ^token, create: yes}";
        items(options, GENERATE, flaky, FILE, line);
        suil(0, "apply --all --dry-run --out " + plan);
        Files.createFile(host.resolve("broken"));
        assertThat(suil(1, "apply --confirm --plan " + plan)).contains("flaky").doesNotContain("no longer matches");
        Files.delete(host.resolve("broken"));

        items(options, GENERATE, flaky, FILE.replace("TOKEN=", "OTHER="), line);
        assertThat(suil(1, "apply --confirm --plan " + plan))
                .contains("env uses a value that is known only during the apply")
                .doesNotContain("different secret");
        items(options, GENERATE, flaky, FILE, line);
        suil(0, "apply --confirm --plan " + plan);

        assertThat(host.resolve("env")).hasContent("TOKEN=" + token());
        assertThat(host.resolve("lines")).hasContent("token " + token());
    }

    @Test
    void removalThatWaitedForAFactGoesOnWaitingInARetry() throws IOException {
        resources("{file: HOST/old, content: x}");
        prune();
        items("", GENERATE, "{command: 'test -e HOST/ok && touch HOST/ran', creates: HOST/ran}", FILE);
        assertThat(suil(0, "apply --all --dry-run --prune --out plan.json")).contains("its removal waits");
        suil(1, "apply --confirm --plan plan.json");
        Files.createFile(host.resolve("ok"));

        assertThat(suil(0, "apply --confirm --plan plan.json")).contains("it waits in the saved plan");

        assertThat(host.resolve("env")).hasContent("TOKEN=" + token());
        assertThat(host.resolve("old")).exists();
    }

    @Test
    void hostThatWasNeverReadIsNotMadeUp() throws IOException {
        resources("{file: HOST/a, content: x}");
        apply();
        try (Stream<Path> saved = Files.walk(workspace().resolve("facts"))) {
            Files.delete(
                    saved.filter(file -> file.endsWith("host.yaml")).findFirst().orElseThrow());
        }
        resources("{file: HOST/a, content: '{{ 1 // (host.memory - %s) }}'}"
                .formatted(HostFacts.orStandIn("a", OsFacts.named("debian/12").orElseThrow(), Map.of())
                        .get("memory")));

        assertThat(apply()).contains("1 changed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{% if facts.token %}{{ facts.token }}{% endif %}", "{{ facts[item] }}", "{{ facts.get(item) }}"
            })
    void planShowsTheKnownPartsOfAnyWayToPrintIt(String text) throws IOException {
        module(
                "m",
                "templates: jinja\nfacts: {token: {command: 'cat HOST/token | cat', required: yes}}\nresources: ["
                        + GENERATE + ", {each: [token], file: HOST/env, mode: '0666', content: 'open=" + text + "'}]");
        assertThat(apply()).contains("mode: 0666", "+open=");
        assertThat(host.resolve("env")).hasContent("open=" + token());
    }

    @Test
    void secretShowsNeitherInALaterStepNorBesideAnotherLine() throws IOException {
        String secret = "{line: HOST/env, match: ^T=, text: 'T={{ facts.token }}'}";
        items(
                ", secret: yes",
                GENERATE,
                "{command: cat HOST/token, triggers: 1}",
                "{line: HOST/env, create: yes, text: a}",
                secret);
        String output = apply();
        String old = token();
        Files.delete(host.resolve("token"));
        items(", secret: yes", GENERATE, "{line: HOST/env, text: b}", secret);

        assertThat(output + apply() + stored()).doesNotContain(old, token());
    }

    private void items(String options, String... items) throws IOException {
        module(
                "m",
                "facts: {token: {command: [cat, HOST/token]" + options + "}}\nresources: [" + String.join(", ", items)
                        + "]\n");
    }

    private String token() throws IOException {
        return Files.readString(host.resolve("token")).strip();
    }

    private String stored() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> own = Files.walk(workspace());
                Stream<Path> state = Files.walk(host.resolve("var"))) {
            for (Path file :
                    Stream.concat(own, state).filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return all.toString();
    }
}
