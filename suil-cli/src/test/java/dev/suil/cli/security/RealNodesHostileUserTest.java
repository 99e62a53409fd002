package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The user www on a host tries to become root. The programs that an apply calls are wrapped. Just before one of these
 * calls, www replaces every entry in its folder with a link to {@code /etc}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Subject.SECURITY)
@Needs(hosts = "web-01")
final class RealNodesHostileUserTest {

    private static final String HOST = "web-01.example.com";
    private static final int CALLS = 12;

    private static final String PREPARE = """
            set -e
            useradd -m -d /srv/www www
            command -v git >/dev/null || { apt-get update -q && apt-get install -y -q git; } >/dev/null
            export HOME=/root GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@b GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@b
            git init -q -b main /srv/origin
            cd /srv/origin
            echo one >page; git add page; git commit -q -m one; git tag v1
            cat >/srv/strike <<'END'
            cd /srv/www
            for name in * .suil* app/* .ssh/* .ssh; do
              if [ -L "$name" ] || [ ! -e "$name" ]; then continue; fi
              to=/etc/passwd
              [ ! -d "$name" ] || to=/etc
              mv -T "$name" "$name.gone" && ln -s "$to" "$name"
            done
            END
            for program in cat chown chgrp chmod cp find ln mkdir mktemp mv rm rmdir; do
              cat >/usr/local/sbin/$program <<END
            #!/bin/sh
            [ -w /run/calls ] && read -r n </run/calls && echo \\$((n - 1)) >/run/calls && [ \\$n = 1 ] &&
              \\$([ -w /etc ] && echo runuser -u www --) /bin/sh /srv/strike </dev/null >/dev/null 2>&1
            exec /usr/bin/$program "\\$@"
            END
              /bin/chmod 755 /usr/local/sbin/$program
            done
            """;

    private static final String MODULE = """
            resources:
              - file: /srv/www/passwd
                content: "a secret of root"
                mode: "0600"
                owner: root
                optional: true
              - line: /srv/www/profile
                text: export EDITOR=nano
                optional: true
              - directory: /srv/www/app
                owner: www
                mode: "0755"
                recurse: true
                optional: true
              - directory: /srv/www/old
                absent: true
                recurse: true
                optional: true
            """;

    private static final String TREE = """
            resources:
              - git: /srv/www/tree
                repository: file:///srv/origin
                version: v1
                force: true
              - directory: /srv/www/tree
                owner: www
                recurse: true
            """;

    /** One group. The calls are counted from its first user on. */
    private static final String ACCOUNTS =
            """
        resources:
          - each: [ann, bob]
            resources:
              - user: "{{ item }}"
              - {authorized_key: www, key: "KEY{{ item == 'ann' ? 'A' : 'B' }}"}
              - {authorized_key: "{{ item }}", key: KEYC}
        """.replace("KEY", "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0");

    private final RealNodes nodes = RealNodes.of(HOST);
    private final ExampleSite site;

    RealNodesHostileUserTest(@TempDir Path scratch) {
        nodes.reset(HOST);
        nodes.shell(HOST, PREPARE);
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/common.yaml", "# every layer is where it is by default\n")
                .file("data/roles/www.yaml", "modules: [www]\n")
                .node(nodes.host(HOST), "www", "deploy");
    }

    private String etc() {
        return nodes.shell(HOST, "/usr/bin/find /etc -printf '%p %u %g %m %s\\n' | sort");
    }

    @Test
    @Order(1)
    @Tag(Tier.CI)
    void rootCannotBeRedirectedToOtherFolders() {
        site.file("modules/www/module.yaml", MODULE);
        String before = etc();
        for (int call = 1; call <= CALLS; call++) {
            nodes.shell(HOST, """
                    cd /srv/www && /usr/bin/rm -rf ./* && mkdir -p app/d old/d && echo x | tee profile app/passwd app/d/shadow old/d/x
                    /usr/bin/chown -R www /srv/www; /usr/bin/chmod 700 app/d; /usr/bin/chown root app/passwd
                    """ + "echo " + call + " >/run/calls");
            SuilCommand.Result unused = site.suil().run("apply", "--confirm", "--all");
            assertThat(etc()).as("attacked at call %d", call).isEqualTo(before);
        }
        nodes.shell(HOST, "/usr/bin/rm -f /run/calls");
    }

