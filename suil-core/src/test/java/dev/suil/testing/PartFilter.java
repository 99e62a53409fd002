package dev.suil.testing;

import java.util.Optional;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** Leaves out the tests of other {@link Part}s. Each part keeps a {@link SampleSource}, which then chooses its rows. */
public final class PartFilter implements PostDiscoveryFilter {

    private final Optional<Part> part;

    public PartFilter() {
        this(Part.ofThisRun());
    }

    PartFilter(Optional<Part> part) {
        this.part = part;
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        return FilterResult.includedIf(part.isEmpty()
                || test.isRoot()
                || isTable(test)
                || part.get().hasClass(test.getUniqueId().getSegments().get(1).getValue()));
    }

    static boolean isTable(TestDescriptor test) {
        return test.getSource().orElse(null) instanceof MethodSource source
                && (source.getJavaMethod().isAnnotationPresent(SampleSource.class)
                        || source.getJavaClass().isAnnotationPresent(SampleSource.class));
    }
}
