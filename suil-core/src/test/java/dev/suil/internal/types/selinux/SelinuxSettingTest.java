package dev.suil.internal.types.selinux;

import static dev.suil.internal.types.selinux.SelinuxCases.MAIL;
import static dev.suil.internal.types.selinux.SelinuxCases.SSH;
import static dev.suil.internal.types.selinux.SelinuxCases.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.selinux.SelinuxStates.State;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SelinuxSettingTest {

    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            /srv/www(/.*)? /srv/www
            /srv/a\\.b /srv/a.b
            /srv/www/.* /srv/www
            /srv/www.* /srv
            /srv/[^/]+/www(/.*)? /srv
            /srv/a/(b|c)/d /srv/a
            /srv/a/?b /srv
            /srv/a|/opt/b /
            /(srv|opt)/a /
            """)
    void searchForMatchesStartsAboveAllOfThem(String pattern, String top) {
        assertThat(new SelinuxKey("fcontext", pattern, "all").top()).isEqualTo(top);
    }

    /** The lines are as semanage writes them. */
    @OnEveryNode
    void portsAndRangesAreReadFromTheStore(LocalNode node, @TempDir Path store) throws IOException {
        Files.writeString(store.resolve("ports.local"), """
                # Do not edit directly.

                portcon tcp 2300 - 2310 system_u:object_r:range_t:s0
                portcon udp 2300 system_u:object_r:one_t:s0
                """);
        String script = SelinuxStates.local() + "store=" + Sh.quote(store.toString()) + """

                echo "$(suil_local port 2300-2310 tcp),$(suil_local port 2300 tcp),$(suil_local port 2300 udp)"
                """;

        assertThat(node.run(Operation.of("read", script)).out()).asString().isEqualTo("range_t,,one_t\n");
    }

    @Test
    void hostWithoutSelinuxGetsAWarning() {
        assertThat(SSH.warnings(Facts.of(Map.of(SSH.fact(), State.DISABLED))))
                .containsExactly("it has no effect, because SELinux is not enabled on this host");
        assertThat(SSH.warnings(Facts.of(Map.of(SSH.fact(), state("", "", "")))))
                .isEmpty();
    }

    @Test
    void pruningRestoresWhatWasFound() {
        State ours = state("ssh_port_t", "ssh_port_t", "");
        assertThat(pruned(SSH, ours, null)).containsExactly("remove SELinux port 2222/tcp");
        assertThat(pruned(SSH, ours, "a_t")).containsExactly("set SELinux port 2222/tcp to a_t");
        assertThat(pruned(MAIL, state("on", "on", "on"), "off"))
                .containsExactly("set SELinux boolean httpd_can_sendmail to off");
    }

    @Test
    void pruningLeavesWhatWasChangedSince() {
        assertThat(pruned(SSH, state("a_t", "a_t", ""), null)).isEmpty();
    }

    private static List<String> pruned(SelinuxSetting setting, State is, @Nullable String found) {
        SelinuxRemoval removal =
                new SelinuxRemoval(setting.footprint().claims().get(0).removal().arguments());
        return removal
                .prune(new Past(found, "", Set.of(), Set.of()), Facts.of(Map.of(setting.fact(), is)))
                .plan()
                .operations()
                .stream()
                .map(Operation::summary)
                .toList();
    }
}
