package dev.suil.internal.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Bytes;
import dev.suil.resource.Resource;
import dev.suil.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;

/** New paths get the modes of the plan, alone and joined, with GNU's programs and with BusyBox. */
final class JoinedModesTest {

    @OnEveryNode
    @Needs(linux = true, programs = "setfacl")
    void defaultAclNarrowsNoMode(LocalNode node, @TempDir Path folder) throws Exception {
        assertThat(new ProcessBuilder("setfacl", "-d", "-m", "g::-,o::-", folder.toString())
                        .start()
                        .waitFor())
                .isZero();

        node.apply(directory(folder.resolve("alone")));
        node.apply(file(folder.resolve("alone/file")));
        node.apply(new Joined(directory(folder.resolve("joined")), file(folder.resolve("joined/file"))));

        for (String name : new String[] {"alone", "joined"}) {
            assertThat(Files.getPosixFilePermissions(folder.resolve(name)))
                    .isEqualTo(PosixFilePermissions.fromString("rwxr-xr-x"));
            assertThat(Files.getPosixFilePermissions(folder.resolve(name + "/file")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-r--r--"));
        }
    }

    private static Resource directory(Path path) {
        return DirectoryResource.of(path.toString(), Attributes.ANY);
    }

    private static Resource file(Path path) {
        return FileResource.of(path.toString(), Bytes.of("text"), Attributes.ANY);
    }
}
