package dev.suil.ssh.internal.engine;

import dev.suil.Node;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.transport.Transport;
import java.util.function.Function;

/** Creates the links to the hosts of a run. Thread-safe. */
public final class NodeLinks {

    private final Transport transport;
    private final Interruption interruption;
    private final Identities identities;
    private final RunSetup settings;
    private final Function<Node, Deployment> deployments;
    private final FirstLogin first = new FirstLogin();
    private final ProvenCredentials proven;

    public NodeLinks(
            Transport transport,
            Interruption interruption,
            Identities identities,
            RunSetup settings,
            Function<Node, Deployment> deployments) {
        this.transport = transport;
        this.interruption = interruption;
        this.identities = identities;
        this.settings = settings;
        this.deployments = deployments;
        this.proven = new ProvenCredentials(settings.sudoPassword());
    }

    /** Returns the connection settings for {@code node}. */
    public Deployment deployment(Node node) {
        return deployments.apply(node);
    }

    /** Creates a link that is not open yet. */
    public NodeLink create() {
        return create(revealer());
    }

    public NodeLink create(Revealer revealer) {
        return new NodeLink(transport, interruption, revealer, settings, first, proven);
    }

    public ProvenCredentials proven() {
        return proven;
    }

    public Revealer revealer() {
        return new Revealer(identities);
    }

    /** Waits for the {@link FirstLogin}. Call {@link #ended} when the node is done, however it ends. */
    void admit(Node node, boolean forAll) {
        Deployment to = deployment(node);
        first.admit(
                node.name(),
                to.password() != null || to.sudoPassword() != null || settings.sudoPassword() != null,
                forAll);
    }

    public void ended(String node) {
        first.ended(node);
    }
}
