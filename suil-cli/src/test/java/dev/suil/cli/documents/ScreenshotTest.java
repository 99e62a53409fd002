package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.Main;
import dev.suil.cli.process.ProcessContext;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Expected;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Draws the README screenshot from suil's output. {@code -Dsuil.rewrite} regenerates it. */
@Tag(Tier.VERIFY)
final class ScreenshotTest {

    private static final Path PICTURE = Pages.DOCS.resolve("screenshot.svg");
    private static final Pattern HIGHLIGHTED = Pattern.compile("\u001B\\[7m(.*?)\u001B\\[0m");
    private static final Pattern COLOURED = Pattern.compile("\u001B\\[([0-9;]+)m(.*?)\u001B\\[0m");
    private static final int LINE_HEIGHT = 17;

    @TempDir
    Path scratch;

    @Test
    void screenshotMatchesTheOutput() throws Exception {
        // A short path would be padded, by as much as its random part leaves.
        Path root = Files.createDirectory(scratch.resolve("host".repeat(8))).toRealPath();
        Files.writeString(root.resolve("shop.conf"), "port = 8080\nworkers = 2\n");
        String screen;
        try (EmbeddedNode host = EmbeddedNode.builder().root(root).start()) {
            List<String> node = new ArrayList<>(
                    List.of("role: web", "shop: {workers: 8}", "deployment:", "  ssh_config_file: /dev/null"));
            host.deployment().forEach((key, value) -> node.add("  " + key + ": " + value));
            Path workspace = TestWorkspace.empty()
                    .role("web", "modules: [shop]", "shop: {workers: 2}")
                    .node("web-01", node.toArray(String[]::new))
                    .module(
                            "shop",
                            "module.yaml",
                            "resources:",
                            "  - file: " + root + "/shop.conf",
                            "    content: \"port = 8080\\nworkers = {{ workers }}\\n\"")
                    .writeTo(scratch.resolve("workspace"));
            screen = typed(workspace, "explain", "--node", "web-01", "shop.workers") + "\n"
                    + typed(workspace, "apply", "--role", "web", "--dry-run");
        }

        // The host's folder and the times differ from run to run.
        String picture = svg(screen.replace(root.toString(), "/etc")
                .replaceAll(" *(\u001B\\[2m)? *\\(?(\\d+ min )?\\d[\\d.]* m?s\\b\\)?", "$1"));

        if (Expected.REWRITE) {
            Files.writeString(PICTURE, picture);
        }
        assertThat(PICTURE).as(Expected.HINT).hasContent(picture);
    }

    private String typed(Path workspace, String... arguments) {
        Map<String, String> env =
                new HashMap<>(SuilCommand.in(workspace, scratch).env());
        env.remove("NO_COLOR");
        env.putAll(Map.of("COLUMNS", "300", "SUIL_PAGER", "cat"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exit = Main.run(
                List.of(arguments), new ProcessContext(InputStream.nullInputStream(), out, err, env, workspace, true));
        assertThat(exit).as(err.toString(StandardCharsets.UTF_8)).isZero();
        return "\u001B[36m$ suil " + String.join(" ", arguments) + "\u001B[0m\n" + out.toString(StandardCharsets.UTF_8);
    }

    private static String svg(String screen) {
        StringBuilder rows = new StringBuilder();
        int y = LINE_HEIGHT / 2;
        for (String line :
                screen.replace("&", "&amp;").replace("<", "&lt;").lines().toList()) {
            y += line.isEmpty() ? LINE_HEIGHT / 2 : LINE_HEIGHT;
            String marked = HIGHLIGHTED.matcher(line).replaceAll("<tspan class=\"c7\">$1</tspan>");
            String spans = COLOURED.matcher(marked).replaceAll("<tspan class=\"c$1\">$2</tspan>");
            rows.append("<text x=\"16\" y=\"" + y + "\" xml:space=\"preserve\">" + spans + "</text>\n");
        }
        assertThat(rows).doesNotContain("\u001B");
        return """
                <svg xmlns="http://www.w3.org/2000/svg" width="720" height="%s" font-family="monospace" font-size="13" fill="#e6edf3">
                <style>.c1{font-weight:bold} .c2{fill:#9198a1} .c7{font-weight:bold;text-decoration:underline} .c31{fill:#ff7b72} .c32{fill:#56d364} .c33{fill:#e3b341} .c36{fill:#79c0ff}</style>
                <rect width="100%%" height="100%%" rx="8" fill="#161b22"/>
                %s</svg>
                """.formatted(y + LINE_HEIGHT, rows);
    }
}
