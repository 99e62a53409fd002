package dev.suil.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests backups of paths with links. */
final class RealNodesReadyBackupTest {

    @ParameterizedTest
    @ValueSource(strings = {"web-01.example.com", "web-03.example.com"})
    void backupHasTheDataBehindLinksOrFails(String host, @TempDir Path scratch) {
        RealNodes nodes = RealNodes.orSkip(host);
        nodes.reset(host);
        nodes.shell(host, """
                set -e
                mkdir -p '/data/w [1]/cache' /data/app/uploads /data/app/other /data/slash /srv/all
                cd /data
                for file in 'w [1]/page' 'w [1]/cache/old' app/uploads/photo app/other/no slash/note one; do
                  echo data >"$file"
                done
                ln -s '/data/w [1]' /var/current && ln -s current /var/site
                ln -s /data/app /srv/all/app && ln -s /data/slash /var/slash && ln -s /data/one /var/one""");
        ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host))
                .file("modules.yaml", "modules: {restic: {builtin: true}}\n")
                .file("data/roles/server.yaml", """
                        modules: [restic]
                        restic:
                          repository: /var/site/backups
                          password: only for this test
                          paths: !replace [/var/site, /srv/all, /srv/all/app/uploads, /var/slash/, /var/one]
                          exclude: [/var/site/cache]
                        """)
                .node(nodes.host(host), "server", "deploy")
                .apply("--all");

        nodes.shell(host, "restic-backup && restic-backup restore latest --target /back");

        assertThat(nodes.shell(host, "cd /back; find data -type f").lines())
                .containsExactlyInAnyOrder("data/w [1]/page", "data/app/uploads/photo", "data/slash/note", "data/one");
        assertThat(nodes.shell(host, "readlink /back/var/site")).isEqualTo("current");

        assertThat(nodes.shell(host, "rm /data/one; ! restic-backup")).contains("the backup is not complete: /var/one");
        assertThat(nodes.shell(host, "restic-backup snapshots")).contains("2 snapshots");
    }
}
