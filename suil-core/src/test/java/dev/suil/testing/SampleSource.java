package dev.suil.testing;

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

/** Like JUnit's {@code @MethodSource}, but runs only a {@link Sample} of the rows. */
@ArgumentsSource(SampleSource.Provider.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface SampleSource {

    /** A method of the test's class that returns all rows, as a stream or a list. */
    String value();

    /** The number of rows by default. */
    int few() default 1;

    /** The number of rows in {@code .ci/run SUBJECT}. */
    int more() default Sample.ALL;

    /** Calls the method, and draws the rows. */
    final class Provider extends AnnotationBasedArgumentsProvider<SampleSource> {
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
            return Sample.of(table, rows, source.few(), source.more()).stream()
                    .map(row -> row instanceof Arguments arguments ? arguments : Arguments.of(row));
        }
    }
}
