package dev.suil.internal.types.system;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;

@Description("A kernel setting, changed immediately and in a file for the next boot. The value is its name.")
record SysctlType(
        String name,
        @Description("The value. Required unless `absent`.") Optional<String> value,

        @Description(
                value = "The file for the next boot, in which the setting is one line. Default: `" + SysctlResource.FILE
                        + "`.",
                withAbsent = true)
        Optional<String> file,

        @Description("Do not set it at boot; the running kernel keeps its value. Default: no.")
        boolean absent)
        implements ResourceType {

    SysctlType {
        value = value.map(text -> text.strip().replaceAll("\\s+", " "));
        if (value.isEmpty() && !absent) {
            throw new BadResource(Messages.text("SysctlType.settingNeedsValue"));
        } else if (value.orElse("").chars().anyMatch(c -> c < ' ')) {
            throw new BadResource(Messages.text("SysctlType.controlCharacter"));
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        return List.of(new SysctlResource(
                path(), value.orElse(null), file.map(Check::pathBelowRoot).orElse(SysctlResource.FILE)));
    }

    /**
     * Converts the name to a path using sysctl's rules. The first dot or slash in the name determines the separator.
     * The other of the two characters means a dot inside a part. {@code net/ipv4/conf/eth0.100/mtu} and
     * {@code net.ipv4.conf.eth0/100.mtu} are the same.
     */
    private String path() {
        int slash = name.indexOf('/');
        int dot = name.indexOf('.');
        String path = name;
        if (slash < 0 || dot >= 0 && dot < slash) {
            StringBuilder turned = new StringBuilder();
            name.chars().forEach(c -> turned.append(c == '.' ? '/' : c == '/' ? '.' : (char) c));
            path = turned.toString();
        }
        if (!path.matches("[A-Za-z0-9_][A-Za-z0-9_.:@-]*(/[A-Za-z0-9_][A-Za-z0-9_.:@-]*)+")) {
            throw new BadResource(Messages.text("SysctlType.invalidName", name));
        }
        return path;
    }
}
