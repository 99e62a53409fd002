package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

@Description("The public keys of another host, so that SSH clients on the node can check that they reach the right one."
        + " The value is the name or address with which they connect.")
record KnownHostType(
        String host,

        @Description("The public key, or a list of keys: as in a `.pub` file, or as `ssh-keyscan` prints them. Required"
                + " unless `absent`.")
        Optional<List<String>> key,

        @Description(value = "The port of its SSH server. Default: 22.", withAbsent = true)
        Optional<Long> port,

        @Description(
                value = "The only user who gets the keys, in `.ssh/known_hosts`. Default: all users, in"
                        + " `/etc/ssh/ssh_known_hosts`.",
                withAbsent = true)
        Optional<String> user,

        @Description("Remove all keys of the host. Default: no.")
        boolean absent)
        implements ResourceType {

    private static final long SSH = 22;
    private static final long LAST_PORT = 65535;

    KnownHostType {
        if (!host.matches("[A-Za-z0-9*?:][A-Za-z0-9*?:._%-]*")) {
            throw new BadResource(Messages.text("KnownHostType.invalidHost", host));
        }
        port.filter(number -> number < 1 || number > LAST_PORT).ifPresent(number -> {
            throw new BadResource(Messages.text("KnownHostType.invalidPort", LAST_PORT));
        });
        user.ifPresent(name -> Check.account(Messages.text("Check.user"), name));
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        String name = host.toLowerCase(Locale.ROOT);
        String known = port.orElse(SSH) == SSH ? name : "[" + name + "]:" + port.get();
        return List.of(new KnownHostResource(
                user.map(one -> new KeyFile(one, "known_hosts")).orElse(KnownHostResource.GLOBAL),
                known,
                absent ? List.of() : keys(known)));
    }

    /** The keys of the host {@code name}. Each line of {@code ssh-keyscan} output names its host. */
    private List<SshKey> keys(String name) {
        List<SshKey> all = SshKey.lines(key.orElse(List.of()))
                .map(line -> KeyEncoding.checked(SshKey.of(line, "")))
                .toList();
        List<SshKey> own = all.stream()
                .filter(one -> one.before().isEmpty() || KnownHostResource.names(one.before(), name))
                .map(one -> new SshKey(one.blob(), one.type() + " " + one.blob()))
                .distinct()
                .toList();
        if (all.isEmpty()) {
            throw new BadResource(Messages.text("KnownHostType.knownHostNeedsKey"));
        } else if (own.isEmpty()) {
            throw new BadResource(
                    Messages.text("KnownHostType.hostMismatch", name, all.get(0).before()));
        }
        return own;
    }
}
