package dev.suil;

import dev.suil.data.KeyPath;
import dev.suil.data.Secret;
import dev.suil.data.Value;
import dev.suil.internal.resolve.provenance.NodeExplanation;
import dev.suil.plan.NodePlan;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * An open workspace: programs use it to resolve, check, plan and apply. It is one revision of the folder. It reads
 * each file once, when it first needs it, and keeps it. A call that needs a further file which has changed since the
 * workspace was opened throws a {@link SuilException} with the code {@code workspace.changed}: call {@link #refresh}.
 * Thread-safe. Only suil implements this interface; later versions may add methods.
 */
public interface OpenWorkspace {

    /** A node and its role. */
    record NodeName(String name, String role) {}

    /**
     * The nodes in the workspace.
     *
     * @param list sorted by name
     * @param problems the problems found in the omitted nodes
     */
    record NodeNames(List<NodeName> list, List<Problem> problems) {
        public NodeNames {
            list = List.copyOf(list);
            problems = List.copyOf(problems);
        }
    }

    /**
     * A module in the workspace.
     *
     * @param requires the modules that it requires, on any OS
     * @param source where it comes from: a workspace folder, a Git URL, or {@code data only}
     */
    record ModuleName(String name, List<String> requires, String source) {}

    /**
     * Explains where a run's values come from.
     *
     * @param list one explanation for each node, in run order; empty for a node that has no value at the path
     * @param problems the problems found in the omitted nodes
     */
    record Explanations(List<NodeExplanation> list, List<Problem> problems) {
        public Explanations {
            list = List.copyOf(list);
            problems = List.copyOf(problems);
        }
    }

    /**
     * The result of {@link #check}.
     *
     * @param nodes how many nodes were checked
     * @param modules how many modules have code
     * @param unchecked what could not be checked and what to do about it, one sentence each
     * @param problems the errors
     * @param warnings findings that are suspicious but are not errors
     */
    record Checked(int nodes, int modules, List<String> unchecked, List<Problem> problems, List<Problem> warnings) {
        public Checked {
            unchecked = List.copyOf(unchecked);
            problems = List.copyOf(problems);
            warnings = List.copyOf(warnings);
        }
    }

    /** The workspace folder. */
    Path root();

    /** The folder that has {@code facts} and {@code .runs}: {@link #root}, or that of {@link WorkspaceOptions#withState}. */
    default Path state() {
        return root();
    }

    /** The workspace that suil has opened. A proxy or wrapper passes this call on, so that it works wherever that one does. */
    default OpenWorkspace unwrapped() {
        return this;
    }

    /**
     * Returns {@code directory} with the types of the modules' schemas, as {@code suil config --json} shows it: {@code no}
     * is false where a module takes a boolean, and stays a string elsewhere.
     */
    default Directory typed(Directory directory) {
        throw notOpenedBySuil("typed");
    }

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
    default Node reveal(Node node, @Nullable String... ageKeys) {
        throw notOpenedBySuil("reveal");
    }

    /**
     * Returns the plain text of any secret in this workspace.
     *
     * @param ageKeys as for {@link #reveal(Node, String...)}
     * @throws SuilException if no key decrypts the secret, or its variable has no value
     */
    default String reveal(Secret secret, @Nullable String... ageKeys) {
        throw notOpenedBySuil("reveal");
    }

    /**
     * Returns the current state of the workspace: this object if no file that it has read changed, otherwise a new one,
     * which reuses all unchanged files. What this object has read stays as it is.
     *
     * @throws SuilException if {@code data/common.yaml} is now missing or invalid, or a layer source fails
     */
    OpenWorkspace refresh();

    /**
     * The files and folders that were read or looked for so far, including those that do not exist. If none of them
     * changes, calls with the same arguments return the same results.
     */
    Set<Path> inputs();

    /**
     * Computes the data for all nodes in a run.
     *
     * @throws SuilException if the data is invalid; lists the problems in all nodes
     * @throws CancellationException if this thread is interrupted
     */
    default Directory resolve(Run run) {
        return resolve(run, Map.of());
    }

    /**
     * Computes the data for all nodes in a run.
     *
     * @param probed the OS by node name, freshly read from the hosts; used instead of the cached OS
     * @throws SuilException if the data is invalid; lists the problems in all nodes
     * @throws CancellationException if this thread is interrupted
     */
    Directory resolve(Run run, Map<String, OsFacts> probed);

    /**
     * Resolves all nodes in a run that have no problems, for a program that only reads data. {@link Directory#problems}
     * lists the other nodes' problems.
     *
     * @param part the path that the program reads; problems in the rest of a node's data are ignored.
     *     {@link KeyPath#ROOT} for all data
     * @throws SuilException if one of the run's overrides is invalid
     */
    Directory resolveForReading(Run run, KeyPath part);

    /**
     * Resolves a run even if the OS of some nodes is unknown. A lookup that finds nothing is not reported, because the
     * value may be in an OS layer. The result is enough to connect to the nodes and read their OS.
     *
     * @throws SuilException if the data is invalid in any other way
     */
    default Directory resolveProvisionally(Run run) {
        return resolveProvisionally(run, Map.of());
    }

    /**
     * Like {@link #resolveProvisionally(Run)}, but accepts the OS for some nodes.
     *
     * @param probed the OS by node name, freshly read from the hosts; used instead of the cached OS
     * @throws SuilException if the data is invalid in any other way
     */
    Directory resolveProvisionally(Run run, Map<String, OsFacts> probed);

    /**
     * Checks all nodes, modules and exports, as far as this is possible without their hosts. This can compile and run
     * module code. Errors in the workspace are part of the result, and never cause an exception.
     *
     * <p>A needed file outside a sparse checkout is an error. A submodule at another commit than the recorded one is a
     * warning: only Git can tell whether it is older, and this method starts no process.
     */
    default Checked check() {
        throw notOpenedBySuil("check");
    }

    /**
     * Returns the changes that an apply would make on a host, without SSH. Changes nothing and writes nothing.
     *
     * @param node the name of a node
     * @param shell runs scripts on its host
     * @throws SuilException if the node's data is invalid, or has secrets
     * @throws IOException if the host cannot be read
     */
    default NodePlan plan(String node, Shell shell) throws IOException {
        return plan(node, shell, List.of());
    }

    /**
     * Like {@link #plan(String, Shell)}, for a node with secrets.
     *
     * @param ageKeys the age identities that decrypt the secrets, {@code AGE-SECRET-KEY-1...}
     */
    default NodePlan plan(String node, Shell shell, List<String> ageKeys) throws IOException {
        throw notOpenedBySuil("plan");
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
    default NodePlan plan(Run run, String node, Shell shell, List<String> ageKeys) throws IOException {
        throw notOpenedBySuil("plan");
    }

    /** Other implementations need not have these methods, but only suil's own can load modules. */
    private static UnsupportedOperationException notOpenedBySuil(String method) {
        return new UnsupportedOperationException(method + " needs a workspace from Suil.open");
    }

    /** Returns all nodes with readable files, sorted by name, and the other nodes' problems. */
    NodeNames nodes();

    /** The names of all node files, valid or not, sorted. Does not read the files. */
    List<String> nodeNames();

    /** The names of all roles that have a file, sorted. */
    List<String> roles();

    /**
     * The workspace's modules in run order: those with a folder, those in modules.yaml, and those that any list names.
     * Modules that are required on only one OS are included.
     *
     * @throws SuilException if the module dependencies are invalid, for example circular
     */
    List<ModuleName> modules();

    /** The names of all modules, sorted: those with a folder, those in modules.yaml, and those that any list names. */
    SortedSet<String> moduleNames();

    /** The exports in common.yaml, by name. Each is a jq expression, or a mapping with the key {@code nix}. */
    Map<String, Value> exports();

    /**
     * Explains, for each node of {@code run}, where the value at {@code path} comes from. A lookup that finds nothing
     * is not reported here, because the explanation contains the answer from each node. Problems with other data are
     * ignored.
     *
     * @param path starts with the name of a module or {@code deployment}; not the root
     * @throws SuilException if one of the run's overrides is invalid
     */
    Explanations explain(Run run, KeyPath path);
}
