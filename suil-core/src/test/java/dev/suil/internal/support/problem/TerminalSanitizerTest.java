package dev.suil.internal.support.problem;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TerminalSanitizerTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"\u001b[2J", "a\u0007b", "\u009b31m", "\u0000", "\u202egnp.exe", "\u2066x", "\b\b\b", "\u007f"})
    void removesControlCharacters(String text) {
        assertThat(TerminalSanitizer.of(text))
                .matches(safe -> safe.chars().noneMatch(Character::isISOControl))
                .doesNotContain("\u202e", "\u2066");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "::set-env name=X::y",
                "  ::error::x",
                "ok\n::stop-commands::",
                "a ##[command]x",
                "\t::x",
                "\u00a0::x",
                "a\r::x",
                "##vso[task.x]",
                "###[x"
            })
    void disablesCiCommands(String text) {
        assertThat(TerminalSanitizer.of(text))
                .doesNotContainPattern("(?m)^[\\p{Zs}\t]*::")
                .doesNotContainPattern("##\\w*\\[");
    }

    @Test
    void turnsProgressBarsIntoLines() {
        assertThat(TerminalSanitizer.of("10%\r20%\r\ndone\r")).isEqualTo("10%\n20%\ndone");
    }

    @Test
    void keepsANameOnOneLine() {
        assertThat(TerminalSanitizer.inLine("::1\n::error::x\u001b##[group]"))
                .isEqualTo("::1 ::error::x\uFFFD# #[group]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "tab\tand\nlines\n", "std::string", "ümläut 日本 🎉", "👩\u200d💻", "a ## [b"})
    void leavesOtherTextUnchanged(String text) {
        assertThat(TerminalSanitizer.of(text)).isEqualTo(text);
    }
}
