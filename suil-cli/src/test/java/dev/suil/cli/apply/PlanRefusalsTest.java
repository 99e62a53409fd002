package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A saved plan is refused for an edit that it does not show, and says what kind of edit that is. */
@Tag(Tier.CI)
@Tag(Subject.APPLY)
final class PlanRefusalsTest extends PruningHost {
    private static final String MODULE = """
            resources:
              - {directory: HOST/shared, retries: 2, delay: 1}
              - {file: HOST/conf, content: "one\\n", validate: test -s %s, notify: tell, title: first}
              - {command: cat >HOST/ran, name: run, creates: HOST/ran, stdin: input, environment: {A: b}}
            handlers: {tell: {command: touch HOST/told, chdir: HOST}}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            test -s      | test -e      | file HOST/conf would do something else: a command differs
            cat >        | tee >        | command run would do something else: a command differs
            touch        | mkdir        | handler tell would do something else: a command differs
            stdin: input | stdin: other | command run would do something else: one of its fields
            {A: b}       | {A: c}       | command run would do something else: one of its fields
            chdir: HOST  | chdir: /     | handler tell would do something else: one of its fields
            name: run    | name: run, optional: yes | command run would do something else: one of its fields
            name: run    | name: run, retries: 3    | command run would do something else: one of its fields
            name: run    | name: run, once: yes     | command run would do something else: one of its fields
            title: first | once: yes    | file HOST/conf would do something else: one of its fields
            retries: 2   | retries: 9   | directory HOST/shared would do something else: one of its fields
            delay: 1     | delay: 60    | directory HOST/shared would do something else: one of its fields
            one          | two          | file HOST/conf would be changed differently
            """)
    void editIsRefusedWithItsReason(String reviewed, String other, String reason) throws IOException {
        module("m", MODULE);
        suil(0, "apply --all --dry-run --out plan.json");
        module("m", MODULE.replace(reviewed, other));

        assertThat(suil(1, "apply --plan plan.json --confirm")).contains("plan: " + reason);
        assertThat(host.resolve("shared")).doesNotExist();
    }

    @Test
    void editOnTheHostOfAFileWithASecretIsRefused() throws IOException {
        String module = """
                facts: {token: {command: echo s3cret-word, secret: yes}}
                resources: [{file: HOST/env, content: "user=one\\npassword={{ facts.token }}\\n"}]
                """;
        module("m", module);
        apply();
        module("m", module.replace("one", "two"));
        suil(0, "apply --all --dry-run --out plan.json");
        Files.writeString(host.resolve("env"), "hotfix=1\n", StandardOpenOption.APPEND);

        assertThat(suil(1, "apply --plan plan.json --confirm")).contains("env would be changed differently");
        assertThat(host.resolve("env")).content().contains("hotfix");
    }

    @Test
    void stepThatWouldFailGivesItsOwnReason() throws IOException {
        module("m", MODULE);
        suil(0, "apply --all --dry-run --out plan.json");
        Files.createDirectory(host.resolve("conf"));

        assertThat(suil(1, "apply --plan plan.json --confirm"))
                .contains("would fail")
                .doesNotContain("no longer needed");
        assertThat(host.resolve("shared")).doesNotExist();
    }

    @Test
    void editWithoutAnEffectIsAccepted() throws IOException {
        module("m", MODULE);
        suil(0, "apply --all --dry-run --out plan.json");
        write("modules/m/templates/conf", "one");
        module("m", "# moved\n" + MODULE.replace("first", "second").replace("content: \"one\\n\"", "template: conf"));

        suil(0, "apply --plan plan.json --confirm");

        assertThat(host.resolve("conf")).hasContent("one");
    }
}
