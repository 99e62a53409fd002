package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;

@Description("One package or several. They are installed in one transaction, together with the packages of"
        + " neighbouring items.")
record PackageType(
        List<String> names,

        @Description(
                value = "The exact version, even if a newer one is installed; `1.2*` for any version that"
                        + " starts with `1.2`. Not available for pacman. Default: any.",
                single = true)
        Optional<String> version,

        @Description("Install the newest version that the repositories have. Default: no.")
        boolean latest,

        PackageOptions options,

        @Description("Remove the packages; their configuration files stay. Default: no.")
        boolean absent)
        implements ResourceType {

    PackageType {
        if (version.isPresent() && latest) {
            throw new BadResource(Messages.text("PackageType.versionWithLatest"));
        } else if (!version.orElse("1").matches("[A-Za-z0-9.+:~-]+\\*?")) {
            throw new BadResource(Messages.text("PackageType.invalidVersion"));
        } else if (options.url().isPresent() && latest) {
            throw new BadResource(Messages.text("PackageType.latestWithUrl"));
        } else if (!absent && (options.purge() || options.autoremove())) {
            throw new BadResource(Messages.text("PackageType.needsAbsent"));
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        PackageState state = absent
                ? new PackageState.Absent()
                : latest
                        ? new PackageState.Latest()
                        : version.<PackageState>map(PackageState.Version::new).orElseGet(PackageState.Present::new);
        return List.of(PackageResource.of(node.os().family(), names, state, options));
    }
}
