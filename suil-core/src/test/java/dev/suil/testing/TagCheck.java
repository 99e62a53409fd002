package dev.suil.testing;

import java.lang.reflect.AnnotatedElement;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** Stops every run if a test has tags that no command selects, or needs that its tier does not provide. */
public final class TagCheck implements PostDiscoveryFilter {

    public static final List<String> SUBJECTS = constants(Subject.class);
    private static final List<String> TIERS = constants(Tier.class);

    @Override
    public FilterResult apply(TestDescriptor test) {
        if (test.getSource().orElse(null) instanceof MethodSource method) {
            Set<String> tags = test.getTags().stream().map(TestTag::getName).collect(Collectors.toSet());
            mistake(tags, method.getJavaClass(), method.getJavaMethod()).ifPresent(mistake -> {
                throw new IllegalStateException(method.getClassName() + "." + method.getMethodName() + " " + mistake);
            });
        }
        return FilterResult.included("it has a tier");
    }

    static Optional<String> mistake(Set<String> tags, AnnotatedElement type, AnnotatedElement method) {
        boolean beyondVerify = !Collections.disjoint(tags, Set.of(Tier.CI, Tier.SUBJECT));
        for (String tag : tags) {
            if (!TIERS.contains(tag) && !SUBJECTS.contains(tag)) {
                return Optional.of("has the unknown tag '" + tag + "': use the constants of Tier and Subject");
            }
        }
        if (needsHosts(method) || needsPackages(method) || needsPackages(type) && !needsHosts(type)) {
            return Optional.of("has misplaced needs: declare hosts and their packages together, on its class");
        } else if (needsHosts(type) && !beyondVerify) {
            return Optional.of("needs hosts: tag it with Tier.CI or Tier.SUBJECT, and a Subject");
        } else if (needsEmulation(type) && !tags.contains(Subject.EMULATED)) {
            return Optional.of("needs an emulated host, which runs alone: tag it with Subject.EMULATED");
        } else if (!tags.isEmpty() && Collections.disjoint(tags, TIERS)) {
            return Optional.of("belongs to no tier: tag it with a Tier, one of " + TIERS);
        } else if (beyondVerify && Collections.disjoint(tags, SUBJECTS)) {
            return Optional.of("has no subject: tag it with a Subject, one of " + SUBJECTS);
        }
        return Optional.empty();
    }

    private static boolean needsHosts(AnnotatedElement element) {
        Needs needs = element.getAnnotation(Needs.class);
        return needs != null && needs.hosts().length > 0;
    }

    private static boolean needsEmulation(AnnotatedElement element) {
        return needsHosts(element)
                && Stream.of(element.getAnnotation(Needs.class).hosts()).anyMatch(host -> host.contains(" vm="));
    }

    private static boolean needsPackages(AnnotatedElement element) {
        Needs needs = element.getAnnotation(Needs.class);
        return needs != null && needs.packages().length > 0;
    }

    private static List<String> constants(Class<?> type) {
        return Stream.of(type.getFields())
                .map(field -> field.getName().toLowerCase(Locale.ROOT))
                .toList();
    }
}
