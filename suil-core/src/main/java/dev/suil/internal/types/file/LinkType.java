package dev.suil.internal.types.file;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.OwnerFields;
import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;

@Description("A symbolic link. It is replaced in one step, so that it always exists.")
record LinkType(
        String path,

        @Description("The target, absolute or relative to the folder of the link. Required unless `absent`.")
        Optional<String> target,

        @Description("Replace a file at the path. A directory is never replaced. Default: no.")
        boolean force,

        OwnerFields owner,

        @Description("Remove the link. Default: no.") boolean absent)
        implements ResourceType {

    LinkType {
        path = Check.pathBelowRoot(path);
        Check.noNul(target.stream().toList());
        if (target.isEmpty() && !absent) {
            throw new BadResource(Messages.text("LinkType.missingTarget"));
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        return List.of(new LinkResource(path, target.orElse(null), force, owner.attributes(Optional.empty())));
    }
}
