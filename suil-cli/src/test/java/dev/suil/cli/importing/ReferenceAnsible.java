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

    /** Returns the output. The inventory is {@code hosts}. */
    public static String play(Path project, Path home, RealNodes.Host anyHost, String... more) {
        List<String> command =
                new ArrayList<>(List.of(PROGRAM, "-i", "hosts", "--private-key", anyHost.identityFile(), "site.yml"));
        command.addAll(List.of(more));
        ProcessBuilder ansible = new ProcessBuilder(command).directory(project.toFile());
        ansible.environment()
                .putAll(Map.of(
                        "HOME", home.toString(),
                        "LC_ALL", "C.UTF-8",
                        "ANSIBLE_PIPELINING", "1",
                        "ANSIBLE_PYTHON_INTERPRETER", "/usr/bin/python3",
                        "ANSIBLE_SSH_ARGS",
                                "-F none -o ControlMaster=auto -o ControlPersist=10s -o UserKnownHostsFile="
                                        + anyHost.knownHosts()));
        return HostNetwork.run(ansible);
    }
}
