package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.internal.types.facts.CommandOutput;
import dev.suil.module.Module;
import dev.suil.module.Resources;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.NodeContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Facts are read with public data, so a host would get the digest of a secret. */
class SecretInFactTest {

    private static final String SECRET = SampleSecrets.payload();

    @TempDir
    Path folder;

    private Workspace site(String name) {
        return new Workspace(folder.resolve(name))
                .file("data/common.yaml", "")
                .file("data/nodes/a.yaml", "role: web")
                .file("data/roles/web.yaml", "modules: [m]\nm:\n  login: ann\n  token: " + SECRET);
    }

    private OpenWorkspace open(String name, String fact) {
        Workspace site = site(name)
                .file("modules/m/templates/ask", "echo {{ token }}")
                .file("modules/m/module.yaml", """
                templates: jinja
                vars:
                  loud: "{{ token | upper }}"
                  both: {ann: "{{ token | from_json }}", path: /etc}
                  own: %s
                facts:
                  f: {%s}
                resources: [{file: /etc/m, content: "{{ facts.f }}"}]
                """.formatted(SECRET, fact));
        return Suil.open(site.root(), WorkspaceOptions.defaults().withCache(site.cache()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command: 'openssl passwd {{ token }}'",
                "command: [echo, '{{ token }}']",
                "command: 'echo {{ token | b64encode }}'",
                "command: 'echo {{ token | b64decode }}'",
                "command: 'echo {{ token | length }}'",
                "command: 'echo {{ token[:4] }}'",
                "command: 'echo {{ loud }}'",
                "command: 'echo {{ own }}'",
                "command: 'echo {{ both | to_json }}'",
                "command: '{% include \"ask\" %}'",
                "path: '/srv/{{ token }}'",
                "package: '{{ token }}'",
                "service: '{{ token }}'",
                "users: 'uid >= 1000 and name == token'"
            })
    void aSecretInAFactIsAnError(String fact) {
        assertThat(open("w", fact).check().problems()).singleElement().satisfies(problem -> {
            assertThat(problem.toString()).contains("modules/m/module.yaml:7", "facts.f", "secret");
            assertThat(problem.hint()).contains(fact.startsWith("command") ? "'stdin'" : "not encrypted");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command: 'id {{ login }}'",
                "command: 'ask {% if token %}--login{% endif %}'",
                "command: 'id {{ both.keys() | join }}'",
                "path: '{{ both.path }}'",
                "users: 'name in both'",
                "users: 'token and name == login'"
            })
    void publicDataBesideASecretIsAllowed(String fact) {
        assertThat(open("w", fact).check().problems()).isEmpty();
    }

    @Test
    void diffReportsTheMistakeAndAcceptsItsRepair() {
        OpenWorkspace wrong = open("wrong", "command: 'id {{ token }}'");
        OpenWorkspace right = open("right", "command: 'id {{ login }}'");

        assertThat(WorkspaceDiff.of(right, wrong).problems()).hasSize(1);
        assertThat(WorkspaceDiff.of(wrong, right).problems()).isEmpty();
    }

    @Test
    void aBranchThatOnlyThePlainTextTakesIsAnError() {
        Workspace site = site("w")
                .file(
                        "modules/m/module.yaml",
                        "facts: {f: {command: \"ask {% if token == 'none' %}--guest{% endif %}\"}}\nresources: []");

        assertThat(Workspace.problems(() -> site.declareAll("m", "token: " + SECRET, secret -> "none")))
                .singleElement()
                .asString()
                .contains("facts.f", "secret");
    }

    public record Account(String login, String token) {}

    private record Asking(Function<Account, String> word) implements Module<Account> {
        @Override
        public Class<Account> configuration() {
            return Account.class;
        }

        @Override
        public Set<Fact<?, ?>> probes(Account account, NodeContext node) {
            return Set.of(CommandOutput.of(new Command(List.of("id", word.apply(account)), false)));
        }

        @Override
        public void declare(Account account, Resources resources) {}
    }

    @Test
    void aSecretInAProbeOfAJavaModuleIsAnError() {
        Workspace site = site("w");
        WorkspaceOptions options = WorkspaceOptions.defaults().withCache(site.cache());

        assertThat(Suil.open(site.root(), options.withModule("m", new Asking(Account::login)))
                        .check()
                        .problems())
                .isEmpty();
        assertThat(Suil.open(site.root(), options.withModule("m", new Asking(Account::token)))
                        .check()
                        .problems())
                .singleElement()
                .asString()
                .contains("probes", "secret");
    }
}