    @Test
    @Order(2)
    @Tag(Tier.CI)
    void gitRunsProgramsOfATreeAsItsOwnerAndADryRunChangesNothing() {
        site.file("modules/www/module.yaml", TREE);
        nodes.shell(HOST, "/usr/bin/rm -rf /srv/www/tree");
        site.apply("--all");
        nodes.shell(HOST, """
                runuser -u www -- sh -c '
                  cd /srv/www/tree
                  printf "#!/bin/sh\\nid -u >>/tmp/ran\\ncat\\n" >.git/x; chmod 755 .git/x
                  cp .git/x .git/hooks/post-checkout
                  git config filter.x.clean /srv/www/tree/.git/x; git config filter.x.smudge cat
                  echo "* filter=x" >.git/info/attributes; touch page'
                """);
        String index = nodes.shell(HOST, "stat -c '%U %i %Y' /srv/www/tree/.git/index");

        SuilCommand.Result dry = site.suil().run("apply", "--dry-run", "--all");

        assertThat(dry.exit()).as(dry.all()).isZero();
        assertThat(nodes.shell(HOST, "stat -c '%U %i %Y' /srv/www/tree/.git/index"))
                .isEqualTo(index);
        assertThat(nodes.shell(HOST, "sort -u /tmp/ran; id -u www").lines().distinct())
                .hasSize(1);
    }

    @Test
    @Order(3)
    @Tag(Tier.CI)
    void linkInThePathIsRefusedAndItsOwnerIsNamed() {
        site.file("modules/www/module.yaml", "resources:\n  - file: /srv/www/conf/x.conf\n    content: x\n");
        nodes.shell(HOST, "runuser -u www -- ln -s /etc/apt/apt.conf.d /srv/www/conf");

        SuilCommand.Result result = site.suil().run("apply", "--confirm", "--all");

        assertThat(result.exit()).isNotZero();
        assertThat(result.all()).contains("/srv/www/conf is a link in a folder of www");
        assertThat(nodes.shell(HOST, "ls /etc/apt/apt.conf.d")).doesNotContain("x.conf");
    }

    @Test
    @Order(4)
    @Tag(Tier.CI)
    void dryRunDoesNotRevealARootFileThroughAUserLink() {
        site.file("modules/www/module.yaml", "resources:\n  - line: /srv/www/etc/shadow\n    text: x\n");
        nodes.shell(HOST, "runuser -u www -- ln -s /etc /srv/www/etc");

        SuilCommand.Result result = site.suil().run("apply", "--dry-run", "-v", "--all");

        assertThat(result.exit()).isNotZero();
        assertThat(result.all())
                .contains("/srv/www/etc is a link in a folder of www")
                .doesNotContain("root:");
    }

    @Test
    @Order(5)
    @Tag(Tier.SUBJECT)
    void groupOfAccountsCannotBeRedirected() {
        site.file("modules/www/module.yaml", ACCOUNTS);
        nodes.shell(HOST, """
            printf '#!/bin/sh\\ncase $* in *ann) /usr/bin/mv /run/armed /run/calls; esac; exec /usr/sbin/useradd "$@"' \\
              >/usr/local/sbin/useradd
            chmod 755 /usr/local/sbin/useradd""");
        // Without the backups of the account files.
        String state = "/usr/bin/find /etc ! -name '*-' -printf '%p %u %g %m %s\\n' | sort";
        String before = nodes.shell(HOST, state);
        for (int call = 1; call <= Sample.size(2, CALLS); call++) {
            nodes.shell(HOST, """
                cd /srv/www && /usr/bin/rm -rf ./* .ssh* && mkdir .ssh && echo '# mine' >.ssh/authorized_keys
                /usr/bin/chown -R www /srv/www; echo %d >/run/armed; /usr/bin/chown www /run/armed
                """.formatted(call));

            SuilCommand.Result result = site.suil().run("apply", "--confirm", "--all");

            nodes.shell(HOST, "/usr/bin/rm /run/calls; userdel -r ann; userdel -r bob; true");
            assertThat(nodes.shell(HOST, "readlink /srv/www/.ssh; true"))
                    .as("call %d: %s", call, result.all())
                    .isEqualTo("/etc");
            assertThat(nodes.shell(HOST, state)).as("attacked at call %d", call).isEqualTo(before);
            assertThat(result.all()).doesNotContain("root:");
        }
    }
}
