package dev.suil.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;
import org.junit.platform.commons.support.ReflectionSupport;

/** Like JUnit's {@code @MethodSource}, but runs only a {@link Sample} of the rows, or those of one {@link Part}. */
@ArgumentsSource(SampleSource.Provider.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface SampleSource {

    /** A method of the test's class that returns all rows, as a stream or a list, in a fixed order. */
    String value();

    /** The number of rows in a sample. */
    int few() default 1;

    /** Calls the method, and draws the rows. */
    final class Provider extends AnnotationBasedArgumentsProvider<SampleSource> {

        /** JUnit fails a table without rows, so the test is aborted instead. That counts as no skipped test. */
        static final String IN_OTHER_PARTS = "other parts have all of its rows";

        @Override
        protected Stream<Arguments> provideArguments(
                ParameterDeclarations parameters, ExtensionContext context, SampleSource source) {
            Class<?> type = context.getRequiredTestClass();
            Method method = ReflectionSupport.findMethod(type, source.value())
                    .orElseThrow(() -> new IllegalArgumentException(type + " has no method " + source.value()));
            Object all = ReflectionSupport.invokeMethod(
                    method, context.getTestInstance().orElse(null));
            List<?> rows = all instanceof Stream<?> stream ? stream.toList() : (List<?>) all;
            String table = context.getTestMethod().map(Method::getName).orElse(type.getSimpleName());
            List<?> chosen = context.getConfigurationParameter(Part.PROPERTY, Part::parse)
                    .<List<?>>map(part -> part.rows(type.getName(), Sample.of(table, rows, Sample.ALL)))
                    .orElseGet(() -> Sample.of(table, rows, source.few()));
            assumeTrue(rows.isEmpty() || !chosen.isEmpty(), IN_OTHER_PARTS);
            return chosen.stream().map(row -> row instanceof Arguments arguments ? arguments : Arguments.of(row));
        }
    }
}
