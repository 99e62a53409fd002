package dev.suil.plan;

import java.util.List;

/**
 * The steps of one node, as data. Only suil implements this interface, and later versions may add methods.
 *
 * @since 0.6.0
 */
public interface NodeInfo {

    /** The resources and handlers, in the order of the apply. */
    List<? extends StepInfo> steps();
}
