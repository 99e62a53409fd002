package dev.suil.ssh.internal.engine;

import dev.suil.internal.host.Answer;
import dev.suil.internal.host.Section;
import dev.suil.internal.resolve.JumpHosts.Forward;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Deployment;
import dev.suil.internal.workspace.Deployment.Credential;
import dev.suil.ssh.Connection;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.shell.Elevation;
import dev.suil.ssh.internal.shell.Reading;
import dev.suil.ssh.internal.shell.RootShell;
import dev.suil.ssh.internal.stored.StoredNode;
import dev.suil.ssh.internal.stored.StoredPlan;
import dev.suil.ssh.internal.transport.Banner;
import dev.suil.ssh.internal.transport.ChangedHost;
import dev.suil.ssh.internal.transport.Penalties;
import dev.suil.ssh.internal.transport.SameHost;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.Transport.SshLogin;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The connection to one node, along with its privilege escalation settings. If the node's ordinary login does not get
 * in, its bootstrap login is used.
 */
public final class NodeLink implements AutoCloseable {

    /** The failures that a fresh host causes. A wrong host key, or a key file that cannot be read, is none of them. */
    private static final Set<Kind> NOT_IN = Set.of(Kind.UNREACHABLE, Kind.AUTHENTICATION, Kind.LOST, Kind.SUDO);

    private final Transport transport;
    private final Interruption interruption;
    private final Revealer revealer;
    private final @Nullable SavedPlan plan;
    private final FirstLogin first;
    private final ProvenCredentials credentials;
    private @Nullable Deployment deployment;
    private volatile @Nullable Connection connection;

    /** Whether the node's turn is still to come. Until then, only the ordinary login and accepted passwords are tried. */
    private volatile boolean early;

    /** Whether the host was locked, which comes before every write. */
    private boolean locked;

    private boolean rejected;

    /** Whether the last login was asked for its password. */
    private volatile boolean byPassword;

    /** Null unless the connection is that of the bootstrap login. */
    private @Nullable Bootstrap bootstrap;

    /** Null until a login has failed. */
    private volatile @Nullable Penalties penalties;

    /** Whether the ordinary login has worked. From then on, no other one is tried. */
    private boolean proven;

    /** Null until an apply begins. */
    private @Nullable ChangedHost changed;

    private boolean jumpHost;

    /**
     * A bootstrap login that got in.
     *
     * @param next the ordinary login
     * @param refusal why that did not get in
     */
    public record Bootstrap(Deployment settings, SshLogin used, SshLogin next, String refusal) {}

    /** @param revealer decrypts credentials, and remembers them so that they can be removed from output */
    NodeLink(
            Transport transport,
            Interruption interruption,
            Revealer revealer,
            RunSetup settings,
            FirstLogin first,
            ProvenCredentials credentials) {
        this.plan = settings.plan();
        this.first = first;
        this.transport = transport;
        this.interruption = interruption;
        this.revealer = revealer;
        this.credentials = credentials;
    }

    public void setEarly(boolean early) {
        this.early = early;
    }

    void setLocked() {
        locked = true;
    }

    public boolean wasLocked() {
        return locked;
    }

    public boolean isOpen() {
        @Nullable Connection current = connection;
        return current != null && current.isOpen();
    }

    /** Whether the last login has failed for a password that it has sent, and there is no other login to try. */
    public boolean hasRejectedPassword() {
        return rejected;
    }

    /** Connects, unless the connection is still open. */
    public void open(Deployment to) throws TransportException {
        deployment = to;
        if (isOpen()) {
            return;
        }
        close();
        byPassword = false;
        rejected = false;
        bootstrap = null;
        refuseOtherMachine(to);
        // A fresh host is expected to reject the ordinary login.
        Credential password = to.bootstrap() == null ? to.password() : null;
        String login = password == null ? null : to.user() + "\n" + reveal(password);
        if (login != null) {
            first.check(login, Kind.AUTHENTICATION);
        }
        try {
            connection = interruption.open(paced(to, () -> transport.connect(to, asked -> answer(to, asked))));
        } catch (TransportException e) {
            if (login != null && Kind.of(e) == Kind.AUTHENTICATION) {
                first.reject(to.node(), login);
                rejected = byPassword;
            }
            bootstrap(to, e);
        }
    }

    private String answer(Deployment to, Credential asked) {
        if (asked.equals(to.password())) {
            if (early && !credentials.isAccepted(asked)) {
                throw new IllegalStateException("the password waits for the node's turn");
            }
            byPassword = true;
        }
        return reveal(asked);
    }

