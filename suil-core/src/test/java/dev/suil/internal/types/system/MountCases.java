package dev.suil.internal.types.system;

import static dev.suil.internal.types.Fixtures.directory;
import static dev.suil.internal.types.Fixtures.file;
import static dev.suil.internal.types.Fixtures.regular;
import static dev.suil.internal.types.Fixtures.with;

import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.Mounts;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;

final class MountCases implements TypeCases {

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "mount",
                        List.of("/srv/a b"),
                        Map.of("device", "tmpfs", "type", "tmpfs", "options", List.of("ro", "size=1m")),
                        List.of(new MountResource("/srv/a b", "tmpfs /srv/a\\040b tmpfs ro,size=1m 0 0", null))),
                new Good(
                        "mount",
                        List.of("/srv", "/mnt"),
                        Map.of("mounted", "false"),
                        List.of(new MountResource("/srv", null, false), new MountResource("/mnt", null, false))),
                new Good(
                        "mount",
                        List.of("/dev/shm"),
                        Map.of("absent", "true"),
                        List.of(new MountResource("/dev/shm", "", null))),
                new Good(
                        "mount",
                        List.of("/swapfile"),
                        Map.of("type", "swap", "options", "pri=5", "mounted", "true"),
                        List.of(new SwapResource("/swapfile", "/swapfile none swap pri=5 0 0", true))),
                new Good(
                        "mount",
                        List.of("/dev/sdb2"),
                        Map.of("type", "swap", "absent", "true"),
                        List.of(new SwapResource("/dev/sdb2", "", false))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("mount", "/srv", Map.of("type", "ext4"), "needs a device"),
                new Bad("mount", "/dev", Map.of("mounted", "false"), "does not unmount"),
                new Bad("mount", "/run", Map.of("mounted", "false"), "does not unmount"),
                new Bad("mount", "/sys/fs/cgroup", Map.of("mounted", "false"), "does not unmount"),
                new Bad("mount", "none", Map.of("type", "swap"), "such as mount: /swapfile"),
                new Bad("mount", "/x", Map.of("type", "swap", "device", "/dev/sdb2"), "such as mount: /swapfile"));
    }

    @Override
    public List<Case> plans() {
        return List.of(
                new Case(
                        "mount of a different device",
                        new MountResource("/srv", "/dev/b /srv ext4 defaults 0 0", true),
                        mounted("/dev/a /srv ext4 defaults 0 0", Mounts.State.AS_DECLARED),
                        List.of(
                                "mounted: true -> false",
                                "fstab content: /dev/a /srv ext4 defaults 0 0\n -> /dev/b /srv ext4 defaults 0 0\n",
                                "mounted: false -> true"),
                        List.of("mount /srv")),
                new Case(
                        "mount with different options",
                        new MountResource("/srv", "/dev/b /srv ext4 defaults 0 0", true),
                        mounted("/dev/b  /srv\text4 noatime 0 0", Mounts.State.AS_DECLARED),
                        List.of(
                                "fstab content: /dev/b  /srv\text4 noatime 0 0\n -> /dev/b /srv ext4 defaults 0 0\n",
                                "mounted: as before -> as declared"),
                        List.of("mount /srv")),
                new Case(
                        "mount whose entry only has other white space",
                        new MountResource("/srv", "/dev/b /srv ext4 defaults 0 0", true),
                        mounted("/dev/b\t/srv  ext4 defaults", Mounts.State.AS_DECLARED),
                        List.of(),
                        List.of()),
                new Case(
                        "mount that was replaced by another mount",
                        new MountResource("/srv", "/dev/b /srv ext4 defaults 0 0", true),
                        mounted("/dev/b /srv ext4 defaults 0 0", Mounts.State.ANOTHER),
                        List.of("mounted: true -> false", "mounted: false -> true"),
                        List.of("mount /srv")),
                new Case(
                        "swap that is not in use",
                        new SwapResource("/swap", "/swap none swap defaults 0 0", true),
                        swap("/dev/sda1 / ext4 defaults 0 1\n", Mounts.State.NOTHING),
                        List.of(
                                "mounted: false -> true",
                                "fstab content: /dev/sda1 / ext4 defaults 0 1\n ->"
                                        + " /dev/sda1 / ext4 defaults 0 1\n/swap none swap defaults 0 0\n"),
                        List.of("use /swap as swap", "edit /etc/fstab")),
                new Case(
                        "swap that is in use",
                        new SwapResource("/swap", "/swap none swap defaults 0 0", true),
                        swap(
                                "/swap  none\tswap defaults 0 0\n/swap none swap defaults 0 0\n",
                                Mounts.State.AS_DECLARED),
                        List.of(),
                        List.of()),
                new Case(
                        "swap that is listed by its UUID",
                        new SwapResource("/swap", "/swap none swap pri=5 0 0", null),
                        with(
                                swap("UUID=12-34 none swap sw 0 0\n", Mounts.State.AS_DECLARED),
                                SwapNames.of("/swap"),
                                new SwapNames.Names(List.of("UUID=12-34"))),
                        List.of("fstab content: UUID=12-34 none swap sw 0 0\n -> UUID=12-34 none swap pri=5 0 0\n"),
                        List.of("edit /etc/fstab")),
                new Case(
                        "swap to be removed",
                        new SwapResource("/swap", "", false),
                        swap("/swap none swap sw 0 0\n", Mounts.State.AS_DECLARED),
                        List.of("mounted: true -> false", "fstab content: /swap none swap sw 0 0\n -> "),
                        List.of("stop using /swap as swap", "edit /etc/fstab")));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(new Sample<>(
                Mounts.INSTANCE,
                List.of(mount(""), mount("tmpfs / tmpfs ro"), mount("x / ext4 defaults"), mount("/a / none bind")),
                "- - yes\ntmpfs rw,nodev yes\ntmpfs rw yes\next4 rw no\n",
                Map.of(
                        mount(""), Mounts.State.NOTHING,
                        mount("tmpfs / tmpfs ro"), Mounts.State.OTHER_OPTIONS,
                        mount("x / ext4 defaults"), Mounts.State.ANOTHER,
                        mount("/a / none bind"), Mounts.State.ANOTHER)));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(
                new Mistake(
                        new MountResource("/srv/m", "/dev/nosuch /srv/m ext4 defaults 0 0", true),
                        "/dev/nosuch does not exist",
                        null),
                new Mistake(
                        new MountResource("/srv/m", "/srv/data /srv/m none bind 0 0", true),
                        "/srv/data does not exist",
                        directory("/srv/data")),
                new Mistake(
                        new MountResource("/srv/m", "UUID=12-34 /srv/m ext4 defaults 0 0", null),
                        "no device has UUID=12-34",
                        null),
                new Mistake(
                        new SwapResource("/srv/swap", "/srv/swap none swap defaults 0 0", true),
                        "/srv/swap does not exist",
                        file("/srv/swap", Attributes.ANY)));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        if (fact.source() instanceof Mounts) {
            return Mounts.State.NOTHING;
        }
        return fact.source() instanceof SwapNames ? SwapNames.Names.NONE : null;
    }

    @Override
    public List<Resource> resources() {
        return List.of(
                new MountResource("/srv", "tmpfs /srv tmpfs defaults 0 0", true),
                new MountResource("/srv", "tmpfs /srv tmpfs defaults 0 0", false),
                new MountResource("/srv", "", false),
                new MountResource("/srv", "tmpfs /srv tmpfs defaults 0 0", null),
                new MountResource("/srv", null, true),
                new SwapResource("/swap", "/swap none swap defaults 0 0", true),
                new SwapResource("/swap", "/swap none swap defaults 0 0", null),
                new SwapResource("/swap", "", false));
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof Mounts) {
            return Arbitraries.of(Mounts.State.values());
        } else if (fact.source() instanceof SwapNames) {
            return Arbitraries.of(SwapNames.Names.NONE, new SwapNames.Names(List.of("UUID=12-34")));
        }
        return null;
    }

    private static Map<Fact<?, ?>, Object> swap(String fstab, Mounts.State state) {
        return with(file("/etc/fstab", regular(0644, fstab)), Mounts.of("/swap", "/swap none swap"), state);
    }

    private static Map<Fact<?, ?>, Object> mounted(String fstab, Mounts.State state) {
        Map<Fact<?, ?>, Object> known = new HashMap<>(file("/etc/fstab", regular(0644, fstab + "\n")));
        known.put(Mounts.of("/srv", "/dev/b /srv ext4 defaults 0 0"), state);
        return known;
    }

    private static Mounts.Key mount(String entry) {
        return new Mounts.Key("/", entry);
    }
}
