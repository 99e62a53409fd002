package dev.suil.cli.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A workspace with an application of two containers, on one host. {@code web} is stateless; {@code db} has a volume. */
final class ComposeShop {

    static final String PASSWORD = "first-s3cret";

    private static final String MODULE = """
            resources:
              - package: "{{ packages }}"
                install_recommends: no
              - each: ["1", "2", broken]
                command: "{{ engine }} import -c 'CMD [\\"sh\\", \\"/run.sh\\"]' /srv/images/{{ item }}.tar localhost/shop:{{ item }}"
                unless: "{{ engine }} image inspect localhost/shop:{{ item }}"
              - compose: shop
                engine: "{{ engine }}"
                healthy_within: "{{ seconds }}"
                irreversible: "{{ irreversible }}"
                notify: count
                secrets: {password: "{{ password }}"}
                content: |
                  services:
                    web:
                      image: {{ registry }}/shop:{{ web }}
                      ports: ["8080:80", "8081:80"]
                      restart: "{{ restart }}"
                    db:
                      image: localhost/shop:{{ db }}
                      volumes: [data:/data]
                      secrets: [password]
                  volumes: {data: }
                  secrets: {password: {file: ./secrets/password}}
              - http: http://127.0.0.1:8080/{{ page }}
                timeout: "{{ seconds }}"
            handlers:
              count: {command: echo ran >>/root/handled}
            """;

    private final RealNodes nodes;
    private final String host;
    private final String engine;
    private final ExampleSite site;

    /** @param packages the engine and its compose program, separated by commas */
    ComposeShop(RealNodes nodes, String host, String engine, String packages, Path scratch) {
        this.nodes = nodes;
        this.host = host;
        this.engine = engine;
        nodes.script("past", host, "container-images");
        if (engine.equals("docker")) {
            nodes.shell(host, "systemctl enable --now docker"); // as its package does, which this host has already
        }
        String modules = Stream.of(
                        "base",
                        "chrony",
                        "fail2ban",
                        "firewall",
                        "hardening",
                        "logs",
                        "nginx",
                        "sshd",
                        "upgrades",
                        "users")
                .map(module -> "  " + module + ": {builtin: true}\n")
                .collect(Collectors.joining("", "modules:\n", ""));
        site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host))
                .file("modules.yaml", modules)
                .file("data/common.yaml", "deployment: {workspace: shop, prune: yes}\n")
                .file("modules/shop/module.yaml", MODULE)
                .file("modules/shop/data/main.yaml", """
                        shop: {engine: %s, packages: [%s], web: "1", db: "1", restart: "no", page: version, seconds: %d,
                          password: %s, irreversible: null, registry: localhost}
                        """.formatted(
                                engine, packages, host.startsWith("vm-") ? 120 : 12, PASSWORD))
                .node(nodes.host(host), "server", "deploy");
    }

    /** Applies a role, and returns the output. */
    String apply(int exit, String role) {
        site.file("data/roles/server.yaml", role + "\n");
        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        assertThat(result.all()).doesNotContain("s3cret");
        return result.all().replaceAll("\\s+", " ");
    }

    /** Applies the module with these values. */
    String applyShop(int exit, String values) {
        return apply(exit, "modules: [shop]\nshop: {" + values + "}");
    }

    void dryRun(int exit) {
        SuilCommand.Result result = site.suil().run("apply", "--all", "--dry-run", "--detailed-exit-code");
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
    }

    /** Runs the engine's program on the host. {@code WEB} and {@code DB} stand for the containers. */
    String engine(String arguments) {
        String container = "$(" + engine + " ps -aq --filter label=com.docker.compose.service=";
        return nodes.shell(
                host,
                engine + " " + arguments.replace("WEB", container + "web)").replace("DB", container + "db)"));
    }

    /** What this machine gets from a port of the host; {@code closed} if it gets nothing. */
    String version(int port) {
        String get = "curl -fs -m 10 --noproxy '*' -H 'Host: localhost' http://$ADDRESS:%d/version || echo closed";
        return nodes.outside(host, get.formatted(port));
    }
}
