package dev.suil.internal.json;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.data.Scalar;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.workspace.Deployment;
import dev.suil.internal.workspace.Deployment.Connector;
import dev.suil.internal.workspace.Deployment.Sudo;
import dev.suil.internal.workspace.DeploymentKey;
import dev.suil.internal.workspace.DeploymentReader;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes the nodes in a {@link Directory} as a dynamic inventory for Ansible, in the format of {@code --list}. There is
 * a group for each role, for each phase, and for each label with its value. An import turns Ansible's groups into roles
 * and values of labels, and its variables into {@code vars}, so these come back under their own names. Secrets are
 * left out.
 */
public final class AnsibleInventory {

    /** Group names with a special meaning in Ansible. */
    private static final Set<String> RESERVED = Set.of("all", "ungrouped", "_meta");

    private static final Set<String> IMPORTED_LABELS = Set.of("groups", "group", "env");

    private AnsibleInventory() {}

    /** Writes {@code directory} and flushes {@code out}, which stays open. */
    public static void write(Directory directory, OutputStream out) throws IOException {
        List<Node> hosts =
                directory.nodes().stream().filter(DeploymentReader::hasHost).toList();
        Map<String, Set<String>> groups = groups(hosts);
        JsonOutput.object(out, json -> {
            json.writeObjectFieldStart("_meta");
            json.writeObjectFieldStart("hostvars");
            for (Node node : hosts) {
                Map<String, @Nullable Object> variables = new LinkedHashMap<>();
                connection(node, variables);
                described(node, variables);
                variables.putAll(AnsibleValues.of(node));
                RecordJson.field(node.name(), variables, json);
            }
            json.writeEndObject();
            json.writeEndObject();
            RecordJson.field("all", Map.of("children", groups.keySet()), json);
            for (Map.Entry<String, Set<String>> group : groups.entrySet()) {
                RecordJson.field(group.getKey(), Map.of("hosts", group.getValue()), json);
            }
        });
    }

    private static Map<String, Set<String>> groups(List<Node> hosts) {
        Map<String, Set<String>> groups = new TreeMap<>();
        for (Node node : hosts) {
            String role = safe(node.role());
            join(groups, RESERVED.contains(role) ? "role_" + role : role, node);
            join(groups, safe("phase_" + node.phase()), node);
            node.labelValues()
                    .forEach((label, values) ->
                            values.forEach(value -> join(groups, safe("label_" + label + "_" + value), node)));
        }
        Set<String> taken = Set.copyOf(groups.keySet());
        Map<String, List<Node>> byRole = hosts.stream().collect(Collectors.groupingBy(Node::role));
        for (Node node : hosts) {
            if (!taken.contains(node.role()) && !RESERVED.contains(node.role())) {
                join(groups, node.role(), node);
            }
            node.labelValues()
                    .forEach((label, values) -> values.stream()
                            .filter(value -> !value.isEmpty() && !RESERVED.contains(value))
                            .filter(value -> byRole.containsKey(value)
                                    ? isSameGroup(label, value, byRole.get(value))
                                    : !taken.contains(value))
                            .forEach(value -> join(groups, value, node)));
        }
        return groups;
    }

    /**
     * Whether a role and a label's value stand for one imported group. That is so if the group became the role of those
     * hosts that had no other. Otherwise, the role's group must not get more hosts.
     */
    private static boolean isSameGroup(String label, String value, List<Node> role) {
        return role.stream()
                .allMatch(node ->
                        node.labelValues().getOrDefault(label, List.of()).contains(value)
                                && (IMPORTED_LABELS.contains(label)
                                        || node.config(AnsibleValues.MODULE).isPresent()));
    }

    private static void join(Map<String, Set<String>> groups, String group, Node node) {
        groups.computeIfAbsent(group, name -> new TreeSet<>()).add(node.name());
    }

