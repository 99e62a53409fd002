package dev.suil.internal.types.network;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.file.PathNote;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Closes the ports of a firewall item. The default stays, and so does the item that lets SSH through it. */
public record FirewallRemoval(String name) implements Removable {

    public FirewallRemoval {
        if (name.contains("/")) {
            throw new IllegalArgumentException(name);
        }
    }

    private boolean isDefault() {
        return name.equals("default");
    }

    private FirewallRules absent() {
        return new FirewallRules(name, null, false, false);
    }

    private Fact<FileKey, FileState> file() {
        return isDefault()
                ? FilesSource.digest(FirewallDefault.TABLE)
                : FilesSource.digest(absent().file().path());
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(file());
    }

    @Override
    public Optional<String> note(Facts facts) {
        return PathNote.of(facts.get(file()));
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return isDefault() ? Set.of() : absent().reads();
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        boolean on = !isDefault()
                && facts.get(FilesSource.attributes(FirewallDefault.TABLE)).exists();
        if (on && DeclaredRules.guardsContainer(name, facts)) {
            return Verdict.keep(Messages.text("FileRemoval.limits"));
        }
        if (on && past.onlyAccess() && !past.declared().contains("firewall default")) {
            return Verdict.keep(Messages.text("FirewallRemoval.stillInForce"));
        }
        return isDefault() || on && name.equals("ssh") && !past.declared().contains("firewall default")
                ? Verdict.keep(Messages.text("FileRemoval.limits"))
                : Verdict.remove(absent().work(facts, false));
    }

    @Override
    public Footprint footprint() {
        return absent().footprint();
    }

    /** Without the firewall, every port is open anyway. */
    @Override
    public boolean endsAccess(Facts facts) {
        return !isDefault()
                && facts.get(FilesSource.attributes(FirewallDefault.TABLE)).exists();
    }

    @Override
    public boolean staysListed() {
        return true;
    }

    @Override
    public List<Claim> inside() {
        return isDefault() ? List.of() : List.of(Claim.entriesOf(FirewallDefault.FOLDER));
    }

    @Override
    public List<AccessChange> access(Facts facts, Work work) {
        return absent().access(facts, work);
    }
}
