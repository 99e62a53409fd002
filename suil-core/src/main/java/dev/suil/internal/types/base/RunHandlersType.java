package dev.suil.internal.types.base;

import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;

@Description("Runs the pending handlers of the module here, before the resources below. Without it they"
        + " run at the end of the module.")
record RunHandlersType(boolean here) implements ResourceType {

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        return here ? List.of(new RunHandlers()) : List.of();
    }
}
