package dev.suil.cli.failures;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Assertions, risks and originals, on a host that is a folder. Its service runs with the file {@code running}: a copy of
 * {@code override} if that exists, or else of {@code conf}.
 */
@Tag(Tier.SUBJECT)
@Tag(Subject.FAILURES)
final class InForceTest {

    private static final String SERVICE = """
            facts:
              running: {command: cat HOST/running}
            resources:
              - {file: HOST/conf, content: "{{ size }}", notify: reload shop}
              - {file: HOST/note, content: "{{ note }}"}
              - CHECK
            handlers:
              reload shop: {command: "cat HOST/override >HOST/running || cat HOST/conf >HOST/running"}
            """;
    private static final String BY_FACT =
            "{assert: size is in force, that: facts.running == size, message: 'it is {{ facts.running }}'}";
    private static final String BY_COMMAND = "{assert: size is in force, command: 'cd HOST; cmp -s conf running"
            + " || { echo \"it is $(cat running), not $(cat conf)\"; false; }'}";

    @TempDir
    private Path folder;

    private Path host;
    private EmbeddedNode node;

    @BeforeEach
    void host() throws IOException {
        host = Files.createDirectory(folder.resolve("host"));
        node = EmbeddedNode.builder().root(host).start();
        String deployment = "deployment: " + new ObjectMapper().writeValueAsString(node.deployment());
        write("data/common.yaml", deployment);
        write("data/nodes/a.yaml", "role: web");
        data("small", "one");
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {BY_FACT, BY_COMMAND})
    void changeThatIsNotInForceFailsUntilItIs(String check) throws IOException {
        module(SERVICE.replace("CHECK", check));
        run(0, "--confirm");
        Files.writeString(host.resolve("override"), "small");
        data("large", "one");

        assertThat(run(1, "--confirm")).contains("does not hold", "it is small", "rolled back");
        assertThat(host.resolve("conf")).hasContent("small");

        run(1, "--confirm --set deployment.on_failure=keep");
        assertThat(host.resolve("conf")).hasContent("large");
        assertThat(run(1, "--confirm")).contains("it is small");
        run(1, "--dry-run");

        Files.writeString(host.resolve("running"), "large");
        assertThat(run(0, "--confirm")).doesNotContain("does not hold");
        Files.writeString(host.resolve("running"), "small");
        assertThat(run(0, "--confirm")).contains("warning", "it is small");
    }

    @ParameterizedTest
    @ValueSource(strings = {BY_FACT, BY_COMMAND})
    void mismatchThatNoApplyCausedIsAWarningInEveryRun(String check) throws IOException {
        module(SERVICE.replace("CHECK", check));
        assertThat(run(0, "--confirm")).doesNotContain("does not hold");
        Files.writeString(host.resolve("running"), "huge");

        assertThat(run(0, "--dry-run --detailed-exit-code")).contains("warning", "it is huge");
        assertThat(run(0, "--confirm")).contains("warning", "it is huge");
        data("small", "two");
        assertThat(run(0, "--confirm")).contains("warning", "it is huge");
    }

    @Test
    @Tag(Tier.CI)
    void damagedStateIsAWarningInEveryFormat() throws IOException {
        module("resources: [{file: HOST/conf, content: '{{ size }} {{ note }}'}]");
        run(0, "--confirm");
        Files.writeString(host.resolve("var/lib/suil/state.json"), "{");
        Path plan = folder.resolve("plan.json");

        assertThat(run(0, "--dry-run --json --out " + plan))
                .contains("\"code\":\"state_damaged\",\"severity\":\"warning\"");
        assertThat(new ObjectMapper().readTree(plan.toFile()).path("warnings").toString())
                .contains("damaged");
        assertThat(run(0, "--dry-run --format markdown").lines())
                .filteredOn(line -> line.contains("damaged"))
                .hasSize(2);
    }

    @Test
    void deferredChangeIsPendingAndJudgedWithItsHandler() throws IOException {
        module(SERVICE.replace("CHECK", BY_COMMAND));
        run(0, "--confirm");
        Files.writeString(host.resolve("override"), "small");
        data("large", "one");

        assertThat(run(0, "--confirm --handlers later")).contains("waits for a pending handler");

        assertThat(run(1, "--confirm")).contains("it is small, not large");
    }

