package dev.suil.cli.importing;

import dev.suil.cli.testing.RealNodes;
import dev.suil.testing.HostNetwork;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs a playbook with the version of Ansible that the import follows. */
public final class ReferenceAnsible {

    public static final String PROGRAM = "ansible-playbook-2.19";

    private ReferenceAnsible() {}

    /** The command with these arguments, which is not yet started. */
    static ProcessBuilder command(Path project, Path home, List<String> arguments) {
        ProcessBuilder ansible = new ProcessBuilder(PROGRAM).directory(project.toFile());
        ansible.command().addAll(arguments);
        ansible.environment().putAll(Map.of("HOME", home.toString(), "LC_ALL", "C.UTF-8"));
        // ansible-core 2.19.3 signals its workers at the end of a play. A signalled worker can send a second result,
        // and then the next play waits forever (ansible/ansible#85879). These settings let the workers end first.
        ansible.environment().put("ANSIBLE_WORKER_SHUTDOWN_POLL_COUNT", "6000");
        ansible.environment().put("ANSIBLE_WORKER_SHUTDOWN_POLL_DELAY", "0.01");
        return ansible;
    }

    /** Returns the output. The inventory is {@code hosts}. */
    public static String play(Path project, Path home, RealNodes.Host anyHost, String... more) {
        List<String> arguments =
                new ArrayList<>(List.of("-i", "hosts", "--private-key", anyHost.identityFile(), "site.yml"));
        arguments.addAll(List.of(more));
        ProcessBuilder ansible = command(project, home, arguments);
        ansible.environment()
                .putAll(Map.of(
                        "ANSIBLE_PIPELINING", "1",
                        "ANSIBLE_PYTHON_INTERPRETER", "/usr/bin/python3",
                        "ANSIBLE_SSH_ARGS",
                                "-F none -o ControlMaster=auto -o ControlPersist=10s -o UserKnownHostsFile="
                                        + anyHost.knownHosts()));
        return HostNetwork.run(ansible);
    }
}
