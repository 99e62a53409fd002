package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.problem.Problem;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupVariablesTest {

    private static final String OPTIONAL = """
            vars: {cert: "{{ cert }}"}
            resources:
              - {thing: "{{ cert }}", when: tls}
              - thing: "x{{ cert | default('-none') }}"
            """;

    @TempDir
    Path folder;

    private Workspace module(String yaml) {
        return new Workspace(folder).file("modules/m/module.yaml", "templates: jinja\n" + yaml);
    }

    private List<String> names(String yaml, String data) {
        return module(yaml).declare("m", data).stream()
                .map(one -> one.resource().id().name())
                .toList();
    }

    @Test
    void variablesHoldInEachRoundAndOnlyInsideTheGroup() {
        assertThat(names("""
                resources:
                  - each: [a, b]
                    vars: {base: "{{ base }}-{{ item }}", twice: "{{ base }}{{ item }}"}
                    resources:
                      - {each: [1], thing: "{{ twice }}{{ item }}"}
                  - thing: "{{ base }}"
                """, "{base: x}")).containsExactly("x-aa1", "x-bb1", "x");
    }

    @Test
    void namesAreCheckedInASkippedGroupAndUnknownAfterIt() {
        assertThat(module("""
                resources:
                  - {when: no, vars: {a: "{{ typo }}"}, resources: [{thing: "{{ a }}"}]}
                  - thing: "{{ a }}"
                """).problems("m", "{}"))
                .map(Problem::message)
                .containsExactly("unknown variable 'typo'", "unknown variable 'a'");
    }

    @Test
    void declaredNameStaysUndefinedWithoutData() {
        assertThat(names(OPTIONAL, "{tls: false}")).containsExactly("x-none");
        assertThat(names(OPTIONAL, "{tls: true, cert: c}")).containsExactly("c", "xc");
        assertThat(module(OPTIONAL).problems("m", "{tls: true}"))
                .map(Problem::message)
                .containsExactly("'cert' has no value");
    }
}
