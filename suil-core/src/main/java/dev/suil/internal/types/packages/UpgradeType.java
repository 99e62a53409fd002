package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.ArrayList;
import java.util.List;

@Description("Upgrades all installed packages to their newest versions. The value is `all`.")
record UpgradeType(
        String packages,
        IndexFields index,

        @Description("For apt: also remove dependencies that no package needs any more. Default: no.")
        boolean autoremove,

        @Description("For apt: restart the host if it asks for that, at the end of the module like `notify: reboot`."
                + " Default: no.")
        boolean reboot)
        implements ResourceType {

    UpgradeType {
        if (!packages.equals("all")) {
            throw new BadResource(Messages.text("UpgradeType.upgradeTakesOnlyAll"));
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        String family = node.os().family();
        boolean refreshes = index.age().isPresent() && !family.equals("redhat");
        if (!family.equals("debian") && (refreshes || autoremove || reboot)) {
            throw new BadResource(Messages.text("UpgradeType.unsupportedFields", family));
        }
        List<Resource> resources = new ArrayList<>();
        resources.add(new UpgradeResource(PackageResource.manager(family), index, autoremove));
        if (reboot) {
            resources.add(new RestartResource());
        }
        return resources;
    }
}
