package dev.suil.internal.types.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.CorpusNode;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.VERIFY)
class LocalUsersTest {

    private static final String PASSWD = """
            root:x:0:0:root:/root:/bin/bash
            daemon:x:1:1::/:/usr/sbin/nologin
            ann:x:1000:1000::/home/ann:/bin/sh
            bob:x:1001:1001::/home/bob:/bin/sh
            +::::::
            """;

    @TempDir
    private Path folder;

    private List<Object> passwords(CorpusNode node) {
        return Objects.requireNonNull(node.read((LocalUsers) LocalUsers.ALL.source(), List.of("all"))
                        .get("all"))
                .stream()
                .map(user -> user.get("password"))
                .toList();
    }

    @Test
    void aLockedPasswordIsNotValid() throws IOException {
        CorpusNode node = new CorpusNode(folder)
                .file("/etc/passwd", PASSWD)
                .file("/etc/shadow", "root:$y$j9T$x:1::::::\ndaemon:*:1::::::\nann:!$y$j9T$x:1::::::\nbob::1::::::\n");

        assertThat(passwords(node)).containsExactly(true, false, false, true);
    }

    @Test
    void withoutShadowNoPasswordIsKnown() throws IOException {
        CorpusNode node = new CorpusNode(folder).file("/etc/passwd", PASSWD).moves("/etc/shadow");

        assertThat(passwords(node)).containsExactly(false, false, false, false);
    }
}
