package dev.suil.internal.types;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.suil.internal.host.LinuxTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The nodes that this machine can simulate. They are detected once. */
public final class Nodes {

    private static final List<LocalNode> ALL = LocalNode.all(toolFolder());

    private Nodes() {}

    public static Stream<LocalNode> nodes() {
        assumeTrue(LinuxTools.canApply(), "needs Linux with flock");
        return ALL.stream();
    }

    /** For scripts that need more than BusyBox has, such as git, su or setfacl. */
    public static Stream<LocalNode> withAllPrograms() {
        return nodes().filter(node -> !node.name().equals("busybox"));
    }

    private static Path toolFolder() {
        try {
            Path folder = Files.createTempDirectory("busybox");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(folder)));
            return folder;
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static void remove(Path folder) {
        try (Stream<Path> links = Files.list(folder)) {
            for (Path link : links.toList()) {
                Files.delete(link);
            }
            Files.delete(folder);
        } catch (IOException e) {
            // At worst, a folder of links remains in the system's temporary folder.
        }
    }
}
