package dev.suil.testkit.run;

import dev.suil.Shell;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A workspace with one node on a simulated host. */
final class SimulatedSite {

    static final String NODE = "a.example.com";

    private SimulatedSite() {}

    /** @param without the keys of the deployment to leave out */
    static TestWorkspace of(EmbeddedNode host, String... without) {
        List<String> lines = new ArrayList<>(List.of("role: web", "m: {root: '" + host.root() + "'}", "deployment:"));
        host.deployment().forEach((key, value) -> {
            if (!List.of(without).contains(key)) {
                lines.add("  " + key + ": '" + value + "'");
            }
        });
        return TestWorkspace.empty().role("web", "modules: [m]").node(NODE, lines.toArray(String[]::new));
    }

    static Shell shell(EmbeddedNode host) {
        return script -> {
            ProcessBuilder builder = new ProcessBuilder("sh").redirectError(ProcessBuilder.Redirect.DISCARD);
            builder.environment()
                    .put("SUIL_NODE_STATE", host.root().resolve("var/lib/suil").toString());
            Path input = Files.writeString(Files.createTempFile("suil-script", ""), script);
            try {
                return builder.redirectInput(input.toFile())
                        .start()
                        .getInputStream()
                        .readAllBytes();
            } finally {
                Files.delete(input);
            }
        };
    }
}
