package dev.suil.internal.state.stored;

import dev.suil.internal.host.Answer;
import dev.suil.internal.host.Section;
import dev.suil.internal.state.ledger.HostJournal;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerLines;
import dev.suil.internal.state.memory.HostMemory;
import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.StringJoiner;

/**
 * The file {@code ledger.list}, which scripts on a host read in place of {@code state.json}. It has, in this order:
 *
 * <ul>
 *   <li>the {@link LedgerLines}
 *   <li>{@code complete} if an apply has succeeded, so that a file without a line is someone else's
 *   <li>{@code chrony} if the state mentions that word, for {@code suil_has_old_sign}
 *   <li>{@code journal}, and the lines of a killed apply if suil sends the list with a script
 *   <li>the SHA-256 digest of the {@code state.json} that it belongs to. It is last, so that a cut list has none
 * </ul>
 *
 * @param missing the list that a host needs and does not have; empty if it has the right one, or no state
 */
public record LedgerList(String missing) {

    public static final LedgerList ON_HOST = new LedgerList("");

    /** The list to store with {@code json}, which is the stored form of {@code memory}. */
    public static String of(HostMemory memory, String json) {
        return text(memory, memory.ledger(), Bytes.of(json + "\n"), List.of());
    }

    /** Reads which state the host's list belongs to. */
    public static Section section() {
        return Section.sharing(Messages.text("Probe.state"), StateFolder.reading("read_list_digest"));
    }

    /** @param answers include those to {@link Probe#sections} and to {@link #section} */
    public static LedgerList parse(Probe probe, List<Answer> answers) {
        Bytes state = output(Probe.state(), answers);
        if (output(section(), answers).equals(Bytes.of(state.sha256() + "\n"))) {
            return ON_HOST;
        }
        List<String> journal = HostJournal.lines(probe.journal());
        // A ledger that names no node was made from the ids of resources, which say nothing about a file's content.
        Ledger stored = probe.memory().ledger();
        Ledger ledger = stored.entries().stream()
                        .allMatch(entry -> entry.applied().node().isEmpty())
                ? Ledger.EMPTY
                : stored;
        return state.length() == 0 && journal.isEmpty()
                ? ON_HOST
                : new LedgerList(text(probe.memory(), ledger, state, journal));
    }

    private static Bytes output(Section section, List<Answer> answers) {
        return answers.stream()
                .filter(answer -> answer.section().equals(section))
                .findFirst()
                .orElseThrow()
                .output();
    }

    private static String text(HostMemory memory, Ledger ledger, Bytes state, List<String> journal) {
        StringJoiner text = new StringJoiner("\n");
        LedgerLines.of(ledger).forEach(text::add);
        if (!ledger.entries().isEmpty() && !memory.digests().isEmpty()) {
            text.add("complete");
        }
        if (new String(state.toArray(), StandardCharsets.ISO_8859_1).contains("chrony")) {
            text.add("chrony");
        }
        text.add("journal");
        journal.forEach(text::add);
        return text.add(state.sha256()).toString();
    }

    /** Whether {@code section} can give a wrong answer unless it passes {@link #supply}. */
    public boolean isMissingFor(Section section) {
        return !missing.isEmpty() && section.script().contains("suil_wrote");
    }

    /** Sends the missing list with the sections that need it. Nothing is stored on the host. */
    public List<Section> supply(List<Section> sections) {
        return sections.stream()
                .map(section -> isMissingFor(section)
                        ? new Section(
                                section.name(),
                                StateFolder.withList(missing, section.script()),
                                section.aside(),
                                false,
                                section.allowance())
                        : section)
                .toList();
    }
}
