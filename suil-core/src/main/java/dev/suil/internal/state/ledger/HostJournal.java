package dev.suil.internal.state.ledger;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The host's own copy of the journal of an apply. If the apply never records its end, the next run reads from it what
 * became of each change. The host appends these lines, with the numbers of the entries:
 *
 * <pre>
 * sent 3 {"groups": ...}
 * done 3 4
 * failed 5
 * planned 6 7
 * restored 3
 * </pre>
 *
 * <p>The {@link LedgerLines} of a change follow its {@code sent} line, for scripts on the host. Only they have tabs.
 */
public final class HostJournal {
    private HostJournal() {}

    /** The lines that the host stores before it starts the change. */
    public static String sent(int entry, LedgerChange change) {
        return Stream.concat(Stream.of("sent " + entry + " " + LedgerJson.line(change)), LedgerLines.of(change.added()))
                .collect(Collectors.joining("\n"));
    }

    /** The lines that correct what a change means, once it has ended. */
    public static String corrected(int entry, LedgerChange change) {
        return sent(entry, change) + "\ndone " + entry;
    }

    /** Returns the ledger after the apply that wrote {@code journal}. */
    public static Ledger replay(Ledger stored, String journal) {
        Map<String, LedgerChange> changes = new LinkedHashMap<>();
        Map<String, String> last = new HashMap<>();
        for (String line : journal.split("\n")) {
            String[] words = line.split(" ", line.startsWith("sent ") ? 3 : 0);
            if (words.length == 3 && words[0].equals("sent")) {
                change(words[2]).ifPresent(change -> {
                    changes.put(words[1], change);
                    last.put(words[1], words[0]);
                });
            } else if (!line.contains("\t")) {
                Stream.of(words).skip(1).forEach(entry -> last.put(entry, words[0]));
            }
        }
        return stored.after(with("done", changes, last), with("sent", changes, last));
    }

    /** The {@link LedgerLines} of all changes that were sent, whatever became of them. */
    public static List<String> lines(String journal) {
        return Stream.of(journal.split("\n"))
                .filter(line -> line.startsWith("sent "))
                .flatMap(line -> change(line.substring(line.indexOf(' ', "sent ".length()) + 1)).stream())
                .flatMap(change -> LedgerLines.of(change.added()))
                .toList();
    }

    private static Optional<LedgerChange> change(String json) {
        try {
            return Optional.of(LedgerJson.change(json));
        } catch (IOException e) {
            // A full disk or a power cut has cut the line off. Its objects then count as someone else's.
            return Optional.empty();
        }
    }

    private static List<LedgerChange> with(String word, Map<String, LedgerChange> changes, Map<String, String> last) {
        return changes.entrySet().stream()
                .filter(entry -> word.equals(last.get(entry.getKey())))
                .map(Map.Entry::getValue)
                .toList();
    }
}
