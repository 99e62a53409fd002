package dev.suil.internal.types.account;

import static dev.suil.internal.types.Fixtures.declare;
import static dev.suil.internal.types.Fixtures.group;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UserTypeTest {

    @Test
    void publicFormOfASecretIsAcceptedAsAPassword() {
        String digest = "sha256:" + "0".repeat(64);
        assertThat(declare("user", List.of("ann"), Map.of("password", digest), "debian"))
                .hasSize(1);
    }

    @Test
    void usersAndGroupsRequireUseradd() {
        for (Resource resource :
                List.of(UserResource.of("ann"), new UserAbsent("ann", false, false), group("web", null))) {
            assertThat(resource.needs()).anySatisfy(need -> {
                Map<Fact<?, ?>, Object> missing = new HashMap<>();
                need.reads().forEach(fact -> missing.put(fact, false));
                assertThat(need.missing()).startsWith("useradd is not installed");
                assertThat(need.isMet(Facts.of(missing), Set.of())).isFalse();
            });
        }
    }
}
