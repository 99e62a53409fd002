package dev.suil.internal.types.remark;

import dev.suil.internal.types.contract.Forecastable;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import java.util.List;

/** An item that has nothing on the host and never has operations. */
public sealed interface Remark extends Forecastable permits Assertion, Risk {

    /** Returns a copy whose command runs as {@code user}. */
    Remark as(String user);

    /** What it has to say about a host, one line for each thing; empty if nothing. */
    List<String> findings(Facts facts);

    @Override
    default Footprint footprint() {
        return Footprint.NONE;
    }

    @Override
    default boolean hasStandingRisks() {
        return true;
    }
}
