package dev.suil.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TagCheckTest {

    @Needs(hosts = "web-01")
    private static final class OnHosts {}

    @Needs(packages = "socat")
    private static final class OnlyPackages {}

    @Needs(hosts = "vm-01@trixie vm=plain")
    private static final class Emulated {}

    @Test
    void emulatedHostNeedsItsSubject() {
        assertThat(TagCheck.mistake(Set.of(Tier.SUBJECT, Subject.TYPES), Emulated.class, Object.class))
                .hasValueSatisfying(mistake -> assertThat(mistake).contains("Subject.EMULATED"));
        assertThat(TagCheck.mistake(Set.of(Tier.SUBJECT, Subject.EMULATED), Emulated.class, Object.class))
                .isEmpty();
    }

    @Test
    void packagesApartFromTheirHostsAreAMistake() {
        Set<String> tags = Set.of(Tier.SUBJECT, Subject.TYPES);

        assertThat(TagCheck.mistake(tags, OnHosts.class, OnlyPackages.class)).isPresent();
        assertThat(TagCheck.mistake(tags, OnlyPackages.class, Object.class)).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"slow, unknown tag 'slow'", "nixos, belongs to no tier", "ci, has no subject", "subject, has no subject"
    })
    void testThatNoCommandWouldRunIsAMistake(String tag, String message) {
        assertThat(TagCheck.mistake(Set.of(tag), Object.class, Object.class).orElseThrow())
                .contains(message);
    }

    @Test
    void hostsNeedAClassAndATierThatHasRoot() {
        Set<String> tags = Set.of(Tier.SUBJECT, Subject.TYPES);

        assertThat(TagCheck.mistake(tags, OnHosts.class, Object.class)).isEmpty();
        assertThat(TagCheck.mistake(tags, Object.class, OnHosts.class).orElseThrow())
                .contains("on its class");
        assertThat(TagCheck.mistake(Set.of(), OnHosts.class, Object.class).orElseThrow())
                .contains("needs hosts");
    }
}
