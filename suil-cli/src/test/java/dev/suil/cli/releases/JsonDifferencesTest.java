package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JsonDifferencesTest {

    private static final String OLD = """
            {"event": "a", "list": [{"name": "x", "port": 1, "hint": null}, {"name": "y"}], "config": {"hint": "mine"}}
            {"event": "b", "took": 1, "message": "words", "warnings": []}""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "port": 1     | "port": 2                     | .a[].list[x].port was 1, and is 2
            "port": 1     | "port": "1"                   | .a[].list[x].port was 1, and is "1"
            "hint": null  | "other": null                 | .a[].list[x].hint is lost
            "took": 1     | "took": "1"                   | .b[].took was 1, and is "1"
            mine          | yours                         | .a[].config.hint was "mine", and is "yours"
            , {"name": "y"} | ''                          | .a[].list[y] is lost
            {"name": "y"} | {"name": "y"}, {"name": "y"}  | .a[].list[y #2] is new
            "event": "b"  | "event": "c"                  | .b[] is lost
            """)
    void changeIsFound(String text, String instead, String difference) {
        assertThat(JsonDifferences.between(OLD, OLD.replace(text, instead))).containsExactly(difference);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            null      | "a hint", "more": 2
            "took": 1 | "took": 2
            words     | other words
            []}       | [{"code": "new"}]} {"event": "new"}
            """)
    void additionsTimesAndWordingAreCompatible(String text, String instead) {
        assertThat(OLD).contains(text);
        assertThat(JsonDifferences.between(OLD, OLD.replace(text, instead))).isEmpty();
    }

    @Test
    void orderCountsWithinANode() {
        String build = planned("web", "build");
        String restart = planned("web", "restart");
        String other = planned("db", "build");

        assertThat(JsonDifferences.between(build + restart + other, other + restart + build))
                .isEqualTo(List.of(".handler_planned has 'web restart' before 'web build'"));
    }

    @Test
    void stepInAPlanThatWasEmptyIsFound() {
        assertThat(JsonDifferences.between(OLD, OLD + planned("web", "build")))
                .containsExactly(".handler_planned[web build] is new");
    }

    private static String planned(String node, String handler) {
        return "{\"event\": \"handler_planned\", \"node\": \"%s\", \"handler\": \"%s\"}".formatted(node, handler);
    }
}
