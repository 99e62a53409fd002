package dev.suil.internal.types.selinux;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Backups;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.selinux.SelinuxStates.Question;
import dev.suil.internal.types.selinux.SelinuxStates.State;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A boolean, port or file context of SELinux, now and after a reboot. It does nothing if SELinux is not enabled.
 *
 * @param value {@code on} or {@code off}, or a type; empty to delete what an administrator has set
 */
record SelinuxSetting(SelinuxKey key, String value) implements Warns {

    @Override
    public ResourceId id() {
        return key.id();
    }

    boolean isBoolean() {
        return key.kind().equals(SelinuxKey.BOOLEAN);
    }

    Fact<Question, State> fact() {
        return SelinuxStates.of(key, isBoolean() ? "" : value);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(fact());
    }

    @Override
    public Footprint footprint() {
        String code = functions() + SelinuxStates.reading() + Bundled.script(SelinuxSetting.class, "selinux-backup.sh");
        Removal removal =
                value.isEmpty() ? Removal.CLEARED : Removal.of("selinux", key.kind(), key.name(), key.variant(), value);
        return Footprint.of(Claim.of(id())
                .saved(new Backups.Script(code, key.words(), false))
                .removed(removal));
    }

    @Override
    public List<Need> needs() {
        return List.of(
                Need.of(
                        fact(),
                        State::tools,
                        isBoolean()
                                ? Messages.text("SelinuxSetting.needsSetsebool")
                                : Messages.text("SelinuxSetting.needsSemanage")),
                Need.of(
                        fact(),
                        State::known,
                        isBoolean()
                                ? Messages.text("SelinuxSetting.unknownBoolean", key.name())
                                : Messages.text("SelinuxSetting.unknownType", value)));
    }

    @Override
    public List<String> warnings(Facts facts) {
        return !value.isEmpty() && facts.has(fact()) && !facts.get(fact()).enabled()
                ? List.of(Messages.text("SelinuxSetting.disabled"))
                : List.of();
    }

    @Override
    public Work work(Facts facts, boolean force) {
        return plan(facts.get(fact()), fact(), force);
    }

    /** @param fact the fact that has told the state */
    Work plan(State is, Fact<Question, State> fact, boolean force) {
        List<StepChange> changes = changes(is);
        if (!is.enabled() || changes.isEmpty() && !force) {
            return Work.nothing();
        }
        List<String> call = new ArrayList<>(key.words());
        call.add(value);
        String summary = value.isEmpty()
                ? Messages.text("SelinuxSetting.remove", key.kind(), id().name())
                : Messages.text("SelinuxSetting.set", key.kind(), id().name(), value);
        return new Work(
                changes,
                List.of(Operation.of(summary, functions() + "suil_set " + Sh.words(call) + "\n")),
                Map.of(fact, new State(true, true, true, value, value, isBoolean() ? value : "")));
    }

    private List<StepChange> changes(State is) {
        String stored = value.isEmpty() ? is.local() : is.stored();
        if (isBoolean() && !is.now().equals(value)) {
            return List.of(StepChange.of("value", shown(is.now()), value));
        } else if (!stored.equals(value)) {
            CharSequence from = isBoolean() && stored.isEmpty() ? Message.of("SelinuxSetting.ofPolicy") : shown(stored);
            return List.of(StepChange.of(isBoolean() ? "at boot" : "type", from, shown(value)));
        } else if (!isBoolean() && !value.isEmpty() && !is.now().isEmpty()) {
            return List.of(StepChange.of("label of " + key.top(), is.now(), value));
        }
        return List.of();
    }

    private static String shown(String value) {
        return value.isEmpty() ? "absent" : value;
    }

    private String functions() {
        return (key.kind().equals(SelinuxKey.FILES) ? PathLabels.setting() : "")
                + SelinuxStates.local()
                + Bundled.script(SelinuxSetting.class, "selinux-set.sh");
    }
}
