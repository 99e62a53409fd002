package dev.suil.cli.arguments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.cli.process.CommandException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ArgumentsTest {

    private static final Definition DEFINITION = Definition.of("Do it.", "")
            .with(
                    Option.flag("--json", "").orLetter("-j"),
                    Option.flag("--verbose", "").orLetter("-v"),
                    Option.flag("--help", "").orLetter("-h"),
                    Option.value("--role", "ROLE", ""),
                    Option.value("-C", "DIR", ""),
                    Option.values("--set", "PATH=VALUE", ""))
            .taking("FIRST", "")
            .maybeTaking("SECOND", "");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--role web a",
                "--role=web a",
                "a --role web",
                "--role web -- a",
                "--json --role web a",
                "a -jvC . --role web"
            })
    void valueFollowsItsOptionOrAnEqualsSign(String line) {
        assertThat(read(line).value("--role")).contains("web");
        assertThat(read(line).positionals()).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a -C dir", "a -Cdir", "a -C=dir", "a -jCdir", "a -vj -C dir"})
    void shortOptionMayHaveItsValueAttached(String line) {
        assertThat(read(line).value("-C")).contains("dir");
    }

    @ParameterizedTest
    @CsvSource({"a --set a=b --set=c=d, a=b, c=d", "a --set a= --set -1, a=, -1", "a --set @a --set ${b}, @a, ${b}"})
    void repeatableOptionKeepsItsValuesInOrder(String line, String first, String second) {
        assertThat(read(line).values("--set")).containsExactly(first, second);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a -j", "a --json", "a --json -j", "a -vj", "a -jv -jv"})
    void flagIsKnownByItsLongName(String line) {
        assertThat(read(line).has("--json")).isTrue();
        assertThat(read(line).has("--role")).isFalse();
    }

    @Test
    void doubleDashEndsOptionsAndASingleDashIsAnArgument() {
        assertThat(read("- -- --json").positionals()).containsExactly("-", "--json");
        assertThat(read("- -- --json").has("--json")).isFalse();
    }

    @Test
    void wordsThatStartWithAnAtSignAreNotFiles() {
        assertThat(read("@/etc/hostname").positionals()).containsExactly("@/etc/hostname");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a --rol web | unknown option '--rol' | did you mean '--role'?",
                "a --rol=web | unknown option '--rol' | did you mean '--role'?",
                "a -x | unknown option '-x' |",
                "a -jx | unknown option '-x' |",
                "a --json=yes | option '--json' should be specified without 'yes' parameter |",
                "a --role | the option '--role' needs a value: ROLE |",
                "a --role --json | the option '--role' needs a value: ROLE |",
                "a --role -- | the option '--role' needs a value: ROLE |",
                "a --role a --role b | the option '--role' can only be used once |",
                "--json | the argument FIRST is missing |",
                "a b web | unexpected argument 'web' | to select nodes, write --role web or --node web"
            })
    void wrongUsageIsExplained(String line, String message, @Nullable String hint) {
        assertThatThrownBy(() -> read(line)).isInstanceOfSatisfying(CommandException.class, e -> {
            assertThat(e).hasMessage(message);
            if (hint != null) {
                assertThat(e.hint()).isEqualTo(hint);
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"ls -la /tmp, -- ls -la", "--role web journalctl -u nginx, -- journalctl -u"})
    void nestedCommandWithOptionsNeedsADoubleDash(String line, String hint) {
        Definition exec =
                Definition.of("", "").with(Option.value("--role", "ROLE", "")).takingAll("COMMAND", "");

        assertThatThrownBy(() -> Arguments.read(exec, List.of(line.split(" "))))
                .isInstanceOfSatisfying(
                        CommandException.class,
                        e -> assertThat(e.hint()).isEqualTo("write '--' before a command with options: " + hint));
    }

    @Test
    void helpNeedsNoArguments() {
        assertThat(read("--help").has("--help")).isTrue();
    }

    @Test
    void leadingOptionsEndAtTheFirstNonOption() {
        Definition suil = Definition.of("", "")
                .with(Option.flag("--json", "").orLetter("-j"))
                .maybeTakingAll("COMMAND", "");

        Arguments leading = Arguments.readLeading(suil, List.of("-j", "apply", "--role", "web"));

        assertThat(leading.has("--json")).isTrue();
        assertThat(leading.positionals()).containsExactly("apply", "--role", "web");
    }

    private static Arguments read(String line) {
        return Arguments.read(DEFINITION, List.of(line.split(" ")));
    }
}
