package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a command with triggers that sets a password, on a host with PostgreSQL. The password must
 * change when the data does.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Tier.SUBJECT)
@Tag(Subject.SECURITY)
@Needs(hosts = "web-01")
final class RealNodesTriggersTest {

    private static final String HOST = "web-01.example.com";
    private static final String FIRST = "it's $one `two` \"3\"";
    private static final String SECOND = "another";
    private static final String RECIPE = """
            - command: psql -v ON_ERROR_STOP=1
              name: database user shop
              as: postgres
              triggers: "{{ password }}"
              unless: psql -tAc "SELECT 1 FROM pg_roles WHERE rolname = 'shop'" | grep -q 1
              environment:
                SHOP_PASSWORD: "{{ password }}"
              stdin: |
                \\set password `printenv SHOP_PASSWORD`
                SELECT 'CREATE ROLE shop LOGIN' WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'shop') \\gexec
                ALTER ROLE shop PASSWORD :'password';
            """;

    private final RealNodes nodes = RealNodes.of(HOST);
    private final ExampleSite site;
    private Age.NewKey key = Age.newKey();

    RealNodesTriggersTest(@TempDir Path scratch) throws Exception {
        nodes.reset(HOST);
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/common.yaml", "# every layer is where it is by default\n")
                .file("modules/shop/module.yaml", "resources:\n  - package: postgresql\n" + RECIPE.indent(2))
                .node(nodes.host(HOST), "shop", "deploy");
        password(FIRST);
    }

    private void password(String text) {
        String secret = SecretSyntax.BRACKETS.write(
                Age.encrypt(text.getBytes(StandardCharsets.UTF_8), Recipients.parse(key.recipient())));
        site.file("data/roles/shop.yaml", "modules: [shop]\nshop:\n  password: " + secret + "\n");
    }

    @Test
    @Order(1)
    void userIsCreatedWithTheConfiguredPassword() {
        assertThat(apply()).contains("database user shop");

        assertThat(login(FIRST)).isEqualTo("in");
        assertThat(login(SECOND)).isEqualTo("refused");
        assertNothingToDo();
    }

    @Test
    @Order(2)
    void encryptingThePasswordAgainTriggersNothing() {
        Age.NewKey next = Age.newKey();
        SuilCommand.Result rekey =
                suil().with("SUIL_AGE_RECIPIENT", next.recipient()).run("rekey");
        assertThat(rekey.exit()).as(rekey.all()).isZero();
        key = next;

        assertNothingToDo();
    }

    @Test
    @Order(3)
    void changedPasswordReachesTheDatabase() {
        password(SECOND);

        SuilCommand.Result dry = suil().run("apply", "--node", HOST, "--dry-run");
        assertThat(dry.all()).contains("done with other triggers").doesNotContain(SECOND, FIRST);
        assertThat(login(FIRST)).isEqualTo("in");
        assertThat(apply()).doesNotContain(SECOND, FIRST);

        assertThat(login(SECOND)).isEqualTo("in");
        assertThat(login(FIRST)).isEqualTo("refused");
        assertNothingToDo();
    }

    @Test
    @Order(4)
    void droppedUserIsCreatedAgain() {
        nodes.shell(HOST, "runuser -u postgres -- psql -c 'DROP ROLE shop'");

        apply();

        assertThat(login(SECOND)).isEqualTo("in");
        assertNothingToDo();
    }

    /** The command itself searches the host while it has the secret. */
    @Test
    @Order(5)
    void secretAppearsInNoProcessListAndNoStoredFile() {
        password("s3cret-of-the-test");
        site.file("modules/shop/module.yaml", """
                resources:
                  - command: |
                      test "$TOKEN" = "$(cat)" && id -un && ps -eww -o args > /tmp/processes
                    name: look around
                    as: nobody
                    triggers: ["{{ password }}", 1]
                    environment: ["TOKEN={{ password }}"]
                    stdin: "{{ password }}"
                    notify: look again
                handlers:
                  look again:
                    command: test -n "$TOKEN" && ps -eww -o args >> /tmp/handler
                    as: nobody
                    environment: {TOKEN: "{{ password }}"}
                """);

        apply();

        assertThat(nodes.shell(HOST, "cat /tmp/processes /tmp/handler"))
                .contains("ps -eww")
                .doesNotContain("s3cret");
        assertThat(nodes.shell(HOST, "grep -rl s3cret /var/lib/suil /run/suil /tmp || :"))
                .isEmpty();
        assertThat(nodes.shell(HOST, "stat -c '%a %U' /var/lib/suil/triggers")).isEqualTo("600 root");
        assertNothingToDo();
    }

    private SuilCommand suil() {
        return site.suil().with("SUIL_AGE_KEY", key.identity());
    }

    private String apply() {
        SuilCommand.Result result = suil().run(ExampleSite.applyArguments("--node", HOST));
        assertThat(result.exit()).as(result.all()).isZero();
        return result.all();
    }

    private void assertNothingToDo() {
        SuilCommand.Result dry = suil().run("apply", "--node", HOST, "--dry-run", "--detailed-exit-code");
        assertThat(dry.exit()).as(dry.all()).isZero();
        assertThat(apply()).contains("nothing to do");
    }

    /** The result of a login over the network. */
    private String login(String password) {
        return nodes.shell(
                HOST,
                "export PGPASSWORD='" + password.replace("'", "'\\''")
                        + "'; psql -h 127.0.0.1 -U shop -d postgres -tAc \"SELECT 'in'\" 2>&1 |"
                        + " sed 's/.*password authentication failed.*/refused/' | head -n 1");
    }
}
