package dev.suil;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Value;
import dev.suil.internal.json.DirectoryJson;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.resolve.ResolvedNode;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A host with its resolved data: its role, labels, OS, modules and their configuration. Immutable. Only suil implements
 * this interface; later versions may add methods.
 *
 * <pre>{@code
 * int port = node.get("nginx.port", int.class);
 * }</pre>
 */
public interface Node extends NodeView {

    @Override
    String name();

    @Override
    String role();

    /** The name of the phase that the node belongs to. */
    String phase();

    /** The node's labels and its role's labels. If both set the same label, the node's value wins. */
    @Override
    Map<String, String> labels();

    /** The operating system, from the cache or just read from the host; empty if it is unknown. */
    Optional<OsFacts> os();

    /** Whether the node was resolved without the layers for its OS, because the OS is unknown. */
    boolean provisional();

    /** The names of the modules, in run order. The list may change once the OS is known. */
    @Override
    List<String> moduleNames();

    /** The module that requires {@code module}; empty if the node lists it directly, or does not have it. */
    Optional<String> requiredBy(String module);

    /** The host's connection settings. */
    Mapping deployment();

    /** The configuration of each module, in run order. Secrets are encrypted. */
    Mapping config();

    /** All merged data, including data for modules that the node does not have. */
    Mapping data();

    /** The value at {@code path} in the data or in {@code deployment}. */
    @Override
    Optional<Value> get(KeyPath path);

    /** The configuration of a module; empty if the node does not have it. */
    Optional<Mapping> config(String module);

    /**
     * Returns the value at {@code path} in the data or in {@code deployment} as a {@code type}: a string, number,
     * boolean, enum, duration, record, or a map or list of plain values. The rules are as strict as for the configuration of a
     * Java module. With {@link Value} as the type, the result includes its source location. Unless the node is from
     * {@link OpenWorkspace#reveal(Node, String...)}, a secret binds only as a {@link dev.suil.data.Secret}, also in a map.
     *
     * @param path a dotted path, such as {@code nginx.sites.0.port}
     * @throws SuilException if the value is absent, empty or of another type; includes the path and location
     * @throws IllegalArgumentException if {@code path} is not a dotted path
     */
    <T> T get(String path, Class<T> type);

    /** Like {@link #get(String, Class)}, for a generic type. */
    default <T> T get(String path, TypeOf<T> type) {
        return ResolvedNode.of(this).get(path, type);
    }

    /**
     * Like {@link #get(String, Class)}, but returns an empty {@code Optional} if the value is absent or empty.
     *
     * @throws SuilException if the value is of another type
     */
    <T> Optional<T> find(String path, Class<T> type);

    /**
     * Returns the list at {@code path}, with each item converted to the type {@code item}; an empty list if it is
     * absent or empty.
     *
     * @throws SuilException if it is not a list, or items are of another type; lists every problem
     */
    <T> List<T> list(String path, Class<T> item);

    /**
     * Returns the configuration of a module as a record, with the same rules as for a Java module.
     *
     * @throws SuilException if the node does not have the module, or its configuration does not match the type; lists
     *     every problem
     */
    <T> T config(String module, Class<T> type);

    /** The node as in {@code suil config --json}, in plain maps and lists. Jackson writes this. */
    @JsonValue
    default Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(json -> DirectoryJson.node(this, json));
    }

    /** Writes that document, and flushes {@code out}, which stays open. */
    default void write(OutputStream out) throws IOException {
        JsonOutput.object(out, json -> DirectoryJson.node(this, json));
    }
}
