package dev.suil.plan;

import java.util.List;

/**
 * The steps of one node, as data. Only suil implements this interface, and later versions may add methods.
 */
public interface NodeInfo {

    /** The resources and handlers, in the order of the apply. */
    List<? extends StepInfo> steps();
}