    @Test
    void changeOfAnApplyThatEndedEarlyIsJudgedByTheNext() throws IOException {
        module(SERVICE.replace("CHECK", BY_COMMAND));
        run(0, "--confirm");
        Files.writeString(host.resolve("override"), "small");
        write("modules/z/module.yaml", "resources: [{command: exit 1, unless: exit 2}]");
        write("data/roles/web.yaml", "modules: [m, z]\nm: {size: large, note: one}");
        assertThat(run(1, "--confirm")).contains("does not hold", "rolled back");
        assertThat(run(1, "--confirm --set deployment.on_failure=keep")).doesNotContain("does not hold");

        data("large", "one");

        assertThat(run(1, "--confirm")).contains("it is small, not large");
    }

    @Test
    void conditionWithoutFactsFailsBeforeAnyChange() throws IOException {
        module(SERVICE.replace("CHECK", "{assert: it is large, that: size == 'large', message: set size}"));

        assertThat(run(1, "--confirm")).contains("assert it is large", "set size");

        assertThat(host.resolve("conf")).doesNotExist();
    }

    @Test
    void optionalAssertionOnlyWarns() throws IOException {
        module(SERVICE.replace("CHECK", "{assert: never, command: 'echo a reason; false', optional: yes}"));

        assertThat(run(0, "--confirm")).contains("warning", "a reason");
    }

    @Test
    void optionalResourceThatFailsIsNotCalledNothingToDo() throws IOException {
        module("resources: [{command: 'false', creates: HOST/never, optional: yes}]");

        assertThat(run(0, "--confirm"))
                .contains("1 unchanged; 1 optional resource failed")
                .doesNotContain("nothing to do");
    }

    @Test
    void conditionsOfACommandRunInItsFolder() throws IOException {
        Files.createFile(host.resolve("old"));
        module("""
                resources:
                  - {command: echo ran >>log, chdir: HOST, unless: test -e log}
                  - {command: rm old, chdir: HOST, only_if: [test, -e, old]}
                  - {command: 'false', chdir: HOST/missing, unless: 'test "$(pwd)" = /'}
                """);

        run(0, "--confirm");
        run(0, "--confirm --force");

        assertThat(host.resolve("log")).hasContent("ran");
        assertThat(host.resolve("old")).doesNotExist();
    }

    @Test
    void risksLeadEveryFormOfThePlanAndMustBeReviewed() throws IOException {
        module(SERVICE.replace("CHECK", "{risk: these sites stop, command: cat HOST/sites 2>/dev/null}"));
        assertThat(run(0, "--dry-run --out plan.json")).doesNotContain("Risks");
        Files.writeString(host.resolve("sites"), "wiki\nblog\n");

        String risk = "these sites stop: wiki, blog";
        assertThat(run(0, "--dry-run")).containsSubsequence("Risks on ", "m: " + risk, "/conf");
        assertThat(run(0, "--dry-run --format markdown"))
                .containsSubsequence("**Risks on a**\n\n- `m: " + risk, "/conf");
        assertThat(run(0, "--dry-run --json")).containsSubsequence("risk_planned", risk, "resource_planned");
        assertThat(suil(1, "apply --plan plan.json --confirm")).contains("the plan did not show the risk");

        run(0, "--dry-run --out plan.json");
        suil(0, "apply --plan plan.json --confirm");
        assertThat(run(0, "--dry-run")).doesNotContain("Risks");
    }

    @Test
    void onlyTheFirstVersionOfAForeignFileIsKept() throws IOException {
        Files.writeString(host.resolve("conf"), "by hand");
        Files.writeString(host.resolve("private"), "only its mode changes");
        module(SERVICE.replace("CHECK", "{file: HOST/private, mode: '0400'}"));

        run(0, "--confirm");
        data("large", "two");
        run(0, "--confirm");

        Path originals = host.resolve("var/lib/suil/originals");
        Path kept = Path.of(originals + host.toString());
        assertThat(kept.resolve("conf")).hasContent("by hand");
        assertThat(kept.toFile().list()).containsExactly("conf");
        assertThat(Files.getPosixFilePermissions(originals))
                .allMatch(right -> right.name().startsWith("OWNER"));
    }

    private void data(String size, String note) throws IOException {
        write("data/roles/web.yaml", "modules: [m]\nm: {size: " + size + ", note: " + note + "}");
    }

    private void module(String text) throws IOException {
        write("modules/m/module.yaml", text.replace("HOST", host.toString()));
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve("workspace").resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text + "\n");
    }

    private String run(int exit, String options) {
        return suil(exit, "apply --all " + options);
    }

    private String suil(int exit, String arguments) {
        SuilCommand.Result result =
                SuilCommand.in(folder.resolve("workspace"), folder).line("suil " + arguments);
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all();
    }
}
