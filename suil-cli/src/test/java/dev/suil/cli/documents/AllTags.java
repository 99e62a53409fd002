package dev.suil.cli.documents;

import dev.suil.WorkspaceSecrets;
import dev.suil.cli.testing.SuilCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A copy of the example workspace, with each tag of suil in a valid spelling. */
final class AllTags {

    private AllTags() {}

    static String secret(Path folder) {
        String brackets = WorkspaceSecrets.of(folder)
                .withRecipients(List.of(WorkspaceSecrets.keygen().recipient()))
                .encrypt("tr0ub4dor".getBytes(StandardCharsets.UTF_8));
        return brackets.replace('[', ' ').replace("]", "");
    }

    static SuilCommand inTheExample(Path scratch) throws IOException {
        Path workspace = scratch.resolve("workspace");
        SuilCommand.in(Pages.DOCS, scratch).shell("cp -R example '" + workspace + "'");
        Map<String, String> files = Map.of(
                "modules/tags/module.yaml", """
                        facts:
                          version: {command: cat /etc/version, output: text, required: no, secret: no}
                        resources:
                          - group: tags
                          - directory: /etc/tags
                            group: tags
                            notify: note
                        handlers:
                          note: {command: logger changed, as: root, chdir: /, go_back: no}
                        """,
                "modules/tags/schema.yaml", """
                        type: object
                        properties:
                          hash: {type: string, pattern: '^[$]6[$]', description: A hash.}
                          token: {type: string, minLength: 40, description: A token.}
                          ports: {type: array, items: {type: integer}, description: Some ports.}
                        """,
                "modules/tags/data/main.yaml", """
                        tags:
                          ports: [1]
                          more: [2]
                          list: [3]
                          old: 4
                          inline: {a: 1, b: 2}
                          named: [{name: a}, {name: b}]
                        """,
                "data/roles/tags.yaml", "modules: [tags]\n",
                "data/nodes/tags.example.com.yaml", """
                        role: tags
                        deployment: {sudo_password: %1$s, ssh_key: !ENV DEPLOY_KEY}
                        tags:
                          hash: &hash %1$s
                          token: !ENV TOKEN
                          ports: !replace+REF "{tags.more}"
                          more: !append [5]
                          list: !replace [*hash, !REF "{node}"]
                          old: !delete
                          inline: {a: !delete , b: !delete }
                          named: !merge
                            - !delete {name: a}
                          base: &base {mode: 0644}
                          copy:
                            <<: *base
                          roles: !LOOKUP {field: tags.more, role: tags, self: only}
                        """.formatted(secret(scratch)));
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = workspace.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        return SuilCommand.in(workspace, scratch);
    }
}
