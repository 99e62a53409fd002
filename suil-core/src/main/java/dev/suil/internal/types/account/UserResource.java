package dev.suil.internal.types.account;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Way;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Backups;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.facts.Accounts;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.write.Effect;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType.BadResource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A local user on the node. Null values are left unchanged; for a new user, the node chooses them.
 *
 * @param name the login name
 * @param group the primary group, by name or number
 * @param groups the other groups the user must be in, by name or number
 * @param exact true to remove the user from all other groups
 * @param password as in {@code /etc/shadow}: a crypt hash, or {@code *} if no password is valid
 * @param create the options for a new user
 * @param expiry the expiry settings
 * @param spared the groups that other declarations give the user; {@code exact} does not remove them
 */
public record UserResource(
        String name,
        @Nullable Long uid,
        @Nullable String group,
        Set<String> groups,
        boolean exact,
        @Nullable String comment,
        @Nullable String home,
        @Nullable String shell,
        @Nullable Bytes password,
        Create create,
        Expiry expiry,
        Set<String> spared)
        implements ExplainsSteps, PredictedAccess.Source, UnreadableFields.Source {

    /**
     * Matches valid password fields in {@code /etc/shadow}, and the public form of a secret, which is never written
     * there.
     */
    private static final String PASSWORD = "!|!?(\\*|\\$[0-9a-z-]+\\$[!-9;-~]+|sha256:[0-9a-f]{64})";

    /**
     * The options for a new user.
     *
     * @param home true to create the home folder
     * @param system true to choose the user ID from the system range
     * @param password the initial password, as in {@code /etc/shadow}; null for none
     */
    public record Create(
            boolean home, boolean system, @Nullable Bytes password) {
        public Create {
            checkPassword("initial_password", password);
        }

        public Create(boolean home, boolean system) {
            this(home, system, null);
        }

        UnreadableFields unreadableFields() {
            return UnreadableFields.atCreation(Message.of("UserResource.once"))
                    .with("system", system)
                    .with("create_home", home == system)
                    .with("initial_password", password);
        }
    }

    public UserResource {
        Check.newAccount(Messages.text("Check.user"), name);
        groups = Collections.unmodifiableSet(new TreeSet<>(groups));
        spared = Set.copyOf(spared);
        // A name that only a directory can have is accepted here, so that the plan can give the true reason.
        groups.forEach(other -> Check.account(Messages.text("Check.group"), other));
        checkPassword("password", password);
    }

    /** A user whose password and account expiry are left unchanged. */
    public UserResource(
            String name,
            @Nullable Long uid,
            @Nullable String group,
            Set<String> groups,
            boolean exact,
            @Nullable String comment,
            @Nullable String home,
            @Nullable String shell,
            @Nullable Bytes password,
            Create create) {
        this(name, uid, group, groups, exact, comment, home, shell, password, create, Expiry.UNCHANGED, Set.of());
    }

    /** Reports its own problem with a message that omits the value, so the message can be shown even for a secret. */
    private static void checkPassword(String field, @Nullable Bytes password) {
        if (password != null && !new String(password.toArray(), StandardCharsets.UTF_8).matches(PASSWORD)) {
            String message = Messages.text("UserResource.passwordNotHashed", field);
            throw new BadResource(
                    message,
                    List.of(Problem.of(
                            ProblemCode.MODULE_RESOURCE, null, Messages.text("UserResource.user", message))));
        }
    }

    /** A user who only has to exist. */
    public static UserResource of(String name) {
        return new UserResource(name, null, null, Set.of(), false, null, null, null, null, new Create(true, false));
    }

    @Override
    public ResourceId id() {
        return new ResourceId("user", name);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(expiry.reads(name));
        reads.add(fact());
        reads.add(UsersSource.of(name, false));
        Stream.concat(groups.stream(), spared.stream()).forEach(other -> reads.addAll(GroupNames.reads(other)));
        if (group != null) {
            reads.add(Accounts.of(Accounts.Kind.GROUP, group));
        }
        return reads;
    }

    @Override
    public Footprint footprint() {
        // Pruning starts at the end: the rights go, then the account is closed, which settles its fields.
        List<Claim> claims = new ArrayList<>(UserFieldRemoval.claims(this));
        claims.add(Claim.user(name).saved(new Backups.NewUser(home == null ? "" : home)));
        claims.add(Claim.uses("~" + name));
        groups.forEach(other -> claims.add(MembershipRemoval.claim(name, other)));
        if (exact) {
            claims.add(MembershipRemoval.exact(name));
        }
        if (password != null) {
            claims.add(UserPasswordRemoval.claim(name));
        }
        return new Footprint(claims);
    }

    @Override
    public List<Need> needs() {
        List<Need> needs = new ArrayList<>(List.of(Needs.accountPrograms()));
        groups.forEach(other -> needs.add(Needs.group(other)));
        groups.forEach(other -> needs.add(GroupResource.isNotFromDirectory(other)));
        if (group != null) {
            needs.add(Needs.group(group));
        }
        if (uid != null) {
            needs.add(Needs.free(Accounts.Kind.USER, name, uid));
        }
        return needs;
    }

    @Override
    public Optional<String> contradiction(Resource earlier) {
        if (earlier instanceof UserAbsent) {
            return Optional.of(Messages.text("Combination.onlyOneAbsent"));
        }
        return earlier instanceof UserResource other ? UserDeclarations.contradiction(other, this) : Optional.empty();
    }

    @Override
    public Optional<Resource> beside(Resource other) {
        if (other instanceof GroupWithMembers listed) {
            return exact && listed.users().contains(name)
                    ? Optional.of(UserDeclarations.sparing(this, listed.group().name()))
                    : Optional.empty();
        }
        return other instanceof UserResource user ? Optional.of(UserDeclarations.beside(this, user)) : Optional.empty();
    }

    @Override
    public Work work(Facts facts, boolean force) {
        UserResource named = withGroupNames(facts);
        return UserRemoval.isClosed(facts.get(fact()))
                ? named.reopening(facts, force)
                : named.plan(facts, force, false);
    }

    @Override
    public Optional<UnreadableFields> unreadableFields() {
        return Optional.of(create.unreadableFields().exceptFolders("home", create.home() ? home : null));
    }

    private UserResource withGroupNames(Facts facts) {
        return new UserResource(
                name,
                uid,
                group == null ? null : GroupNames.primary(group, facts.get(fact()), facts),
                GroupNames.of(groups, facts),
                exact,
                comment,
                home,
                shell,
                password,
                create,
                expiry,
                GroupNames.of(spared, facts));
    }

    /** Opens an account that pruning has closed. It is then like a new one, with its old ID and home. */
    private Work reopening(Facts facts, boolean force) {
        Map<Fact<?, ?>, Object> opened = new HashMap<>(UsersSource.known(
                name,
                facts,
                is -> new UserAccount(true, is.uid(), is.group(), is.groups(), "", is.home(), null, null)));
        opened.putAll(facts.known(List.of(ShadowSource.of(name)), is -> ShadowSource.Entry.ABSENT));
        StepChange change = StepChange.of("account", "closed", "open");
        return new Parts(facts, force)
                .add("", new Work(List.of(change), List.of(UserRemoval.reopen(name, create.system())), opened))
                .add("", plan(facts.with(opened), force, true))
                .plan();
    }

    private Work plan(Facts facts, boolean force, boolean reopened) {
        UserAccount is = facts.get(fact());
        boolean isNew = !is.exists() || reopened;
        List<StepChange> changes = changes(is);
        if (is.directory()) {
            DirectoryUser.check(this, changes);
            Operation setGroups = DirectoryUser.setGroups(name, withoutPrimary(is.groups(), is), groupsThen(is));
            return changes.isEmpty() && !force
                    ? Work.nothing()
                    : new Work(changes, List.of(setGroups), predict(is, facts));
        }
        List<Operation> operations = new ArrayList<>();
        if (!changes.isEmpty() || force) {
            operations.add(Operation.of(
                    is.exists() ? Messages.text("UserResource.change", name) : Messages.text("UserResource.add", name),
                    UserScripts.addOrChange(this, ownAndSpared(is))));
        }
        boolean otherPassword = password != null && !password.sha256().equals(is.passwordDigest());
        if (otherPassword) {
            changes.add(StepChange.of("password", isNew ? null : "another", Message.of("Change.asDeclared")));
        }
        Bytes toSet = password != null && (otherPassword || force) ? password : isNew ? create.password() : null;
        if (toSet != null) {
            operations.add(Operation.of(Messages.text("UserResource.setPassword", name), UserScripts.PASSWORD)
                    .withInput(UserScripts.passwordLine(name, toSet)));
        }
        Work expires = expiry.plan(name, facts, force);
        changes.addAll(expires.changes());
        operations.addAll(expires.operations());
        if (operations.isEmpty()) {
            return Work.nothing();
        }
        Map<Fact<?, ?>, Object> predicted = predict(is, facts);
        predicted.putAll(expires.predicted());
        boolean moves = is.exists() && home != null && !home.equals(is.home());
        if (moves) {
            // The keys stay in the old home. The apply reads the new one before it adds them.
            facts.all().stream()
                    .filter(fact -> fact.source() instanceof SshFiles
                            && fact.key().toString().startsWith("~" + name + "/"))
                    .forEach(fact -> predicted.put(fact, SshFiles.Content.NONE));
        }
        return new Work(
                changes,
                is.exists() ? operations : List.of(new Effect.Account().of(joined(operations))),
                predicted,
                moves);
    }

    /**
     * Joins the operations for a new user, so the user never exists without the password. Only one of them has input.
     */
    private static Operation joined(List<Operation> operations) {
        String script = operations.stream().map(Operation::script).collect(Collectors.joining());
        Operation all = Operation.of(operations.get(0).summary(), script);
        return operations.stream()
                .map(Operation::input)
                .filter(Objects::nonNull)
                .findFirst()
                .map(all::withInput)
                .orElse(all);
    }

    private List<StepChange> changes(UserAccount is) {
        List<StepChange> changes = new ArrayList<>();
        if (!is.exists()) {
            changes.add(StepChange.presence("user", true));
        }
        compare(changes, "uid", is.uid(), uid);
        if (group != null && (is.group() == null || !is.group().is(group))) {
            changes.add(StepChange.of(
                    "group", is.group() == null ? null : is.group().shown(), group));
        }
        Set<String> wantedGroups = groupsThen(is);
        Set<String> others = withoutPrimary(is.groups(), is);
        if (!wantedGroups.equals(others)) {
            changes.add(StepChange.of(
                            "groups", is.exists() ? String.join(",", others) : null, String.join(",", wantedGroups))
                    .ofItems(others, wantedGroups));
        }
        compare(changes, "comment", is.comment(), comment);
        compare(changes, "home", is.home(), home);
        compare(changes, "shell", is.shell(), shell);
        return changes;
    }

    private static void compare(List<StepChange> changes, String what, @Nullable Object is, @Nullable Object wanted) {
        if (wanted != null && !wanted.equals(is)) {
            changes.add(StepChange.of(what, is == null ? null : is.toString(), wanted.toString()));
        }
    }

    private Set<String> groupsThen(UserAccount is) {
        Set<String> then = new TreeSet<>(exact ? Set.of() : is.groups());
        then.addAll(ownAndSpared(is));
        return withoutPrimary(then, is);
    }

    /** The user is in the primary group anyway, so whether that lists the user makes no difference. */
    private Set<String> withoutPrimary(Set<String> all, UserAccount is) {
        Set<String> others = new TreeSet<>(all);
        Ident primary = predictGroup(is);
        if (primary != null && primary.name() != null) {
            others.remove(primary.name());
        }
        return others;
    }

    private Set<String> ownAndSpared(UserAccount is) {
        Set<String> all = new TreeSet<>(groups);
        is.groups().stream().filter(spared::contains).forEach(all::add);
        return all;
    }

    private Map<Fact<?, ?>, Object> predict(UserAccount before, Facts facts) {
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(UsersSource.known(
                name,
                facts,
                is -> new UserAccount(
                        true,
                        uid != null ? uid : is.uid(),
                        predictGroup(is),
                        groupsThen(is),
                        comment != null ? comment : is.comment(),
                        home != null ? home : is.home(),
                        shell != null ? shell : is.shell(),
                        password != null ? password.sha256() : is.passwordDigest(),
                        is.directory())));
        predicted.putAll(
                Accounts.predict(Accounts.Kind.USER, name, true, before.uid(), uid != null ? uid : before.uid()));
        if (!before.exists() && group == null) {
            predicted.put(Accounts.of(Accounts.Kind.GROUP, name), new Accounts.Entry(name, ""));
        }
        Fact<?, ?> own = GroupsSource.of(name);
        if (!before.exists()
                && group == null
                && facts.has(own)
                && !facts.get(GroupsSource.of(name)).exists()) {
            predicted.put(own, new GroupsSource.Group(true, null));
        }
        if (!before.exists() && create.home()) {
            String folder = home != null ? home : "/home/" + name;
            predicted.put(CommandChecks.exists(folder), true);
            // A new home is not empty: it contains the files from /etc/skel.
            FilesSource.below(folder, facts).stream()
                    .filter(fact -> !facts.get(fact).exists())
                    .forEach(fact -> predicted.put(fact, FileState.UNKNOWN));
            predicted.putAll(Trees.unsettled(folder, facts));
        }
        return predicted;
    }

    private @Nullable Ident predictGroup(UserAccount is) {
        if (group == null) {
            return is.exists() ? is.group() : new Ident(name, null);
        }
        return is.group() != null && is.group().is(group) ? is.group() : Ident.of(group);
    }

    private Fact<UserKey, UserAccount> fact() {
        return UsersSource.of(name, password != null);
    }

    @Override
    public StepRole role() {
        return StepRole.NAMED;
    }

    /** The facts do not have the ID that a new system account will get. A new home takes no key away by itself. */
    @Override
    public List<AccessChange> access(Facts facts, Work work) {
        return PredictedAccess.of(facts, work).stream()
                .filter(one -> one.way() != Way.KEY
                        && !(create.system()
                                && one.way() == Way.ACCOUNT
                                && !facts.get(fact()).exists()))
                .toList();
    }
}
