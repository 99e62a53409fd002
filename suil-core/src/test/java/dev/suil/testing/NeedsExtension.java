package dev.suil.testing;

import dev.suil.internal.host.LinuxTools;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Checks the {@link Needs} of each test, and starts and ends the hosts of each class. */
final class NeedsExtension
        implements ExecutionCondition, TestInstancePreConstructCallback, BeforeAllCallback, AfterAllCallback {

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), Needs.class)
                .flatMap(NeedsExtension::reasonToSkip)
                .map(ConditionEvaluationResult::disabled)
                .orElse(ConditionEvaluationResult.enabled("nothing is missing"));
    }

    /** JUnit constructs an instance that all tests share before it evaluates any condition. */
    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
        beforeAll(context);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        needsWithHosts(context).ifPresent(needs -> {
            reasonToSkip(needs).ifPresent(reason -> {
                throw new TestAbortedException(reason);
            });
            Hosts.open(context.getRequiredTestClass(), needs);
        });
    }

    @Override
    public void afterAll(ExtensionContext context) {
        needsWithHosts(context).ifPresent(needs -> Hosts.close());
    }

    private static Optional<Needs> needsWithHosts(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getTestClass(), Needs.class)
                .filter(needs -> needs.hosts().length > 0);
    }

    private static Optional<String> reasonToSkip(Needs needs) {
        List<String> missing = new ArrayList<>();
        boolean hosts = needs.hosts().length > 0;
        if ((needs.linux() || hosts) && !LinuxTools.canApply()) {
            missing.add("Linux with flock");
        }
        if ((needs.root() || hosts) && !"root".equals(System.getProperty("user.name"))) {
            missing.add("root");
        }
        Stream.of(needs.programs()).filter(program -> !isInstalled(program)).forEach(missing::add);
        return missing.isEmpty() ? Optional.empty() : Optional.of("needs " + String.join(", ", missing));
    }

    private static boolean isInstalled(String program) {
        if (program.startsWith("/")) {
            return new File(program).exists();
        }
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                // An ordinary user has no sbin folder on the search path.
                .flatMap(folder -> Stream.of(new File(folder, program), new File(folder, "../sbin/" + program)))
                .anyMatch(file -> file.isFile() && file.canExecute());
    }
}
