package dev.suil.internal.plan.warn;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.DueChange;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.UserAccount;
import dev.suil.internal.types.account.UserKey;
import dev.suil.internal.types.account.UserResource;
import dev.suil.internal.types.account.UsersSource;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.contract.RunAs;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.ItemText;
import dev.suil.internal.types.source.ArchiveResource;
import dev.suil.internal.types.source.GitResource;
import dev.suil.internal.types.system.MountResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the folders in a user's home that a change creates only as parents. They belong to root. */
record HomeParents<E extends Exception>(Outlook<E> outlook, List<Desired> desired) {

    /**
     * New folders below one that may be a home.
     *
     * @param parents from the top down
     * @param isNew whether an earlier change creates the user
     */
    private record Suspect(Desired.Item item, String user, String home, List<String> parents, boolean isNew) {

        Fact<FileKey, FileState> inSkeleton(String parent) {
            return FilesSource.attributes("/etc/skel" + parent.substring(home.length()));
        }

        Stream<? extends Fact<?, ?>> questions() {
            return isNew ? parents.stream().map(this::inSkeleton) : Stream.of(UsersSource.of(user, false));
        }
    }

    List<String> warnings() throws E {
        List<Suspect> suspects = new ArrayList<>();
        Map<String, String> newHomes = new HashMap<>();
        List<String> brought = new ArrayList<>();
        for (int i = 0; i < outlook.changes().size(); i++) {
            DueChange change = outlook.changes().get(i);
            Optional<String> folder = folder(change.resource());
            // A mount inside a home is refused, whoever owns its parents.
            if (folder.isPresent()
                    && !(change.resource() instanceof MountResource)
                    && !(change.item().applied() instanceof RunAs other
                            && !other.user().equals("root"))) {
                suspects.addAll(suspects(change.item(), folder.get(), outlook.before(i), newHomes, brought));
            }
            if (change.resource() instanceof UserResource user
                    && user.create().home()
                    && !outlook.before(i)
                            .get(UsersSource.of(user.name(), false))
                            .exists()) {
                newHomes.put(Objects.requireNonNullElse(user.home(), "/home/" + user.name()), user.name());
            } else if (DirectoryResource.in(change.resource()) == null) {
                folder.ifPresent(brought::add);
            }
        }
        Facts now = outlook.now(suspects.stream().flatMap(Suspect::questions).toList());
        List<String> warnings = new ArrayList<>();
        for (Suspect one : suspects) {
            List<String> parents = one.parents.stream()
                    .filter(parent ->
                            !one.isNew || !now.get(one.inSkeleton(parent)).exists())
                    .toList();
            if (!parents.isEmpty() && (one.isNew || one.home.equals(homeOf(one.user, now)))) {
                String items = parents.stream()
                        .map(parent -> ItemText.of("directory", parent)
                                .text("owner", one.user)
                                .toString())
                        .collect(Collectors.joining(", "));
                warnings.add(Pitfalls.warning(
                        one.item, Messages.text("HomeParents.root", String.join(", ", parents), one.user, items)));
            }
        }
        return warnings;
    }

    /** The folder that {@code resource} creates with its parents. */
    private static Optional<String> folder(Resource resource) {
        DirectoryResource folder = DirectoryResource.in(resource);
        if (folder != null && !folder.absent()) {
            return Optional.of(folder.path());
        } else if (resource instanceof ArchiveResource archive) {
            return Optional.of(archive.path());
        } else if (resource instanceof GitResource git && !git.url().isEmpty()) {
            return Optional.of(git.path());
        }
        return resource instanceof MountResource mount && mount.entry() != null && Boolean.TRUE.equals(mount.mounted())
                ? Optional.of(mount.path()).filter(path -> path.startsWith("/"))
                : Optional.empty();
    }

    /** @param brought the folders that earlier changes fill with unknown content */
    private List<Suspect> suspects(
            Desired.Item item, String path, Facts facts, Map<String, String> newHomes, List<String> brought) {
        List<Suspect> suspects = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (String above = Check.parent(path); !above.equals("/"); above = Check.parent(above)) {
            Fact<FileKey, FileState> fact = FilesSource.attributes(above);
            FileState is = facts.has(fact) ? facts.get(fact) : FileState.UNKNOWN;
            String user = newHomes.getOrDefault(above, is.owner().name());
            if (user != null && !user.equals("root")) {
                List<String> parents = missing.stream()
                        .filter(parent -> brought.stream().noneMatch(folder -> isIn(parent, folder)))
                        .filter(parent -> !isDeclared(parent, item))
                        .toList();
                if (!parents.isEmpty()) {
                    suspects.add(new Suspect(item, user, above, parents, newHomes.containsKey(above)));
                }
            } else if (!is.exists()) {
                missing.add(0, above);
            }
        }
        return suspects;
    }

    /** Whether an item decides the owner of {@code parent}, or an earlier one than {@code item} creates it in its own way. */
    private boolean isDeclared(String parent, Desired.Item item) {
        return Desired.resources(desired)
                        .flatMap(resource -> PathAttributes.of(resource).stream())
                        .anyMatch(set -> set.path().equals(parent)
                                || set.deep() && set.attributes().owner() != null && isIn(parent, set.path()))
                || outlook.changes().stream()
                        .takeWhile(change -> !change.item().id().equals(item.id()))
                        .anyMatch(change -> creates(change, parent));
    }

    private static boolean creates(DueChange change, String parent) {
        return change.resource() instanceof CommandResource command
                ? command.when().creates() != null && isIn(command.when().creates(), parent)
                : parent.endsWith("/.ssh") && change.item().id().type().matches("authorized_key|known_host");
    }

    private @Nullable String homeOf(String user, Facts now) {
        Fact<UserKey, UserAccount> fact = UsersSource.of(user, false);
        UserAccount account = (outlook.atTheEnd().has(fact) ? outlook.atTheEnd() : now).get(fact);
        return account.home() == null ? "/home/" + user : account.home().replaceFirst("/+$", "");
    }

    private static boolean isIn(String path, String folder) {
        return (path + "/").startsWith(folder + "/");
    }
}
