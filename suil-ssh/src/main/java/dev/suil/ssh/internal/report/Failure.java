package dev.suil.ssh.internal.report;

import dev.suil.internal.state.prune.Removing;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunEvent.OperationEnded;
import dev.suil.ssh.internal.node.SystemdLines;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.ChangeReport.Group;
import dev.suil.ssh.internal.report.ChangeReport.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Why a node has failed, and how far its apply has come.
 *
 * @param result such as {@code failed}
 * @param planned the resources that were to change, in order, each with its place or empty text; null in a dry run
 * @param joined those of {@code planned} that share the operation of the resource before them
 * @param operations those that have ended
 */
record Failure(
        String result,
        String message,
        @Nullable String hint,
        @Nullable Map<String, String> planned,
        Set<String> joined,
        List<OperationEnded> operations) {

    /** A failure before any change. */
    Failure(String result, String message) {
        this(result, message, null, null, Set.of(), List.of());
    }

    /** The block without its nodes: the reason, the output, the place, the state of the host, and the hint. */
    Block block(Layout layout) {
        List<String> lines = new ArrayList<>(message.lines().toList());
        String reason = lines.isEmpty() ? "" : lines.remove(0);
        List<String> rows = new ArrayList<>();
        OperationEnded failed = failedIn(reason);
        if (failed != null) {
            List<String> output = SystemdLines.telling(failed.output().lines().toList());
            // A single line is the reason.
            if (output.size() > 1 && !output.stream().allMatch(line -> message.contains(line.strip()))) {
                output.forEach(line -> rows.add("| " + line));
            }
            int at = reason.indexOf(": '" + failed.summary() + "'");
            if (at > 0) {
                // The name of a handler is that of its operation.
                boolean handler = reason.startsWith("handler " + failed.summary() + ": ");
                if (!handler) {
                    rows.add(Messages.text("Failure.place", reason.substring(0, at)));
                }
                reason = (handler ? "handler " : "") + reason.substring(at + 2);
            }
            rows.addAll(named(reason, failed));
        }
        lines.forEach(line -> rows.add(line.startsWith("  ") ? line.substring(2) : line));
        state(layout).ifPresent(rows::add);
        rows.addAll(Objects.toString(hint, "").lines().toList());
        return new Block(
                Kind.FAILURE,
                result + ":",
                reason,
                List.of(),
                "",
                List.of(new Group(
                        "",
                        "",
                        rows.stream().map(line -> Row.of(RowMark.NONE, line)).toList())));
    }

    private @Nullable OperationEnded failedIn(String reason) {
        return operations.stream()
                .filter(one -> one.status() != 0 && reason.contains("'" + one.summary() + "'"))
                .reduce((earlier, later) -> later)
                .orElse(null);
    }

    /** The changed files that the reason names, each with its place. */
    private List<String> named(String reason, OperationEnded failed) {
        List<String> rows = new ArrayList<>();
        Objects.requireNonNullElse(planned, Map.<String, String>of()).forEach((id, place) -> {
            if (id.startsWith("file ")
                    && !place.isEmpty()
                    && !id.equals(failed.resource())
                    && !message.contains(id + " (")
                    && reason.contains(id.substring("file ".length()))) {
                rows.add(Messages.text("Failure.place", id + " (" + place + ")"));
            }
        });
        return rows;
    }

    private Optional<String> state(Layout layout) {
        String unchanged = Messages.text("Failure.unchanged");
        if (planned == null) {
            return Optional.empty();
        } else if (operations.isEmpty()) {
            return (message + hint).contains(unchanged) ? Optional.empty() : Optional.of(unchanged);
        }
        Set<String> reached = operations.stream().map(OperationEnded::resource).collect(Collectors.toSet());
        List<String> ids = List.copyOf(planned.keySet());
        int next = ids.size();
        while (next > 0 && !reached.contains(ids.get(next - 1))) {
            next--;
        }
        while (next > 0 && next < ids.size() && joined.contains(ids.get(next))) {
            next++;
        }
        List<String> rest = ids.subList(next, ids.size()).stream()
                .map(id -> id.replaceFirst("^" + Removing.TYPE + " ", ""))
                .toList();
        return rest.isEmpty() ? Optional.empty() : Optional.of(Messages.text("Failure.notReached", layout.some(rest)));
    }
}
