package dev.suil.internal.module;

import dev.suil.resource.Command;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Map;

/** A resource type that takes a single command as its name and has a required field. */
@Description("A job.")
record JobType(Command job, @Description("When it runs.") String at) implements ResourceType {

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        return List.of(new ThingType.Thing(job.line(), Map.of("at", at)));
    }
}