    /** This comes before the login, because passwords and the reads of some facts send secrets too. */
    private void refuseOtherMachine(Deployment to) throws TransportException {
        @Nullable
        String reviewed = plan == null
                ? null
                : StoredPlan.of(plan).node(to.node()).map(StoredNode::address).orElse(null);
        if (reviewed != null && !proven && !reviewed.equalsIgnoreCase(address())) {
            throw new TransportFailure(
                    Kind.UNREACHABLE,
                    Messages.text("NodeLink.otherMachine", reviewed, address()),
                    Messages.text("NodeLink.otherMachineHint"),
                    new NodeFailure(FailureCode.PLAN_DIFFERS, reviewed, null));
        }
    }

    /** Where the ordinary login goes, also while the bootstrap login is used. */
    public String address() throws TransportException {
        return transport.address(Objects.requireNonNull(deployment, "never connected"));
    }

    /** Opens the bootstrap login, or throws {@code refusal} if that is not to be tried. */
    private void bootstrap(Deployment to, TransportException refusal) throws TransportException {
        @Nullable Deployment fresh = to.bootstrap();
        // The user's other keys, which may be locked, do not concern a bootstrap login that has its own.
        boolean otherKeys = Kind.of(refusal) == Kind.KEY && to.key() == null && to.secretKey() == null;
        if (fresh == null
                || proven
                || early
                || !(NOT_IN.contains(Kind.of(refusal)) || otherKeys)
                || Banner.isBooting(refusal)
                || interruption.asked()) {
            throw refusal;
        }
        SshLogin next = transport.login(to).orElseThrow(() -> refusal);
        SshLogin used = transport.login(fresh).orElseThrow(() -> refusal);
        close();
        try {
            connection = interruption.open(
                    paced(fresh, () -> transport.connect(fresh, new SameHost.AsIn(to), this::reveal)));
        } catch (TransportException e) {
            boolean notIn = NOT_IN.contains(Kind.of(e));
            throw new TransportFailure(
                    notIn ? Kind.of(refusal) : Kind.of(e),
                    Messages.text("NodeLink.neitherLogin", refusal.getMessage(), e.getMessage()),
                    notIn ? refusal.hint() : e.hint(),
                    e);
        }
        bootstrap = new Bootstrap(fresh, used, next, String.valueOf(refusal.getMessage()));
    }

    /** Reads sections with root privileges. An ordinary login that cannot get them has not got in. */
    List<Answer> read(List<Section> sections, Duration limit) throws TransportException {
        Deployment to = Objects.requireNonNull(deployment, "never connected");
        Elevation elevation = elevation();
        String password = elevation.password();
        boolean withheld = first.isRejected(password) || early && !credentials.isAccepted(credentials.forSudo(to));
        try {
            List<Answer> answers = Reading.read(
                    connection(),
                    withheld ? elevation.withoutPassword() : elevation,
                    sections,
                    limit,
                    bySudoPassword -> worked(to, bySudoPassword));
            proven |= bootstrap == null;
            return answers;
        } catch (TransportException e) {
            if (password != null && to.bootstrap() == null && RootShell.lacksPassword(e)) {
                first.check(password, Kind.SUDO);
                rejected = !withheld;
                if (rejected) {
                    first.reject(to.node(), password);
                }
            }
            if (Kind.of(e) != Kind.SUDO || bootstrap != null) {
                throw e;
            }
            bootstrap(to, e);
            return read(sections, limit);
        }
    }

    private void worked(Deployment to, boolean bySudoPassword) {
        first.worked(to.node());
        // Questions for other nodes would delay the login that confirms an apply.
        if (bootstrap == null && !(connection instanceof Transport.Attended login && login.askedUser())) {
            credentials.add(to, byPassword, bySudoPassword);
        }
    }

    /** The bootstrap login, if the connection uses it. */
    public Optional<Bootstrap> bootstrapped() {
        return Optional.ofNullable(bootstrap);
    }

    /** What the user must know if the connection uses the bootstrap login. */
    public Optional<String> notice() {
        return bootstrapped()
                .map(login -> Messages.text(
                        "NodeLink.bootstrapped",
                        login.used().user(),
                        String.valueOf(login.used().port()),
                        login.next().user(),
                        String.valueOf(login.next().port()),
                        login.refusal()));
    }

    /** Prepares {@link #readAgain}, while the connection still works. */
    public void beforeChanges() throws TransportException {
        if (changed == null) {
            Deployment to = bootstrap == null ? deployment : bootstrap.settings();
            changed = transport
                    .identify(Objects.requireNonNull(to, "never connected"), connection())
                    .orElse(null);
        }
    }

