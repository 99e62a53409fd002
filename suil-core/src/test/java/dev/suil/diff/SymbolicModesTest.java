package dev.suil.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The diff of a file with a secret, on a node that also has a mode such as {@code a+x}. */
final class SymbolicModesTest {

    private static final String TOKEN = "wombat-in-the-attic";
    private static final String RISK = "has a secret, and every user of the host can read it";

    @TempDir
    Path scratch;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {file: /bin/yq, url: 'http://127.0.0.1:9/yq', mode: a+x}               | /etc/app.env  | '0600' | false
        {file: /bin/yq, url: 'http://127.0.0.1:9/yq', mode: a+x}               | /etc/app.env  | '0644' | true
        {certificate: /a.pem, key: /a.key, self_signed: [a], mode: g+r}        | /etc/app.env  | '0644' | true
        {directory: /app, mode: '0750'}                                        | /app/env      | '0644' | false
        {directory: /app, mode: '0755'}                                        | /app/env      | '0644' | true
        {directory: /app, mode: o-x}                                           | /app/env      | '0644' | false
        {directory: /app, mode: 'u=rwx,go='}                                   | /app/env      | '0644' | false
        {directory: /app, mode: g+w}                                           | /app/env      | '0644' | true
        {directory: /home/ann, mode: a+X}                                      | /home/ann/env | '0644' | true
        {directory: /home/ann, mode: g+w}                                      | /home/ann/env | '0644' | false
        {directory: /app}                                                      | /app/env      | o+r    | true
        {directory: /app}                                                      | /app/env      | u+x    | false
        """)
    void secretStaysHiddenAndIsARiskIfOthersMayReadIt(String other, String path, String mode, boolean risk)
            throws IOException {
        String module = "resources: [%s, {file: %s, mode: '%s', content: \"A=%%d\\nT={{ token }}\\n\"}]"
                .formatted(other, path, mode);

        WorkspaceDiff diff = WorkspaceDiff.of(open("old", module.formatted(1)), open("new", module.formatted(2)));

        ByteArrayOutputStream out = new ByteArrayOutputStream();
        diff.write(out);
        String json = out.toString(StandardCharsets.UTF_8);
        assertThat(diff.problems()).isEmpty();
        assertThat(json).contains("A=2").doesNotContain(TOKEN);
        assertThat(json.contains(RISK)).as(json).isEqualTo(risk);
    }

    private OpenWorkspace open(String name, String module) throws IOException {
        Path root = scratch.resolve(name);
        Map<String, String> files = Map.of(
                "data/common.yaml", "edition: 2",
                "data/nodes/a.yaml", "role: web",
                "data/roles/web.yaml", "modules: [m]",
                "facts/a/suil.yaml", "{family: debian, release: '12'}",
                "modules/m/module.yaml", module);
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.writeString(root.resolve(file.getKey()), file.getValue() + "\n");
        }
        return Suil.open(
                root,
                WorkspaceOptions.defaults().withCache(scratch.resolve("cache")).withSecret("m.token", TOKEN));
    }
}
