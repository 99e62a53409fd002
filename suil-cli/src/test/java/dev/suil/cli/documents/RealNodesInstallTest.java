package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.RealNodes;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installs the Debian package and the tar.gz on a fresh host, and uses them there to apply to another host. */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
@Needs(
        hosts = {"web-01", "web-02"},
        packages = {"man-db", "openjdk-17-jre-headless"})
final class RealNodesInstallTest {

    private static final String HERE = "web-01.example.com";
    private static final String THERE = "web-02.example.com";
    private static final String AS_DEPLOY = "cd /home/deploy/site && runuser -u deploy -- ";
    private static final String APPLY = " apply --all --confirm 2>&1";

    private final RealNodes nodes = RealNodes.of(HERE, THERE);

    @Test
    void installedSuilAppliesToAnotherHost() throws IOException {
        Path deb = RealNodes.built("suil_", ".deb");
        Path tar = RealNodes.built("suil-", ".tar.gz");
        nodes.reset(HERE, THERE);
        nodes.copy(HERE, deb, "/root/suil.deb");
        nodes.copy(HERE, tar, "/root/suil.tar.gz");
        nodes.shell(
                HERE,
                "apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq"
                        + " --no-install-recommends /root/suil.deb >/root/apt.log 2>&1 || { tail /root/apt.log; exit 1; }");
        assertThat(nodes.shell(HERE, "suil --version")).startsWith("suil ");
        assertThat(nodes.shell(HERE, "suil help file")).startsWith("type file: ");
        assertThat(nodes.shell(HERE, "ls /usr/share/suil/archive/*/suil.*.place"))
                .isNotEmpty();
        site();

        assertThat(nodes.shell(HERE, AS_DEPLOY + "suil" + APPLY)).contains("1 changed");
        assertThat(nodes.shell(THERE, "cat /etc/installed")).isEqualTo("from a package");

        nodes.shell(HERE, "mkdir /opt/suil && tar -C /opt/suil --strip-components=1 -xzf /root/suil.tar.gz");
        assertThat(nodes.shell(HERE, AS_DEPLOY + "/opt/suil/bin/suil help file"))
                .startsWith("type file: ");
        assertThat(nodes.shell(HERE, AS_DEPLOY + "/opt/suil/bin/suil" + APPLY)).contains("1 unchanged");
        assertThat(nodes.shell(HERE, "ls /home/deploy/.cache/suil/archive/*/suil.*.place"))
                .as("the user gets a separate archive, because root owns the installation")
                .isNotEmpty();

        nodes.shell(HERE, "apt-get remove -y -qq suil >/dev/null 2>&1");
        assertThat(nodes.shell(HERE, "ls -d /usr/share/suil /usr/bin/suil 2>/dev/null || true"))
                .isEmpty();
    }

    @Test
    @Tag(Tier.CI)
    void archiveWithItsOwnJavaNeedsNoneOnTheHost() throws IOException {
        nodes.reset(HERE, THERE);
        assertThat(nodes.shell(HERE, "command -v java javac || true")).isEmpty();
        nodes.installSuil(HERE);
        site();
        nodes.shell(HERE, """
                cd /home/deploy/site/modules/mark && rm module.yaml && cat >Mark.java <<'E'
                public final class Mark implements dev.suil.module.Module<Mark.Configuration> {
                    public record Configuration() {}

                    public Class<Configuration> configuration() {
                        return Configuration.class;
                    }

                    public void declare(Configuration configuration, dev.suil.module.Resources resources) {
                        resources.file("/etc/installed").content("from Java");
                    }
                }
                E
                """);

        assertThat(nodes.shell(HERE, AS_DEPLOY + "suil" + APPLY)).contains("1 changed");
        assertThat(nodes.shell(THERE, "cat /etc/installed")).isEqualTo("from Java");
        assertThat(nodes.shell(HERE, "ls /opt/suil/archive/*/suil.*.place")).isNotEmpty();
        assertThat(nodes.shell(HERE, AS_DEPLOY + "suil demo")).contains("That was suil");
        assertThat(nodes.shell(HERE, AS_DEPLOY + """
                bash -c '. /opt/suil/share/bash-completion/completions/suil
                COMP_LINE="suil apply --role ma"; COMP_POINT=${#COMP_LINE} COMP_WORDS=($COMP_LINE) COMP_CWORD=3
                _suil; echo "${COMPREPLY[@]}"'""")).isEqualTo("marked");
        nodes.shell(HERE, "DEBIAN_FRONTEND=noninteractive apt-get install -y -qq man-db");
        assertThat(nodes.shell(HERE, "PATH=/opt/suil/bin:$PATH man suil-apply")).contains("--dry-run");
    }

    private void site() throws IOException {
        RealNodes.Host there = nodes.host(THERE);
        nodes.shell(HERE, """
                set -e
                mkdir -p /home/deploy/site /home/deploy/.ssh
                cd /home/deploy/site
                suil init
                mkdir -p data/nodes data/roles modules/mark
                cat >data/nodes/%s.yaml <<'E'
                role: marked
                deployment: {ssh_host: %s, ssh_user: deploy, ssh_accept_unknown_hosts: yes}
                E
                echo 'modules: [mark]' >data/roles/marked.yaml
                cat >modules/mark/module.yaml <<'E'
                resources:
                  - file: /etc/installed
                    content: "from a package\\n"
                E
                """.formatted(THERE, there.address()));
        nodes.copy(HERE, Path.of(there.identityFile()), "/home/deploy/.ssh/id_ed25519");
        nodes.shell(HERE, "chown -R deploy: /home/deploy && chmod 700 /home/deploy/.ssh");
    }
}
