package dev.suil.internal.types.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.testing.Needs;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;

/** What a change to a file would destroy is either kept or stated as a risk. */
@Needs(
        root = true,
        programs = {"getcap", "setcap"})
class LossesOnNodeTest {

    private static final Attributes GROUP = new Attributes(null, "4242", null);

    @TempDir
    Path folder;

    @OnEveryNode
    void newGroupKeepsSetuid(LocalNode node) {
        prepare(node, "echo old >a; echo old >b; chmod 4755 a b");

        assertThat(node.apply(attributes("a", GROUP)).risks()).isEmpty();
        assertThat(node.apply(FileResource.of(folder + "/b", Bytes.of("new"), GROUP))
                        .risks())
                .isEmpty();

        assertThat(prepare(node, "stat -c '%a %g' a b")).isEqualTo("4755 4242\n4755 4242\n");
    }

    @OnEveryNode
    void newGroupKeepsCapabilities(LocalNode node) {
        prepare(node, "cp /bin/true a; chmod 755 a; setcap cap_net_bind_service=ep a");

        withGetcap(node).apply(attributes("a", GROUP));

        assertThat(prepare(node, "getcap a")).contains("cap_net_bind_service");
    }

    @OnEveryNode
    void programDoesNotRunAsItsNewOwnerAndThePlanSaysSo(LocalNode node) {
        prepare(node, "echo old >a; chown 4242 a; chmod 6755 a");

        assertThat(node.apply(attributes("a", new Attributes("0", null, null))).risks())
                .singleElement(STRING)
                .contains("loses its setuid bit");
        assertThat(prepare(node, "stat -c %a a")).isEqualTo("2755\n");
    }

    @OnEveryNode
    void recurseNamesTheProgramsThatLoseTheirRights(LocalNode node) {
        prepare(node, "mkdir -p d/sub; : >d/plain; : >d/sub/program; chmod 4755 d/sub/program; chmod 2755 d/sub");
        prepare(node, "cp /bin/true 'd/a b'; setcap cap_net_raw=ep 'd/a b'");

        assertThat(withGetcap(node)
                        .apply(new DirectoryResource(folder + "/d", GROUP, false, true))
                        .risks())
                .singleElement(STRING)
                .endsWith(": a b, sub/program");
    }

    @OnEveryNode
    void removingTheContentOfAFolderIsARisk(LocalNode node) {
        prepare(node, "mkdir full empty purged; : >full/data; : >purged/data");

        assertThat(node.apply(new DirectoryResource(folder + "/empty", Attributes.ANY, true, true))
                        .risks())
                .isEmpty();
        for (Resource resource : List.of(
                new DirectoryResource(folder + "/full", Attributes.ANY, true, true),
                new DirectoryResource(folder + "/purged", Attributes.ANY, false, false, true, Set.of()))) {
            assertThat(node.apply(resource).risks()).singleElement(STRING).endsWith(": data");
        }
    }

    @OnEveryNode
    void fileThatIsTooLargeToKeepIsARisk(LocalNode node) {
        prepare(node, "truncate -s 67108865 large; truncate -s 67108864 small");

        assertThat(plan(node, FileResource.absent(folder + "/small")).risks()).isEmpty();
        assertThat(plan(node, attributes("large", GROUP)).risks()).isEmpty();
        for (Resource resource : List.of(
                FileResource.absent(folder + "/large"),
                FileResource.of(folder + "/large", Bytes.of("x"), Attributes.ANY),
                new LinkResource(folder + "/large", "small", true))) {
            assertThat(plan(node, resource).risks()).singleElement(STRING).contains("64 MiB");
        }
    }

    @OnEveryNode
    void contentThatWasNotReadIsNotShownAsEmpty(LocalNode node) {
        prepare(node, "truncate -s 300000 a");

        assertThat(plan(node, FileResource.of(folder + "/a", Bytes.of("x"), Attributes.ANY))
                        .changes())
                .singleElement()
                .isInstanceOfSatisfying(
                        Change.Attribute.class,
                        change -> assertThat(change.from()).contains("300000 bytes"));
    }

    private static LocalNode withGetcap(LocalNode node) {
        return new LocalNode(node.name(), node.shell(), node.searchPath() + ":/usr/sbin:/sbin");
    }

    private static Plan plan(LocalNode node, Resource resource) {
        return resource.plan(node.read(resource), false);
    }

    private Resource attributes(String name, Attributes attributes) {
        return new FileResource(folder + "/" + name, null, attributes, false, null, false);
    }

    /** Runs a script with this machine's own programs. */
    private String prepare(LocalNode node, String script) {
        LocalNode.Output output =
                node.run(Operation.of("prepare", "PATH=/usr/sbin:/usr/bin:/sbin:/bin; cd " + folder + "; " + script));
        assertThat(output.status()).as("%s", output).isZero();
        return new String(output.out(), UTF_8);
    }
}
