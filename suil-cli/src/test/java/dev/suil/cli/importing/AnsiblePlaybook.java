package dev.suil.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.importing.AnsiblePair.Round;
import dev.suil.cli.testing.RealNodes.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** One run of the real {@code ansible-playbook}, with a play for each pair. It runs in the background. */
final class AnsiblePlaybook implements AutoCloseable {

    static final String FAILED = "the play failed: ";

    // The question ends each play, so that no later play can change its answer. The rescue lets the next play run.
    private static final String PLAY = """
            - name: %1$s
              hosts: all
              gather_facts: no
              vars_files: [variables.yaml]
              tasks:
                - block:
            %2$s
                  - meta: flush_handlers
                  - {name: answer, raw: /root/pairs/ask %1$s --new}
                  rescue:
                  - {name: failure, debug: {var: ansible_failed_result}}
            %3$s""";

    private static final String SETTINGS = """
            [defaults]
            inventory = hosts
            stdout_callback = ansible.posix.json
            interpreter_python = /usr/bin/python3
            remote_user = deploy
            private_key_file = %s
            [privilege_escalation]
            become = yes
            [ssh_connection]
            pipelining = yes
            usetty = no
            ssh_args = -F none -o ControlMaster=auto -o ControlPersist=10s -o UserKnownHostsFile=%s
            """;

    private final Path folder;
    private final Process process;

    /** The inventory has the host in the group {@code web}, as {@code alias}. */
    AnsiblePlaybook(Path folder, Host host, String alias, List<AnsiblePair> pairs, Round round) throws IOException {
        this.folder = folder;
        StringBuilder site = new StringBuilder("- {hosts: all, gather_subset: [min]}\n");
        for (AnsiblePair pair : pairs) {
            Path home = folder.resolve(pair.name());
            String[] parts = pair.block("Ansible").split("(?m)^tasks:\n|^(?=handlers:)", -1);
            String handlers = parts.length > 2 ? parts[2].indent(2) : "";
            AnsiblePair.write(home.resolve("play.yaml"), PLAY.formatted(pair.name(), parts[1].indent(4), handlers));
            AnsiblePair.write(home.resolve("variables.yaml"), pair.variables(round));
            pair.writeFiles(home);
            site.append("- import_playbook: ").append(pair.name()).append("/play.yaml\n");
        }
        Files.writeString(folder.resolve("site.yaml"), site);
        Files.writeString(folder.resolve("hosts"), "[web]\n" + alias + " ansible_host=" + host.address() + "\n");
        Files.writeString(folder.resolve("ansible.cfg"), SETTINGS.formatted(host.identityFile(), host.knownHosts()));
        process = ReferenceAnsible.command(folder, folder, List.of("site.yaml"))
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(folder.resolve("output").toFile())
                .redirectError(folder.resolve("errors").toFile())
                .start();
    }

    /** Waits for the end, and returns the answer of each pair by its name. */
    Map<String, String> answers() throws IOException {
        process.onExit().completeOnTimeout(process, 20, TimeUnit.MINUTES).join();
        String errors = Files.readString(folder.resolve("errors"));
        assertThat(process.isAlive()).as("ansible-playbook hangs: %s", errors).isFalse();
        assertThat(process.exitValue()).as("ansible-playbook: %s", errors).isZero();
        Map<String, String> answers = new HashMap<>();
        for (JsonNode play :
                new ObjectMapper().readTree(folder.resolve("output").toFile()).path("plays")) {
            String pair = play.at("/play/name").asText();
            for (JsonNode task : play.path("tasks")) {
                for (JsonNode result : task.path("hosts")) {
                    String name = task.at("/task/name").asText();
                    if (name.equals("answer")) {
                        answers.put(
                                pair, AnsiblePair.answer(result.path("stdout").asText()));
                    } else if (name.equals("failure")) {
                        answers.put(pair, FAILED + result.path("ansible_failed_result"));
                    }
                }
            }
        }
        return answers;
    }

    @Override
    public void close() {
        process.destroy();
    }
}
