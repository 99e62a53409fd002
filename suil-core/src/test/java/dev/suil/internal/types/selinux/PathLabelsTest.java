package dev.suil.internal.types.selinux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.internal.types.contract.Backups;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** What holds without SELinux. {@code RealNodesSelinuxTest} checks the labels themselves. */
final class PathLabelsTest {

    @Test
    void everyPathOfAFootprintIsWatched() {
        Footprint footprint = Footprint.of(
                Claim.path("/a b"),
                Claim.partOf("~ann/.ssh/config"),
                Claim.path("/link").saved(Backup.TARGET),
                Claim.entriesOf("/tree"),
                Claim.uses("/used"),
                Claim.user("ann").saved(new Backups.NewUser("/srv/ann")),
                Claim.unit("nginx"));

        assertThat(PathLabels.watching(footprint))
                .containsExactly(
                        "suil_watch path '/a b'",
                        "suil_watch path '~ann/.ssh/config'",
                        "suil_watch target /link",
                        "suil_watch tree /tree",
                        "suil_watch used /used",
                        "suil_watch used /srv/ann");
    }

    @OnEveryNode
    void hostWithoutSelinuxRunsOnlyTheOperation(LocalNode node) {
        assumeFalse(Files.exists(Path.of("/sys/fs/selinux/enforce")), "needs a machine without SELinux");
        LocalNode.Output output = node.run(Operation.of("x", PathLabels.functions() + """
                PATH=/nowhere l='suil_watch path /a' s=
                suil_list() { echo listed >&2; }
                operation() { read -r word; echo "$word"; return 7; }
                echo input | suil_labelled operation
                """));

        assertThat(new String(output.out(), StandardCharsets.UTF_8)).isEqualTo("input\n");
        assertThat(output.err()).isEmpty();
        assertThat(output.status()).isEqualTo(7);
    }

    @OnEveryNode
    void settingOnAHostWithoutSelinuxChangesNothing(LocalNode node) {
        assumeFalse(Files.exists(Path.of("/sys/fs/selinux/enforce")), "needs a machine without SELinux");
        assertThat(node.read(SelinuxCases.SSH).get(SelinuxCases.SSH.fact())).isEqualTo(SelinuxStates.State.DISABLED);
    }
}
