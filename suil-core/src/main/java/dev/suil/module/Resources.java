package dev.suil.module;

import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;

/** Collects the resources of a Java module, in order: {@code resources.file("/etc/motd").content("Hello.\n")}. */
public interface Resources extends TypedResources, ModuleFiles {

    NodeContext node();

    /** Whether {@code --force} is set, so that every operation runs. */
    boolean force();

    /** Declares a resource that the module implements itself. If it changes, the handlers in {@code notify} run. */
    void add(Resource resource, String... notify);

    /** Defines a handler that {@code notifies} can name. */
    void handler(String name, Operation operation);

    /**
     * Defines a handler, and says what its failure means.
     *
     * @param goBack whether suil then restores the files that notified it, and runs it again. Without this argument, it
     *     does if the name has the word {@code reload} or {@code restart}
     */
    default void handler(String name, Operation operation, boolean goBack) {
        handler(name, operation);
    }

    /**
     * Reports a problem that the module has found in its configuration. Nothing will be applied, but suil still looks
     * for other problems.
     *
     * @param path the path of the invalid value in the module's configuration, such as {@code pages.0.title}, so that
     *     the message shows its location; empty for the whole configuration
     * @param message the problem; must not contain a secret
     */
    void problem(String path, String message);
}
