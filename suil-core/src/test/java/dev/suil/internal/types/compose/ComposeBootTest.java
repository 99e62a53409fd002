package dev.suil.internal.types.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class ComposeBootTest {
    private final ComposeProject project = new ComposeProject("shop", "/opt/shop", "");

    @Test
    void scriptInTheUsualFolderNeedsNoEnvironment() {
        assertThat(script(project.control()))
                .contains("\nstate=/var/lib/suil/compose/$name\n")
                .doesNotContain("SUIL_NODE_STATE");
    }

    @Test
    void scriptInAnotherFolderNeedsNoEnvironment() {
        assertThat(script("/srv/state/compose/shop/control"))
                .contains("\nstate=/srv/state/compose/$name\n")
                .doesNotContain("SUIL_NODE_STATE", "/var/lib/suil/compose");
    }

    private String script(String path) {
        return new String(new ComposeBoot(project).script(path).toArray(), StandardCharsets.UTF_8);
    }
}
