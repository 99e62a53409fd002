package dev.suil.internal.workspace.phase;

import dev.suil.NodeView;
import dev.suil.data.Origin;
import java.util.function.Predicate;

/**
 * A command that runs on other nodes before or after each changed node of a phase, for example to remove it from its
 * load balancer.
 *
 * @param on selects the nodes on which it runs
 * @param command a shell command line, in which {@code {{ ... }}} inserts the changed node's data
 * @param origin the command's source location
 */
public record PhaseCommand(Predicate<? super NodeView> on, String command, Origin origin) {}
