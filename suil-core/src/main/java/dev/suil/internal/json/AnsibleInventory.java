package dev.suil.internal.json;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.internal.workspace.Deployment;
import dev.suil.internal.workspace.Deployment.Connector;
import dev.suil.internal.workspace.Deployment.Sudo;
import dev.suil.internal.workspace.DeploymentReader;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes the nodes in a {@link Directory} as a dynamic inventory for Ansible, in the format of {@code --list}. There is
 * a group for each role, for each phase, and for each label with its value. Passwords are left out, even encrypted
 * ones.
 */
public final class AnsibleInventory {

    /** Group names with a special meaning in Ansible. */
    private static final Set<String> RESERVED = Set.of("all", "ungrouped", "_meta");

    private AnsibleInventory() {}

    /** Writes {@code directory} and flushes {@code out}, which stays open. */
    public static void write(Directory directory, OutputStream out) throws IOException {
        List<Node> hosts =
                directory.nodes().stream().filter(DeploymentReader::hasHost).toList();
        Map<String, Set<String>> groups = groups(hosts);
        JsonOutput.document(out, json -> {
            json.writeStartObject();
            json.writeObjectFieldStart("_meta");
            json.writeObjectFieldStart("hostvars");
            for (Node node : hosts) {
                json.writeObjectFieldStart(node.name());
                connection(DeploymentReader.read(node.name(), node.deployment()), json);
                described(node, json);
                json.writeEndObject();
            }
            json.writeEndObject();
            json.writeEndObject();
            json.writeObjectFieldStart("all");
            names("children", groups.keySet(), json);
            json.writeEndObject();
            for (Map.Entry<String, Set<String>> group : groups.entrySet()) {
                json.writeObjectFieldStart(group.getKey());
                names("hosts", group.getValue(), json);
                json.writeEndObject();
            }
            json.writeEndObject();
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
        return groups;
    }

    private static void join(Map<String, Set<String>> groups, String group, Node node) {
        groups.computeIfAbsent(group, name -> new TreeSet<>()).add(node.name());
    }

    /** Makes a valid group name in the same way as Ansible, which would otherwise print a warning. */
    private static String safe(String name) {
        String safe = name.replaceAll("[^A-Za-z0-9_]", "_");
        return Character.isDigit(safe.charAt(0)) ? "_" + safe.substring(1) : safe;
    }

    private static void described(Node node, JsonGenerator json) throws IOException {
        json.writeStringField("suil_role", node.role());
        json.writeStringField("suil_phase", node.phase());
        DirectoryJson.labels("suil_labels", node, json);
        OsFacts os = node.os();
        if (os != null) {
            json.writeObjectFieldStart("suil_os");
            for (Map.Entry<String, String> fact : os.asMap().entrySet()) {
                json.writeStringField(fact.getKey(), fact.getValue());
            }
            json.writeEndObject();
        }
        json.writeArrayFieldStart("suil_modules");
        for (Node.NodeModule module : node.modules()) {
            json.writeString(module.name());
        }
        json.writeEndArray();
    }

    private static void names(String field, Set<String> names, JsonGenerator json) throws IOException {
        json.writeArrayFieldStart(field);
        for (String name : names) {
            json.writeString(name);
        }
        json.writeEndArray();
    }

    private static void connection(Deployment deployment, JsonGenerator json) throws IOException {
        if (deployment.connector() == Connector.LOCAL) {
            json.writeStringField("ansible_connection", "local");
        } else {
            ssh(deployment, json);
        }
        boolean root = "root".equals(deployment.user());
        if (deployment.sudo() != Sudo.AUTO || deployment.connector().isSsh()) {
            json.writeBooleanField(
                    "ansible_become", deployment.sudo() == Sudo.ALWAYS || deployment.sudo() == Sudo.AUTO && !root);
        }
        text("ansible_become_user", deployment.sudoUser(), json);
    }

    private static void ssh(Deployment deployment, JsonGenerator json) throws IOException {
        json.writeStringField("ansible_host", deployment.host());
        if (deployment.port() != null) {
            json.writeNumberField("ansible_port", deployment.port());
        }
        text("ansible_user", deployment.user(), json);
        text("ansible_ssh_private_key_file", deployment.key(), json);
        List<String> options = options(deployment);
        if (!options.isEmpty()) {
            json.writeStringField("ansible_ssh_common_args", String.join(" ", options));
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

    private static void text(String name, @Nullable String text, JsonGenerator json) throws IOException {
        if (text != null) {
            json.writeStringField(name, text);
        }
    }
}
