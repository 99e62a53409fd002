package dev.suil.ssh.internal.remote;

import dev.suil.OsFacts;
import dev.suil.internal.host.Answer;
import dev.suil.internal.host.Machine;
import dev.suil.internal.host.Section;
import dev.suil.internal.text.Bundled;
import dev.suil.internal.text.Messages;
import dev.suil.plan.HandlerRef;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What every run reads first from a node.
 *
 * @param memory what the host remembers of earlier applies; {@link HostMemory#NONE} if there is nothing or it is
 *     damaged
 * @param damage a message for the user if the memory is damaged; otherwise null
 * @param unconfirmed whether the last apply was not confirmed: the host will undo it unless another apply starts, or
 *     already did
 * @param undone the host's report if it undid the last apply by itself; otherwise null
 */
public record Probe(
        Machine machine,
        HostMemory memory,
        @Nullable String damage,
        boolean unconfirmed,
        @Nullable String undone) {

    /** The sections to read. {@link #parse} expects the answers in the same order. */
    public static List<Section> sections() {
        List<Section> sections = new ArrayList<>(Machine.sections());
        sections.add(new Section(Messages.text("Probe.state"), Bundled.text(Probe.class, "memory.sh")));
        sections.add(lastApply());
        return sections;
    }

    /** Reads whether the host will undo the last apply, or already did, because it was not confirmed. */
    public static Section lastApply() {
        return new Section(Messages.text("Probe.confirmation"), Bundled.text(Probe.class, "unconfirmed.sh"));
    }

    /**
     * The time at which the host undid the last apply, followed by a line for each thing that it could not undo; null
     * if it did not undo it.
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
     * @throws dev.suil.SuilException if the name of the OS cannot be used
     */
    public static Probe parse(List<Answer> answers) {
        HostMemory memory = HostMemory.NONE;
        @Nullable String damage = null;
        byte[] state = answers.get(3).output().toArray();
        try {
            memory = state.length == 0 ? HostMemory.NONE : HostMemory.parse(state);
        } catch (IOException e) {
            damage = Messages.text("Probe.damagedState");
        }
        Answer last = answers.get(4);
        return new Probe(Machine.parse(answers), memory, damage, !last.text().isEmpty(), undone(last));
    }

    public OsFacts os() {
        return machine.os();
    }

    /** The values that templates can use as {@code host}. */
    public Map<String, Object> host() {
        return machine.host();
    }

    /** The handlers that earlier applies left pending. */
    public Set<HandlerRef> pending() {
        return machine.pending();
    }
}
