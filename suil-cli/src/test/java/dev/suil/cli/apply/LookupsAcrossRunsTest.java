package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.PruningHost;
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

/** The node {@code a} writes a file for each value that it looks up on {@code b}. */
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
final class LookupsAcrossRunsTest extends PruningHost {

    private EmbeddedNode second;
    private Path token;

    @BeforeEach
    void addSecondHost() throws IOException {
        Path root = Files.createDirectory(folder.resolve("second"));
        token = root.resolve("token");
        second = EmbeddedNode.builder().root(root).start();
        write(
                "data/nodes/b.yaml",
                "role: client\ndeployment: " + new ObjectMapper().writeValueAsString(second.deployment()));
        write("data/roles/client.yaml", "{modules: [c], labels: {env: prod}, c: {name: fixed}}");
        module(
                "c",
                "facts: {token: {command: cat %s}}\nresources: [{command: 'echo first >%s', creates: %s}]"
                        .formatted(token, token, token));
        resources("{each: values, file: 'HOST/got-{{ item }}', content: ''}");
        lookup("fact: c.token");
    }

    @AfterEach
    void stopSecondHost() throws IOException {
        second.close();
    }

    @Test
    @Tag(Tier.CI)
    void freshHostsAreLedToTheValueAndALostOneIsNotRemoved() throws IOException {
        assertThat(suil(3, "apply --all --confirm")).contains("suil facts --node b");
        assertThat(token).doesNotExist();
        assertThat(suil(0, "facts --all")).doesNotContain("lookup.unknown", "another apply");
        assertThat(apply()).contains("need another apply: a");
        assertThat(apply()).contains("from the host b: c.token is first").doesNotContain("another apply");
        Files.delete(host.resolve("got-first"));
        assertThat(apply()).doesNotContain("trusts");

        Files.delete(token);
        suil(0, "facts --all");
        assertThat(suil(3, "apply --all --confirm --prune")).contains("has lost its value on b");
        Files.move(workspace().resolve("facts"), folder.resolve("old-facts"));
        suil(0, "facts --all");
        assertThat(suil(1, "apply --all --limit a --confirm --prune")).contains("would lose the fact c.token of b");
        assertThat(host.resolve("got-first")).exists();

        suil(0, "apply --all --limit a --scope run --confirm --prune");
        assertThat(host.resolve("got-first")).doesNotExist();
    }

    @Test
    void changedFactIsDrift() throws IOException {
        suil(0, "apply --node b --confirm");
        apply();
        Files.writeString(token, "second");

        assertThat(suil(4, "apply --all --dry-run --detailed-exit-code")).contains("another apply: a");
    }

    @Test
    void runWithNothingToDoDoesNotForgetAMissingValue() throws IOException {
        suil(0, "apply --node b --confirm");
        apply();
        Files.delete(token);
        Files.move(workspace().resolve("facts"), folder.resolve("old-facts"));
        suil(0, "facts --all");

        suil(0, "apply --all --limit a --confirm");

        assertThat(suil(1, "apply --all --limit a --confirm --prune")).contains("would lose the fact");
    }

    @Test
    void narrowRunKeepsTheValuesOfAnOptionalLookup() {
        suil(0, "apply --node b --confirm");
        apply();

        assertThat(suil(1, "apply --node a --confirm --prune")).contains("lookup.narrowed");
    }

    @Test
    void factsAreReadAlthoughAModuleCannotDoWithoutThem() throws IOException {
        write("data/modules/c.yaml", "c: {peer: !LOOKUP {fact: c.token, one: yes}}");
        write("modules/c/schema.yaml", "properties: {peer: {type: string}}");
        Files.writeString(token, "old");

        suil(0, "facts --all");
        apply();

        assertThat(host.resolve("got-old")).exists();
    }

    @Test
    @Tag(Tier.CI)
    void unknownValueNeverReachesAHost() throws IOException {
        Path log = token.resolveSibling("asked");
        write("data/modules/c.yaml", "c: {peer: !LOOKUP {fact: c.token, one: yes}}");
        module("c", """
    vars: {ask: "echo {{ peer | sh }} >>%s"}
    facts: {token: {command: echo own}, other: {command: "{{ ask }}"}}
    resources: [{command: "true", unless: "{{ ask }}"}]
    """.formatted(log));

        suil(0, "facts --all");
        assertThat(log).doesNotExist();
        suil(0, "facts --all");
        assertThat(Files.readAllLines(log)).containsOnly("own");
    }

    @Test
    void typoRemovesNothingButTheLastNodeMayLeave() throws IOException {
        lookup("field: c.name, role: client");
        apply();
        lookup("field: c.name, role: cleint");
        assertThat(suil(3, "apply --node a --confirm --prune")).contains("'role: cleint' exists nowhere");
        assertThat(host.resolve("got-fixed")).exists();

        lookup("field: c.name, role: client");
        apply();
        Files.delete(workspace().resolve("data/nodes/b.yaml"));
        assertThat(suil(0, "apply --node a --confirm --prune")).doesNotContain("nowhere");
        assertThat(host.resolve("got-fixed")).doesNotExist();
    }

    @Test
    void excludedNodeIsNamedAndIsNoNarrowedLookup() throws IOException {
        lookup("field: c.name");
        apply();
        lookup("field: c.name, labels: {env: test}");

        assertThat(suil(0, "apply --node a --confirm --prune")).contains("m.values loses the values of b");
        assertThat(host.resolve("got-fixed")).doesNotExist();
    }

    @Test
    void sharedDataIsNoNews() throws IOException {
        write("data/roles/web.yaml", "{modules: [site, m], site: {names: [x]}, m: {values: !REF '{site.names}'}}");

        assertThat(suil(0, "validate") + apply()).doesNotContain("data only", "data-only");
        assertThat(host.resolve("got-x")).exists();
    }

    private void lookup(String keys) throws IOException {
        write(
                "data/roles/web.yaml",
                "{modules: [m], labels: {env: test}, m: {values: !LOOKUP {optional: yes, " + keys + "}}}");
    }
}
