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
 */
public record ModuleExample(String name, String module) {

    private static final Pattern ITEMS = Pattern.compile("(?!# Ansible)(#.*\n)*- ");
    private static final Pattern MODULE = Pattern.compile("(?m)^resources:");
    private static final Pattern FILE = Pattern.compile("\\b(template|source|key_source): ([\\w.-][\\w./-]*)");

    /** @param checkout of any release */
    public static List<ModuleExample> in(Path checkout) throws IOException {
        List<ModuleExample> examples = new ArrayList<>();
        for (Path page : Pages.all(checkout)) {
            List<CodeBlock> blocks = CodeBlock.in(Pages.text(page));
            for (int i = 0; i < blocks.size(); i++) {
                String code = blocks.get(i).code();
                String name = checkout.relativize(page) + " " + (i + 1);
                boolean yaml = blocks.get(i).language().matches("yaml|diagram");
                if (yaml && MODULE.matcher(code).find()) {
                    examples.add(new ModuleExample(name, code));
                } else if (yaml && ITEMS.matcher(code).lookingAt()) {
                    examples.add(new ModuleExample(name, "resources:\n" + code));
                }
            }
        }
        return examples;
    }

    /** The files of the module {@code m} by their paths, with stand-ins for the templates and sources that it names. */
    public Map<String, String> files() {
        Map<String, String> files = new HashMap<>();
        FILE.matcher(module).results().forEach(named -> {
            String path = (named.group(1).equals("template") ? "templates/" : "files/") + named.group(2);
            files.put("modules/m/" + path + (path.endsWith("/") ? "file" : ""), "# A stand-in.\n");
        });
        files.put("modules/m/module.yaml", module);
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
