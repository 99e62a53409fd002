package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.SuilException;
import dev.suil.internal.types.prepared.PreparedResource;
import dev.suil.ssh.internal.engine.RunContext;
import java.util.function.Supplier;

/** Builds one kind of {@link PreparedResource} before the first phase. */
@FunctionalInterface
public interface Preparer {

    /**
     * Adds the builds of the run's nodes to {@code prepared}. An apply also sends them to their hosts.
     *
     * @param whole resolves all nodes in the workspace
     * @throws SuilException if a build fails
     */
    void prepare(RunContext context, Supplier<Directory> whole, Preparation prepared);
}
