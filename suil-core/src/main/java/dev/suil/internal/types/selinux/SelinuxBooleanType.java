package dev.suil.internal.types.selinux;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;

@Description("A boolean of the SELinux policy, now and after a reboot. The value is its name.")
record SelinuxBooleanType(
        String name, @Description("Whether it is on.") Boolean enabled) implements ResourceType {

    SelinuxBooleanType {
        if (!name.matches("[A-Za-z][A-Za-z0-9_.-]*")) {
            throw new BadResource(Messages.text("SelinuxBooleanType.invalidName", name));
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        return List.of(new SelinuxSetting(new SelinuxKey(SelinuxKey.BOOLEAN, name, ""), enabled ? "on" : "off"));
    }
}
