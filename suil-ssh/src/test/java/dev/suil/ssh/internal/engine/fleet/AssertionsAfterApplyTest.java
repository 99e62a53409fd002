package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An assertion in a module that an apply does not change, and that does not require the one that it changes. */
@Tag(Tier.VERIFY)
final class AssertionsAfterApplyTest extends WorkspaceFixture {

    @BeforeEach
    void pageAndItsCheck() throws IOException {
        write("data/common.yaml", "deployment: {}");
        write("data/roles/web.yaml", "modules: [page, check]");
        write("data/nodes/a.yaml", "role: web");
        write("modules/page/module.yaml", "resources: [{file: " + root + "/page, content: x}]");
        write("modules/check/module.yaml", "resources: [{assert: it exists, command: test -e " + root + "/page}]");
    }

    @Test
    void givesNoWarningIfTheApplyHasPutItRight() throws IOException {
        apply(Run.all());
        Files.delete(root.resolve("page"));

        assertThat(apply(Run.all()).changes()).isTrue();
        assertThat(of(RunEvent.Notice.class)).noneMatch(notice -> notice.code() == NoticeCode.NOT_IN_FORCE);
    }

    @Test
    void stillWarnsIfItDoesNotHold() throws IOException {
        write("modules/page/module.yaml", "resources: [{file: " + root + "/other, content: x}]");

        assertThat(apply(Run.all()).ok()).isTrue();
        assertThat(of(RunEvent.Notice.class)).anyMatch(notice -> notice.code() == NoticeCode.NOT_IN_FORCE);
    }
}
