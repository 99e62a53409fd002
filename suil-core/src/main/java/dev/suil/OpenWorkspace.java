package dev.suil;

import dev.suil.data.KeyPath;
import dev.suil.data.Secret;
import dev.suil.plan.NodePlan;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * An open workspace: programs use it to resolve, check, plan and apply. It is one revision of the folder. It reads
 * each file once, when it first needs it, and keeps it. A call that needs a further file which has changed since the
 * workspace was opened throws a {@link SuilException} with the code {@code workspace.changed}: call {@link #refresh}.
 * Thread-safe. Only suil implements this interface; later versions may add methods.
 */
public interface OpenWorkspace {

    /** The result of {@link #check}. */
    interface Checked {
        /** How many nodes were checked. */
        int nodes();

        /** How many modules have code. */
        int modules();

        /** What could not be checked and what to do about it, one sentence each. */
        List<String> unchecked();

        /** The errors. */
        List<Problem> problems();

        /** Findings that are suspicious but are not errors. */
        List<Problem> warnings();

        /** The document of {@code suil validate --json}, in plain maps and lists. */
        Map<String, @Nullable Object> toJava();

        /** Writes that document, and flushes {@code out}, which stays open. */
        void write(OutputStream out) throws IOException;
    }

    /** The workspace folder. */
    Path root();

    /** The folder that has {@code facts} and {@code .runs}: {@link #root}, or that of {@link WorkspaceOptions#withState}. */
    Path state();

    /**
     * Returns {@code directory} with the types of the modules' schemas, as {@code suil config --json} shows it: {@code no}
     * is false where a module takes a boolean, and stays a string elsewhere.
     */
    Directory typed(Directory directory);

    /**
     * Returns {@code node} so that {@code get}, {@code find}, {@code list} and {@code config} bind each secret as its
     * plain text, to a string, a number or any other type. That holds for {@code !ENC}, {@code !ENV} and
     * {@link WorkspaceOptions#withSecret}. Only a secret that you bind is read. The node's own text and JSON show none.
     *
     * <pre>{@code
     * Database database = opened.reveal(node, System.getenv("AGE_KEY")).get("app.database", Database.class);
     * }</pre>
     *
     * @param ageKeys the private keys for {@code !ENC}, or the texts of key files; null counts as no key
     * @throws SuilException if a key is invalid
     */
    Node reveal(Node node, @Nullable String... ageKeys);

    /**
     * Returns the plain text of any secret in this workspace.
     *
     * @param ageKeys as for {@link #reveal(Node, String...)}
     * @throws SuilException if no key decrypts the secret, or its variable has no value
     */
    String reveal(Secret secret, @Nullable String... ageKeys);

    /**
     * Returns the current state of the workspace: this object if no file that it has read changed, otherwise a new one,
     * which reuses all unchanged files. What this object has read stays as it is.
     *
     * @throws SuilException if {@code data/common.yaml} is now missing or invalid, or a layer source fails
     */
    OpenWorkspace refresh();

    /**
     * Computes the data for all nodes in a run.
     *
     * @throws SuilException if the data is invalid; lists the problems in all nodes
     * @throws CancellationException if this thread is interrupted
     */
    Directory resolve(Run run);

    /**
     * Computes the data for all nodes in a run.
     *
     * @param probed the OS by node name, freshly read from the hosts; used instead of the cached OS
     * @throws SuilException if the data is invalid, or {@code probed} names a node that does not exist; lists the problems in all nodes
     * @throws CancellationException if this thread is interrupted
     */
    Directory resolve(Run run, Map<String, OsFacts> probed);

    /**
     * Resolves a run even if the OS of some nodes is unknown. A lookup that finds nothing is not reported, because the
     * value may be in an OS layer. The result is enough to connect to the nodes and read their OS.
     *
     * @throws SuilException if the data is invalid in any other way
     */
    Directory resolveProvisionally(Run run);

    /**
     * Checks all nodes, modules and exports, as far as this is possible without their hosts. This can compile and run
     * module code. Errors in the workspace are part of the result, and never cause an exception.
     *
     * <p>A needed file outside a sparse checkout is an error. A submodule at another commit than the recorded one is a
     * warning: only Git can tell whether it is older, and this method starts no process.
     */
    Checked check();

    /**
     * Returns the changes that an apply would make on a host, without SSH. Changes nothing and writes nothing.
     *
     * @param node the name of a node
     * @param shell runs scripts on its host
     * @throws SuilException if the node's data is invalid, or has secrets
     * @throws IOException if the host cannot be read
     */
    default NodePlan plan(String node, Shell shell) throws IOException {
        return plan(Run.node(node), node, shell, List.of());
    }

    /**
     * Returns what a dry run of {@code run} would show for one of its nodes: with its lookups and overrides, with leftovers
     * and pending handlers. What only Git, another host or root can tell is {@linkplain NodePlan#notes noted}.
     *
     * @param ageKeys the age identities that decrypt the node's secrets; empty for none
     * @throws IllegalArgumentException if the run does not have the node
     * @throws SuilException if the data of the run is invalid
     * @throws IOException if the host cannot be read
     */
    NodePlan plan(Run run, String node, Shell shell, List<String> ageKeys) throws IOException;

    /** The names of all roles that have a file, sorted. */
    List<String> roles();

    /**
     * Explains, for each node of {@code run}, where the value at {@code path} comes from. A lookup that finds nothing
     * is not reported here, because the explanation contains the answer from each node. Problems with other data are
     * ignored.
     *
     * @param path starts with the name of a module or {@code deployment}; {@link KeyPath#ROOT} for all data
     * @throws SuilException if one of the run's overrides is invalid
     */
    Explanation explain(Run run, KeyPath path);
}
