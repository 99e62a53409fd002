package dev.suil.internal.types.selinux;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

@Description("The SELinux type of a port, which decides the services that may use it. The value is a port, or a range"
        + " such as `8000-8100`.")
record SelinuxPortType(
        String port,

        @Description("The type, such as `ssh_port_t`. Required unless `absent`.")
        Optional<String> type,

        @Description(value = "`tcp`, `udp`, `sctp` or `dccp`. Default: `tcp`.", withAbsent = true)
        Optional<String> protocol,

        @Description("Remove the host's own entry, so that the policy decides again. Default: no.")
        boolean absent)
        implements ResourceType {

    private static final Pattern PORTS = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?");

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        String variant = protocol.orElse("tcp");
        if (!variant.matches("tcp|udp|sctp|dccp")) {
            throw new BadResource(Messages.text("SelinuxPortType.invalidProtocol", variant));
        }
        SelinuxKey key = new SelinuxKey(SelinuxKey.PORT, range(), variant);
        return List.of(new SelinuxSetting(key, SelinuxKey.type(type, absent, "http_port_t")));
    }

    /** The ports as semanage stores them. */
    private String range() {
        Matcher ports = PORTS.matcher(port);
        if (ports.matches()) {
            int low = Integer.parseInt(ports.group(1));
            int high = ports.group(2) == null ? low : Integer.parseInt(ports.group(2));
            if (1 <= low && low <= high && high <= 65535) {
                return low == high ? Integer.toString(low) : low + "-" + high;
            }
        }
        throw new BadResource(Messages.text("SelinuxPortType.invalidPort", port));
    }
}
