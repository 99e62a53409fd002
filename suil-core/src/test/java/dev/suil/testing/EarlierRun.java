package dev.suil.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Leaves out the test methods that an earlier run has run whole. {@code -Dsuil.earlier} names the folder with that run's
 * {@link OutcomeLists}.
 */
public final class EarlierRun implements PostDiscoveryFilter {

    private final Set<String> done = new HashSet<>();

    public EarlierRun() {
        this(System.getProperty("suil.earlier", ""));
    }

    EarlierRun(String folder) {
        if (!folder.isEmpty()) {
            done.addAll(ids(Path.of(folder, "ran")));
            done.removeAll(ids(Path.of(folder, "skipped")));
            done.removeAll(ids(Path.of(folder, "without-corpora")));
        }
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        return FilterResult.includedIf(!(test.getSource().orElse(null) instanceof MethodSource)
                || !done.contains(test.getUniqueId().toString()));
    }

    /** The ids in a list, and those of their parents, such as the method of a row. */
    private static Set<String> ids(Path list) {
        Set<String> ids = new HashSet<>();
        try {
            for (String line : Files.exists(list) ? Files.readAllLines(list) : List.<String>of()) {
                for (int end = line.indexOf(']'); end >= 0; end = line.indexOf(']', end + 1)) {
                    ids.add(line.substring(0, end + 1));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ids;
    }
}
