package dev.suil.ssh.internal.engine;

import dev.suil.internal.host.Answer;
import dev.suil.internal.host.FactBatch;
import dev.suil.internal.host.LinuxTools;
import dev.suil.internal.host.Section;
import dev.suil.internal.state.stored.LedgerList;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import dev.suil.resource.Facts;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.shell.ApplyChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a node's facts in as few execs as possible. */
public final class FactReader {

    private final NodeLink link;
    private final Duration limit;
    /** Unparsed answers that were prefetched with the probe. The probe result determines which are needed. */
    private final Map<FactSource<?, ?>, Unread<?, ?>> unread = new LinkedHashMap<>();

    private final Map<Fact<?, ?>, Object> known = new HashMap<>();

    /** A copy of {@link #known}; null after a new answer. */
    private @Nullable Facts snapshot;

    /** The facts that the next exec reads ahead of {@link #again}, and then their answers. */
    private List<FactBatch<?, ?>> ahead = List.of();

    private final List<Unread<?, ?>> readAhead = new ArrayList<>();

    private LedgerList list = LedgerList.ON_HOST;

    public FactReader(NodeLink link, Duration limit) {
        this.link = link;
        this.limit = limit;
    }

    private record Unread<K, V>(FactBatch<K, V> batch, Answer answer) {}

    /** The sections of a probe, which end with those of {@code batches}. They can be made during the login. */
    public record Prefetch(List<Section> sections, List<FactBatch<?, ?>> batches) {

        /** @param expected the facts that the modules will read if the node has not changed; empty if unknown */
        public static Prefetch of(Set<Fact<?, ?>> expected) {
            List<Section> sections = new ArrayList<>(Probe.sections());
            sections.add(LedgerList.section());
            int probing = sections.size();
            List<FactBatch<?, ?>> batches = FactBatch.of(expected);
            for (FactBatch<?, ?> batch : batches) {
                // The probe takes no lock, so the facts need not wait for it.
                sections.add(sections.size() == probing ? batch.section().startingAtOnce() : batch.section());
            }
            return new Prefetch(sections, batches);
        }
    }

    /** Probes the node, and uses the same exec to prefetch the facts that the run will probably need. */
    public Probe probe(Prefetch prefetch) throws TransportException {
        List<FactBatch<?, ?>> batches = prefetch.batches();
        int before = prefetch.sections().size() - batches.size();
        List<Answer> answers = link.read(prefetch.sections(), limit);
        Probe probe = Probe.parse(answers);
        list = LedgerList.parse(probe, answers);
        for (int i = 0; i < batches.size(); i++) {
            Answer answer = answers.get(before + i);
            if (!list.isMissingFor(answer.section())) {
                keep(batches.get(i), answer);
            }
        }
        return probe;
    }

    /** Whether the probe found a state without its {@link LedgerList}. An apply must then store the state again. */
    public boolean lacksLedgerList() {
        return !list.missing().isEmpty();
    }

    /** Takes over what {@code early} has read from the same node. */
    public void adopt(FactReader early) {
        unread.putAll(early.unread);
        known.putAll(early.known);
        list = early.list;
        snapshot = null;
    }

    private <K, V> void keep(FactBatch<K, V> batch, Answer answer) {
        unread.put(batch.source(), new Unread<>(batch, answer));
    }

    /** Returns {@code asked} and all previously read facts. Facts prefetched with the probe are not read again. */
    public Facts facts(Set<Fact<?, ?>> asked) throws TransportException, NodeFailure {
        Set<Fact<?, ?>> wanted = new LinkedHashSet<>(asked);
        for (Fact<?, ?> fact : wanted) {
            Unread<?, ?> came = unread.remove(fact.source());
            if (came != null) {
                parse(came.batch(), came.answer());
            }
        }
        wanted.removeIf(fact -> FilesSource.answers(known.get(fact), fact));
        readNow(wanted, this::read);
        return known();
    }

