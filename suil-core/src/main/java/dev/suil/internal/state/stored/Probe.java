package dev.suil.internal.state.stored;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.internal.host.Answer;
import dev.suil.internal.host.Machine;
import dev.suil.internal.host.Section;
import dev.suil.internal.state.ledger.HostJournal;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.memory.HostMemory;
import dev.suil.internal.state.memory.StateSize;
import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.NodeContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The basic information that every run reads from a node first.
 *
 * @param memory the state from earlier applies; {@link HostMemory#NONE} if it is missing or corrupt
 * @param source where that state comes from
 * @param damagedCopy the name under which an apply keeps that state if it is corrupt; otherwise null
 * @param unconfirmed whether the last apply is unconfirmed. If so, the host has undone it, or will do so unless another
 *     apply starts
 * @param undone the host's report if it undid the last apply automatically; otherwise null
 * @param journal the host's journal of an apply that did not record its end; empty if there is none
 */
public record Probe(
        Machine machine,
        HostMemory memory,
        Source source,
        @Nullable String damagedCopy,
        boolean unconfirmed,
        @Nullable String undone,
        String journal) {

    public enum Source {
        /** The host has no state, or a corrupt one. */
        NONE,
        /** The host has an older format, which its next apply replaces. */
        CONVERTED,
        CURRENT
    }

    /** The sections to read. {@link #parse} expects the answers in the same order. */
    public static List<Section> sections() {
        List<Section> sections = new ArrayList<>(Machine.sections());
        sections.add(state());
        sections.add(lastApply());
        sections.add(whole(Messages.text("Probe.journal"), "read_journal"));
        return sections;
    }

    public static Section state() {
        return whole(Messages.text("Probe.state"), "read_memory");
    }

    private static Section whole(String name, String function) {
        return Section.sharing(name, StateFolder.reading(function + " " + StateSize.READ))
                .allowing(StateSize.READ);
    }

    /**
     * Returns the format in an answer to {@link #state}. It is the format of all of suil's files on the host.
     *
     * @throws dev.suil.SuilException if it is newer than the one that suil writes
     */
    public static StoredFormat checkFormat(byte[] state) {
        StoredFormat stored = StoredFormat.of(state);
        stored.check(StateFolder.MEMORY);
        return stored;
    }

    /** Returns a copy with the state that the run records give. Only format 0 kept the list of resources there. */
    public Probe withRecorded(HostMemory recorded) {
        boolean none = recorded.resources().isEmpty();
        HostMemory state = none ? recorded : StateFile.ofRecords(recorded);
        Source from = none ? Source.NONE : Source.CONVERTED;
        return new Probe(machine, state, from, damagedCopy, unconfirmed, undone, journal);
    }

    /** Returns the section that checks whether the host has undone, or will undo, an unconfirmed apply. */
    public static Section lastApply() {
        return Section.sharing(Messages.text("Probe.confirmation"), StateFolder.reading("read_last_apply"));
    }

    /**
     * Returns the time at which the host undid the last apply, followed by one line for each change it could not undo.
     * Returns null if the apply was not undone.
     *
     * @param answer the answer to {@link #lastApply}
     */
    public static @Nullable String undone(Answer answer) {
        String text = answer.text();
        return text.startsWith("undone ") ? text.substring(7).strip() : null;
    }

    /**
     * Parses the answers to {@link #sections}. More answers may follow them.
     *
     * @throws dev.suil.SuilException if the OS name is invalid, or the state has a newer format
     */
    public static Probe parse(List<Answer> answers) {
        byte[] state = answers.get(3).output().toArray();
        Source source = checkFormat(state).isOlder() ? Source.CONVERTED : Source.CURRENT;
        Optional<HostMemory> memory = answers.get(3).status() == 0 ? memory(state) : Optional.empty();
        Answer last = answers.get(4);
        return new Probe(
                Machine.parse(answers),
                memory.orElse(HostMemory.NONE),
                memory.isPresent() && state.length > 0 ? source : Source.NONE,
                memory.isPresent()
                        ? null
                        : "state.json.damaged-"
                                + answers.get(3).output().sha256().substring(0, 8),
                !last.text().isEmpty(),
                undone(last),
                new String(answers.get(5).output().toArray(), StandardCharsets.UTF_8).strip());
    }

    private static Optional<HostMemory> memory(byte[] state) {
        try {
            return Optional.of(state.length == 0 ? HostMemory.NONE : StateFile.read(state));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** A message for the user if the state is corrupt; otherwise null. */
    public @Nullable String damage() {
        return damagedCopy == null ? null : Messages.text("Probe.damagedState", damagedCopy);
    }

    /** What suil has applied to the host, including the last apply if that did not record its end. */
    public Ledger ledger() {
        if (journal.isEmpty()) {
            return memory.ledger();
        }
        Ledger replayed = HostJournal.replay(memory.ledger(), journal);
        return source == Source.CURRENT ? replayed : OlderLedger.withoutUntracked(replayed);
    }

    /**
     * The resources whose objects may hold a secret now. The stored names also include those that an apply never reached,
     * and those that were pruned.
     */
    public Set<String> secretsInPlace() {
        return ledger().entries().stream()
                .map(LedgerEntry::resource)
                .filter(memory.secrets()::contains)
                .collect(Collectors.toSet());
    }

    /** Whether the user of the shell may not read the state, which then looks like that of a new host. */
    public boolean isUnreadable() {
        return journal.equals("unreadable");
    }

    /** The host as the modules of {@code node} see it. */
    public NodeContext context(Node node) {
        return new NodeContext(node.name(), node.role(), os(), host()).labelled(node.labels());
    }

    public OsFacts os() {
        return machine.os();
    }

    /** The values that templates can use as {@code host}. */
    public Map<String, Object> host() {
        return machine.host();
    }

    public String hostname() {
        return String.valueOf(host().get("hostname"));
    }

    /** The handlers that earlier applies left pending. */
    public Set<HandlerRef> pending() {
        return machine.pending();
    }
}
