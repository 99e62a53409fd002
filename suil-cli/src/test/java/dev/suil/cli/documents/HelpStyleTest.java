package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.command.Commands;
import dev.suil.cli.command.Options;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The help of all commands has one style. */
final class HelpStyleTest {

    static List<String> commands() {
        return Commands.NAMES;
    }

    @ParameterizedTest
    @MethodSource("commands")
    void summaryIsOneShortOrder(String command) {
        assertThat(definition(command).summary())
                .as("one line that starts with a verb such as 'Show', not 'Shows'")
                .matches("[A-Z][a-z-]*[^s] [^\n]*\\.")
                .hasSizeLessThanOrEqualTo(66);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void textsAreSentences(String command) {
        Definition help = definition(command).with(Options.COMMON);
        List<String> texts = new ArrayList<>(List.of(help.details()));
        help.positionals().forEach(argument -> texts.add(argument.description()));
        help.options().forEach(option -> texts.add(option.description()));
        help.examples().forEach(example -> texts.add(example.purpose()));

        assertThat(texts)
                .as("a capital letter or a quoted word first, a full stop last, and '(default: ...)'")
                .allMatch(text -> text.matches("(?s)[A-Z'].*\\.") && !text.matches("(?s).*([^(]|By )[Dd]efault[:,].*"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void optionThatCanBeRepeatedSaysSo(String command) {
        assertThat(definition(command).with(Options.COMMON).options())
                .allSatisfy(option -> assertThat(option.description().contains("Can be repeated."))
                        .as(option.name())
                        .isEqualTo(option.kind() == Option.Kind.VALUES));
    }

    private static Definition definition(String command) {
        return Commands.named(command).orElseThrow().definition();
    }
}