    /** Like {@link #facts}, as the planner asks. */
    public Facts answer(Set<Fact<?, ?>> asked) throws TransportException {
        try {
            return facts(asked);
        } catch (NodeFailure e) {
            throw new FactException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Reads only {@code asked}, and does not keep the answers, so that they affect no plan.
     *
     * @throws FactException if one of them cannot be read
     */
    public Facts aside(Set<Fact<?, ?>> asked) throws TransportException {
        List<FactBatch<?, ?>> batches = FactBatch.of(asked);
        List<Answer> answers = read(batches.stream().map(FactBatch::section).toList());
        Map<Fact<?, ?>, Object> read = new HashMap<>();
        for (int i = 0; i < batches.size(); i++) {
            read.putAll(batches.get(i).parse(answers.get(i)));
        }
        return Facts.of(read);
    }

    /** Rereads {@code asked} through the apply channel; empty if the host cannot answer one of them. */
    public Optional<Facts> tryAgain(Set<Fact<?, ?>> asked, ApplyChannel channel) throws TransportException {
        try {
            return Optional.of(again(asked, channel));
        } catch (NodeFailure e) {
            return Optional.empty();
        }
    }

    /** All facts as they were last read. */
    public Facts known() {
        if (snapshot == null) {
            snapshot = Facts.of(known);
        }
        return snapshot;
    }

    /** Rereads {@code asked} and returns all known facts. */
    public Facts again(Set<Fact<?, ?>> asked) throws TransportException, NodeFailure {
        readNow(asked, this::read);
        return known();
    }

    /** Finds out which facts to reread, which may itself take an exec. */
    public interface Question {
        Set<Fact<?, ?>> facts() throws TransportException, NodeFailure;
    }

    /**
     * Rereads the facts of {@code question}, and returns all known facts.
     *
     * @param likely read with the first exec that the question takes, which usually saves a second one
     */
    public Facts again(Question question, Set<Fact<?, ?>> likely) throws TransportException, NodeFailure {
        ahead = FactBatch.of(likely);
        try {
            Set<Fact<?, ?>> asked = new LinkedHashSet<>(question.facts());
            if (asked.containsAll(likely) && !readAhead.isEmpty()) {
                for (Unread<?, ?> came : readAhead) {
                    parse(came.batch(), came.answer());
                }
                asked.removeAll(likely);
                asked.addAll(FilesSource.leftOut(likely, known));
            }
            ahead = List.of();
            return again(asked);
        } finally {
            ahead = List.of();
            readAhead.clear();
        }
    }

    /** Rereads {@code asked} through the apply channel, between two operations, and returns all known facts. */
    public Facts again(Set<Fact<?, ?>> asked, ApplyChannel channel) throws TransportException, NodeFailure {
        readNow(asked, sections -> channel.read(sections, limit));
        return known();
    }

    private interface Reader {
        List<Answer> read(List<Section> sections) throws TransportException;
    }

    private void readNow(Set<Fact<?, ?>> wanted, Reader reader) throws TransportException, NodeFailure {
        if (wanted.isEmpty()) {
            return;
        }
        List<FactBatch<?, ?>> batches = FactBatch.of(wanted);
        List<FactBatch<?, ?>> all = FactBatch.inOrder(batches, ahead);
        ahead = List.of();
        List<Answer> answers = reader.read(all.stream().map(FactBatch::section).toList());
        Set<FactBatch<?, ?>> now = Collections.newSetFromMap(new IdentityHashMap<>());
        now.addAll(batches);
        for (int i = 0; i < all.size(); i++) {
            if (now.contains(all.get(i))) {
                parse(all.get(i), answers.get(i));
            } else {
                readAhead.add(new Unread<>(all.get(i), answers.get(i)));
            }
        }
        readNow(FilesSource.leftOut(wanted, known), reader);
    }

    public List<Answer> read(List<Section> sections) throws TransportException {
        return link.read(list.supply(sections), limit);
    }

    /** The programs that every host needs and this one lacks; empty if it cannot tell. */
    private String missingPrograms() {
        try {
            return read(List.of(LinuxTools.missing())).get(0).text().strip().replace("\n", ", ");
        } catch (TransportException e) {
            return "";
        }
    }

    private void parse(FactBatch<?, ?> batch, Answer answer) throws NodeFailure {
        try {
            known.putAll(batch.parse(answer));
            snapshot = null;
        } catch (FactException e) {
            String missing = missingPrograms();
            throw new NodeFailure(
                    FailureCode.UNREADABLE,
                    Messages.text("FactReader.cannotRead", answer.section().name(), e.getMessage()),
                    missing.isEmpty()
                            ? Messages.text("FactReader.cannotReadHint")
                            : Messages.text("FactReader.missingProgramsHint", missing));
        }
    }
}