    /** Whether a change to another host can have locked suil out of this one. */
    public boolean isBehindJumpHost() {
        return changed != null && changed.behindJumpHost() && !jumpHost;
    }

    /** Whether {@link #readAgain} has found that this node is a jump host. */
    public boolean isJumpHost() {
        return jumpHost;
    }

    /**
     * Logs in again and reads a section with root privileges, as the next run would: never with the bootstrap login,
     * and never on a shared connection to this host. Also works after {@link Interruption#stop}.
     *
     * @param limit the time limit for reading
     * @param behind what the new login must still forward; null if the node is no jump host
     */
    public Answer readAgain(Section section, Duration limit, @Nullable Forward behind) throws TransportException {
        Deployment to = Objects.requireNonNull(deployment, "never connected");
        @Nullable Connection open = bootstrap == null ? null : connection;
        Answer answer = readOnce(to, open == null ? null : new SameHost.AsOn(open), section, limit, behind);
        proven = true;
        return answer;
    }

    /** Like {@link #readAgain}, but with the login that this connection has used. */
    public Answer readAsBefore(Section section, Duration limit) throws TransportException {
        return bootstrap == null
                ? readAgain(section, limit, null)
                : readOnce(
                        bootstrap.settings(),
                        new SameHost.AsIn(Objects.requireNonNull(deployment)),
                        section,
                        limit,
                        null);
    }

    private Answer readOnce(
            Deployment to, @Nullable SameHost same, Section section, Duration limit, @Nullable Forward behind)
            throws TransportException {
        jumpHost = changed != null && transport.stopSharing(changed);
        Connection fresh = interruption.openLast(paced(
                to,
                () -> same == null
                        ? transport.connectAnew(to, this::reveal)
                        : transport.connect(to, same, this::reveal)));
        try {
            if (behind != null && endsForwarding(fresh, behind)) {
                throw new TransportFailure(
                        Kind.AUTHENTICATION,
                        Messages.text("NodeLink.noForwarding", fresh.user(), behind.host(), behind.place()),
                        "");
            }
            return Reading.read(fresh, elevation(to, fresh), List.of(section), limit)
                    .get(0);
        } finally {
            interruption.closed(fresh);
            fresh.close();
        }
    }

    /**
     * The open connection still has the old settings of sshd, so it tells a change from a node that is down. The last try
     * is for a node that has just come up.
     */
    private boolean endsForwarding(Connection fresh, Forward behind) {
        return (behind.user() == null || fresh.user().equals(behind.user()))
                && fresh instanceof Transport.Forwarding now
                && connection instanceof Transport.Forwarding before
                && !now.forwards(behind.host(), behind.port())
                && before.forwards(behind.host(), behind.port())
                && !now.forwards(behind.host(), behind.port());
    }

    /** Makes a login wait if sshd would otherwise block this machine for the failed ones before it. */
    private Interruption.Opening paced(Deployment to, Interruption.Opening opening) {
        return () -> {
            Penalties counted = penalties;
            try {
                if (counted != null) {
                    Thread.sleep(counted.delay().toMillis());
                }
                return opening.open();
            } catch (TransportException e) {
                if (to.connector().isSsh()) {
                    counted = counted == null ? new Penalties(System::nanoTime) : counted;
                    counted.count(e);
                    penalties = counted;
                }
                throw e;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new TransportFailure(
                        Kind.UNREACHABLE, Messages.text("Interruption.interruptedBeforeConnected"), "", e);
            }
        };
    }

    /** The revealer that decrypted the credentials. */
    public Revealer revealer() {
        return revealer;
    }

    public Connection connection() {
        @Nullable Connection current = connection;
        if (current == null) {
            throw new IllegalStateException("not connected");
        }
        return current;
    }

    public Elevation elevation() {
        if (deployment == null) {
            throw new IllegalStateException("not connected");
        }
        return bootstrap == null
                ? elevation(deployment, connection())
                : elevation(bootstrap.settings(), connection())
                        .before(bootstrap.next().user());
    }

    private Elevation elevation(Deployment to, Connection on) {
        Credential password = credentials.forSudo(to);
        boolean sudo = Elevation.of(to, on.user(), null).sudo();
        return Elevation.of(to, on.user(), !sudo || password == null ? null : reveal(password));
    }

    private String reveal(Credential credential) {
        if (credential.secret() != null) {
            return revealer.apply(credential.secret());
        }
        String plain = credential.plain();
        return plain == null ? "" : plain;
    }

    /** Any thread may call this. */
    @Override
    public void close() {
        @Nullable Connection current = connection;
        connection = null;
        if (current != null) {
            interruption.closed(current);
            current.close();
        }
    }
}
