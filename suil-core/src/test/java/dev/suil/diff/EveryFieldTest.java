package dev.suil.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.plan.Step;
import dev.suil.testing.TypeExamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each line of a type's {@code edits} is an item. Each {@code (old|new)} in it is one edit, in a module of its own. */
class EveryFieldTest {

    private static final Pattern EDIT = Pattern.compile("\\((.*?)\\|(.*?)\\)");
    private static final Pattern FIELD = Pattern.compile("(?:.*, )?([a-z_]{2,}): .*");

    @TempDir
    Path scratch;

    private static final String PGP = "-----BEGIN PGP PUBLIC KEY BLOCK-----";

    @Test
    void anEditOfAnyFieldIsShownUnderItsYamlName() throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        Set<String> covered = new HashSet<>();
        for (String line : TypeExamples.lines("edits")) {
            String type = line.substring(0, line.indexOf(':'));
            for (Matcher edit = EDIT.matcher(line); edit.find(); ) {
                String start = line.substring(0, edit.start()) + edit.group(2);
                String field = FIELD.matcher(start).replaceFirst("$1");
                String module = type.replace("_", "") + fields.size();
                module("old/modules/" + module, line);
                module("new/modules/" + module, start + line.substring(edit.end()));
                fields.put(module, field);
                covered.add(type + "." + field);
            }
        }
        WorkspaceDiff diff = WorkspaceDiff.of(open("old", fields.keySet()), open("new", fields.keySet()));

        assertThat(diff.problems()).isEmpty();
        assertThat(diff.warnings()).allMatch(warning -> warning.message().contains("'key_file' has no effect"));
        for (Difference one : diff.differences()) {
            for (Step.Detail detail : one.details()) {
                if (!detail.what().equals("absent") || one.kind() == Step.Kind.REMOVE) {
                    fields.remove(one.module(), detail.what().replaceFirst("\\..*", ""));
                }
            }
        }
        assertThat(fields).as("edits that are not shown").isEmpty();
        assertThat(TypeRecord.installed().stream()
                        .filter(type -> type.type().getName().contains(".internal.types."))
                        .flatMap(type -> type.fields().stream().map(field -> type.name() + "." + field.name()))
                        .filter(field -> !covered.contains(field)))
                .as("fields without an edit")
                .isEmpty();
    }

    private void module(String folder, String line) throws IOException {
        String item = EDIT.matcher(line)
                .replaceAll("$1")
                .replace("$HEX", "0".repeat(63))
                .replace("$KEY", "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGrYvGmFTzXbYcQb8x6L2J8m6mZ2bEo5h0Lq3b2m5l0C")
                .replace("$OTHER", "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B")
                .replace("$APT", "uris: 'https://example.com', suites: a, components: a")
                .replace("$PGP", PGP);
        write(
                folder + "/module.yaml",
                item.startsWith("handler")
                        ? "resources: [{file: /a, notify: h}]\nhandlers: {h: {" + item.replace("handler: h, ", "")
                                + "}}"
                        : "resources: [{" + item + "}]");
        if (item.contains("key_source")) {
            write(folder + "/files/a.asc", PGP + "a");
            write(folder + "/files/b.asc", PGP + "b");
        } else if (item.contains("source") || item.contains("template")) {
            for (String file : List.of("files/a", "files/b", "files/d/f", "files/e/f", "templates/a", "templates/b")) {
                write(folder + "/" + file, "services:\n  a: {image: " + file + "}\n");
            }
        }
    }

    private OpenWorkspace open(String root, Set<String> modules) throws IOException {
        write(root + "/data/common.yaml", "lookups: workspace");
        write(root + "/data/roles/web.yaml", "");
        for (String module : modules) {
            write(root + "/data/nodes/" + module + ".yaml", "role: web\nmodules: [" + module + "]");
            if (module.startsWith("nixos")) {
                write(root + "/facts/" + module + "/suil.yaml", "{family: nixos, release: '25.05'}");
            }
        }
        return Suil.open(scratch.resolve(root), WorkspaceOptions.defaults().withCache(scratch.resolve("cache")));
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(scratch.resolve(path).getParent());
        Files.writeString(scratch.resolve(path), text);
    }
}
