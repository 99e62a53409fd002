package dev.suil.internal.types.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.resource.Change;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.Sh;
import dev.suil.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real {@code update-alternatives} with private link and state folders. */
@Needs(programs = "/usr/bin/update-alternatives")
class AlternativeOnNodeTest {

    private static final Path PROGRAM = Path.of("/usr/bin/update-alternatives");

    @TempDir
    Path folder;

    @OnEveryNode
    void selectionPersistsUntilChanged(LocalNode any) throws IOException {
        LocalNode node = withOwnAlternatives(any);
        AlternativeType one = new AlternativeType("x", Optional.of(folder + "/one"));
        AlternativeType auto = new AlternativeType("x", Optional.empty());

        assertThat(node.apply(auto)).isEqualTo(Plan.nothing());
        assertThat(node.apply(one).changes()).containsExactly(new Change.Attribute("path", "auto", folder + "/one"));
        assertThat(folder.resolve("x").toRealPath())
                .isEqualTo(folder.resolve("one").toRealPath());
        assertThat(node.apply(one)).isEqualTo(Plan.nothing());
        assertThat(node.apply(auto).changes()).hasSize(1);
        assertThat(folder.resolve("x").toRealPath())
                .isEqualTo(folder.resolve("two").toRealPath());

        // A manual change that update-alternatives does not know about.
        Files.delete(folder.resolve("links/x"));
        Files.createSymbolicLink(folder.resolve("links/x"), folder.resolve("one"));
        assertThat(node.apply(auto).changes()).hasSize(1);
        assertThat(node.apply(auto)).isEqualTo(Plan.nothing());
    }

    @OnEveryNode
    void missingValueIsDetectedDuringPlanning(LocalNode any) throws IOException {
        LocalNode node = withOwnAlternatives(any);
        assertThat(missing(node, new AlternativeType("x", Optional.of(folder + "/one"))))
                .isEmpty();
        assertThat(missing(node, new AlternativeType("x", Optional.of("/bin/sh"))))
                .containsExactly("/bin/sh is not one of the alternatives for x");
        assertThat(missing(node, new AlternativeType("y", Optional.of("/bin/sh"))))
                .containsExactly("the host has no alternatives for y");
        LocalNode without = new LocalNode("without", any.shell(), "/nowhere");
        assertThat(missing(without, new AlternativeType("x", Optional.empty()))).hasSize(1);
    }

    private static List<String> missing(LocalNode node, AlternativeType resource) {
        Facts facts = node.read(resource);
        return resource.needs().stream()
                .filter(need -> !need.isMet(facts, Set.of()))
                .map(need -> need.missing())
                .toList();
    }

    /**
     * Returns a node that has the alternatives {@code one} and {@code two} for {@code x}, isolated from this machine's
     * alternatives.
     */
    private LocalNode withOwnAlternatives(LocalNode node) throws IOException {
        String own = Sh.quote(folder.toString());
        Path programs = Files.createDirectories(folder.resolve("bin"));
        Path program = programs.resolve("update-alternatives");
        Files.writeString(
                program,
                "#!/bin/sh\nexec " + PROGRAM + " --altdir " + own + "/links --admindir " + own + "/groups --log " + own
                        + "/log \"$@\"\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        LocalNode with = new LocalNode(node.name(), node.shell(), programs + ":" + node.searchPath());
        LocalNode.Output made = with.run(Operation.of("make", "cd " + own + """

                mkdir links groups
                touch one two
                update-alternatives --install "$PWD/x" x "$PWD/one" 10
                update-alternatives --install "$PWD/x" x "$PWD/two" 20
                """));
        assertThat(made.status()).as(made.toString()).isZero();
        return with;
    }
}
