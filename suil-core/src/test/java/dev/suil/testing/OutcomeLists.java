package dev.suil.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Records what became of each test, in files that {@code .ci/run} checks: {@code ran} lists the tests that ran, and
 * {@code skipped} the others, with the reason. This covers every engine, and every way to skip a test.
 */
public final class OutcomeLists implements TestExecutionListener {

    private Path folder;

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        folder = plan.getConfigurationParameters().get("suil.record", Path::of).orElse(null);
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        System.out.println("Skipped " + test.getDisplayName() + ": " + reason);
        append(reason.endsWith(Corpora.MISSING) ? "without-corpora" : "skipped", test.getUniqueId() + ": " + reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            executionSkipped(
                    test, result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
        } else if (test.isTest()) {
            append("ran", test.getUniqueId());
        }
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
