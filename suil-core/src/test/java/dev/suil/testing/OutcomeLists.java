package dev.suil.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Records what became of each test, in files that {@code .ci/run} checks: {@code ran} lists the tests that ran, and
 * {@code skipped} the others, with the reason. This covers every engine, and every way to skip a test. {@code classes}
 * has a line for each class, with tabs between its seconds, its name, its subjects and its number of failures.
 *
 * <p>{@code passed} lists the methods of which no row failed or was skipped. They are added at the end of their class,
 * because its tests can build on each other.
 */
public final class OutcomeLists implements TestExecutionListener {

    private final Set<String> subjects = new TreeSet<>();
    private final Set<String> finished = new TreeSet<>();
    private final Set<String> notPassed = new TreeSet<>();
    private Path folder;
    private int failures;

    /** The end of the previous class. JUnit may start a class's hosts before it reports the start of the class. */
    private long since;

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        folder = plan.getConfigurationParameters().get("suil.record", Path::of).orElse(null);
        since = System.nanoTime();
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        if (!reason.endsWith(SampleSource.Provider.IN_OTHER_PARTS)) {
            System.out.println("Skipped " + test.getDisplayName() + ": " + reason);
            notPassed.add(withoutRows(test.getUniqueIdObject()));
            append(
                    reason.endsWith(Corpora.MISSING) ? "without-corpora" : "skipped",
                    test.getUniqueId() + ": " + reason);
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            executionSkipped(
                    test, result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
        } else if (test.isTest()) {
            append("ran", test.getUniqueId());
        }
        test.getTags().stream()
                .map(TestTag::getName)
                .filter(TagCheck.SUBJECTS::contains)
                .forEach(subjects::add);
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            failures++;
            notPassed.add(withoutRows(test.getUniqueIdObject()));
        }
        if (test.isTest()) {
            finished.add(withoutRows(test.getUniqueIdObject()));
        }
        if (test.getUniqueIdObject().getSegments().size() == 2) {
            classEnded(test.getLegacyReportingName());
        }
    }

    /** The id of a test's method, as it is before any row has run. */
    static String withoutRows(UniqueId id) {
        return id.getSegments().stream()
                .filter(segment -> !segment.getType().matches("dynamic-.*|.*-invocation"))
                .map(UniqueId.Segment::getValue)
                .collect(Collectors.joining("/", "", "/"));
    }

    private void classEnded(String name) {
        finished.removeIf(method -> notPassed.stream().anyMatch(method::startsWith));
        if (!finished.isEmpty()) {
            append("passed", String.join("\n", finished));
        }
        long now = System.nanoTime();
        append(
                "classes",
                String.format(
                        Locale.ROOT,
                        "%.1f\t%s\t%s\t%d",
                        (now - since) / 1e9,
                        name,
                        String.join(" ", subjects),
                        failures));
        since = now;
        subjects.clear();
        finished.clear();
        notPassed.clear();
        failures = 0;
    }

    private void append(String file, String line) {
        if (folder == null) {
            return;
        }
        try {
            Files.writeString(
                    Files.createDirectories(folder).resolve(file),
                    line + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
