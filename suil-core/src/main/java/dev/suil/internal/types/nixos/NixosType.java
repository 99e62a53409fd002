package dev.suil.internal.types.nixos;

import dev.suil.internal.files.DiskFolder;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.prepared.PreparedType;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

@Description("The whole system of a NixOS host, from a Nix file of the module or from a flake.")
public record NixosType(
        @Description(single = true) String file,

        @Description(
                "A flake instead of the file: `.` for the folder of the module, or `REFERENCE#OUTPUT`. The value of"
                        + " `nixos` is then only a name. Default output: the node in `nixosConfigurations`.")
        Optional<String> flake,

        @Description("Whether the flake may read this machine's files and environment. Default: only if it needs to,"
                + " with a warning.")
        Optional<Boolean> impure,

        @Description("`switch` activates the system now, `boot` at the next boot. `auto` switches unless the system"
                + " needs a reboot. A key `goal` in the data of the module overrides it. Default: `auto`.")
        Optional<Goal> goal,

        @Description("Whether the host reboots for a different kernel or switch inhibitor. Default: yes.")
        Optional<Boolean> reboot,

        @Description("The seconds after which a host that suil cannot reach returns to its old system; 0 for never."
                + " Default: `confirm` of `deployment`.")
        Optional<Long> confirm,

        @Description("Whether the host first downloads what its own binary caches have. Default: yes.")
        Optional<Boolean> substitute)
        implements PreparedType {

    /** The key of this type. */
    public static final String NAME = "nixos";

    /** When a new system becomes active. */
    public enum Goal {
        AUTO,
        SWITCH,
        BOOT
    }

    public NixosType {
        if (confirm.orElse(0L) < 0) {
            throw new BadResource(Messages.text("NixosType.negativeConfirm"));
        } else if (flake.filter(reference -> !reference.matches("[^-#].*")).isPresent()) {
            throw new BadResource(Messages.text("NixosType.badFlake", flake.get()));
        } else if (impure.isPresent() && flake.isEmpty()) {
            throw new BadResource(Messages.text("NixosType.pureFile"));
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        Path source = files.location(flake.isPresent() ? "" : file);
        if (!DiskFolder.isReal(source)) {
            throw new BadResource(Messages.text("NixosType.needsFolder"));
        }
        return List.of(new NixosResource(this, source, goal.orElse(Goal.AUTO), BuiltSystem.UNKNOWN, false));
    }
}