    /** Makes a valid group name in the same way as Ansible, which would otherwise print a warning. */
    private static String safe(String name) {
        String safe = name.replaceAll("[^A-Za-z0-9_]", "_");
        return Character.isDigit(safe.charAt(0)) ? "_" + safe.substring(1) : safe;
    }

    private static void described(Node node, Map<String, @Nullable Object> variables) {
        variables.put("suil_role", node.role());
        variables.put("suil_phase", node.phase());
        variables.put("suil_labels", LabelMap.written(node.labels()));
        node.os().ifPresent(os -> variables.put("suil_os", os.asMap()));
        variables.put("suil_modules", node.moduleNames());
    }

    private static void connection(Node node, Map<String, @Nullable Object> variables) {
        Deployment deployment = DeploymentReader.read(node.name(), node.deployment());
        if (deployment.connector() == Connector.LOCAL) {
            variables.put("ansible_connection", "local");
        } else {
            ssh(deployment, variables);
            written(node, DeploymentKey.SSH_CONNECT_TIMEOUT, "ansible_timeout", variables);
            written(node, DeploymentKey.SSH_CONNECT_RETRIES, "ansible_ssh_retries", variables);
        }
        boolean root = "root".equals(deployment.user());
        // The variable wins over 'become' in a play, so an imported node gets it only if its inventory had a setting.
        boolean imported = node.config(AnsibleValues.MODULE).isPresent();
        if (deployment.sudo() != Sudo.AUTO || (deployment.connector().isSsh() && !imported)) {
            variables.put(
                    "ansible_become", deployment.sudo() == Sudo.ALWAYS || deployment.sudo() == Sudo.AUTO && !root);
        }
        text("ansible_become_user", deployment.sudoUser(), variables);
    }

    private static void ssh(Deployment deployment, Map<String, @Nullable Object> variables) {
        variables.put("ansible_host", deployment.host());
        if (deployment.port() != null) {
            variables.put("ansible_port", deployment.port());
        }
        text("ansible_user", deployment.user(), variables);
        text("ansible_ssh_private_key_file", deployment.key(), variables);
        List<String> options = options(deployment);
        if (!options.isEmpty()) {
            variables.put("ansible_ssh_common_args", String.join(" ", options));
        }
    }

    /** Adds a setting only if the data has it, so that Ansible keeps its own default. It takes whole numbers. */
    private static void written(Node node, DeploymentKey key, String name, Map<String, @Nullable Object> variables) {
        if (node.deployment().entries().get(key.key()) instanceof Scalar number
                && number.text().matches("[0-9]{1,9}")) {
            variables.put(name, Integer.parseInt(number.text()));
        }
    }

    /** The ssh options. Ansible splits them like a shell. */
    private static List<String> options(Deployment deployment) {
        List<String> options = new ArrayList<>();
        if (deployment.configFile() != null) {
            options.add("-F " + quoted(deployment.configFile()));
        }
        if (deployment.acceptUnknownHosts()) {
            options.add("-o StrictHostKeyChecking=accept-new");
        }
        if (!deployment.knownHostsFiles().isEmpty()) {
            List<String> files = deployment.knownHostsFiles().stream()
                    .map(file -> file.contains(" ") ? '"' + file + '"' : file)
                    .toList();
            options.add("-o " + quoted("UserKnownHostsFile=" + String.join(" ", files)));
        }
        if (deployment.proxyJump() != null) {
            options.add("-o " + quoted("ProxyJump=" + deployment.proxyJump()));
        }
        if (deployment.forwardAgent()) {
            options.add("-o ForwardAgent=yes");
        }
        if (!deployment.allowAgent()) {
            options.add("-o IdentityAgent=none");
        }
        return options;
    }

    private static String quoted(String word) {
        return word.matches("[A-Za-z0-9_@%+=:,./~-]+") ? word : "'" + word.replace("'", "'\"'\"'") + "'";
    }

    private static void text(String name, @Nullable String text, Map<String, @Nullable Object> variables) {
        if (text != null) {
            variables.put(name, text);
        }
    }
}
