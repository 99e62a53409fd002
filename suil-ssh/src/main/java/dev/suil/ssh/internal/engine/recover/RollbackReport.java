package dev.suil.ssh.internal.engine.recover;

import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.event.SystemdLines;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects what {@link Rollback} did, for the message of the failure. */
final class RollbackReport {

    private static final int MOST_NAMES = 10;

    /** Files that decide who has access. */
    private static final Pattern ACCESS = Pattern.compile(
            "/\\.?ssh|sudoers|doas|/pam|/security/|pg_hba|pg_ident|passwd|firewall|nftables|(?<![a-z])acl|auth");

    private final boolean withLog;
    private final boolean rejected;
    private final List<String> notes = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final Set<String> stopped = new LinkedHashSet<>();
    private final Set<String> down = new LinkedHashSet<>();
    private final List<String> left = new ArrayList<>();
    private String kept = "";
    private boolean failed;

    /** @param rejected false if the failure is older than the files, so that they may be correct */
    RollbackReport(boolean withLog, boolean rejected) {
        this.withLog = withLog;
        this.rejected = rejected;
    }

    /** Reads the output of {@code going-back.sh}. */
    void restored(String output) {
        for (String line : output.lines().toList()) {
            String text = line.substring(line.indexOf(' ') + 1);
            switch (line.split(" ", 2)[0]) {
                case "log" -> log.add(text);
                case "stopped" -> stopped.add(text);
                case "down" -> down.add(text);
                case "left" -> left.add(text);
                case "note" -> notes.add(text);
                case "kept" -> kept = text;
                default -> {} // the record has the whole output
            }
        }
    }

    /** Reads the output of a resource's own way back. Returns whether its change is gone. */
    boolean application(ResourceId id, String output) {
        boolean gone = false;
        for (String line : output.lines().toList()) {
            gone |= line.matches("restored|removed");
            switch (line) {
                case "restored" -> lines.add(Messages.text("RollbackReport.containers", id));
                case "removed" -> lines.add(Messages.text("RollbackReport.containersRemoved", id));
                case "unknown" -> lines.add(Messages.text("RollbackReport.containersUnknown", id));
                default -> {
                    if (line.startsWith("final ")) {
                        lines.add(Messages.text("RollbackReport.containersFinal", line.substring("final ".length())));
                    } else if (line.startsWith("kept ")) {
                        restored(line);
                    }
                }
            }
        }
        return gone;
    }

    static boolean decidesAccess(String path) {
        return ACCESS.matcher(path).find();
    }

    void add(String line) {
        lines.add(line);
    }

    boolean isEmpty() {
        return lines.isEmpty();
    }

    boolean isStopped(String service) {
        return stopped.contains(service);
    }

    /** Whether the service ran before the apply, and did not when the files were restored. */
    boolean isDown(String service) {
        return down.contains(service);
    }

    /**
     * @param paths those that were taken back, each with whether it was new
     * @param secret the paths that hold a secret, such as a password
     */
    void files(Map<String, Boolean> paths, Set<String> secret) {
        List<String> restored = paths.keySet().stream()
                .filter(path -> !paths.getOrDefault(path, false))
                .toList();
        List<String> added = paths.keySet().stream()
                .filter(path -> paths.getOrDefault(path, false))
                .toList();
        List<String> access = paths.keySet().stream()
                .filter(path -> secret.contains(path) ? restored.contains(path) : decidesAccess(path))
                .toList();
        if (!access.isEmpty()) {
            lines.add(Messages.text("RollbackReport.access", String.join(", ", access)));
        }
        if (!restored.isEmpty()) {
            lines.add(Messages.text("RollbackReport.restored", names(restored)));
        }
        if (!added.isEmpty()) {
            lines.add(Messages.text("RollbackReport.removed", names(added)));
        }
        lines.addAll(notes);
        left.forEach(this::failed);
        stopped.forEach(service -> lines.add(Messages.text("RollbackReport.stopped", service)));
    }

    void returned(List<String> pruned) {
        if (!pruned.isEmpty()) {
            lines.add(Messages.text("RollbackReport.returned", names(pruned)));
        }
    }

    void ran(HandlerRef handler) {
        lines.add(Messages.text("RollbackReport.ran", handler.name()));
    }

    void failed(Exception cause) {
        failed(String.valueOf(NodeFailure.of(cause).getMessage()));
    }

    private void failed(String reason) {
        failed = true;
        lines.add(Messages.text("RollbackReport.failed", reason));
    }

    /** @param hint what to do about the cause */
    NodeFailure failure(@Nullable String hint) {
        List<String> all = new ArrayList<>(lines);

        if (rejected && !kept.isEmpty()) {
            all.add(Messages.text("RollbackReport.kept", kept));
        }
        if (withLog && !log.isEmpty()) {
            List<String> telling = SystemdLines.telling(log);
            all.add(Messages.text("RollbackReport.log", String.join("\n  | ", telling.isEmpty() ? log : telling)));
        }
        return new NodeFailure(String.join("\n  ", all), failed ? Messages.text("RollbackReport.failedHint") : hint);
    }

    static String names(Collection<?> all) {
        String first = all.stream().limit(MOST_NAMES).map(Object::toString).collect(Collectors.joining(", "));
        return all.size() <= MOST_NAMES ? first : Messages.text("RollbackReport.more", first, all.size() - MOST_NAMES);
    }
}
