package dev.suil.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.suil.cli.laws.JsonRun;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A real host that had its users before suil, and a workspace with the module {@code own}. */
abstract class InheritedHost {

    static final String HOST = "web-01.example.com";

    final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    Path scratch;

    ExampleSite site;

    @BeforeEach
    void createTheWorkspace() {
        site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(HOST))
                .file("data/roles/server.yaml", "modules: [own]\n");
        resources();
        deployment("prune: yes");
    }

    void deployment(String... settings) {
        site.node(
                nodes.host(HOST),
                "server",
                "deploy",
                "  workspace: ours",
                Stream.of(settings).map(setting -> "  " + setting).collect(Collectors.joining("\n")));
    }

    void resources(String... items) {
        site.file("modules/own/module.yaml", "resources: [\n" + String.join(",\n", items) + "]\n");
    }

    JsonRun apply(int exit, String options) throws IOException {
        JsonRun run = JsonRun.of(site.suil(), ("suil apply --all --confirm " + options).strip());
        run.exits(exit);
        return run;
    }

    JsonRun apply() throws IOException {
        return apply(0, "");
    }

    void hasNothingToDo() {
        assertThat(site.apply("--all").all()).contains("nothing to do");
    }

    /** The reasons of the leftovers that go on giving access, by name. */
    static Map<String, String> open(JsonRun run) {
        Map<String, String> reasons = new TreeMap<>();
        for (JsonNode leftover : run.all("leftover_found")) {
            if (leftover.path("access").asBoolean() && leftover.path("reason").isTextual()) {
                reasons.put(
                        leftover.path("name").asText(), leftover.path("reason").asText());
            }
        }
        return reasons;
    }

    /** The items that a reason says to declare, separated by commas. */
    static String advice(String reason) {
        assertThat(reason).contains("declare {");
        return reason.substring(reason.indexOf('{'), reason.lastIndexOf('}') + 1)
                .replace("} and {", "}, {");
    }

    /** Adds a user with the password {@code words}, and a key of the same name. */
    void person(String name, String groups) {
        nodes.shell(HOST, """
                useradd -m -s /bin/sh -G '%2$s' -p '%4$s' %1$s
                runuser -u %1$s -- sh -c 'mkdir -m 700 ~%1$s/.ssh; echo "%3$s" >~%1$s/.ssh/authorized_keys'
                """.formatted(name, groups, key(name), hash()));
    }

    String hash() {
        return nodes.shell(HOST, "openssl passwd -6 -salt salt words");
    }

    /** Returns the public key, and creates the pair if needed. */
    String key(String name) {
        return nodes.outside(
                HOST,
                "cd %s; [ -e %2$s ] || ssh-keygen -q -t ed25519 -N '' -C %2$s -f %2$s; cat %2$s.pub"
                        .formatted(scratch, name));
    }

    boolean logsIn(String user, String key) {
        return nodes.outside(
                        HOST,
                        "ssh -q -F /dev/null -o BatchMode=yes -o IdentitiesOnly=yes -o UserKnownHostsFile=%s -i %s %s@$ADDRESS id -un || :"
                                .formatted(nodes.host(HOST).knownHosts(), scratch.resolve(key), user))
                .equals(user);
    }

    boolean maySudo(String user) {
        return nodes.shell(HOST, "sudo -l -U " + user + " /usr/bin/id 2>/dev/null || :")
                .equals("/usr/bin/id");
    }

    boolean hasPassword(String user) {
        return nodes.shell(HOST, "echo words | runuser -u nobody -- su -c 'id -un' " + user + " 2>/dev/null || :")
                .equals(user);
    }
}
