package dev.suil.plan;

import dev.suil.resource.Operation;
import java.util.List;

/**
 * The steps of one module, or of a part of it that ends where its handlers run. Only suil implements this interface.
 */
public interface ModulePlan {

    String module();

    /** The resources to change, in order. */
    List<Step> resources();

    /** The handlers that run after them, in order. */
    List<Step> handlers();

    /**
     * The scripts of the resources and handlers, in order, for a program that runs them itself. Nothing in them is
     * masked, and their inputs have the secrets.
     */
    List<Operation> operations();
}
