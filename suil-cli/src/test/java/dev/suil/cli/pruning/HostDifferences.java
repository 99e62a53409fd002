package dev.suil.cli.pruning;

import dev.suil.cli.testing.RealNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares a host that was pruned with a fresh one. Each state is the output of {@link #lastState}.
 *
 * @param touched the paths that a plan has ever named
 * @param listed the leftovers that stay, each as {@code name # reason}
 */
public record HostDifferences(Set<String> used, Set<String> fresh, Set<String> touched, Set<String> listed) {

    /** The paths that resources write without having them in their name. */
    private static final String UNNAMED = "/etc/(cron.d/(alpha|beta)|apt/sources.list.d/.*|suil/firewall/.*|fstab"
            + "|localtime|hostname|alternatives/pager|sysctl.d/.*suil.*|ssh/ssh_known_hosts"
            + "|systemd/system/.*(alpha|beta|dpkg-db-backup).*)|/opt/.*";

    /** Its lines are compared one by one, because their order follows the history. */
    private static final String SYSCTL = "/etc/sysctl.d/99-zz-suil.conf";

    private static final String LOGINS = """
            for name in alpha beta found alpha-admin beta-admin; do
              ssh -F /dev/null -o BatchMode=yes -o IdentitiesOnly=yes -i %s -o UserKnownHostsFile=%s $name@%s \\
                'echo login $USER $SHELL $(id -Gn | xargs -n 1 | sort)' 2>/dev/null
            done; :""";

    /** What a host is like, one thing on each line. */
    public static Set<String> state(RealNodes nodes, String host) throws IOException {
        String script = Files.readString(RandomData.FILES.resolve("state.sh"));
        return new TreeSet<>(nodes.shell(host, script).lines().toList());
    }

    /** Adds who can log in over SSH. It stops fail2ban, which would ban this machine for the failed attempts. */
    static Set<String> lastState(RealNodes nodes, String host) throws IOException {
        Set<String> state = state(nodes, host);
        RealNodes.Host at = nodes.host(host);
        nodes.shell(host, "systemctl stop fail2ban 2>&1; :");
        nodes.outside(host, LOGINS.formatted(at.identityFile(), at.knownHosts(), at.address()))
                .lines()
                .forEach(state::add);
        return state;
    }

    /** The path in the name of a resource or a leftover; empty if it has none. */
    static String path(String name) {
        return name.replaceFirst(" # .*", "").replaceFirst("^[^/]*", "").replaceFirst(": .*", "");
    }

    /** The lines that only the used host has, after a {@code +}, and those that it lacks, after a {@code -}. */
    Set<String> unexplained() {
        Set<String> differences = new TreeSet<>();
        used.stream().filter(line -> !fresh.contains(line)).forEach(line -> differences.add("+" + line));
        fresh.stream().filter(line -> !used.contains(line)).forEach(line -> differences.add("-" + line));
        differences.removeIf(line -> isAllowed(line.substring(1).split(" "), line.startsWith("+")));
        return differences;
    }

    private boolean isAllowed(String[] words, boolean extra) {
        String name = words.length > 1 ? words[1] : "";
        return switch (words[0]) {
            case "packaged", "installed" -> true;
            case "path" -> isAllowedPath(name, extra) || (name.equals(SYSCTL) && words[2].equals("content"));
            // A package that was there as a dependency stays marked as wanted.
            case "package" -> extra && (isListed("package " + name) || fresh.contains("installed " + name));
            case "mount" -> extra && isListed("mount " + name);
            // The default of the firewall stays, with its own ports and the items that are still declared.
            case "open" ->
                extra
                        && isListed("firewall default")
                        && (name.matches("22|53|68|546")
                                || name.equals("8099") && hasFresh("path /etc/suil/firewall/(alpha|beta)\\..*"));
            default -> false;
        };
    }

    private boolean isAllowedPath(String name, boolean extra) {
        boolean ofSuil = touched.contains(name) || name.matches(UNNAMED);
        boolean kept = listed.stream()
                .map(HostDifferences::path)
                .anyMatch(path -> !path.isEmpty() && (name + "/").startsWith(path + "/"));
        // A package is never purged, so the files that it brought stay.
        boolean packaged = used.stream()
                .filter(line -> line.startsWith("packaged " + name + " ") || line.startsWith("packaged " + name + "/"))
                .anyMatch(line ->
                        extra && (!line.contains(name + " ") || used.contains(line.replace("packaged", "path"))));
        boolean emptyMountPoint = extra && name.startsWith("/mnt/");
        boolean ofKeptMount = name.equals("/etc/fstab") && listed.stream().anyMatch(one -> one.startsWith("mount "));
        boolean oldRelease = extra && name.matches("/opt/(alpha|beta)app/releases/.*");
        boolean ofKeptFirewall = name.matches("/etc/suil/firewall(/ssh\\.nft)?") && isListed("firewall ssh");
        boolean other = !ofSuil || name.endsWith("/mine") || name.contains("/.git/") || name.equals("/etc/edited.conf");
        return other || kept || packaged || emptyMountPoint || ofKeptMount || oldRelease || ofKeptFirewall;
    }

    private boolean isListed(String name) {
        return listed.stream().anyMatch(one -> one.startsWith(name + " "));
    }

    private boolean hasFresh(String pattern) {
        return fresh.stream().anyMatch(line -> line.matches(pattern));
    }
}
