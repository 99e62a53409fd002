package dev.suil.ssh.internal.engine.once;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.internal.module.declare.Declarer;
import java.util.List;
import java.util.function.Predicate;

/** The nodes of a role, including those that the run does not select. Thread-safe. */
public interface RoleHosts {

    /** Resolves all nodes of the role that have a host. */
    Directory of(String role);

    /** A declarer that has the modules of {@code node}. */
    Declarer declarer(Node node);

    /** Runs {@code action} for several nodes at once, and starts no more when it returns false. */
    void each(List<Node> nodes, Predicate<Node> action);
}
