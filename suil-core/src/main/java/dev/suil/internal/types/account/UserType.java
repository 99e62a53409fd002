package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Bytes;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

@Description("A local user. Fields that you leave out stay as they are; for a new user the system chooses" + " them.")
record UserType(
        String name,

        @Description(value = "The numeric user ID.", single = true)
        Optional<Long> uid,

        @Description("The primary group, by name or number. Default for a new user: a group with the same name as"
                + " the user.")
        Optional<String> group,

        @Description("Other groups that the user must be in, by name or number. Default: none.")
        Optional<List<String>> groups,

        @Description("Remove the user from all groups except `group` and `groups`. Default: no.")
        boolean groupsExact,

        @Description("The full name, or the purpose of the user.")
        Optional<Bytes> comment,

        @Description(value = "The path of the home directory. An existing one is not moved.", single = true)
        Optional<String> home,

        @Description("Create the home directory of a new user. Default: yes, except for a `system` user.")
        Optional<Boolean> createHome,

        @Description("The path of the login shell.") Optional<String> shell,

        @Description("Choose the ID of a new user from the system range. Default: no.")
        boolean system,

        @Description("The hash of the password, as `openssl passwd -6` prints it, or `*` to disable password"
                + " login. Never shown.")
        Optional<String> password,

        @Description("The same, but only for a new user, who can change it later. Use it instead of `password`.")
        Optional<String> initialPassword,

        ExpiryFields expiry,

        @Description(
                "Remove the user, with the crontab, and end the user's processes. A home that stays is given to root."
                        + " Default: no.")
        boolean absent,

        @Description(
                value = "With `absent`: also remove the home directory and the mail. Default: no.",
                withAbsent = true)
        boolean removeHome,

        @Description(
                value = "With `absent`: also stop the system services that run as the user. Default: no; while one"
                        + " runs, the account is only closed, and the node fails.",
                withAbsent = true)
        boolean endProcesses)
        implements ResourceType {

    UserType {
        uid.ifPresent(number -> Check.id("uid", number));
        group.ifPresent(other -> Check.account(Messages.text("Check.group"), other));
        if (removeHome && !absent) {
            throw new BadResource(Messages.text("UserType.removeHomeNeedsAbsent"));
        } else if (endProcesses && !absent) {
            throw new BadResource(Messages.text("UserType.endProcessesNeedsAbsent"));
        } else if (password.isPresent() && initialPassword.isPresent()) {
            throw new BadResource(Messages.text("UserType.conflictingPasswords"));
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        if (absent) {
            return List.of(new UserAbsent(name, removeHome, endProcesses));
        }
        return List.of(new UserResource(
                name,
                uid.orElse(null),
                group.orElse(null),
                groups.orElse(List.of()).stream()
                        .filter(other -> !other.isEmpty())
                        .collect(Collectors.toSet()),
                groupsExact,
                comment.map(text -> new String(text.toArray(), StandardCharsets.UTF_8))
                        .map(text -> Check.passwdText("comment", text))
                        .orElse(null),
                home.map(path -> Check.path(Check.passwdText("home", path))).orElse(null),
                shell.map(path -> Check.path(Check.passwdText("shell", path))).orElse(null),
                password.map(expiry::lock).map(Bytes::of).orElse(null),
                new UserResource.Create(
                        createHome.orElse(!system),
                        system,
                        initialPassword.map(expiry::lock).map(Bytes::of).orElse(null)),
                expiry.expiry(password.isPresent()),
                Set.of()));
    }
}
