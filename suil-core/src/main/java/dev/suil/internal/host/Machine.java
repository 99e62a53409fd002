package dev.suil.internal.host;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.OsRelease;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The host facts that are needed before modules can declare resources.
 *
 * @param os its operating system
 * @param host the template variable {@code host}: {@code hostname}, {@code kernel}, {@code cpus}, {@code memory} in
 *     MiB, {@code addresses}, {@code virtualisation}, {@code init} ({@code systemd} or {@code openrc}), {@code mounts},
 *     {@code fqdn}, {@code ipv4} and {@code ipv6}; unknown values are left out
 * @param pending the handlers that earlier applies left pending
 */
public record Machine(
        OsFacts os,
        Map<String, Object> host,
        Set<HandlerRef> pending,
        @Nullable SimulatedHost simulated) {

    private static final Set<String> NUMBERS = Set.of("cpus", "memory");
    private static final Set<String> LISTS = Set.of("addresses", "mounts");
    private static final String ARCH = "SUIL_ARCH";

    /** The size at which {@code os.sh} stops reading. */
    private static final int OS_RELEASE_KIB = 64;

    /** The scripts that read this data. {@link #parse} expects the answers in the same order. */
    public static List<Section> sections() {
        return List.of(
                Section.sharing(Messages.text("Machine.os"), script("os.sh")),
                Section.sharing(Messages.text("Machine.machine"), script("host.sh")),
                pendingHandlers());
    }

    /** The script that reads the pending handlers. {@link #handlers} parses the answer. */
    public static Section pendingHandlers() {
        return Section.sharing(Messages.text("Machine.pendingHandlers"), StateFolder.reading("read_pending"));
    }

    /**
     * Parses the answers from {@link #sections}. Further answers in the list are ignored.
     *
     * @throws dev.suil.SuilException if the OS has a name that cannot be used
     */
    public static Machine parse(List<Answer> answers) {
        if (answers.get(0).output().length() > OS_RELEASE_KIB << 10) {
            throw new SuilException(List.of(Problem.of(
                            ProblemCode.OS_BAD_VALUE, null, Messages.text("Machine.osReleaseTooLarge", OS_RELEASE_KIB))
                    .withHint(Messages.text("Machine.osReleaseTooLargeHint"))));
        }
        String os = answers.get(0).text();
        return new Machine(
                OsRelease.facts(os, OsRelease.fields(os).get(ARCH)),
                host(answers.get(1).text()),
                handlers(answers.get(2)),
                SimulatedHost.parse(OsRelease.fields(os).getOrDefault("SUIL_LIMITS", "")));
    }

    /**
     * Returns a problem if the OS family differs from the cached one, because this may be a different host. Only
     * {@code suil facts} accepts the change.
     */
    public List<Problem> changes(Node node) {
        @Nullable OsFacts before = node.os().orElse(null);
        if (before == null || before.family().equals(os.family())) {
            return List.of();
        }
        return List.of(Problem.of(
                        ProblemCode.OS_CHANGED,
                        null,
                        Messages.text("Machine.familyChanged", os.family(), before.family()))
                .withNode(node.name())
                .withHint(Messages.text("Machine.familyChangedHint", node.name())));
    }

    public static Set<HandlerRef> handlers(Answer answer) {
        Set<HandlerRef> handlers = new LinkedHashSet<>();
        answer.text().lines().forEach(line -> HandlerRef.parse(line).ifPresent(handlers::add));
        return handlers;
    }

    private static Map<String, Object> host(String text) {
        Map<String, Object> host = new LinkedHashMap<>();
        Map<String, List<Object>> lists = new LinkedHashMap<>();
        Map<String, Map<String, String>> routes =
                new TreeMap<>(Map.of("ipv4", new TreeMap<>(), "ipv6", new TreeMap<>()));
        for (String line : text.lines().toList()) {
            int equals = line.indexOf('=');
            if (equals <= 0) {
                continue;
            }
            String name = line.substring(0, equals);
            String value = line.substring(equals + 1);
            Map<String, String> route = routes.get(name.substring(0, Math.max(0, name.indexOf('.'))));
            if (route != null) {
                route.put(name.substring(name.indexOf('.') + 1), value);
            } else if (LISTS.contains(name)) {
                lists.computeIfAbsent(name, key -> new ArrayList<>()).add(value);
            } else if (!NUMBERS.contains(name)) {
                host.put(name, value);
            } else if (value.matches("[0-9]{1,15}")) {
                host.put(name, Long.valueOf(value));
            }
        }
        lists.forEach(
                (name, values) -> host.put(name, values.stream().distinct().toList()));
        host.putAll(routes);
        return host;
    }

    private static String script(String name) {
        return Bundled.text(Machine.class, name);
    }
}
