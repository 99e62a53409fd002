package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how an item's fields are bound to its type's record, and the errors for invalid fields. */
class ItemBindingTest {

    @TempDir
    private Path folder;

    private List<DeclaredResource> declare(String items, String configuration) {
        return declare(items, configuration, Secret::digest);
    }

    private List<DeclaredResource> declare(String items, String configuration, Function<Secret, String> reveal) {
        Workspace workspace = new Workspace(folder).file("modules/m/module.yaml", "resources:\n  " + items + "\n");
        return new ModuleLoader(ModuleHomes.read(folder, workspace.cache()))
                .load("m")
                .orElseThrow()
                .declare(Workspace.configuration(configuration), reveal, Workspace.NODE, false)
                .resources();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            group: a, gid: x | x | 'gid' takes a whole number, not 'x'
            group: a, gid: '{{ word }}' | '{{ | 'gid' takes a whole number, not 'many'
            group: a, gid: [1, 2] | [1 | 'gid' takes one value, not a list
            group: a, system: perhaps | perhaps | 'system' takes yes or no, not 'perhaps'
            group: a, absent: yes, gid: 5 | group | gid cannot be used with absent
            group: [a, b], gid: 5 | group | gid is for one group: declare each as its own item
            hostname: [a, b] | hostname | takes one name, not 2
            file: /a, mode: rw | rw | 'mode' takes a file mode, such as 0644 or u=rw,go=r, not 'rw'
            file: /a, validate: '' | '' | 'validate' takes a command: a string for a shell, or a list of words, not ''
            command: x, triggers: 1, environment: [A] | [A] | 'environment' takes names with values: a mapping, or lines of NAME=value
            run_handlers: later | later | 'run_handlers' takes yes or no, not 'later'
            authorized_key: ann | authorized_key | 'authorized_key' needs 'key'
            """)
    void invalidFieldIsReportedAtItsLocation(String fields, String at, String message) {
        List<Problem> problems = Workspace.problems(() -> declare("- {" + fields + "}", "word: many"));

        assertThat(problems).extracting(Problem::message).containsExactly(message);
        Origin place = Objects.requireNonNull(problems.get(0).place());
        assertThat(("  - {" + fields).substring(place.column() - 1)).startsWith(at);
    }

    @Test
    void passwordThatIsNotAHashIsExplainedEvenIfItIsSecret() {
        assertThat(Workspace.problems(() ->
                        declare("- {user: ann, password: '{{ pw }}'}", SampleSecrets.yaml("pw"), secret -> "hunter2")))
                .singleElement()
                .satisfies(problem -> assertThat(problem.toString())
                        .startsWith("modules/m/module.yaml:2:")
                        .contains("password must be", "openssl passwd -6")
                        .doesNotContain("hunter2"));
    }

    @Test
    void copiedFolderKeepsLinksUnlessTheyPointOutsideIt() throws IOException {
        Path files = Files.createDirectories(folder.resolve("modules/m/files"));
        Files.createDirectories(files.resolve("site/v2"));
        Files.writeString(files.resolve("site/v2/page"), "x");
        Files.writeString(files.resolve("logo"), "x");
        Files.createSymbolicLink(files.resolve("site/current"), Path.of("v2"));
        Files.createSymbolicLink(files.resolve("site/logo"), Path.of("../logo"));

        assertThat(declare("- {directory: /srv, source: site}", "{}"))
                .extracting(declared -> declared.resource().id().toString())
                .containsExactly(
                        "directory /srv",
                        "link /srv/current",
                        "file /srv/logo",
                        "directory /srv/v2",
                        "file /srv/v2/page");
    }

    @Test
    void fieldThatRendersEmptyIsNotSet() {
        assertThat(declare("- {group: a, gid: '{{ empty }}', system: '{{ empty }}'}", "empty: ''"))
                .extracting(DeclaredResource::resource)
                .isEqualTo(declare("- {group: a}", "{}").stream()
                        .map(DeclaredResource::resource)
                        .toList());
    }

    @Test
    void inheritedOwnerDoesNotApplyToAnAbsentFile() {
        assertThat(declare("- {owner: web, resources: [{file: /a, absent: yes}, {file: /b, content: ''}]}", "{}"))
                .extracting(one -> one.resource().id().toString())
                .containsExactly("file /a", "file /b");
    }

    @Test
    void absentCanBeSetFromData() {
        String items =
                "- {each: sites, file: '/{{ key }}', content: '{{ item.text }}', mode: '0600', absent: '{{ item.gone }}'}";

        assertThat(declare(items, "sites: {a: {text: x, gone: no}, b: {gone: yes}}"))
                .extracting(DeclaredResource::resource)
                .isEqualTo(declare("[{file: /a, content: x, mode: '0600'}, {file: /b, absent: yes}]", "{}").stream()
                        .map(DeclaredResource::resource)
                        .toList());
    }

    @Test
    void inheritedOwnerDoesNotApplyToADatabase() {
        assertThat(declare("- {owner: web, resources: [{postgresql_database: shop}]}", "{}"))
                .extracting(DeclaredResource::resource)
                .isEqualTo(declare("- {postgresql_database: shop}", "{}").stream()
                        .map(DeclaredResource::resource)
                        .toList());
    }

    @Test
    void emptyEnvironmentVariableIsAccepted() {
        assertThat(declare("- {command: x, triggers: 1, environment: {A: ''}}", "{}"))
                .hasSize(1);
    }

    @Test
    void listThatRendersEmptyIsUnsetButAnExplicitEmptyListIsSet() {
        List<?> none = declare("- {postgresql_user: ann}", "{}").stream()
                .map(DeclaredResource::resource)
                .toList();

        assertThat(declare("- {postgresql_user: ann, attributes: '{{ empty }}', privileges: ''}", "empty: ''"))
                .extracting(DeclaredResource::resource)
                .isEqualTo(none);
        assertThat(declare("- {postgresql_user: ann, attributes: []}", "{}"))
                .extracting(DeclaredResource::resource)
                .isNotEqualTo(none);
    }
}
