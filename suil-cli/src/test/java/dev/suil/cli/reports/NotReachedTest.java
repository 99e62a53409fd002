package dev.suil.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failure names as not reached only what the host did not get. */
@Tag(Tier.VERIFY)
@Needs(linux = true)
final class NotReachedTest extends PruningHost {

    @Test
    void filesThatAreWrittenTogetherAreAllReached() throws IOException {
        write("data/roles/web.yaml", "modules: [m, later]");
        module("m", """
                resources: [{file: [HOST/a, HOST/b, HOST/c], content: two, notify: rebuild}]
                handlers: {rebuild: {command: 'false'}}""");
        module("later", "resources: [{file: [HOST/d, HOST/e], content: two}]");

        assertThat(suil(1, "apply --all --confirm")).contains("not reached: file HOST/d, file HOST/e ");
        assertThat(suil(0, "runs show last")).contains("not reached: file HOST/d, file HOST/e ");
        assertThat(host.resolve("c")).hasContent("two");
        assertThat(host.resolve("d")).doesNotExist();
    }
}
