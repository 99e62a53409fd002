package dev.suil.internal.types.remark;

import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An item that has nothing on the host and never has operations. */
public sealed interface Remark extends BuiltInResource permits Assertion, Risk {

    /** What it asks the host; null if it asks nothing. */
    @Nullable
    Question question();

    /** Returns a copy whose command runs as {@code user}. */
    Remark as(String user);

    /** What it has to say about a host, one line for each thing; empty if nothing. */
    List<String> findings(Facts facts);

    @Override
    default Set<Fact<?, ?>> reads() {
        Question question = question();
        return question == null ? Set.of() : Set.of(question.fact());
    }

    @Override
    default Footprint footprint() {
        return Footprint.NONE;
    }
}
