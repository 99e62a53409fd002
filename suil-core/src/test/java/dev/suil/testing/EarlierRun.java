package dev.suil.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Leaves out the test methods that have passed before. {@code -Dsuil.earlier} names a file with the lines of
 * {@code passed} from the {@link OutcomeLists} of earlier runs.
 */
public final class EarlierRun implements PostDiscoveryFilter {

    private final Set<String> passed;

    public EarlierRun() {
        this(System.getProperty("suil.earlier", ""));
    }

    EarlierRun(String file) {
        try {
            passed = file.isEmpty() ? Set.of() : Set.copyOf(Files.readAllLines(Path.of(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        return FilterResult.includedIf(!passed.contains(OutcomeLists.withoutRows(test.getUniqueId())));
    }
}
