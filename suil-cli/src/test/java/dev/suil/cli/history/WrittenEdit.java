package dev.suil.cli.history;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One commit of a file in {@code nodes/plans}. It starts with {@code === NAME}, and each of its parts with
 * {@code --- PATH}. The first column of a line says which revision has it: {@code -}, {@code +}, or a space for both.
 * Some parts are no files: {@code sh} prepares the host, {@code diff} and {@code dry run} have texts that the default
 * output must have ({@code +}) or lack ({@code -}), and {@code fails} says that the apply does.
 */
public record WrittenEdit(String name, Map<String, String> parts) {

    static final Path FILES = Path.of("src/test/resources/nodes/plans");

    public static List<WrittenEdit> in(String file) throws IOException {
        List<WrittenEdit> edits = new ArrayList<>();
        String part = "";
        for (String line : Files.readAllLines(FILES.resolve(file))) {
            if (line.startsWith("=== ")) {
                edits.add(new WrittenEdit(line.substring(4), new LinkedHashMap<>()));
            } else if (line.startsWith("--- ")) {
                part = line.substring(4);
                edits.get(edits.size() - 1).parts().put(part, "");
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                edits.get(edits.size() - 1).parts().merge(part, line + "\n", String::concat);
            }
        }
        return edits;
    }

    /** Installs what the edits use. */
    public static void prepare(RealNodes nodes, String host) {
        nodes.resetWith("curl git nftables", host);
        nodes.copy(host, FILES.resolve("prepare.sh"), "/root/prepare.sh");
        nodes.shell(host, "sh /root/prepare.sh");
    }

    /** A workspace that suil has not applied to the host yet. Its role has the module {@code m}. */
    public static ExampleSite site(RealNodes nodes, String host, Path folder, String preparation) {
        // Pruning removes only a package that suil has installed, so none may be left from an earlier edit.
        nodes.shell(
                host,
                "dpkg -P htop restic sqlite3 >/dev/null 2>&1; rm -rf /var/lib/suil; cd /; set -e\n" + preparation);
        return ExampleSite.copy(FILES.resolveSibling("ready/empty"), folder, nodes.host(host))
                .node(nodes.host(host), "server", "deploy", "  workspace: law", "  watch: 0")
                .file("data/roles/server.yaml", "modules: [m]\n");
    }

    /** The lines of a part that have {@code sign} or a space. */
    public String side(String part, char sign) {
        return parts.getOrDefault(part, "")
                .lines()
                .filter(line -> line.charAt(0) == sign || line.charAt(0) == ' ')
                .map(line -> line.substring(1) + "\n")
                .collect(Collectors.joining());
    }

    /** Writes one revision. A file without lines in it is deleted. */
    public void write(ExampleSite site, char sign) {
        parts.keySet().stream().filter(part -> part.contains("/")).forEach(path -> {
            if (side(path, sign).isEmpty()) {
                site.folder().resolve(path).toFile().delete();
            } else {
                site.file(path, side(path, sign));
            }
        });
    }

    @Override
    public String toString() {
        return name;
    }
}
