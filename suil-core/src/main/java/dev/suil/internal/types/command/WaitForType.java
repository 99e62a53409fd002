package dev.suil.internal.types.command;

import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Command;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;

@Description("Waits until something is ready: a path that exists, an open port (`5432` on the node, or"
        + " `db.example.com:5432`), or a `command` that succeeds. The next resources come after that.")
record WaitForType(
        String name,

        @Description(
                value = "A command without side effects that succeeds when everything is ready. The value is then"
                        + " only a name.",
                single = true)
        Optional<Command> command,

        @Description(TIMEOUT) Optional<Long> timeout)
        implements ResourceType {

    static final String TIMEOUT = "The longest time to wait, in seconds. Default: 60.";
    static final long SECONDS = 60;

    WaitForType {
        command.ifPresent(given -> Check.noNul(given.words()));
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        Command probe = command.orElseGet(() -> WaitForResource.probe(name));
        return List.of(new WaitForResource(name, probe, timeout.orElse(SECONDS)));
    }
}
