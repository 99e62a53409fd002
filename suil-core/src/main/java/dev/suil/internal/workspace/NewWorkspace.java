package dev.suil.internal.workspace;

import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The files and folders that a workspace starts with. */
public final class NewWorkspace {

    private static final List<String> FOLDERS =
            List.of("data/os", "data/modules", "data/roles", "data/nodes", "modules");

    public static final String IGNORE = ".gitignore";

    private static final String ATTRIBUTES = ".gitattributes";

    /** Patterns for keys, settings and records. The OS of each host stays in Git, so that a fresh clone knows it. */
    private static final List<String> IGNORED =
            List.of(".env", "/key.txt", "/*.key", "/.runs/", "/facts/*/*", "!/facts/*/suil.yaml", ".DS_Store");

    private static final String DEPLOYMENT = "deployment:\n";

    private NewWorkspace() {}

    /** Creates an empty workspace. Returns the files that were written. */
    public static List<String> create(Path workspace) throws IOException {
        Rejections.requireFiles(workspace);
        refuseWorkspace(workspace);
        complete(workspace);
        String deployment = Messages.text("NewWorkspace.deployment", name(workspace));
        Files.writeString(workspace.resolve(CommonFile.FILE), template().replace("deployment: {}", deployment));
        add(
                workspace.resolve(ATTRIBUTES),
                Messages.text("NewWorkspace.attributesHeader"),
                List.of("* text=auto eol=lf", "modules/*/files/** -text"));
        return List.of(CommonFile.FILE, IGNORE, ATTRIBUTES);
    }

    /** Many workspaces are in folders with the same name, so the name has a random part. */
    private static String name(Path workspace) {
        String folder = String.valueOf(workspace.toAbsolutePath().normalize().getFileName())
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^[-0-9]+|-$", "");
        return (folder.isEmpty() ? "suil" : folder)
                + String.format(Locale.ROOT, "-%06x", new SecureRandom().nextInt(1 << 24));
    }

    /** Throws an error if {@code folder} already contains part of a workspace. */
    private static void refuseWorkspace(Path folder) {
        for (String name : List.of("data", "modules", "modules.yaml", "modules.yml")) {
            if (Files.exists(folder.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                throw Rejections.failed(
                        Messages.text("NewWorkspace.workspaceExists", name),
                        Messages.text("NewWorkspace.workspaceExistsHint"));
            }
        }
    }

    /** Creates an empty workspace, except for {@code data/common.yaml}. */
    public static void complete(Path workspace) throws IOException {
        for (String folder : FOLDERS) {
            Files.createDirectories(workspace.resolve(folder));
        }
        add(workspace.resolve(IGNORE), Messages.text("NewWorkspace.ignoreHeader"), IGNORED);
    }

    /**
     * The text of {@code data/common.yaml} for known hosts.
     *
     * @param deployment how to connect to all of them, as YAML; empty to keep the examples
     */
    public static String common(String deployment) {
        String template = template();
        int end = template.indexOf("\n\n");
        int start = template.indexOf("deployment:");
        String connection = deployment.contains(DEPLOYMENT)
                ? deployment.stripTrailing()
                : deployment + template.substring(start, end).replace("deployment: {}", "deployment:");
        return template.substring(0, start) + connection + "\n" + Messages.text("NewWorkspace.adoption")
                + template.substring(end);
    }

    /** Adds {@code adopt_access: no} to {@code common}, if that is written as in a new workspace. */
    public static String sharedWithAnsible(String common) {
        return common.contains("adopt_access")
                ? common
                : common.replace(
                        "\n" + DEPLOYMENT + "  workspace: ",
                        "\n" + DEPLOYMENT + Messages.text("NewWorkspace.adoption") + "\n  workspace: ");
    }

    /** Adds layers, lowest first, to the hierarchy in {@code common}, if that is written as in a new workspace. */
    public static String withLayers(String common, List<String> patterns) {
        Set<String> all = new LinkedHashSet<>(Hierarchy.DEFAULT.subList(0, 2));
        all.addAll(patterns);
        return common.replace(hierarchy(Hierarchy.DEFAULT), hierarchy(List.copyOf(all)));
    }

    private static String hierarchy(List<String> patterns) {
        return "\nhierarchy:\n  - " + String.join("\n  - ", patterns) + "\n";
    }

    /** Adds the lines to the file, unless it already has all of them. */
    private static void add(Path file, String header, List<String> lines) throws IOException {
        String before = Files.exists(file) ? Files.readString(file) : "";
        if (!before.lines().toList().containsAll(lines)) {
            String start = before.isEmpty() || before.endsWith("\n") ? before : before + "\n";
            Files.writeString(file, start + header + "\n" + String.join("\n", lines) + "\n");
        }
    }

    private static String template() {
        return Bundled.text(NewWorkspace.class, "common.yaml");
    }
}
