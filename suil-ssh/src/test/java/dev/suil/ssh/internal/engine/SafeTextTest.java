package dev.suil.ssh.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Origin;
import dev.suil.internal.plan.show.SafeText;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.secret.SecretValue;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.records.LogLine;
import dev.suil.ssh.internal.stored.StoredRecord;
import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class SafeTextTest {

    @Test
    void redactsSecrets() {
        SafeText safe = new SafeText(List.of(), "tr0ub4dor");

        assertThat(safe.of("password tr0ub4dor!")).isEqualTo("password ***!");
    }

    @Test
    void redactsAPartialSecretAtTheEndOfTruncatedOutput() {
        SafeText safe = new SafeText(List.of(), "tr0ub4dor-and-3");

        assertThat(safe.ofOutput("password tr0ub4do")).isEqualTo("password ***");
    }

    @Test
    void redactsASecretAsSoonAsItIsDecrypted() {
        Age.NewKey key = Age.newKey();
        Revealer revealer = new Revealer(Identities.parse(key.identity()));
        SafeText safe = new SafeText(List.of(revealer), null);
        byte[] ciphertext =
                Age.encrypt("tr0ub4dor".getBytes(StandardCharsets.UTF_8), Recipients.parse(key.recipient()));

        assertThat(safe.of("password tr0ub4dor!")).isEqualTo("password tr0ub4dor!");
        assertThat(revealer.apply(SecretValue.of(ciphertext, Origin.file("a.yaml"))))
                .isEqualTo("tr0ub4dor");
        assertThat(safe.of("password tr0ub4dor!")).isEqualTo("password ***!");
    }

    /** This also covers events and fields that are added later. */
    @ParameterizedTest
    @MethodSource("records")
    void allTextInEventsAndRecordsIsSafe(Class<? extends Record> type) throws ReflectiveOperationException {
        SafeText safe = new SafeText(List.of(), "tr0ub4dor");

        String shown = safe.all(hostile(type)).toString();

        assertThat(shown).contains("owned").doesNotContain("\u001b", "##vso[", "\n::error");
        assertThat(shown.replaceAll(
                        "(node|module|phase|role|place|when|outcome|result|time|by|machine|commit|type)=(Optional.)?owned tr0ub4dor",
                        ""))
                .doesNotContain("tr0ub4dor");
    }

    static Stream<Class<?>> records() {
        Set<Class<?>> ofTheWholeRun = Set.of(Events.RunStarted.class, Events.RunResolved.class, Events.RunEnded.class);
        return Stream.concat(
                Arrays.stream(Events.class.getClasses())
                        .filter(Class::isRecord)
                        .filter(type -> !ofTheWholeRun.contains(type)),
                Stream.of(
                        LogLine.class,
                        StoredRecord.Planned.class,
                        StoredRecord.Operation.class,
                        StoredRecord.Remaining.class));
    }

    /** An object with hostile content in every string. */
    private static <T> T hostile(Class<T> type) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        @Nullable Object[] values = new @Nullable Object[components.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = hostile(components[i].getGenericType());
        }
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        return type.getDeclaredConstructor(types).newInstance(values);
    }

    private static @Nullable Object hostile(Type type) throws ReflectiveOperationException {
        String text = "owned tr0ub4dor\u001b]0;x\u0007##vso[x]\n::error::x";
        if (type instanceof ParameterizedType of) {
            Type last = of.getActualTypeArguments()[of.getActualTypeArguments().length - 1];
            if (of.getRawType().equals(Optional.class)) {
                return Optional.ofNullable(hostile(last));
            }
            return of.getRawType().equals(List.class)
                    ? List.of(Objects.requireNonNull(hostile(last)))
                    : Map.of(text, Objects.requireNonNull(hostile(last)));
        }
        Class<?> plain = (Class<?>) type;
        if (plain == ResourceId.class) {
            return new ResourceId("file", text);
        } else if (plain.isEnum()) {
            return plain.getEnumConstants()[0];
        } else if (plain.isPrimitive()) {
            return Array.get(Array.newInstance(plain, 1), 0);
        } else if (plain == String.class || plain == Object.class) {
            return text;
        }
        return plain.isRecord() && plain != Origin.class ? hostile(plain) : null;
    }

    /** A plan looks up resource digests by name. */
    @Test
    void redactedResourceIdStillMatchesItsDigestKey() {
        SafeText safe = new SafeText(List.of(), "postgres");
        ResourceId id = new ResourceId("postgres", "::1\u001b postgres");

        assertThat(safe.all(new Events.NodePlanned(
                                "a", Map.of(id.toString(), "x", "handler postgres/run postgres", "y"), null))
                        .digests())
                .containsOnlyKeys(safe.all(id).toString(), "handler postgres/run ***")
                .containsKey("postgres ::1\uFFFD ***");
    }
}
