package dev.suil.internal.types;

import static dev.suil.internal.types.Fixtures.declare;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.types.TypeCases.Bad;
import dev.suil.internal.types.TypeCases.Good;
import dev.suil.resource.ResourceType.BadResource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how an item's fields are turned into resources or errors. */
class DeclareTest {

    static List<Good> good() {
        return TypeCases.collect(TypeCases::good);
    }

    static List<Bad> bad() {
        return TypeCases.collect(TypeCases::bad);
    }

    @ParameterizedTest
    @MethodSource("good")
    void fieldsDeclareTheExpectedResource(Good item) {
        assertThat(declare(item.type(), item.names(), item.fields(), "debian")).isEqualTo(item.declared());
    }

    @ParameterizedTest
    @MethodSource("bad")
    void invalidFieldsAreRefusedWithAHint(Bad item) {
        assertThatExceptionOfType(BadResource.class)
                .isThrownBy(() -> declare(item.type(), List.of(item.name()), item.fields(), item.family()))
                .withMessageContainingAll(item.message().toArray(String[]::new));
    }

    @Test
    void everyTypeHasCases() {
        List<String> tested = Stream.concat(
                        good().stream().map(Good::type), bad().stream().map(Bad::type))
                .toList();
        // nixos needs Nix: see NixosTest in suil-cli.
        assertThat(TypeRecord.installed())
                .filteredOn(type -> type.type().getName().startsWith(TypeCases.class.getPackageName()))
                .extracting(TypeRecord::name)
                .filteredOn(name -> !name.equals("nixos"))
                .isNotEmpty()
                .isSubsetOf(tested);
    }
}
