package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;

@Description(
        "A public key with which a user can log in over SSH, in `.ssh/authorized_keys`. The value is" + " the user.")
record AuthorizedKeyType(
        String user,

        @Description(value = "The public key as in a `.pub` file, or a list of keys.", withAbsent = true)
        List<String> key,

        @Description("Options before the key: `no-pty,from=\"192.0.2.*\"`. Default: none.")
        Optional<String> options,

        @Description(
                value = "Another file, as `AuthorizedKeysFile` of sshd names it: `%u` is the user. Its folder must"
                        + " exist. Default: the file in the user's home directory.",
                withAbsent = true)
        Optional<String> path,

        @Description("Remove all other keys of the user, except those that other items declare. Default: no.")
        boolean exact,

        @Description("Remove the key. Default: no.") boolean absent)
        implements ResourceType {

    AuthorizedKeyType {
        Check.account(Messages.text("Check.user"), user);
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        KeyFile file = new KeyFile(user, path.map(this::path).orElse(AuthorizedKeyResource.DEFAULT));
        List<SshKey> keys = SshKey.lines(key)
                .map(one -> SshKey.of(one, options.orElse("")))
                .map(one -> absent ? one : KeyEncoding.checked(one))
                .toList();
        if (exact) {
            return List.of(new AuthorizedKeyResource(file, keys, true, false));
        } else if (keys.isEmpty()) {
            throw new BadResource(Messages.text("AuthorizedKeyType.missingKey"));
        }
        return keys.stream()
                .<Resource>map(one -> new AuthorizedKeyResource(file, List.of(one), false, absent))
                .toList();
    }

    private String path(String pattern) {
        String path = Check.pathBelowRoot(pattern.replace("%u", user));
        if (path.contains("%")) {
            throw new BadResource(Messages.text("AuthorizedKeyType.invalidPlaceholder"));
        }
        return path;
    }
}
