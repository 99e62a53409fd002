package dev.suil.internal.types.account;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.ShadowSource.Days;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.facts.Accounts;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.removal.Account;
import dev.suil.internal.types.removal.ItemText;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.SuilLogin;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Backup;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Closes an account that suil created. It is not deleted, because its files need their owner. Its comment marks it, so
 * that {@link UserResource} opens it again.
 *
 * @param service whether it is a system account in whose name nobody can log in
 */
public record UserRemoval(String name, boolean service) implements Account {

    /** Hosts store this, so it must not change. */
    static final String MARK = "closed by suil";

    private static final String NO_PASSWORD = Bytes.of("!").sha256();

    private static final long FIRST_PERSON = 1000;

    public UserRemoval {
        Check.account(Messages.text("Check.user"), name);
    }

    public UserRemoval(String name) {
        this(name, false);
    }

    static boolean isClosed(UserAccount account) {
        return MARK.equals(account.comment());
    }

    /** For a resource that gives the user a way to log in. The account is not closed while it is declared. */
    static Claim loginOf(String name) {
        return Claim.thing("login of", name, Removal.NONE);
    }

    /** Among the declared objects, this key says that something runs in the name of {@code user NAME}. */
    public static String jobsOf(String user) {
        return "jobs of " + user;
    }

    /** Whether the account is closed in this run, if the run prunes. */
    static boolean isGoing(String name, Past past) {
        return past.going().contains(Claim.user(name).toString());
    }

    static Operation reopen(String name, boolean system) {
        return Operation.of(
                Messages.text("UserRemoval.reopen", name),
                "name=" + Sh.quote(name) + " system=" + (system ? "yes" : "") + "\n"
                        + Bundled.script(UserRemoval.class, "user-reopen.sh"));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(UsersSource.of(name, false));
    }

    @Override
    public Optional<String> note(Facts facts) {
        UserAccount is = facts.get(UsersSource.of(name, false));
        return is.exists() ? Optional.of(isClosed(is) ? CLOSED : "open") : Optional.empty();
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        Set<Fact<?, ?>> reads = new HashSet<>(
                Set.of(SuilLogin.FACT, UsersSource.of(name, true), ShadowSource.of(name), UserLogins.of(name)));
        keyFiles().forEach(file -> reads.addAll(file.reads()));
        jobs().forEach(path -> reads.add(CommandChecks.exists(path)));
        return reads;
    }

    private List<KeyFile> keyFiles() {
        return List.of(
                new KeyFile(name, AuthorizedKeyResource.DEFAULT), new KeyFile(name, AuthorizedKeyResource.SECOND));
    }

    private List<String> crontabs() {
        return List.of("/var/spool/cron/crontabs/" + name, "/var/spool/cron/tabs/" + name, "/var/spool/cron/" + name);
    }

    private List<String> jobs() {
        return Stream.concat(crontabs().stream(), Stream.of("/var/lib/systemd/linger/" + name))
                .toList();
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        UserAccount is = facts.get(UsersSource.of(name, true));
        if (is.directory() || !past.created() && !CLOSED.equals(past.found())) {
            return Verdict.keep(Messages.text("Leftovers.asFound"));
        } else if (SuilLogin.is(name, facts)) {
            return SuilLogin.refusal();
        } else if (past.declared().contains(loginOf(name).toString())) {
            return Verdict.keep(Messages.text("Leftovers.used"));
        }
        Parts parts = new Parts(facts, false);
        for (KeyFile file : keyFiles()) {
            SshFiles.Content keys = facts.get(SshFiles.of(name, file.path()));
            // A file of another owner may hold the keys of another account with the same home.
            if (!keys.link() && !keys.open() && keys.bytes().size() <= SshFiles.LIMIT) {
                parts.add("", summarised(file.plan(UserRemoval::disabled, facts, false)));
            }
        }
        boolean needed = past.declared().contains(jobsOf(Claim.user(name).toString()));
        return new Verdict(
                parts.add("", closing(is, needed, facts)).plan(),
                needed ? Messages.text("UserRemoval.needed") : Messages.text("UserRemoval.stays"));
    }

    /** Keys that others added become comments. They would work again if the account is opened. */
    private static KeysEdit disabled(List<String> lines) {
        return new KeysEdit(
                lines, lines.stream().map(line -> "# " + MARK + ": " + line).toList(), false);
    }

