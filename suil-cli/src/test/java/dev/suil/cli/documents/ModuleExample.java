package dev.suil.cli.documents;

import dev.suil.testkit.TestWorkspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A block of a manual that is a {@code module.yaml}, or its items.
 *
 * @param name its page and its number there
 * @param given the other files of the module that its section shows, by their paths in the module
 */
public record ModuleExample(String name, String module, Map<String, String> given) {

    private static final Pattern ITEMS = Pattern.compile("(#.*\n)*- ");
    private static final Pattern MODULE = Pattern.compile("(?m)^resources:");
    private static final Pattern FILE = Pattern.compile("\\b(template|source|key_source): ([\\w.-][\\w./-]*)");

    /** @param checkout of any release */
    public static List<ModuleExample> in(Path checkout) throws IOException {
        List<ModuleExample> examples = new ArrayList<>();
        for (Path page : Pages.all(checkout)) {
            int number = 0;
            for (String section : Pages.text(page).split("(?m)^(?=##+ )", -1)) {
                List<CodeBlock> blocks = CodeBlock.in(section);
                for (CodeBlock block : blocks) {
                    String code = block.code();
                    String name = checkout.relativize(page) + " " + ++number;
                    boolean yaml = block.language().matches("yaml|diagram");
                    if (yaml && MODULE.matcher(code).find()) {
                        examples.add(new ModuleExample(name, code, given(blocks)));
                    } else if (yaml && ITEMS.matcher(code).lookingAt()) {
                        examples.add(new ModuleExample(name, "resources:\n" + code, given(blocks)));
                    }
                }
            }
        }
        return examples;
    }

    /** A comment in its first line names such a block. The variables are a diff, and count as they are after it. */
    private static Map<String, String> given(List<CodeBlock> section) {
        Map<String, String> files = new HashMap<>();
        for (CodeBlock block : section) {
            String[] parts = block.code().split("\n", 2);
            if (parts[0].equals("# variables")) {
                files.put(
                        "data/main.yaml",
                        "m:\n" + parts[1].replaceAll("(?m)^-.*\n|^[ +]", "").indent(2));
            } else if (parts[0].matches("# (templates|files)/\\S+")) {
                files.put(parts[0].substring("# ".length()), parts[1]);
            }
        }
        return files;
    }

    /** The files of the module {@code m} by their paths, with stand-ins for the templates and sources that it names. */
    public Map<String, String> files() {
        Map<String, String> files = new HashMap<>();
        FILE.matcher(module).results().forEach(named -> {
            String path = (named.group(1).equals("template") ? "templates/" : "files/") + named.group(2);
            if (given.keySet().stream().noneMatch(shown -> shown.startsWith(path))) {
                files.put("modules/m/" + path + (path.endsWith("/") ? "file" : ""), "# A stand-in.\n");
            }
        });
        given.forEach((path, text) -> files.put("modules/m/" + path, text));
        // The pairs for Ansible's users leave this line out.
        boolean pair = module.startsWith("# suil") && !module.contains("templates:");
        files.put("modules/m/module.yaml", (pair ? "templates: jinja\n" : "") + module);
        return files;
    }

    /** Writes a workspace with one node that has this module. */
    public void writeTo(Path folder) {
        TestWorkspace workspace = withRole("modules: [m]");
        for (Map.Entry<String, String> file : files().entrySet()) {
            workspace = workspace.file(file.getKey(), file.getValue());
        }
        workspace.writeTo(folder);
    }

    /** A workspace with one Debian node, in the edition that has the ready modules. */
    static TestWorkspace withRole(String data) {
        return TestWorkspace.empty()
                .common("edition: 2")
                .role("web", data)
                .node("web-01", "role: web")
                .file(
                        "facts/web-01/suil.yaml",
                        "{family: debian, release: '12', distribution: debian, codename: bookworm}");
    }

    @Override
    public String toString() {
        return name;
    }
}
