package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.stored.StoredRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How an apply has ended. Its journal says what became of each change.
 *
 * @param declared the node as its modules declared it last
 * @param desired those declarations, with the removals among them
 * @param asserts what the host is to remember of its assertions
 * @param remaining what still differs although it was changed
 * @param failure null unless the result is {@code FAILED}
 */
public record ApplyResult(
        NodeResult result,
        DeclaredNode declared,
        List<Desired> desired,
        Map<String, Set<String>> asserts,
        List<StoredRecord.Remaining> remaining,
        @Nullable ApplyFailure failure) {

    public ApplyResult failed(NodeFailure cause, List<StoredRecord.Remaining> differing) {
        return new ApplyResult(NodeResult.FAILED, declared, desired, asserts, differing, ApplyFailure.of(cause));
    }
}