    private static Work summarised(Work plan) {
        List<StepChange> changes = plan.operations().isEmpty()
                ? List.of()
                : List.of(StepChange.of("other keys", Check.presence(true), Message.of("UserRemoval.comments")));
        return new Work(changes, plan.operations(), plan.predicted());
    }

    /** @param needed whether it keeps its jobs. It then does not expire, because cron would refuse them */
    private Work closing(UserAccount is, boolean needed, Facts facts) {
        List<String> jobs = needed ? List.of() : jobs();
        ShadowSource.Entry shadow = facts.get(ShadowSource.of(name));
        if (isClosed(is)
                && NO_PASSWORD.equals(is.passwordDigest())
                && is.groups().isEmpty()
                && (needed || shadow.days().getOrDefault(Days.EXPIRES, -1L) == 1)
                && jobs.stream().noneMatch(path -> facts.get(CommandChecks.exists(path)))) {
            return Work.nothing();
        }
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(UsersSource.known(
                name,
                facts,
                user -> new UserAccount(
                        true, user.uid(), user.group(), Set.of(), MARK, user.home(), null, NO_PASSWORD)));
        Map<Days, Long> days = new HashMap<>(shadow.days());
        if (!needed) {
            days.put(Days.EXPIRES, 1L);
        }
        predicted.put(ShadowSource.of(name), new ShadowSource.Entry(ShadowSource.Password.NONE, days));
        jobs.forEach(path -> predicted.put(CommandChecks.exists(path), false));
        List<StepChange> changes = new ArrayList<>(List.of(StepChange.of("account", "open", CLOSED)));
        if (!needed && crontabs().stream().anyMatch(path -> facts.get(CommandChecks.exists(path)))) {
            changes.add(StepChange.of("crontab", Check.presence(true), Message.of("UserRemoval.crontab")));
        }
        String script = "name=" + Sh.quote(name) + " mark=" + Sh.quote(MARK) + (needed ? " needed=yes\n" : "\n")
                + OtherUsers.ENTER + UserActivity.FUNCTIONS + Bundled.script(UserRemoval.class, "user-lock.sh");
        return new Work(changes, List.of(Operation.of(Messages.text("UserRemoval.close", name), script)), predicted);
    }

    @Override
    public Footprint footprint() {
        List<Claim> claims = new ArrayList<>(List.of(account()));
        keyFiles().forEach(file -> claims.addAll(file.footprint().claims()));
        jobs().forEach(path -> claims.add(Claim.path(path)));
        return new Footprint(claims);
    }

    @Override
    public boolean givesAccess() {
        return !service;
    }

    @Override
    public UserRemoval pinned(Facts facts) {
        if (!readsToPrune().stream().allMatch(facts::has)) {
            return this;
        }
        UserAccount is = facts.get(UsersSource.of(name, true));
        long uid = Objects.requireNonNullElse(is.uid(), 0L);
        boolean password = facts.get(ShadowSource.of(name)).password() == ShadowSource.Password.OPEN
                && !Bytes.of("*").sha256().equals(is.passwordDigest());
        boolean keys = keyFiles().stream()
                .map(file -> facts.get(SshFiles.of(name, file.path())))
                .anyMatch(content -> content.link() || content.bytes().size() > 0);
        return new UserRemoval(name, uid > 0 && uid < FIRST_PERSON && !password && !keys);
    }

    @Override
    public boolean givesAccess(Facts facts) {
        return !isClosed(facts.get(UsersSource.of(name, false)));
    }

    @Override
    public Optional<Fact<?, ?>> need() {
        return Optional.of(Accounts.of(Accounts.Kind.USER, name));
    }

    @Override
    public List<String> logins(Facts facts) {
        return UserLogins.left(name, facts);
    }

    @Override
    public List<String> endedBy(Facts facts) {
        UserAccount is = facts.get(UsersSource.of(name, false));
        if (is.directory() || Objects.equals(is.uid(), 0L) || SuilLogin.is(name, facts)) {
            return List.of();
        }
        return List.of(ItemText.of("user", name).absent());
    }

    @Override
    public boolean isOfService() {
        return service;
    }

    /** A service's account has its own backup, because the copies of the account files would also bring people back. */
    Claim account() {
        return service
                ? Claim.user(name).saved(Backup.script(Bundled.script(UserRemoval.class, "user-backup.sh"), name))
                : Claim.user(name);
    }
}
