package dev.suil.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.git.Repository;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ansible builds a host. A workspace without optional keys takes it over, and drops one thing after the other. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PRUNING)
@Needs(hosts = "web-01", programs = ReferenceAnsible.PROGRAM, packages = RealNodesRetireAfterAnsibleTest.PACKAGES)
final class RealNodesRetireAfterAnsibleTest {

    static final String PACKAGES = "cron curl nginx-light python3 python3-apt";

    private static final String HOST = "web-01.example.com";
    private static final String UNIT = "\"[Service]\\nExecStart=/usr/bin/python3 -m http.server 8081 -d /srv/shop\\n"
            + "[Install]\\nWantedBy=multi-user.target\\n\"";
    private static final String SITE = "\"server { listen 8082; root /srv/shop; }\\n\"";
    private static final String PLAY = """
            - hosts: all
              remote_user: deploy
              become: yes
              tasks:
                - file: {path: /srv/shop, state: directory}
                - copy: {dest: /srv/shop/index.html, content: orders, mode: "0644"}
                - copy: {dest: /etc/shop.conf, content: "a=1\\n", mode: "0644"}
                - copy: {dest: /etc/systemd/system/shop.service, content: %s, mode: "0644"}
                - systemd: {name: shop, state: started, enabled: yes, daemon_reload: yes}
                - copy: {dest: /etc/nginx/sites-available/shop, content: %s, mode: "0644"}
                - file: {path: /etc/nginx/sites-enabled/shop, src: /etc/nginx/sites-available/shop, state: link}
                - service: {name: nginx, state: reloaded}
                - cron: {name: report, minute: "5", job: /bin/true}
                - cron: {name: sweep, minute: "6", job: /bin/true, cron_file: sweep, user: root}
                - user: {name: lee}
                - copy: {dest: /etc/sudoers.d/lee, content: "lee ALL=(ALL) NOPASSWD: ALL\\n", mode: "0440"}
            """.formatted(UNIT, SITE);
    private static final String CLIENTS = """
            curl -sf --retry 3 --retry-connrefused localhost:8081 >/dev/null && echo unit
            curl -sf localhost:8082 >/dev/null && echo site
            { crontab -l; cat /etc/cron.d/sweep; } 2>/dev/null | grep -q /bin/true && echo job
            runuser -u lee -- sudo -n true 2>/dev/null && echo sudo
            grep -q a=1 /etc/shop.conf && echo file
            grep -q orders /srv/shop/index.html && echo data; :""";

    private final RealNodes nodes = RealNodes.of(HOST);
    private final List<String> items = new ArrayList<>(List.of(
            "{directory: /srv/shop}",
            "{file: /etc/shop.conf, content: \"a=1\\n\"}",
            "{file: /etc/systemd/system/shop.service, content: " + UNIT + "}",
            "{service: shop, running: yes, enabled: yes}",
            "{file: /etc/nginx/sites-available/shop, content: " + SITE + ", notify: reload nginx}",
            "{link: /etc/nginx/sites-enabled/shop, target: /etc/nginx/sites-available/shop, notify: reload nginx}",
            "{service: nginx, running: yes}",
            "{cron: report, ansible_name: report, minute: '5', command: /bin/true}",
            "{cron: sweep, minute: '6', command: /bin/true}",
            "{file: /etc/sudoers.d/lee, content: \"lee ALL=(ALL) NOPASSWD: ALL\\n\", mode: '0440'}"));

    @TempDir
    Path scratch;

    private ExampleSite site;

    @Test
    void clientsFindWhatDiffSaid() throws IOException {
        nodes.resetWith(PACKAGES, HOST);
        Path project = Files.createDirectory(scratch.resolve("ansible"));
        Files.writeString(project.resolve("hosts"), nodes.host(HOST).address() + "\n");
        Files.writeString(project.resolve("site.yml"), PLAY);
        ReferenceAnsible.play(project, project, nodes.host(HOST));
        site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(HOST))
                .file("data/roles/server.yaml", "modules: [shop]\n")
                .node(nodes.host(HOST), "server", "deploy");
        commitWithout("nothing");
        assertThat(site.apply("--all").all())
                .contains("cron sweep", "1 changed")
                .doesNotContain("cron report");
        working("unit site job sudo file data");

        assertThat(dropped("sudoers")).contains("lee").doesNotContain("--prune");
        site.apply("--all");
        working("unit site job file data");

        assertThat(dropped(".*shop\\.service|service: shop")).contains("shop.service", "--prune");
        site.apply("--all");
        working("unit site job file data");
        site.apply("--all", "--prune");
        working("site job file data");

        assertThat(dropped("nginx/sites")).contains("sites-available/shop");
        site.apply("--all", "--prune");
        RealNodes.await(
                "the old workers of nginx", () -> !nodes.shell(HOST, CLIENTS).contains("site"));
        working("job file data");

        assertThat(dropped("cron:")).contains("report");
        site.apply("--all", "--prune");
        working("file data");

        assertThat(dropped("shop.conf|directory:")).containsIgnoringWhitespaces("On a host that had them before suil");
        site.apply("--all", "--prune");
        nodes.reboot(HOST);
        working("file data");
        assertThat(nodes.shell(HOST, "systemctl is-active nginx; grep -rh '808' /var/lib/suil/aside/removed"))
                .contains("active", "8081", "8082");
    }

    private void commitWithout(String regex) {
        items.removeIf(item -> item.matches(".*(" + regex + ").*"));
        site.file("modules/shop/module.yaml", "resources: [" + String.join(",\n", items) + "]\n");
        Repository.in(site.folder()).commit();
    }

    /** Takes these items out of the data, and returns what {@code diff} says. */
    private String dropped(String regex) {
        commitWithout(regex);
        return site.suil().run("diff", "HEAD~").all();
    }

    private void working(String clients) {
        assertThat(nodes.shell(HOST, CLIENTS).lines()).containsExactly(clients.split(" ", -1));
    }
}
