package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.resource.Sh;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the examples in {@code docs/reference/types} in the order of their index, because an example can depend on earlier
 * ones. The examples are unchanged, except that addresses of other machines are replaced by services on the host
 * itself.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tier.SUBJECT)
@Tag(Subject.TYPES)
@Needs(hosts = "web-01", packages = Debs.PODMAN)
final class RealNodesExamplesTest {

    private static final String HOST = "web-01.example.com";
    private static final Path PREPARED = Path.of("src/test/resources/nodes/examples");
    private static final Path INDEX = Path.of("../docs/reference/resources.md");
    private static final String ENVIRONMENT = "DEBIAN_FRONTEND=noninteractive HOME=/root"
            + " GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@b GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@b";

    private final Map<String, TypeSteps> types = TypeSteps.all();
    private final RealNodes nodes = RealNodes.of(HOST);
    private final ExampleSite site;
    private final Map<String, String> instead = new LinkedHashMap<>();

    RealNodesExamplesTest(@TempDir Path scratch) throws Exception {
        nodes.reset(HOST);
        prepare("apt-get update -q; apt-get install -y -q curl git locales nginx-light");
        String archive = archive(scratch);
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/roles/examples.yaml", "modules: [examples]\n")
                .file("modules/examples/files/errors/en/404.html", "not here\n")
                .file("modules/examples/templates/nginx.conf", Files.readString(PREPARED.resolve("nginx.conf")))
                .file(
                        "modules/examples/files/example.asc",
                        nodes.shell(HOST, "cat /etc/apt/trusted.gpg.d/debian-archive-bookworm-automatic.asc") + "\n")
                .node(nodes.host(HOST), "examples", "deploy");
        Files.copy(scratch.resolve("app.tar.gz"), site.folder().resolve("modules/examples/files/www.tar.gz"));
        instead.put("https://example.com/prometheus-2.53.0.linux-amd64.tar.gz", "http://127.0.0.1/app.tar.gz");
        instead.put("https://example.com/v1.30.0/kubectl", "http://127.0.0.1/app.tar.gz");
        instead.put("https://example.com/v4.44.1/yq_linux_amd64", "http://127.0.0.1/app.tar.gz");
        instead.put("https://example.com/v4.44.1/SHA256SUMS", "http://127.0.0.1/SHA256SUMS");
        instead.put("sha256:[0-9a-f]{64}", "sha256:" + archive);
        instead.put("https://git.example.com/app.git", "file:///srv/origin");
        instead.put("https://packages.example.com/debian", "http://deb.debian.org/debian");
        instead.put("suites: stable", "suites: bookworm");
        instead.put("\\[main, contrib\\]", "main");
        instead.put("authorized_key: deploy", "authorized_key: ci");
        instead.put("https://www.example.com/login", "http://127.0.0.1/health");
        instead.put("\\{\\{ passwords\\.(\\w+) }}", "password of $1");
        // the host is a container, so it has no disks and can change only network kernel settings
        instead.put("UUID=[0-9a-f-]+\n  type: ext4", "tmpfs\n  type: tmpfs");
        instead.put("vm.swappiness", "net.ipv4.ip_default_ttl");
    }

    /** Creates an archive, copies it to the host's web server, and returns its digest. */
    private String archive(Path scratch) throws Exception {
        Files.writeString(Files.createDirectories(scratch.resolve("app")).resolve("tool"), "a tool\n");
        Path file = scratch.resolve("app.tar.gz");
        Process tar = new ProcessBuilder("tar", "-czf", file.toString(), "-C", scratch.toString(), "app").start();
        assertThat(tar.waitFor()).isZero();
        nodes.copy(HOST, file, "/var/www/html/app.tar.gz");
        nodes.shell(HOST, "cd /var/www/html; chmod 644 app.tar.gz; sha256sum app.tar.gz >SHA256SUMS");
        return HexFormat.of()
                .formatHex(java.security.MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
    }

    private void prepare(String script) {
        nodes.shell(HOST, ENVIRONMENT + " " + Sh.words(List.of("sh", "-ec", script)) + " 2>&1");
    }

    static Stream<List<String>> examples() throws IOException {
        StringBuilder pages = new StringBuilder();
        Matcher links =
                Pattern.compile("(?m)^\\| \\[\\w+]\\((types/\\w+\\.md)\\)").matcher(Files.readString(INDEX));
        while (links.find()) {
            pages.append(Files.readString(INDEX.resolveSibling(links.group(1))));
        }
        Matcher sections =
                Pattern.compile("(?ms)^## (\\w+)\n.*?```yaml\n(.*?)```").matcher(pages);
        // NixOS needs other hosts: see RealNodesNixosTest.
        return sections.results()
                .filter(section -> !section.group(1).equals("nixos"))
                // Installing podman takes long.
                .filter(section -> !section.group(1).equals("compose") || Sample.isAll())
                .map(section -> List.of(section.group(1), section.group(2)));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void exampleIsAppliedAndConverges(List<String> example) {
        prepare(Objects.requireNonNull(types.get(example.get(0))).beforeExample());
        String items = example.get(1);
        for (Map.Entry<String, String> other : instead.entrySet()) {
            items = items.replaceAll(other.getKey(), other.getValue());
        }
        site.file("modules/examples/module.yaml", "resources:\n" + items.indent(2));

        site.apply("--node", HOST);

        SuilCommand.Result again = site.apply("--node", HOST);
        assertThat(again.all()).contains("nothing to do");
    }
}
