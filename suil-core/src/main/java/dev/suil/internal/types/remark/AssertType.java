package dev.suil.internal.types.remark;

import dev.suil.internal.text.Messages;
import dev.suil.resource.Command;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;

@Description("Something that must hold once the module is applied, such as a setting of the running service. The value"
        + " says what. It needs `that` or `command`.")
record AssertType(
        String name,

        @Description(value = "A condition as in `when`, usually about the module's `facts`.", condition = true)
        Optional<Boolean> that,

        @Description("A command without side effects that succeeds if it holds. Otherwise each line of its output"
                + " names one thing that is in the way.")
        Optional<Command> command,

        @Description("What is in the way, or what to do, if it does not hold.")
        Optional<String> message)
        implements ResourceType {

    AssertType {
        if (that.isPresent() == command.isPresent()) {
            throw new BadResource(Messages.text("AssertType.thatOrCommand"));
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        return List.of(new Assertion(
                name,
                that.orElse(true) ? Assertion.Truth.TRUE : Assertion.Truth.FALSE,
                command.map(line -> new Question(line, "")).orElse(null),
                message.orElse("")));
    }
}
