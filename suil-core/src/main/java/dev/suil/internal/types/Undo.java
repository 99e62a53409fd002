package dev.suil.internal.types;

import dev.suil.internal.facts.Alternatives;
import dev.suil.internal.facts.AptKey;
import dev.suil.internal.facts.FileKey;
import dev.suil.internal.facts.GitTrees;
import dev.suil.internal.facts.Hostnames;
import dev.suil.internal.facts.Locales;
import dev.suil.internal.facts.Mounts;
import dev.suil.internal.facts.NixosHosts;
import dev.suil.internal.facts.OpenRcServices;
import dev.suil.internal.facts.OtherUsers;
import dev.suil.internal.facts.PackageKey;
import dev.suil.internal.facts.SshFiles;
import dev.suil.internal.facts.Sysctls;
import dev.suil.internal.facts.SystemdUnits;
import dev.suil.internal.facts.Trees;
import dev.suil.internal.text.Bundled;
import dev.suil.internal.text.Messages;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines what a host must save so that it can undo a change to a resource. Resource types need no code for this:
 * their possible changes are inferred from the facts that they read.
 */
public final class Undo {

    private Undo() {}

    /** The script that saves state and undoes changes on the host. */
    public static String script() {
        return FolderScripts.MAKE + FolderScripts.REMOVE + OtherUsers.FOLLOW
                + SystemdScripts.STATES
                + Bundled.text(Undo.class, "undo.sh");
    }

    /** Returns the shell calls that back up anything that {@code resource} may change. Each call is one line. */
    public static Set<String> saving(Resource resource) {
        if (resource instanceof RunAs other) {
            return saving(other.resource());
        } else if (resource instanceof FileResource file) {
            return Set.of(call(file.existing().follow() ? "followed" : "file", file.path()));
        } else if (resource instanceof UserResource user) {
            return Set.of(call("user", user.name(), user.home() == null ? "" : user.home()));
        } else if (resource instanceof UserAbsent user) {
            return Set.of(user.removeHome() ? call("user_with_home", user.name()) : call("accounts", user.name()));
        } else if (resource instanceof GroupResource group) {
            return Set.of(call("accounts", group.name()));
        } else if (resource instanceof ArchiveResource archive) {
            return Set.of(call("tree", archive.path()));
        } else if (resource instanceof DirectoryResource directory) {
            boolean removes = directory.purge() || directory.absent() && directory.recurse();
            return Set.of(call(removes ? "tree" : directory.recurse() ? "owners" : "file", directory.path()));
        } else if (resource instanceof NixosResource) {
            return Set.of("nixos");
        } else if (resource instanceof UpgradeResource) {
            return Set.of("packages");
        } else if (resource instanceof RunHandlers
                || resource instanceof NixosResource.Kernel
                || resource instanceof WaitForResource
                || resource instanceof CertificateCheck
                || resource instanceof RestartResource) {
            return Set.of();
        }
        Set<String> calls = new LinkedHashSet<>();
        if (resource instanceof FirewallRules || resource instanceof FirewallDefault) {
            calls.add("firewall");
        }
        if (resource instanceof PackageResource packages && packages.options().purge()) {
            calls.add(call("other", Messages.text("Undo.configurationFiles", String.join(", ", packages.names()))));
        }
        resource.reads().forEach(fact -> calls.addAll(saving(fact)));
        return calls.isEmpty() ? Set.of(other(resource)) : calls;
    }

    private static List<String> saving(Fact<?, ?> fact) {
        Object key = fact.key();
        if (key instanceof FileKey file) {
            return List.of(call("file", file.path()));
        } else if (key instanceof Trees.Key tree) {
            return List.of(call("tree", tree.path()));
        } else if (key instanceof GitTrees.Key tree) {
            return List.of(call("tree", tree.path()));
        } else if (key instanceof Mounts.Key mount) {
            return List.of(call("other", "mount " + mount.path()));
        } else if (key instanceof AptKey || key instanceof PackageKey) {
            return List.of("packages");
        } else if (fact.source() instanceof SystemdUnits || fact.source() instanceof OpenRcServices) {
            return List.of(service(key.toString()));
        } else if (fact.source() instanceof SshFiles) {
            return List.of(call("ssh_file", key.toString()));
        } else if (fact.source() instanceof Sysctls) {
            return List.of(call("sysctl", key.toString()));
        } else if (fact.source() instanceof Locales) {
            return List.of(call("other", "locale " + key));
        } else if (fact.source() instanceof Alternatives) {
            return List.of(call("alternative", key.toString()));
        } else if (fact.source() instanceof Hostnames) {
            return List.of(call("file", "/etc/hostname"), "hostname_of_kernel");
        }
        return List.of();
    }

    /** Like {@link #saving}, for a handler. {@code service} is the service that it reloads or restarts, or null. */
    public static Set<String> savingHandler(String name, @Nullable String service) {
        return switch (name) {
            case NixosHosts.ACTIVATE -> Set.of("nixos");
            case NixosHosts.CHECK -> Set.of();
            default -> Set.of(service == null ? "handler" : service(service));
        };
    }

    private static String service(String name) {
        return call("service", name);
    }

    private static String other(Resource resource) {
        return call("other", resource.id().toString().replace('\n', ' '));
    }

    private static String call(String function, String... words) {
        List<String> call = new ArrayList<>(List.of(function));
        call.addAll(List.of(words));
        return Sh.words(call);
    }
}
