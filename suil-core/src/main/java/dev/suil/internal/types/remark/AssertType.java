package dev.suil.internal.types.remark;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.service.SystemdUnitName;
import dev.suil.resource.Command;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

@Description("Something that must hold once the module is applied, such as a setting of the running service. The value"
        + " says what. It needs one of `that`, `command` and `unit`.")
record AssertType(
        String name,

        @Description(value = "A condition as in `when`, usually about the module's `facts`.", condition = true)
        Optional<Boolean> that,

        @Description("A command without side effects that succeeds if it holds. Otherwise each line of its output"
                + " names one thing that is in the way.")
        Optional<Command> command,

        @Description("A service of systemd whose own processes must listen on `listens`.")
        Optional<String> unit,

        @Description("One or more TCP or UDP ports of `unit`.")
        Optional<List<String>> listens,

        @Description("What is in the way, or what to do, if it does not hold.")
        Optional<String> message)
        implements ResourceType {

    AssertType {
        if (Stream.of(that, command, unit).filter(Optional::isPresent).count() != 1) {
            throw new BadResource(Messages.text("AssertType.oneKind"));
        } else if (unit.isPresent() != listens.isPresent()) {
            throw new BadResource(Messages.text("AssertType.unitAndPorts"));
        }
        for (String port : listens.orElse(List.of())) {
            if (!port.matches("[1-9][0-9]{0,4}") || Integer.parseInt(port) > 0xFFFF) {
                throw new BadResource(Messages.text("AssertType.invalidPort", port));
            }
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        return List.of(new Assertion(
                name,
                that.orElse(true) ? Assertion.Holds.TRUE : Assertion.Holds.FALSE,
                command.or(() -> unit.map(this::listening))
                        .map(line -> new Question(line, ""))
                        .orElse(null),
                message.orElse(""),
                ""));
    }

    private Command listening(String service) {
        String values = "unit=" + Sh.quote(SystemdUnitName.full(service)) + " ports="
                + Sh.quote(String.join(" ", listens.orElse(List.of()))) + "\n";
        return new Command(List.of(values + Bundled.script(AssertType.class, "listening.sh")), true);
    }
}
