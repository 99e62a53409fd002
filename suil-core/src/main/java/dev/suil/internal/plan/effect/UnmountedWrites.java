package dev.suil.internal.plan.effect;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.DueChange;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.UserResource;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.paths.Mounts;
import dev.suil.internal.types.system.MountResource;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the items that write below a file system which only the next boot mounts. That mount would hide their files. */
final class UnmountedWrites {

    private UnmountedWrites() {}

    static <E extends Exception> List<Flaw> in(Outlook<E> outlook) throws E {
        List<Flaw> flaws = new ArrayList<>();
        for (Desired.Item item : outlook.declared().toList()) {
            if (!(Outlook.shown(item) instanceof MountResource mount) || !mount.waitsForBoot()) {
                continue;
            }
            Optional<Desired.Item> changing = outlook.changes().stream()
                    .map(DueChange::item)
                    .takeWhile(step -> !mayMount(step))
                    .filter(step -> !Removing.is(step) && writesBelow(step, mount.path()))
                    .findFirst();
            Optional<Desired.Item> writer = changing.or(() -> outlook.planned().stream()
                    .filter(other -> !outlook.changes(other) && writesBelow(other, mount.path()))
                    .findFirst());
            if (writer.isPresent() && outlook.ask(mount.fact()) == Mounts.State.NOTHING) {
                // A handler of the entry may mount it in time.
                boolean mayBeMounted =
                        outlook.changes(item) && !item.declared().notifies().isEmpty();
                flaws.add(new Flaw(
                        item,
                        Messages.text("UnmountedWrites.hidden", writer.get().id()),
                        mount.path(),
                        changing.isPresent() && !mayBeMounted));
            }
        }
        return flaws;
    }

    private static boolean mayMount(Desired.Item item) {
        return Outlook.isCommandWith(item, "mount")
                || item.id().type().equals("service") && item.id().name().endsWith("mount");
    }

    private static boolean writesBelow(Desired.Item item, String point) {
        Resource resource = Outlook.shown(item);
        if (resource instanceof UserResource user) {
            return user.create().home()
                    && Objects.requireNonNullElse(user.home(), "/home/" + user.name())
                            .startsWith(point + "/");
        } else if (resource instanceof CommandResource command) {
            return !mayMount(item)
                    && command.created()
                            .filter(path -> path.startsWith(point + "/"))
                            .isPresent();
        }
        boolean isOnlyFolder = resource instanceof DirectoryResource || resource instanceof MountResource;
        return !BuiltInResource.clears(resource)
                && Stream.concat(resource.fills().stream(), resource.edits().stream())
                        .anyMatch(path -> path.startsWith(point + "/") || path.equals(point) && !isOnlyFolder);
    }
}
