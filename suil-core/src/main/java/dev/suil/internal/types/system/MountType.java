package dev.suil.internal.types.system;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.IdleFields;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.Mounts;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

@Description(
        "A file system: its entry in `/etc/fstab`, and whether it is mounted. The value is the path where it is mounted,"
                + " which is created if it does not exist. For swap, the value is the swap file or the device.")
record MountType(
        String path,

        @Description("The device: `/dev/sdb1`, `UUID=...`, `server:/path` or `tmpfs`. Without it, the"
                + " entry stays as it is.")
        Optional<String> device,

        @Description(value = "The type of the file system, or `swap`. Required with `device`.", withAbsent = true)
        Optional<String> type,

        @Description("The options. Default: `defaults`.") Optional<List<String>> options,

        @Description("The fifth field of the entry. Default: 0.")
        Optional<Long> dump,

        @Description("The order in which it is checked at boot. Default: 0, never.")
        Optional<Long> pass,

        @Description("`yes` mounts it now, `no` unmounts it. Default: unchanged.")
        Optional<Boolean> mounted,

        @Description("Unmount it and remove the entry; the directory stays. Default: no.")
        boolean absent)
        implements ResourceType, IdleFields {

    private static final String SWAP = "swap";

    MountType {
        if (type.orElse("").equals(SWAP) && (device.isPresent() || !path.startsWith("/"))) {
            throw new BadResource(Messages.text("MountType.invalidSwap"));
        }
        path = Check.path(path);
    }

    @Override
    public List<Idle> idleFields() {
        return IdleFields.withAbsent(absent && !type.orElse(SWAP).equals(SWAP), "type");
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        if (type.orElse("").equals(SWAP)) {
            return List.of(new SwapResource(
                    path, absent ? "" : entry(path, "none", SWAP), absent ? Boolean.FALSE : mounted.orElse(null)));
        } else if (absent) {
            return List.of(new MountResource(path, "", MountResource.isOfSystem(path) ? null : false));
        }
        boolean ofEntry = Stream.of(device, type, options, dump, pass).anyMatch(Optional::isPresent);
        return List.of(new MountResource(path, ofEntry || mounted.isEmpty() ? entry() : null, mounted.orElse(null)));
    }

    private String entry() {
        if (device.isEmpty() || type.isEmpty()) {
            throw new BadResource(Messages.text("MountType.missingDeviceOrType"));
        }
        return entry(device.get(), path, type.get());
    }

    private String entry(String device, String point, String type) {
        String all = String.join(
                ",",
                options.orElse(List.of()).stream()
                        .filter(option -> !option.isEmpty())
                        .toList());
        return String.join(
                " ",
                checked("device", device),
                Mounts.field(point),
                checked("type", type),
                all.isEmpty() ? "defaults" : checked("options", all),
                digit(dump),
                digit(pass));
    }

    private static String checked(String field, String text) {
        if (text.chars().anyMatch(c -> c < ' ' || c == 0x7f) || text.startsWith("#")) {
            throw new BadResource(Messages.text("MountType.forbiddenCharacter", field));
        }
        return Mounts.field(text);
    }

    private static String digit(Optional<Long> number) {
        long digit = number.orElse(0L);
        if (digit < 0 || digit > 9) {
            throw new BadResource(Messages.text("MountType.invalidDumpOrPass"));
        }
        return Long.toString(digit);
    }
}
