package dev.suil.resource;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ModeTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            644        | 0777 | 0644 | 0644
            0o755      | 0000 | 0755 | 0755
            u+x        | 0644 | 0744 | 0744
            +x         | 0644 | 0755 | 0755
            +w         | 0444 | 0644 | 0644
            og-rwx     | 0755 | 0700 | 0700
            a-s        | 6755 | 0755 | 0755
            g+s,o+t    | 0755 | 3755 | 3755
            a=         | 7777 | 0000 | 0000
            u=rwX,go=r | 0600 | 0644 | 0744
            u=rwX,go=X | 0711 | 0711 | 0711
            a-x,u+X    | 0644 | 0644 | 0744
            u+x,g+X    | 0600 | 0710 | 0710
            """)
    void computesPermissionBitsForFilesAndDirectories(String text, String before, String file, String directory) {
        Mode mode = Mode.parse(text).orElseThrow();

        assertThat(mode.of(octal(before), false)).isEqualTo(octal(file));
        assertThat(mode.of(octal(before), true)).isEqualTo(octal(directory));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "rw", "u", "u+q", "z+x", "u+x,", "u+x go-w", "0888", "17777"})
    void invalidModeIsRejected(String text) {
        assertThat(Mode.parse(text)).isEmpty();
    }

    @Test
    void applyingAModeIsIdempotent() {
        for (String text :
                new String[] {"u+x,g+X", "u+X,g+x", "a-x,u+X", "u-x,go=X", "g+X,u-x", "a=X", "+X,-x", "o=t,g+s"}) {
            Mode mode = new Mode(text);
            for (int before = 0; before <= 07777; before++) {
                int once = mode.of(before, false);
                assertThat(mode.of(once, false)).as("%s on %o", text, before).isEqualTo(once);
            }
        }
    }

    private static int octal(String digits) {
        return Integer.parseInt(digits, 8);
    }
}
