package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each step and each handler of three modules writes its name into a log. */
@Tag(Tier.VERIFY)
@Needs(linux = true)
final class DeferredHandlersTest extends PruningHost {

    private static final String DEFER = "defer_handlers: yes";

    @BeforeEach
    void threeModules() throws IOException {
        write("data/roles/web.yaml", "modules: [a, b, c]");
    }

    /** A module with one step, which notifies {@code x} and then {@code y}. */
    private void declare(String name, String keys, String notify, String more) throws IOException {
        module(name, """
                %2$s
                resources: [{command: echo %1$s >>HOST/log, triggers: 1, notify: [%3$s]}, %4$s]
                handlers: {x: {command: echo x >>HOST/log}, y: {command: echo y >>HOST/log}}
                """.formatted(name, keys, notify, more));
    }

    private String log() throws IOException {
        return String.join(" ", Files.readAllLines(host.resolve("log")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            no  | no  | no  |                                 |                           | a x y b x c
            yes | yes | yes |                                 |                           | a b c x y
            yes | no  | yes |                                 |                           | a b x c x y
            yes | yes | no  |                                 |                           | a b x y c
            yes | yes | yes | {run_handlers: yes}             |                           | a b x y c
            yes | yes | yes | {run_handlers: yes, only: [y]}  |                           | a b y c x
            yes | yes | yes |                                 | {one: [a], two: [b, c]}   | a x y b c x
            """)
    void handlersRunWhereTheirModulesSay(String a, String b, String c, String flush, String plays, String log)
            throws IOException {
        declare("a", "defer_handlers: " + a, "x, y", "");
        declare("b", "defer_handlers: " + b, "x", flush == null ? "" : flush);
        declare("c", "defer_handlers: " + c, "", "");
        if (plays != null) {
            write("data/nodes/a.yaml", "role: web\nansible_plays: " + plays);
            for (String module : new String[] {"a", "b", "c"}) {
                write("modules/" + module + "/data/role-defaults.yaml", module + ": {}");
            }
        }

        assertThat(apply()).doesNotContain("warning");

        assertThat(log()).isEqualTo(log);
        assertThat(apply()).contains("nothing to do");
    }

    @Test
    void statedOrderOutranksTheLists() throws IOException {
        declare("a", DEFER, "x, y", "");
        declare("b", DEFER + "\nhandler_order: [y, x]", "", "");
        declare("c", DEFER, "", "");

        apply();

        assertThat(log()).isEqualTo("a b c y x");
    }

    @Test
    void oneModuleAloneRunsItsHandlers() throws IOException {
        declare("a", DEFER, "x", "");
        declare("b", DEFER, "x", "");
        declare("c", DEFER, "y", "");

        suil(0, "apply --all --confirm --module b");

        assertThat(log()).isEqualTo("b x");
    }

    @Test
    void handlerStaysPendingAfterAFailureBeforeItsTurn() throws IOException {
        declare("a", DEFER, "x", "");
        declare("b", DEFER, "", "{command: test -e HOST/ready, triggers: 1}");
        declare("c", DEFER, "", "");
        suil(1, "apply --all --confirm");
        assertThat(log()).isEqualTo("a b");

        Files.createFile(host.resolve("ready"));
        apply();

        assertThat(log()).isEqualTo("a b c x");
    }

    @Test
    void handlerOfAModuleThatUsesAFactCanBeNotified() throws IOException {
        declare("a", "", "b/y", "");
        declare("b", "facts: {system: {command: uname}}", "", "{file: HOST/b, content: '{{ facts.system }}'}");
        declare("c", "", "", "");

        apply();
        assertThat(log()).isEqualTo("a b y c");

        declare("a", "", "b/z", "");
        assertThat(suil(1, "apply --all --confirm")).contains("no handler");
    }
}
