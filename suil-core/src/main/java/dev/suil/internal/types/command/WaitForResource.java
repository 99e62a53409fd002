package dev.suil.internal.types.command;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.facts.SeparateShell;
import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import dev.suil.resource.Sh;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A condition that must be true before the next resources are applied.
 *
 * @param id identifies the condition
 * @param probe a command without side effects that succeeds once the condition is true. Otherwise its last output line
 *     says why not
 * @param seconds the maximum time to wait
 * @param programs the probe needs one of them; empty if it needs none
 */
public record WaitForResource(ResourceId id, Command probe, long seconds, List<String> programs)
        implements BuiltInResource {

    private static final Pattern ADDRESS = Pattern.compile("(?:([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]):)?([0-9]{1,5})");
    private static final Set<String> SELF = Set.of("", "localhost", "127.0.0.1", "[::1]");

    public WaitForResource {
        if (seconds < 1 || seconds > 86_400) {
            throw new ResourceType.BadResource(Messages.text("WaitForResource.invalidTimeout"));
        }
    }

    /** The condition {@code name} of a {@code wait_for}. */
    public WaitForResource(String name, Command probe, long seconds) {
        this(new ResourceId("wait_for", name), probe, seconds, List.of());
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(fact());
    }

    @Override
    public Footprint footprint() {
        return Footprint.NONE;
    }

    @Override
    public List<Need> needs() {
        return programs.isEmpty() ? List.of() : List.of(Needs.program(programs.toArray(String[]::new)));
    }

    @Override
    public Work work(Facts facts, boolean force) {
        boolean is = facts.get(fact());
        if (is && !force) {
            return Work.nothing();
        }
        List<StepChange> changes = is ? List.of() : List.of(StepChange.of(Aspect.RUN, "ready", "no", "yes"));
        Operation operation = Operation.of(Messages.text("WaitForResource.wait", id.name()), script())
                .withTimeout(Duration.ofSeconds(seconds + 30));
        return new Work(changes, List.of(operation), Map.of(fact(), true), true);
    }

    private Fact<CommandCheck, Boolean> fact() {
        return CommandChecks.succeeds(probe);
    }

    private String script() {
        return "limit=" + seconds + "\nend=$(($(date +%s) + limit))\n"
                + "until why=$(" + SeparateShell.of("", probe) + " </dev/null 2>&1); do\n"
                + """
                  if [ "$(date +%s)" -ge "$end" ]; then
                    why=$(printf '%s' "$why" | tail -n 1)
                    echo "it was not ready after $limit s${why:+: $why}" >&2
                    exit 1
                  fi
                  sleep 1
                done
                """;
    }

    /** The command that checks if {@code name}, a path or a port, is available. Stored digests cover its strings. */
    static Command probe(String name) {
        if (name.startsWith("/")) {
            return new Command(List.of("test", "-e", Check.path(name)), false);
        }
        Matcher address = ADDRESS.matcher(name);
        int port = address.matches() ? Integer.parseInt(address.group(2)) : 0;
        if (port < 1 || port > 0xFFFF) {
            throw new ResourceType.BadResource(Messages.text("WaitForResource.neitherPathNorPort", name));
        }
        String host = address.group(1) == null ? "" : address.group(1);
        return new Command(List.of(SELF.contains(host) ? listening(port) : reachable(host, port)), true);
    }

    /** Checks if a port on the node is open. The kernel lists open ports, so this needs no network program. */
    private static String listening(int port) {
        return "cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | awk -v port=:" + String.format(Locale.ROOT, "%04X", port)
                + " '$4 == \"0A\" && substr($2, length($2) - 4) == port { found = 1 } END { exit !found }'";
    }

    private static String reachable(String host, int port) {
        String plain = Sh.quote(host.replaceAll("[\\[\\]]", ""));
        return "host=" + plain + " port=" + port + "\n" + Bundled.script(WaitForResource.class, "port-reachable.sh");
    }
}
