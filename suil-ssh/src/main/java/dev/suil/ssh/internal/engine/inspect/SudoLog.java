package dev.suil.ssh.internal.engine.inspect;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import dev.suil.resource.Facts;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Whether sudo records the input or the output of suil's shell, and so the secrets that pass through it. */
final class SudoLog implements FactSource<String, SudoLog.Recording> {

    /** The only fact that this source provides. */
    static final Fact<String, Recording> FACT = new Fact<>(new SudoLog(), "own");

    private static final Pattern SETTING =
            Pattern.compile("(?<![^\\s,])(!|NO)?(log_(?:input|output|stdin|stdout)(?=,|$)|LOG_(?:INPUT|OUTPUT)(?=:))");

    /** The lines of {@code sudo -l} that apply to root's {@code /bin/sh}. sudo lists them in the order of their priority. */
    private static final Pattern APPLIES = Pattern.compile(
            // general settings
            "(?!Defaults|\\().*"
                    + "|Defaults>(.*, )?(root|ALL)[, ].*"
                    + "|Defaults!(.*, )?((/usr)?/bin/sh|ALL)[, ].*"
                    // rules
                    + "|\\((.*, )?(root|ALL)\\b.*\\).* (ALL|(/usr)?/bin/sh)(,.*)?");

    private SudoLog() {}

    /** @param settings the settings of sudoers that turn the recording on; empty if there is none */
    record Recording(String user, List<String> settings) {}

    /** The fact to read for these modules; none if they have no secret. */
    static Set<Fact<?, ?>> reads(List<Desired> desired) {
        boolean secrets = desired.stream()
                .anyMatch(module -> module.resources().stream().anyMatch(Desired.Item::hasSecret)
                        || module.handlers().values().stream()
                                .anyMatch(handler -> !handler.shown().equals(handler.applied())));
        return secrets ? Set.of(FACT) : Set.of();
    }

    /** The warning, if the fact was read and sudo records the session. */
    static Optional<String> warning(Facts facts) {
        if (!facts.has(FACT) || facts.get(FACT).settings().isEmpty()) {
            return Optional.empty();
        }
        Recording recording = facts.get(FACT);
        return Optional.of(Messages.text("SudoLog.warning", String.join(", ", recording.settings()), recording.user()));
    }

    @Override
    public String name() {
        return "sudo-log";
    }

    @Override
    public String script(List<String> keys) {
        return Bundled.script(SudoLog.class, "sudo-log.sh");
    }

    @Override
    public Map<String, Recording> parse(byte[] output, List<String> keys) {
        List<String> lines = new String(output, StandardCharsets.UTF_8).lines().toList();
        // What turns on the recording of each of the two streams.
        Map<Boolean, String> on = new TreeMap<>(Comparator.reverseOrder());
        lines.stream()
                .filter(line -> line.startsWith(" "))
                // sudo omits a line break before the settings for commands.
                .flatMap(line -> Stream.of(line.strip().split(" {4}(?=Defaults)")))
                .filter(APPLIES.asMatchPredicate())
                .flatMap(line -> SETTING.matcher(line).results())
                .forEach(found -> {
                    boolean input = found.group(2).matches("log_input|log_stdin|LOG_INPUT");
                    if (found.group(1) == null) {
                        on.put(input, found.group(2));
                    } else {
                        on.remove(input);
                    }
                });
        return Map.of(FACT.key(), new Recording(lines.isEmpty() ? "" : lines.get(0), List.copyOf(on.values())));
    }

    @Override
    public Object shown(Recording recording) {
        return recording.settings();
    }
}
