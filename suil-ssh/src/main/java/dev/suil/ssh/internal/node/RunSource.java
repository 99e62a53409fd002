package dev.suil.ssh.internal.node;

import dev.suil.Run;
import dev.suil.ssh.internal.git.WorkspaceCommit;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Where a run comes from, as its locks and records state it.
 *
 * @param operator the user who started the run
 * @param commit the workspace's Git commit; the first call runs git
 */
public record RunSource(Path workspace, Run run, Operator operator, Supplier<Optional<WorkspaceCommit>> commit) {}
