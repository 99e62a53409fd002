package dev.suil.ssh.internal.engine;

import dev.suil.Run;
import dev.suil.ssh.internal.git.GitCheckout;
import dev.suil.ssh.internal.records.FactsFolder;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.nio.file.Path;

/**
 * Where a run comes from, as its locks and records state it.
 *
 * @param state the folder for facts and records
 * @param operator the user who started the run
 */
public record RunSource(
        Path state, Run run, Operator operator, GitCheckout checkout, FactsFolder facts, ChildEnvironment children) {}
