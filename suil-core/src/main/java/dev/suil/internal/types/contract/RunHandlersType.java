package dev.suil.internal.types.contract;

import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;

@Description("Runs the pending handlers of the module here, before the resources below. Without it they"
        + " run at the end of the module.")
record RunHandlersType(
        boolean here,

        @Description("The names of the handlers that run here. The others wait. Default: all.")
        Optional<List<String>> only)
        implements ResourceType {

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        return here ? List.of(new RunHandlers(only.orElse(List.of()))) : List.of();
    }
}
