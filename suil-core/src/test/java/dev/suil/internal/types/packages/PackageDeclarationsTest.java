package dev.suil.internal.types.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PackageDeclarationsTest {

    @ParameterizedTest
    @CsvSource({
        "vim, any, vim, 1.2, ''",
        "vim, any, vim, latest, ''",
        "vim, 1.*, vim, 1.2, ''",
        "vim git, latest, vim, 1.2, ''",
        "vim, any, git, absent, ''",
        "vim git, any, vim, absent, only one of them has 'absent'",
        "vim, 1.2, vim, 1.3, they differ in version",
        "vim, 1.2, vim, latest, 'they differ in version, latest'"
    })
    void onlyWhatCannotHoldTogetherIsAContradiction(String names, String state, String others, String to, String why) {
        PackageResource one = packages(names, state);
        PackageResource other = packages(others, to);

        assertThat(PackageDeclarations.contradiction(one, other).orElse("").replaceFirst(": .*", ""))
                .isEqualTo(why);
        assertThat(PackageDeclarations.contradiction(other, one).orElse("").replaceFirst(": .*", ""))
                .isEqualTo(why);
    }

    private static PackageResource packages(String names, String state) {
        return PackageResource.of(
                "debian",
                List.of(names.split(" ")),
                switch (state) {
                    case "any" -> new PackageState.Present();
                    case "latest" -> new PackageState.Latest();
                    case "absent" -> new PackageState.Absent();
                    default -> new PackageState.Version(state);
                });
    }
}
