package dev.suil.internal.types.selinux;

import static dev.suil.internal.types.selinux.SelinuxCases.MAIL;
import static dev.suil.internal.types.selinux.SelinuxCases.SSH;
import static dev.suil.internal.types.selinux.SelinuxCases.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.selinux.SelinuxStates.State;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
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
