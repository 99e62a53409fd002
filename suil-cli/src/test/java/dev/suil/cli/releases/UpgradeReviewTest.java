package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first apply to a host of an older format needs a review if the upgrade can explain a change. */
@Tag(Tier.VERIFY)
final class UpgradeReviewTest extends PruningHost {

    private static final String RISK = "first apply after an upgrade of suil";
    private static final String PLAIN = "{file: HOST/plain, content: %s}";
    private static final String RENDERED = "{file: HOST/f, content: '{{ word }}'}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                RENDERED,
                "{file: HOST/f, template: word}",
                "{file: HOST/f, content: two, when: 'word == \"two\"'}",
                "{each: '[word]', resources: [{file: HOST/f, content: '{{ item }}'}]}"
            })
    void changeFromATemplateThatWasNotJinjaNeedsAReview(String item) throws IOException {
        write("modules/m/templates/word", "{{ word }}");
        applied(2, "", item, PLAIN.formatted("a"));
        word("two");

        assertThat(suil(0, "apply --all --dry-run")).contains("Risks", RISK, "templates of m", "only a saved plan");
        assertThat(suil(1, "apply --all --confirm")).contains("file HOST/f", "--dry-run --out plan.json");
        assertThat(state()).contains("\"format\":2");
        assertThat(host.resolve("f").toFile().exists() ? Files.readString(host.resolve("f")) : "")
                .doesNotContain("two");

        applyReviewed("");
        assertThat(host.resolve("f")).hasContent("two");

        word("three");
        assertThat(apply()).doesNotContain(RISK);
    }

    @Test
    void changeFromJinjaNeedsNone() throws IOException {
        applied(2, "templates: jinja\n", RENDERED);
        word("two");

        assertThat(apply()).doesNotContain(RISK);
        assertThat(host.resolve("f")).hasContent("two");
    }

    @Test
    void numberThatNowPrintsAsWrittenNeedsAReview() throws IOException {
        applied(2, "templates: jinja\n", RENDERED);
        word("1.20");

        assertThat(suil(0, "apply --all --dry-run")).contains(RISK, "such as 1.20");
        assertThat(suil(1, "apply --all --confirm")).contains("file HOST/f");

        word("1.21");
        assertThat(apply()).doesNotContain(RISK);
    }

    @Test
    void unquotedNoThatIsNowFalseNeedsAReview() throws IOException {
        applied(2, "templates: jinja\n", "{file: HOST/f, content: a, when: word}");
        word("no");

        assertThat(suil(1, "apply --all --confirm --prune")).contains("file HOST/f");
        assertThat(host.resolve("f")).exists();
    }

    @Test
    void itemWithoutATemplateNeedsNone() throws IOException {
        String command = "{command: touch HOST/made, creates: HOST/made, environment: {A: b}}";
        applied(2, "", RENDERED, PLAIN.formatted("a"));
        resources(RENDERED, PLAIN.formatted("b"), command);

        assertThat(apply()).doesNotContain(RISK);
        assertThat(host.resolve("plain")).hasContent("b");
    }

    @Test
    void anyChangeToAHostWithoutALedgerNeedsAReview() throws IOException {
        applied(1, "templates: jinja\n", RENDERED);
        word("two");

        assertThat(suil(1, "apply --all --confirm")).contains("file HOST/f");
        applyReviewed("");
        assertThat(host.resolve("f")).hasContent("two");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void forcedStepThatChangesNothingNeedsNone(int format) throws IOException {
        applied(format, "", RENDERED);

        assertThat(suil(0, "apply --all --confirm --force")).doesNotContain(RISK);
    }

    @Test
    void removalThatAConditionCanExplainNeedsAReview() throws IOException {
        applied(2, "", "{file: HOST/f, content: a, when: 'word == \"one\"'}");
        word("two");

        assertThat(suil(1, "apply --all --confirm --prune")).contains("file HOST/f");
        assertThat(host.resolve("f")).exists();

        applyReviewed(" --prune");
        assertThat(host.resolve("f")).doesNotExist();
    }

    @Test
    void removalOfAModuleThatLeftTheNodeNeedsNone() throws IOException {
        applied(2, "", RENDERED);
        module("other", "resources: []");
        write("data/roles/web.yaml", "modules: [other]");

        prune();

        assertThat(host.resolve("f")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--module other", "--skip m"})
    void reviewLastsUntilAnApplyHasCoveredAllModules(String some) throws IOException {
        applied(2, "", RENDERED);
        module("other", "resources: [" + PLAIN.formatted("a") + "]");
        write("data/roles/web.yaml", "modules: [m, other]");
        word("two");

        suil(0, "apply --all --confirm " + some);

        assertThat(state()).contains("\"format\":3");
        assertThat(suil(1, "apply --all --confirm")).contains("file HOST/f");
    }

    @Test
    void failedPlanIsResumedAndTheReviewLastsUntilThen() throws IOException {
        applied(
                2,
                "",
                RENDERED,
                "{command: 'cp HOST/ready HOST/{{ word }}', creates: 'HOST/{{ word }}', when: 'word == \"two\"'}");
        word("two");
        suil(0, "apply --all --dry-run --out plan.json");
        suil(1, "apply --plan plan.json --confirm");
        Files.writeString(host.resolve("ready"), "");

        assertThat(suil(1, "apply --all --confirm")).contains("needs a review");
        suil(0, "apply --plan plan.json --confirm");

        assertThat(host.resolve("two")).exists();
        assertThat(state()).doesNotContain("review");
    }

    @Test
    void hostThatThisVersionAppliedNeedsNone() throws IOException {
        applied(3, "", RENDERED);
        word("two");

        assertThat(apply()).doesNotContain(RISK);
    }

    /** Applies the items, and gives the host's state the number of {@code format}. */
    private void applied(int format, String head, String... items) throws IOException {
        module("m", head + "resources: [" + String.join(", ", items) + "]");
        word("one");
        apply();
        Files.writeString(
                host.resolve("var/lib/suil/state.json"), state().replace("\"format\":3", "\"format\":" + format));
    }

    private void word(String word) throws IOException {
        write("modules/m/data/common.yaml", "m: {word: " + word + "}");
    }

    private void applyReviewed(String options) {
        suil(0, "apply --all --dry-run --out plan.json" + options);
        suil(0, "apply --plan plan.json --confirm");
    }

    private String state() throws IOException {
        return Files.readString(host.resolve("var/lib/suil/state.json"));
    }
}
