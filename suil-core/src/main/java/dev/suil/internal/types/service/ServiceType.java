package dev.suil.internal.types.service;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.HostFacts;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;

@Description("A systemd or OpenRC service. `nginx` means the unit `nginx.service`. To reload or restart"
        + " it after a change, write `notify: reload nginx` or `notify: restart nginx` on the resource"
        + " that changes.")
record ServiceType(
        String name,

        @Description("`yes` starts the service, `no` stops it. Default: unchanged.")
        Optional<Boolean> running,

        @Description("Whether the service starts at boot. A unit that cannot be enabled, such as a static"
                + " one, counts as correct either way. Default: unchanged.")
        Optional<Boolean> enabled,

        @Description(
                "`yes` makes it impossible to start the service. Not available for OpenRC. Default:" + " unchanged.")
        Optional<Boolean> masked)
        implements ResourceType {

    ServiceType {
        if (running.isEmpty() && enabled.isEmpty() && masked.isEmpty()) {
            throw new BadResource(Messages.text("ServiceType.missingState"));
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        String init = HostFacts.init(node);
        String family = node.os().family();
        if (init.equals("systemd")) {
            return List.of(
                    new SystemdServiceResource(name, running.orElse(null), enabled.orElse(null), masked.orElse(null)));
        } else if (!init.equals("openrc")) {
            throw new BadResource(Messages.text("ServiceType.unsupportedInit", family, init));
        } else if (masked.isPresent()) {
            throw new BadResource(Messages.text("ServiceType.openrcCannotMask", family));
        }
        return List.of(new OpenRcServiceResource(name, running.orElse(null), enabled.orElse(null)));
    }
}
