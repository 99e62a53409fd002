package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Tier;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A handler is pending, and then a run without its module applies to the host. */
@Tag(Tier.VERIFY)
final class SharedHostHandlersTest extends PruningHost {

    @BeforeEach
    void leavePending() throws IOException {
        module(
                "m",
                "resources: [{file: HOST/a, content: a, notify: load}]\nhandlers: {load: {command: touch HOST/ran}}");
        suil(0, "apply --all --confirm --handlers later");
        module("other", "resources: [{file: HOST/b, content: b}]");
        write("data/roles/web.yaml", "modules: [other]");
    }

    @Test
    void anotherWorkspaceLeavesItPending() throws IOException {
        named("theirs");
        assertThat(apply()).doesNotContain("m/load");
        assertThat(apply()).contains("nothing to do");

        named("ours");
        write("data/roles/web.yaml", "modules: [m]");
        apply();

        assertThat(host.resolve("ran")).exists();
    }

    @Test
    void itsOwnWorkspaceDropsIt() {
        assertThat(apply()).contains("m/load", "no longer declared");

        assertThat(suil(0, "handlers")).doesNotContain("m/load");
    }
}
