package dev.suil.internal.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Two programs that print their names stand for a host's own {@code uname} and for GNU's. */
@Tag(Tier.VERIFY)
final class HostProgramsTest {

    @TempDir
    private Path folder;

    @BeforeEach
    void installPrograms() throws IOException {
        for (String name : List.of("uname", "gnuuname")) {
            Path program = Files.writeString(folder.resolve(name), "#!/bin/sh\necho " + name + " \"$@\"\n");
            assertThat(program.toFile().setExecutable(true)).isTrue();
        }
    }

    @OnEveryNode
    void ownScriptsRunGnusProgramAtEveryDepth(LocalNode node) {
        assertThat(run(node, """
                        uname "it's"
                        find uname -exec uname {} +
                        find uname -exec sh -c 'find "$1" -exec uname "$0" {""} ";"' inner {} ';'
                        printf 'two words\\0' | xargs -0 -r uname
                        sh -c "${suil_prelude}uname shell"
                        """))
                .containsExactly(
                        "gnuuname it's",
                        "gnuuname uname",
                        "gnuuname inner uname",
                        "gnuuname two words",
                        "gnuuname shell");
    }

    @OnEveryNode
    void commandsOfUsersSeeNothingOfIt(LocalNode node) {
        assertThat(run(node, "/bin/sh -c 'uname; env | grep -c ^suil_ || :'")).containsExactly("uname", "0");
    }

    @OnEveryNode
    void findAndXargsKeepTheirArgumentsAndTheirStatus(LocalNode node) {
        assertThat(run(node, """
                        : >./-exec
                        find . -name -exec
                        find uname -exec false {} + || echo failed
                        echo a b | xargs -n 1 echo
                        """)).containsExactly("./-exec", "failed", "a", "b");
    }

    private List<String> run(LocalNode node, String script) {
        LocalNode.Output output = node.run(Operation.of(
                "test", "cd " + Sh.quote(folder.toString()) + "\nPATH=$PWD:$PATH\n" + HostPrograms.CHOICE + script));
        assertThat(output.status()).as("%s", output).isZero();
        return new String(output.out(), UTF_8).lines().toList();
    }
}
