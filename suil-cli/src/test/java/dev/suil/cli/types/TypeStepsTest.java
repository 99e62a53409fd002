package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.binding.RecordField;
import dev.suil.internal.module.declared.TypeRecord;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class TypeStepsTest {

    @Test
    void everyFieldOfEveryTypeIsTestedOnRealHosts() {
        Map<String, TypeSteps> tested = TypeSteps.all();
        // NixOS needs other hosts: see RealNodesNixosTest.
        assertThat(TypeRecord.installed())
                .filteredOn(type -> !type.name().equals("nixos"))
                .allSatisfy(type -> {
                    assertThat(tested).containsKey(type.name());
                    assertThat(Objects.requireNonNull(tested.get(type.name())).fields())
                            .as("nodes/types/%s.yaml", type.name())
                            .containsAll(type.fields().stream()
                                    .map(RecordField::name)
                                    .toList());
                });
    }
}
