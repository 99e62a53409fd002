package dev.suil.testing;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The real hosts that the running test class {@link Needs}. Their full names end in {@code .example.com}. */
public final class Hosts {

    private static final Pattern FORM = Pattern.compile("([a-z0-9-]+)(?:@([a-z]+))?(?: ((?:tmpfs|disk|vm)=\\w+))?");

    private static volatile Hosts current;

    private final HostNetwork network = HostNetwork.own();
    private final Class<?> owner;
    private final Map<String, Declared> declared = new LinkedHashMap<>();
    private final Set<String> started = new HashSet<>();
    private final List<String> packages;

    /** Whether a test has been told how to reach a host. Until then, a reset would change nothing. */
    private volatile boolean used;

    /** @param setting such as {@code tmpfs=120m}, or empty */
    private record Declared(String name, String suite, String setting) {
        static Declared parse(String text) {
            Matcher parts = FORM.matcher(text);
            if (!parts.matches()) {
                throw new IllegalArgumentException(
                        "@Needs has the host '" + text + "': write 'web-01', 'web-01@trixie' or 'web-01 tmpfs=120m'");
            }
            return new Declared(
                    parts.group(1) + ".example.com",
                    parts.group(2) == null ? "bookworm" : parts.group(2),
                    parts.group(3) == null ? "" : parts.group(3));
        }
    }

    private Hosts(Class<?> owner, Needs needs) {
        this.owner = owner;
        Stream.of(needs.hosts()).map(Declared::parse).forEach(host -> declared.put(host.name(), host));
        packages = Stream.of(needs.packages())
                .flatMap(names -> Stream.of(names.strip().split("\\s+")))
                .toList();
    }

    public static Hosts current() {
        if (current == null) {
            throw new IllegalStateException("this test has no hosts: add @Needs(hosts = ...) to its class");
        }
        return current;
    }

    /**
     * Starts the hosts of a class. An emulated one takes minutes, and few tests need the base of Debian 11, so these
     * wait until a test {@link #require}s them.
     */
    static void open(Class<?> owner, Needs needs) {
        if (current != null && current.owner.equals(owner)) {
            return;
        }
        close();
        current = new Hosts(owner, needs);
        current.start(current.declared.values().stream()
                .filter(host ->
                        !host.setting().startsWith("vm=") && !host.suite().equals("bullseye"))
                .toList());
    }

    /** Removes the hosts, because a reset keeps their routing rules and kernel settings. The next class gets new ones. */
    static void close() {
        if (current != null) {
            current = null;
            HostNetwork.own().removeHosts();
        }
    }

    /** Makes sure that these hosts are declared and have been started. */
    public synchronized void require(String... names) {
        for (String name : names) {
            if (!declared.containsKey(name)) {
                throw new IllegalStateException(owner.getSimpleName() + " uses the host " + name
                        + ", but declares only " + declared.keySet() + ": add it to @Needs(hosts = ...)");
            }
            if (!started.contains(name)) {
                start(List.of(declared.get(name)));
            }
        }
    }

    /** Gives hosts a clean disk. */
    public void reset(String... names) {
        require(names);
        if (used) {
            HostNetwork.run(network.script(
                    Stream.concat(Stream.of("reset"), Stream.of(names)).toList()));
        }
    }

    /**
     * Gives hosts a clean disk that has packages. It is cached, so use it where installing is not what a test is about.
     *
     * @param packages the arguments of {@code apt-get install}, or an empty string
     */
    public void resetWith(String packages, String... names) {
        if (packages.isBlank()) {
            reset(names);
        } else {
            require(names);
            HostNetwork.run(script(("reset " + String.join(" ", names) + " --with " + packages).split("\\s+")));
        }
    }

    /** Prepares a call of the {@code nodes} script. */
    public ProcessBuilder script(String... words) {
        used = true;
        return network.script(List.of(words));
    }

    /** A file that the {@code nodes} script writes: {@code hosts.json} or {@code ssh_config}. */
    public Path file(String name) {
        used = true;
        return network.state().resolve(name);
    }

    private void start(Collection<Declared> hosts) {
        hosts.stream()
                .collect(groupingBy(Declared::setting, LinkedHashMap::new, toList()))
                .forEach(this::up);
        hosts.stream().map(Declared::suite).distinct().forEach(this::fetch);
    }

    private void up(String setting, List<Declared> hosts) {
        List<String> words = new ArrayList<>(List.of("up"));
        hosts.forEach(host -> words.add(host.name() + "@" + host.suite()));
        ProcessBuilder up = network.script(words);
        if (!setting.isEmpty()) {
            String[] parts = setting.split("=");
            up.environment().put("SUIL_NODES_" + parts[0].toUpperCase(Locale.ROOT), parts[1]);
        }
        HostNetwork.run(up);
        hosts.forEach(host -> started.add(host.name()));
    }

    private void fetch(String suite) {
        List<String> names = packages.stream()
                .filter(name -> !name.endsWith("!" + suite))
                .map(name -> name.replace("@" + suite, "").replaceFirst("!.*", ""))
                .filter(name -> !name.contains("@"))
                .toList();
        if (!names.isEmpty()) {
            HostNetwork.run(network.script(Stream.concat(Stream.of("fetch", "-s", suite), names.stream())
                    .toList()));
        }
    }
}
