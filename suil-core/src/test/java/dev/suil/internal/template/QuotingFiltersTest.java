package dev.suil.internal.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.support.text.Quoting;
import dev.suil.internal.template.reads.VariableNames;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The filters that quote for another program. {@code RealNodesValuesTest} asks the programs themselves. */
class QuotingFiltersTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            cron                  | /srv/a.txt | /srv/a.txt
            cron                  | 5% \\\\    | '5\\% \\''\\'''
            systemd               | %Y $HOME   | "%%Y $$HOME"
            systemd               | ;          | ";"
            systemd("list")       | A=$b c     | "A=$b c"
            systemd("line")       | 5% "off"   | 5%% "off"
            nginx                 | C:\\new    | "C:\\\\new"
            nginx(variables=true) | $host      | $host
            nginx(variables=true) | ${a}b      | "${a}b"
            postgresql            | it's \\*   | 'it''s \\\\*'
            mariadb               | a b        | a b
            mariadb               | ab#cd      | "ab#cd"
            redis                 | a"b\\t     | "a\\"b\\\\t"
            haproxy               | $a#b       | "\\$a#b"
            logrotate             | /a b/*.log | "/a b/*.log"
            """)
    void valueIsQuotedIfItsSyntaxNeedsThat(String filter, String value, String written) {
        assertThat(render(filter, value)).isEqualTo(written);
    }

    @Test
    void listIsSeveralWordsAndNothingIsAnEmptyWord() {
        assertThat(render("redis", List.of("a b", 1L, ""))).isEqualTo("\"a b\" 1 \"\"");
        assertThat(render("nginx", null)).isEqualTo("\"\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cron", "systemd", "nginx", "postgresql", "mariadb", "redis", "haproxy", "logrotate"})
    void zeroByteAndMappingAreRefused(String filter) {
        assertThat(refusal(filter, "hidden\0")).contains("zero byte").doesNotContain("hidden");
        assertThat(refusal(filter, Map.of("a", "b"))).contains("a mapping");
    }

    @Test
    void valueThatTheSyntaxCannotHoldIsRefusedWithoutBeingShown() {
        assertThat(List.of(
                        refusal("cron", "hidden\nline"),
                        refusal("cron", "hidden".repeat(200)),
                        refusal("nginx", "hidden$word"),
                        refusal("mariadb", "hidden".repeat(700)),
                        refusal("logrotate", "/hidden/{a}"),
                        refusal("systemd('line')", "hidden\\"),
                        refusal("systemd('other')", "hidden"),
                        refusal("haproxy", "")))
                .noneMatch(message -> message.contains("hidden"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cron", "systemd", "postgresql", "mariadb", "redis", "haproxy", "logrotate"})
    void quotedSecretIsAmongItsSpellings(String filter) {
        String secret = "a'b\"c\\d%e$f\u0001";
        String word = render(filter, secret);

        assertThat(Quoting.spellings(secret)).contains(word.substring(1, word.length() - 1));
    }

    @Test
    void passwordHashesAreThoseOfOpenssl() {
        assertThat(render("password_hash('sha512', 'salt')", "word"))
                .isEqualTo(
                        "$6$salt$SHwCyEKlAiXW956/wYdMChPHWiJ90jqMsFJ.j39tpHbE8.8m44lxJYeF8u.8icflUcm4aRzrvyTUzq7M9UI0X.");
        assertThat(render("password_hash('sha512', '0123456789abcdefgh')", "ä".repeat(40)))
                .isEqualTo(
                        "$6$0123456789abcdef$A82HdiaVwmwR.mhbHefUCaEGCdLUBGCzyQj2fsS82mxAYlW5bhycRXgwtXovNcJR2P4wVR.SovHFuRI8k.LuX/");
        assertThat(render("password_hash('sha512', 'salt')", "")).startsWith("$6$salt$");
        assertThat(render("password_hash('sha512', 'salt')", "x".repeat(2000))).startsWith("$6$salt$");
    }

    private static String refusal(String filter, Object value) {
        return catchThrowableOfType(TemplateException.class, () -> render(filter, value))
                .problem()
                .message();
    }

    private static String render(String filter, @Nullable Object value) {
        Variables variables = Variables.of(
                new VariableNames(Map.of()).with(List.of("v")),
                reveal -> Collections.singletonMap("v", value),
                Secret::digest);
        return new Templates("templates", file -> Optional.empty())
                .text("{{ v | " + filter + " }}", new Origin("module.yaml", 1, 1))
                .render(variables);
    }
}
