package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.testing.Tier;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A host never gets the digest of a secret in place of its plain text. */
@Tag(Tier.VERIFY)
final class SecretsNotDigestsTest extends PruningHost {

    private String encrypted;

    @BeforeEach
    void layOut() throws IOException {
        Age.NewKey key = Age.newKey();
        write(".env", "SUIL_AGE_KEY=" + key.identity() + "\nSUIL_AGE_RECIPIENT=" + key.recipient());
        encrypted = SuilCommand.in(workspace(), folder)
                .run("encrypt", "tr0ub4dor")
                .out()
                .strip();
        write("data/roles/web.yaml", "modules: [m, n]\nn:\n  secret: " + encrypted);
        module("n", """
                resources: []
                handlers:
                  login: {command: "cat >HOST/got", stdin: "{{ secret }}"}
                  plain: {command: touch HOST/plain}
                """);
    }

    @Test
    void theHandlerOfAModuleThatIsLeftOutGetsItsSecret() throws IOException {
        resources("{file: HOST/conf, content: x, notify: n/login}");

        assertThat(suil(0, "apply --all --confirm --module m")).doesNotContain("tr0ub4dor");
        assertThat(host.resolve("got")).hasContent("tr0ub4dor");
    }

    @Test
    void onlyAHandlerWithASecretNeedsTheKey() throws IOException {
        write(".env", "");
        resources("{file: HOST/conf, content: old, notify: n/plain}");
        suil(0, "apply --all --confirm --module m");
        resources("{file: HOST/conf, content: new, notify: n/login}");

        assertThat(suil(1, "apply --all --confirm --module m")).contains("n/login", "key");
        assertThat(host.resolve("conf")).hasContent("old");
    }

    @Test
    void aSecretUnderVarsIsDecrypted() throws IOException {
        module("m", "vars:\n  own: " + encrypted + "\nresources: [{file: HOST/got, content: '{{ own }}'}]");

        assertThat(apply()).doesNotContain("tr0ub4dor");
        assertThat(host.resolve("got")).hasContent("tr0ub4dor");
    }

    @Test
    void aSecretInAnEachIsDecryptedAndNeedsTheKeyBeforeConnecting() throws IOException {
        module("m", "resources:\n- file: HOST/got\n  content: '{{ item }}'\n  each:\n  - " + encrypted);

        assertThat(apply()).doesNotContain("tr0ub4dor");
        assertThat(host.resolve("got")).hasContent("tr0ub4dor");
        write(".env", "");
        assertThat(suil(3, "apply --all --confirm --module m")).contains("secret.no-key");
    }

    @Test
    void aSecretInTheCommandOfARiskIsAnError() throws IOException {
        resources();
        module("n", "resources: [{risk: logins end, command: 'echo {{ secret }}'}]");

        assertThat(suil(3, "validate")).contains("a secret in the checks of risk logins end");
    }

    @Test
    void aSecretInTheRiskOfAReadyModuleIsNoError() throws IOException {
        resources();
        write("modules.yaml", "modules: {hardening: {builtin: true}}");
        write("data/roles/web.yaml", "modules: [hardening]\nhardening:\n  faillock:\n    admin_group: " + encrypted);
        write("facts/a/suil.yaml", "family: debian\nrelease: '12'\ndistribution: debian");

        assertThat(suil(0, "validate")).contains("no errors found");
    }
}
