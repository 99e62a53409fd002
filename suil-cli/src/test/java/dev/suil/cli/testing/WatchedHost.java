package dev.suil.cli.testing;

import dev.suil.cli.pruning.HostDifferences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Asks a host itself, not suil, what has happened on it. */
public final class WatchedHost {

    public static final Path FILES = Path.of("src/test/resources/nodes/releases");

    private static final String ATTRIBUTES = """
            find /etc /srv /opt /home /usr/local /var/www -xdev -printf 'path %p is %y %m %u:%g\\n' 2>/dev/null
            systemctl list-unit-files --no-legend --state enabled,masked | awk '{ print "boot", $1, $2 }'""";

    private final RealNodes nodes;
    private final String host;
    private String since;

    /** Starts to watch. */
    public WatchedHost(RealNodes nodes, String host) {
        this.nodes = nodes;
        this.host = host;
        since = nodes.shell(host, "date +%s.%6N");
    }

    /** The commands, restarts and written files since the last call, in order. */
    public List<String> timeline() throws IOException {
        List<String> lines = nodes.shell(host, "since=" + since + "\n" + Files.readString(FILES.resolve("timeline.sh")))
                .lines()
                .toList();
        since = lines.get(0);
        return lines.subList(1, lines.size());
    }

    /** What the host is like, one thing on each line. */
    public static Set<String> state(RealNodes nodes, String host) throws IOException {
        Set<String> state = HostDifferences.state(nodes, host);
        state.addAll(nodes.shell(host, ATTRIBUTES).lines().toList());
        return state;
    }

    /** What only {@code after} has, each with a {@code +}, and what it lacks, each with a {@code -}. */
    public static Set<String> changes(Set<String> before, Set<String> after) {
        Set<String> changes = new TreeSet<>();
        after.stream().filter(line -> !before.contains(line)).forEach(line -> changes.add("+" + line));
        before.stream().filter(line -> !after.contains(line)).forEach(line -> changes.add("-" + line));
        return changes;
    }
}
