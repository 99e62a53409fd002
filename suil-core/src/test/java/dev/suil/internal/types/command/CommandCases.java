package dev.suil.internal.types.command;

import static dev.suil.internal.types.Fixtures.directory;
import static dev.suil.internal.types.Fixtures.file;

import dev.suil.internal.types.States;
import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.facts.Trigger;
import dev.suil.internal.types.facts.Triggers;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import org.jspecify.annotations.Nullable;

final class CommandCases implements TypeCases {

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "command",
                        List.of("make", "x"),
                        Map.of("creates", "/x", "timeout", "5"),
                        List.of(new CommandResource(
                                "make x",
                                new CommandRun(new Command(List.of("make", "x"), false), null, Map.of(), null),
                                new CommandResource.When("/x", null, null, null, false, null),
                                Duration.ofSeconds(5),
                                null))),
                new Good(
                        "command",
                        List.of("make"),
                        Map.of("creates", "/x", "name", "all of it"),
                        List.of(new CommandResource(
                                "all of it",
                                new CommandRun(new Command(List.of("make"), true), null, Map.of(), null),
                                new CommandResource.When("/x", null, null, null, false, null),
                                null,
                                null))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("run_handlers", "later", Map.of(), "takes yes or no"),
                new Bad("command", "x", Map.of(), "creates, removes, unless, only_if or triggers"),
                new Bad("command", "x", Map.of("removes", "x"), "must start with /"),
                new Bad("command", "x", Map.of("creates", "/x", "removes", "/x"), "never run"),
                new Bad("command", "x", Map.of("triggers", "1", "environment", "x"), "NAME=value"),
                new Bad("command", "x", Map.of("triggers", "1", "environment", "A-B=x"), "letters, digits"),
                new Bad("command", "x", Map.of("creates", "x"), "must start with /"),
                new Bad("command", "x", Map.of("creates", "/x", "timeout", "0"), "at least 1 second"),
                new Bad("command", "x", Map.of("unless", "y", "only_if", "y"), "never run"));
    }

    @Override
    public List<Case> plans() {
        return List.of(
                new Case(
                        "command that is done by one of its conditions",
                        new CommandResource(
                                "x",
                                new CommandRun(new Command(List.of("x"), true), null, Map.of(), null),
                                new CommandResource.When(
                                        "/x", new Command(List.of("y"), true), null, null, false, null),
                                null,
                                null),
                        Map.of(
                                CommandChecks.exists("/x"), false,
                                CommandChecks.succeeds(new Command(List.of("y"), true)), true),
                        List.of(),
                        List.of()),
                new Case(
                        "command that is not done",
                        new CommandResource(
                                "x",
                                new CommandRun(new Command(List.of("x"), true), null, Map.of(), null),
                                new CommandResource.When("/x", null, null, null, false, null),
                                null,
                                null),
                        Map.of(CommandChecks.exists("/x"), false),
                        List.of("command: not done -> done"),
                        List.of("run x")));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(
                new Mistake(
                        command(new Command(List.of("/usr/bin/build", "--all"), false), null),
                        "/usr/bin/build does not exist",
                        file("/usr/bin/build", Attributes.ANY)),
                new Mistake(
                        command(new Command(List.of("build --all"), true), null),
                        "build is not installed",
                        file("/usr/bin/build", Attributes.ANY)),
                new Mistake(
                        command(new Command(List.of("x=1; true"), true), "/srv/app"),
                        "/srv/app does not exist",
                        directory("/srv/app")));
    }

    @Override
    public List<Arbitrary<States.Case>> generated() {
        return List.of(commands());
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof Triggers) {
            return Arbitraries.of("", "old", "s3cret")
                    .map(value -> value.isEmpty()
                            ? Triggers.Recorded.NONE
                            : Triggers.Recorded.of(new Trigger("make x", Bytes.of(value))));
        }
        return null;
    }

    private static Arbitrary<States.Case> commands() {
        Command done = new Command(List.of("test", "-e", "/x"), false);
        Command needed = new Command(List.of("test -e /y"), true);
        return States.ofEach(Combinators.combine(
                        States.maybe(List.of("/x")),
                        States.maybe(List.of("/old")),
                        States.maybe(List.of(done)),
                        States.maybe(List.of(needed)),
                        States.maybe(List.of(Bytes.of("s3cret"))))
                .as((creates, removes, unless, onlyIf, triggers) -> new CommandResource(
                        "make x",
                        new CommandRun(
                                new Command(List.of("make", "x"), false),
                                null,
                                Map.of("PASSWORD", Bytes.of("s3cret")),
                                Bytes.of("s3cret")),
                        new CommandResource.When(
                                creates == null
                                                && removes == null
                                                && unless == null
                                                && onlyIf == null
                                                && triggers == null
                                        ? "/z"
                                        : creates,
                                unless,
                                onlyIf,
                                triggers,
                                false,
                                removes),
                        null,
                        null)));
    }

    private static Resource command(Command command, @Nullable String folder) {
        return new CommandResource(
                String.join(" ", command.words()),
                new CommandRun(command, folder, Map.of(), null),
                new CommandResource.When("/srv/made", null, null, null, false, null),
                null,
                null);
    }
}
