package dev.suil.internal.types.file;

import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.facts.CommandOutput;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Knows the files that make a service run: units, cron jobs and the sites of web servers. */
public final class ServiceFiles {

    private static final Pattern UNIT =
            Pattern.compile("/etc/systemd/system/([^/]+\\.(service|timer|socket|path|target))");
    private static final Pattern JOB = Pattern.compile("/etc/cron\\.(d|hourly|daily|weekly|monthly)/[^/]+");
    private static final Pattern SITE = Pattern.compile(
            "(/etc/(nginx|apache2|httpd|caddy|lighttpd))/(sites-available|sites-enabled|conf\\.d|http\\.d|vhosts\\.d)/[^/]+");

    /** {@code conf.d} also has the settings of the whole server. */
    private static final Pattern SERVES = Pattern.compile("(?im)^\\h*+(server\\s*\\{|<VirtualHost\\b)");

    /** What guards the access to a host, or mounts its data. */
    private static final Pattern GUARD = Pattern.compile(
            "(?im)^[^#\\n]*(?<![\\w.-])(sshd|nft|ip6?tables(-restore)?|ufw|firewalld|mount|cryptsetup)(?![\\w./-])");

    private ServiceFiles() {}

    static Optional<String> unit(String path) {
        Matcher unit = UNIT.matcher(path);
        return unit.matches() ? Optional.of(unit.group(1)) : Optional.empty();
    }

    /** Whether a file at this path can be one. */
    public static boolean has(String path) {
        return path.startsWith("/etc/")
                && Stream.of(UNIT, JOB, SITE)
                        .anyMatch(kind -> kind.matcher(path).matches());
    }

    /** Whether the file is one, and does not belong to sshd, a firewall or a mount. */
    static boolean canRetire(String path, String content) {
        if (SITE.matcher(path).matches()) {
            return path.contains("/sites-") || SERVES.matcher(content).find();
        }
        String commands = unit(path).isEmpty()
                ? content
                : content.lines().filter(line -> line.startsWith("Exec")).collect(Collectors.joining("\n"));
        return has(path)
                && !path.matches(".*/(sshd?|firewall[^/]*|nftables|ufw|ip6?tables[^/]*)(\\.\\w+)?")
                && !GUARD.matcher(commands).find();
    }

    /** Whether two versions of a file of cron differ only in comments and spaces, as after suil has added its heading. */
    static boolean hasSameJobs(String path, String one, String other) {
        return path.startsWith("/etc/cron.d/") && jobs(one).equals(jobs(other));
    }

    private static List<String> jobs(String text) {
        return text.lines()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    /** The links that enable the site at {@code path}, one in each line; empty for any other path. */
    static Optional<Fact<Command, CommandOutput.Output>> links(String path) {
        Matcher site = SITE.matcher(path);
        return site.matches() && site.group(3).equals("sites-available")
                ? Optional.of(CommandOutput.of(new Command(
                        List.of("for link in " + site.group(1) + "/sites-enabled/* " + site.group(1)
                                + "/conf.d/*; do [ ! -L \"$link\" ] || [ ! \"$link\" -ef " + Sh.quote(path)
                                + " ] || echo \"$link\"; done"),
                        true)))
                : Optional.empty();
    }

    static Fact<?, Boolean> isOfPackage(String path) {
        String file = Sh.quote(path);
        return CommandChecks.holds(
                "a package owns " + path,
                "dpkg-query -S " + file + " || rpm -qf " + file + " || pacman -Qo " + file + " || apk info -W " + file
                        + " | grep -q ' is owned by '");
    }
}
