package dev.suil.cli.laws;

import dev.suil.testing.Sample;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Another way to write a workspace, which declares the same host. */
public record HarmlessRewrite(String what, WorkspaceText result) {

    private static final Pattern MODULE = Pattern.compile("modules/([^/]+)/module\\.yaml");
    private static final Pattern ITEM = Pattern.compile("(?m)^  - ");
    private static final Pattern SETTING = Pattern.compile("(?m)^    text: (\\w+)=.*\n");
    private static final Pattern ALIAS = Pattern.compile("(?m)^Alias=(\\w+)\\.service$");

    /** Returns {@code count} rewrites, or all that there are. Splits are the most, so all but one come last. */
    public static List<HarmlessRewrite> sample(WorkspaceText workspace, int count) {
        List<HarmlessRewrite> all = new ArrayList<>();
        List<HarmlessRewrite> splits = new ArrayList<>();
        for (String path : workspace.files().keySet()) {
            Matcher module = MODULE.matcher(path);
            if (module.matches()) {
                all.add(renamed(workspace, module.group(1)));
                all.addAll(0, withMatch(workspace, path));
                all.addAll(0, withAlias(workspace, path));
                ITEM.matcher(workspace.text(path))
                        .results()
                        .skip(1)
                        .forEach(item -> splits.add(split(workspace, module.group(1), item.start())));
            }
        }
        Collections.shuffle(splits, new Random(Sample.seed()));
        all.addAll(splits.subList(1, splits.size()));
        all.add(0, splits.get(0));
        return List.copyOf(all.subList(0, Math.min(count, all.size())));
    }

    private static HarmlessRewrite renamed(WorkspaceText workspace, String module) {
        String name = "our_" + module;
        WorkspaceText result = listed(workspace, module, name)
                .moved("modules/" + module, "modules/" + name)
                .moved("data/modules/" + module + ".yaml", "data/modules/" + name + ".yaml");
        for (Map.Entry<String, String> file : result.files().entrySet()) {
            result = result.with(file.getKey(), file.getValue().replaceAll("(?m)^" + module + ":", name + ":"));
        }
        return new HarmlessRewrite("module " + module + " renamed", result);
    }

    /** Moves the items from {@code offset} on to a new module, which gets a copy of the files and of the data. */
    private static HarmlessRewrite split(WorkspaceText workspace, String module, int offset) {
        String name = "more_" + module;
        String folder = "modules/" + module + "/";
        Pattern data = Pattern.compile("(?m)^" + module + "(:.*\n(?: .*\n)*+)");
        WorkspaceText result = listed(workspace, module, module + ", " + name);
        for (Map.Entry<String, String> file : result.files().entrySet()) {
            String path = file.getKey();
            Matcher values = data.matcher(file.getValue());
            if (path.startsWith(folder) || path.equals("data/modules/" + module + ".yaml")) {
                result = result.with(path.replaceFirst(module, name), values.replaceAll(name + "$1"));
            } else {
                result = result.with(path, values.replaceAll("$0" + name + "$1"));
            }
        }
        String code = workspace.text(folder + "module.yaml");
        String head = code.substring(0, code.indexOf("  - "));
        return new HarmlessRewrite(
                "module %s split before '%s'".formatted(module, code.substring(offset, code.indexOf('\n', offset))),
                result.with(folder + "module.yaml", code.substring(0, offset))
                        .with("modules/" + name + "/module.yaml", head + code.substring(offset)));
    }

    /** Replaces a module in the lists of modules. */
    private static WorkspaceText listed(WorkspaceText workspace, String module, String replacement) {
        WorkspaceText result = workspace;
        for (Map.Entry<String, String> file : workspace.files().entrySet()) {
            result = result.with(
                    file.getKey(),
                    file.getValue()
                            .replaceAll("(?m)^(modules: .*)\\b" + module + "\\b", "$1" + replacement)
                            .replaceAll("(?m)^  - " + module + "$", "  - " + replacement.replace(", ", "\n  - ")));
        }
        return result;
    }

    private static List<HarmlessRewrite> withMatch(WorkspaceText workspace, String path) {
        return SETTING.matcher(workspace.text(path))
                .results()
                .map(line -> new HarmlessRewrite(
                        "match added to the line " + line.group(1),
                        workspace.edited(path, line.group(), line.group() + "    match: ^" + line.group(1) + "=\n")))
                .toList();
    }

    /** Calls the service of a module by the alias in the module's unit file. */
    private static List<HarmlessRewrite> withAlias(WorkspaceText workspace, String path) {
        String folder = path.substring(0, path.lastIndexOf('/') + 1);
        return workspace.files().entrySet().stream()
                .filter(file -> file.getKey().startsWith(folder))
                .flatMap(file -> ALIAS.matcher(file.getValue()).results())
                .map(alias -> new HarmlessRewrite(
                        "service called by its alias " + alias.group(1),
                        workspace.with(path, workspace.text(path).replaceFirst("(?<=- service: ).*", alias.group(1)))))
                .toList();
    }

    @Override
    public String toString() {
        return what;
    }
}
