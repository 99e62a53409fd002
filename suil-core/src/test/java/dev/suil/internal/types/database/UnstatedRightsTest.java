package dev.suil.internal.types.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A declared user may have rights that the data does not state, as after the restore of a dump. */
final class UnstatedRightsTest {

    private static final Entry PLAIN = Entry.ABSENT.with("name", List.of("ann")).with("attributes", List.of("login"));
    private static final Entry RESTORED = PLAIN.with("attributes", List.of("login", "superuser"))
            .with("member_of", List.of("owners"))
            .with("digest", List.of("abcdef"))
            .with("privileges in", List.of("blog", "shop"))
            .with("privileges on `shop`.*", List.of("SELECT"));

    @Test
    void postgresqlRoleIsNamedWithEachRightThatItsItemLeavesOut() {
        assertThat(warnings(role(Optional.empty(), true), RESTORED))
                .contains(": attribute superuser, membership in owners, password, privileges in blog. ");
        assertThat(warnings(role(Optional.of(List.of()), true), RESTORED)).contains(": password, privileges in blog. ");
    }

    @Test
    void mariadbUserIsNamedWithEachRightThatItsItemLeavesOut() {
        assertThat(warnings(
                        new MariadbUserType("ann", Optional.empty(), Optional.empty(), true, false, Optional.empty()),
                        RESTORED))
                .contains(": password, privileges on `shop`.*. ");
        Optional<Bytes> password = Optional.of(Bytes.of("x"));
        assertThat(warnings(
                        new MariadbUserType("ann", password, Optional.of(Map.of()), true, false, Optional.empty()),
                        RESTORED))
                .isEmpty();
    }

    @Test
    void plainUserAndItemWithoutRevokeGetNoWarning() {
        assertThat(warnings(role(Optional.empty(), true), PLAIN)).isEmpty();
        assertThat(warnings(role(Optional.empty(), false), RESTORED)).isEmpty();
    }

    private static PostgresqlUserType role(Optional<List<String>> lists, boolean revoke) {
        PostgresqlPort port = new PostgresqlPort(Optional.empty(), Optional.empty());
        return new PostgresqlUserType(
                "ann", Optional.empty(), lists, lists, Optional.of(Map.of("shop", "read")), revoke, port, false);
    }

    private static String warnings(BuiltInResource user, Entry is) {
        Map<Fact<?, ?>, Object> facts = user.reads().stream().collect(Collectors.toMap(fact -> fact, fact -> is));
        return String.join("\n", ((Warns) user).warnings(Facts.of(facts)));
    }
}
