package dev.suil.internal.types.account;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Removes a group that suil created, unless a user or a file needs it. The next new group would get its ID. */
public record GroupRemoval(String name) implements Removable {

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(GroupsSource.of(name));
    }

    @Override
    public Optional<String> note(Facts facts) {
        return facts.get(GroupsSource.of(name)).exists() ? Optional.of("exists") : Optional.empty();
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return Set.of(GroupUses.of(name));
    }

    @Override
    public boolean isCostly() {
        return true;
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        GroupUses.Uses uses = facts.get(GroupUses.of(name));
        List<String> users = new ArrayList<>(uses.primary());
        uses.members().stream().filter(member -> stays(member, past, facts)).forEach(users::add);
        Optional<String> file = uses.files().stream()
                .filter(path -> uses.files().size() >= GroupUses.MOST_FILES || stillHas(path, facts))
                .findFirst();
        if (!users.isEmpty()) {
            return Verdict.keep(Messages.text("GroupRemoval.users", String.join(", ", users)));
        } else if (file.isPresent()) {
            return Verdict.keep(Messages.text("GroupRemoval.file", file.get()));
        }
        Work plan = new GroupResource(name, Optional.empty(), false, true).work(facts, false);
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(plan.predicted());
        uses.members().forEach(user -> predicted.putAll(UsersSource.known(user, facts, is -> is.withoutGroup(name))));
        return Verdict.remove(new Work(plan.changes(), plan.operations(), predicted));
    }

    /** Whether a member is still in the group after this run. */
    private boolean stays(String member, Past past, Facts facts) {
        Fact<UserKey, UserAccount> user = UsersSource.of(member, false);
        return past.declared().contains(MembershipRemoval.claim(member, name).toString())
                || !past.declared().contains(MembershipRemoval.exact(member).toString())
                        && (!facts.has(user) || facts.get(user).groups().contains(name));
    }

    /** Whether a file still has the group after the removals so far. */
    private boolean stillHas(String path, Facts facts) {
        for (String above = path; above.startsWith("/") && !above.equals("/"); above = Check.parent(above)) {
            if (facts.has(FilesSource.attributes(above))) {
                FileState is = facts.get(FilesSource.attributes(above));
                String group = is.group().name();
                if (is.type() == FileState.Type.ABSENT || above.equals(path) && group != null && !group.equals(name)) {
                    return false;
                }
            }
        }
        return true;
    }

    @Override
    public boolean goesAfterOthers() {
        return true;
    }

    @Override
    public boolean goesAfter(Removable other, Facts facts) {
        GroupUses.Uses uses = facts.get(GroupUses.of(name));
        return other instanceof MembershipRemoval membership
                        && membership.group().equals(name)
                || other instanceof UserRemoval user && uses.members().contains(user.name())
                || other.wholePath().filter(uses.files()::contains).isPresent();
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.group(name));
    }
}
