package dev.suil.internal.types.service;

import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.service.AnsibleEntries.State;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The line {@code #Ansible: NAME} in a user's crontab, and the job after it. Pruning removes it only as a service that the host had. */
public record AnsibleEntry(String user, String name) implements Removable {

    Fact<AnsibleEntry, State> fact() {
        return new Fact<>(AnsibleEntries.INSTANCE, this);
    }

    String call(String function) {
        return function + " " + Sh.words(List.of(user, name)) + "\n";
    }

    Claim claim(boolean absent) {
        return Claim.of("crontab", toString())
                .saved(Backup.script(AnsibleEntries.functions(), user, name))
                .removed(absent ? Removal.CLEARED : Removal.of("crontab", user, name));
    }

    Work removal(Facts facts) {
        State state = facts.get(fact());
        if (state.refused()) {
            throw new PlanException(Messages.text("AnsibleEntry.refused", user));
        } else if (!state.exists()) {
            return Work.nothing();
        }
        Message what = Message.of("AnsibleEntry.entry", name, user);
        return new Work(
                List.of(StepChange.of(what, "present", "absent")),
                List.of(Operation.of(
                        Messages.text("Operation.remove", what), AnsibleEntries.functions() + call("remove_entry"))),
                Map.of(fact(), State.NONE));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(fact());
    }

    @Override
    public Optional<String> note(Facts facts) {
        return facts.get(fact()).exists() ? Optional.of("exists") : Optional.empty();
    }

    @Override
    public boolean staysListed() {
        return true;
    }

    @Override
    public String left(String earlier, Facts facts) {
        return facts.get(fact()).exists() ? AccessFiles.mark(facts.get(fact()).sha256()) : "";
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        if (!past.created()) {
            return Verdict.keep(Messages.text("AnsibleEntry.stays"));
        } else if (!past.left().isEmpty() && !past.left().equals(left("", facts))) {
            return Verdict.unproven(Messages.text("FileRemoval.changed"));
        }
        Work removal = removal(facts);
        List<Operation> operations = new ArrayList<>(removal.operations());
        operations.add(
                0,
                Operation.of(
                        Messages.text("SetAside.keep", this),
                        StateFolder.paths() + AnsibleEntries.functions() + call("keep_entry")));
        return Verdict.remove(new Work(removal.changes(), operations, removal.predicted()));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(claim(false));
    }

    @Override
    public String toString() {
        return user + ": " + name;
    }
}
