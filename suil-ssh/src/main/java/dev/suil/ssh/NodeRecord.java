package dev.suil.ssh;

import dev.suil.plan.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** What a past run did on one node. Each step has its {@linkplain Step#outcome outcome}. */
public interface NodeRecord extends PlannedNode {

    Instant started();

    Duration took();

    /** Everything that was sent to the node, in order. */
    List<RunEvent.OperationEnded> operations();
}
