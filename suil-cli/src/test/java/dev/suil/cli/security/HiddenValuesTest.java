package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.ssh.PastRuns;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The mask of unencrypted passwords destroys no public value. */
@Tag(Tier.VERIFY)
final class HiddenValuesTest extends PruningHost {

    @Test
    void pathKeepsAValueThatLooksLikeAPassword() throws IOException {
        data("tls_secret: shop-tls");
        resources("{file: 'HOST/{{ tls_secret }}.conf', content: a}");

        assertThat(suil(0, "apply --all --dry-run --json")).contains("\"file HOST/shop-tls.conf\"");
        apply();
        assertThat(suil(0, "runs show --json")).contains("\"file HOST/shop-tls.conf\"");
    }

    @Test
    void passwordStaysHiddenInContentAndUrls() throws IOException {
        data("hook_token: Tok-3n-42");
        resources(
                "{file: HOST/a, content: \"x {{ hook_token }}\\nlocation /hooks/{{ hook_token }} {\\n\"}",
                "{command: 'touch HOST/b; : https://example.com/{{ hook_token }}', creates: HOST/b}");

        assertThat(suil(0, "apply --all --dry-run --json"))
                .contains("/hooks/[unencrypted]", "example.com/[unencrypted]")
                .doesNotContain("Tok-3n-42");
    }

    @Test
    void planWithAPasswordInAPathIsApplied() throws IOException {
        data("tls_secret: shop-tls");
        resources("{file: 'HOST/{{ tls_secret }}.conf', content: a}");
        suil(0, "apply --all --dry-run --out HOST/plan.json");

        suil(0, "apply --plan HOST/plan.json --confirm");

        assertThat(host.resolve("shop-tls.conf")).exists();
    }

    @Test
    void runsDiffDoesNotCallHiddenValuesTheSame() throws IOException {
        resources();
        applyWith("credentials: aws-staging");
        applyWith("credentials: aws-prod");

        assertThat(suil(0, "runs diff")).contains("may differ", "m.credentials").doesNotContain("the same", "aws-");
        assertThat(suil(0, "runs diff --json")).contains("m.credentials");
    }

    @Test
    void runsDiffComparesPublicValues() throws IOException {
        resources();
        applyWith("first_pass: 20");
        applyWith("first_pass: 20");
        assertThat(suil(0, "runs diff")).contains("the same in both");

        applyWith("first_pass: 30");
        assertThat(suil(0, "runs diff")).contains("- first_pass: 20", "+ first_pass: 30");
    }

    @Test
    void recordWithoutAMaskShowsNoChangeThatNeverHappened() throws IOException {
        resources();
        applyWith("credentials: aws-prod, port: 80");
        Path config = PastRuns.of(workspace()).list().get(0).folders().get(0).resolve("a/config.yaml");
        Files.writeString(config, "m:\n  credentials: aws-prod\n  port: 80\n");
        applyWith("credentials: aws-prod, port: 81");

        assertThat(suil(0, "runs diff"))
                .contains("may differ", "+ port: 81")
                .doesNotContain("aws-prod", "+ credentials");
    }

    private void applyWith(String values) throws IOException {
        data(values);
        apply();
    }

    private void data(String values) throws IOException {
        write("data/roles/web.yaml", "{modules: [m], m: {" + values + "}}");
    }
}
