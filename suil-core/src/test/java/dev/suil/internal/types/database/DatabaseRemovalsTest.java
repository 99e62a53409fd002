package dev.suil.internal.types.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Facts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DatabaseRemovalsTest {

    private static final String LEVEL = "privileges on `shop`.*";
    private static final MariadbUserRemoval ANN = new MariadbUserRemoval("ann@localhost");
    private static final Entry EXISTS = Entry.ABSENT.with("name", List.of("ann"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # found        | always declared | last declared  | held           | then
                           | SELECT          | SELECT         | INSERT, SELECT | INSERT
            SELECT         | ALL             | ALL            | ALL            | SELECT
            INSERT, SELECT | SELECT          | INSERT, SELECT | INSERT, SELECT | SELECT
                           | SELECT          | SELECT         | ALL            | ALL
            ALL            | SELECT          | SELECT         | SELECT         | SELECT
            """)
    void onlyPrivilegesThatSuilGaveAreRevoked(
            @Nullable String found, String always, String declared, String held, String then) {
        Facts host = Facts.of(Map.of(ANN.fact(), EXISTS.with(LEVEL, MariadbGrants.words(held))));

        Verdict verdict =
                new MariadbGrantsRemoval(ANN, LEVEL, declared).prune(new Past(found, always, Set.of(), Set.of()), host);

        assertThat(host.with(verdict.plan().predicted()).get(ANN.fact()).all(LEVEL))
                .isEqualTo(MariadbGrants.words(then));
    }

    @Test
    void foundUserGetsNoLoginOverTheSocketForItsPassword() {
        Entry ann = DatabasePassword.stored(EXISTS, "*1").with("plugin", List.of(MariadbUserType.NATIVE));
        Facts host = Facts.of(Map.of(ANN.fact(), ann));
        MariadbPasswordRemoval password = new MariadbPasswordRemoval(ANN);

        Verdict verdict = password.prune(new Past("0000", "", Set.of(), Set.of()), host);

        Facts then = host.with(verdict.plan().predicted());
        assertThat(password.exists(then)).isFalse();
        assertThat(then.get(ANN.fact()).get("plugin")).isEqualTo(MariadbUserType.NATIVE);
    }

    @Test
    void roleThatMayBeDeclaredUnderAnotherNameOfItsServerStays() {
        DatabaseServer server = new DatabaseServer("postgresql", "15/main");
        PostgresqlRoleRemoval role = new PostgresqlRoleRemoval(server, "ann");
        Facts host = Facts.of(Map.of(
                role.fact(), EXISTS.with("server", List.of("5432")), DatabaseEdit.standby(server), Entry.ABSENT));

        assertThatThrownBy(() -> role.prune(declaredOn("5432"), host)).hasMessageContaining("same name");
        assertThat(role.prune(declaredOn("5433"), host).changes()).isTrue();
    }

    @Test
    void databaseOfAStoppedOrRemovedServerIsNotTakenAsGone() {
        KeptDatabase shop = new KeptDatabase(DatabaseServer.MARIADB, "shop", "name", "shop");

        for (Entry entry : List.of(Entry.UNKNOWN, Entry.MISSING)) {
            assertThatThrownBy(() -> shop.note(Facts.of(Map.of(shop.fact(), entry))))
                    .isInstanceOf(PlanException.class);
        }
    }

    private static Past declaredOn(String port) {
        String key = PostgresqlRoleRemoval.declared(new DatabaseServer("postgresql", port), "ann")
                .toString();
        return new Past(null, "", Set.of(), Set.of(key));
    }
}
