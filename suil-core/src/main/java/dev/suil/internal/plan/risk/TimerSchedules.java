package dev.suil.internal.plan.risk;

import dev.suil.internal.plan.DueChange;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.CommandOutput;
import dev.suil.internal.types.file.FileResource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns of a timer's drop-in that adds its {@code OnCalendar} to the timer's schedule. That is systemd's rule and can
 * be meant, but most such files are meant to replace the schedule.
 */
public final class TimerSchedules {
    private static final Pattern DROP_IN =
            Pattern.compile("/etc/systemd/system/([^/@]+(?:@[^/]+)?\\.timer)\\.d/[^/]+\\.conf");
    private static final Pattern SCHEDULE = Pattern.compile("\\s*On(Calendar|\\w+Sec)\\s*=\\s*(.*?)\\s*");

    private final List<DropIn> adding = new ArrayList<>();

    private record DropIn(String path, String timer, List<String> lines) {
        /** The timer's files in their order, each after a comment with its path. */
        Fact<?, CommandOutput.Output> files() {
            return CommandOutput.of(new Command(List.of("systemctl", "cat", "--", timer), false));
        }
    }

    public TimerSchedules(List<DueChange> changes) {
        List<String> changing = new ArrayList<>();
        for (DueChange change : changes) {
            Resource resource = change.item().declared().resource();
            for (Claim claim : resource.footprint().claims()) {
                Matcher timer = DROP_IN.matcher(claim.name());
                Bytes content = timer.matches()
                        ? FileResource.declaredContent(claim.name(), Stream.of(resource))
                                .orElse(null)
                        : null;
                if (claim.kind().equals(Claim.PATH) && !claim.name().endsWith(".d")) {
                    changing.add(claim.name());
                }
                if (content != null) {
                    String text = new String(content.toArray(), StandardCharsets.UTF_8);
                    adding.add(new DropIn(
                            claim.name(), timer.group(1), text.lines().toList()));
                }
            }
        }
        // What the host has now says nothing about a timer whose other files change too.
        adding.removeIf(one -> calendar(one.lines().stream()).isEmpty()
                || changing.stream().anyMatch(other -> !other.equals(one.path()) && other.contains("/" + one.timer())));
    }

    public Set<Fact<?, ?>> reads() {
        return adding.stream().map(DropIn::files).collect(Collectors.toSet());
    }

    public Stream<String> warnings(Facts facts) {
        return adding.stream().flatMap(one -> {
            Set<String> staying = calendar(
                    withOthers(one, Objects.toString(facts.get(one.files()).text(), "")));
            staying.removeAll(calendar(one.lines().stream()));
            return staying.isEmpty()
                    ? Stream.empty()
                    : Stream.of(Messages.text(
                            "TimerSchedules.stays", one.path(), one.timer(), String.join("', '", staying)));
        });
    }

    /** The lines of the timer's file and of the drop-ins up to this one. */
    private static Stream<String> withOthers(DropIn own, String files) {
        String name = own.path().replaceFirst(".*/", "");
        return Stream.concat(
                files.lines()
                        .takeWhile(line -> !line.matches("# /\\S+\\.d/[^/]+\\.conf")
                                || line.replaceFirst(".*/", "").compareTo(name) < 0),
                own.lines().stream());
    }

    /** An empty value of any kind of schedule ends all earlier ones. */
    private static Set<String> calendar(Stream<String> lines) {
        Set<String> times = new LinkedHashSet<>();
        lines.map(SCHEDULE::matcher).filter(Matcher::matches).forEach(line -> {
            if (line.group(2).isEmpty()) {
                times.clear();
            } else if (line.group(1).equals("Calendar")) {
                times.add(line.group(2));
            }
        });
        return times;
    }
}
