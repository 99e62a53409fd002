package dev.suil.internal.moduletest;

import dev.suil.data.Origin;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one test case.
 *
 * @param module the tested module
 * @param name the case's name
 * @param place where it is written
 * @param failures the differences from the expected result; none if the case passed
 * @param cause the exception from the module's code that made the case fail; null for none
 */
public record TestResult(
        String module,
        String name,
        Origin place,
        List<String> failures,
        @Nullable Throwable cause) {

    public TestResult {
        failures = List.copyOf(failures);
    }

    public boolean passed() {
        return failures.isEmpty();
    }
}
