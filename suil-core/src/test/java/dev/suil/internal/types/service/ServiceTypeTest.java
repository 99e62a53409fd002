package dev.suil.internal.types.service;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.internal.support.problem.PlanException;
import dev.suil.resource.Facts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceTypeTest {

    @Test
    void maskedUnitMustBeUnmaskedBeforeStartingOrEnabling() {
        Facts masked = Facts.of(Map.of(SystemdUnits.of("x.service"), ServiceCases.MASKED));
        for (SystemdServiceResource service : List.of(
                new SystemdServiceResource("x", true, null, null), new SystemdServiceResource("x", null, true, null))) {
            assertThatExceptionOfType(PlanException.class)
                    .isThrownBy(() -> service.plan(masked, false))
                    .withMessageContaining("x.service is masked: 'masked: false' unmasks it");
        }
    }
}
