package dev.suil.internal.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.base.OtherUsers;
import dev.suil.internal.types.command.WaitForResource;
import dev.suil.internal.types.prepared.PreparedResource;
import dev.suil.internal.types.source.OwnFiles;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.NodePlan;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Command;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.testing.Expected;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Saved plans store these digests, so they must not change with the code of a type. */
final class PlanDigestsTest {
    private static final Path STORED = Path.of("src/test/resources/plan-digests.txt");

    /** {@code -Dsuil.rewrite} adds the digests of new cases. A digest that disappears invalidates saved plans. */
    @Test
    void digestsOfAllTypesStayTheSame() throws IOException {
        Set<String> now = TypeCases.collect(TypeCases::good).stream()
                .flatMap(good -> good.declared().stream())
                .filter(resource -> !(resource instanceof PreparedResource))
                .map(resource -> resource.id().type() + " " + digest(resource).substring(0, 23))
                .collect(Collectors.toCollection(TreeSet::new));
        if (Expected.REWRITE) {
            Files.write(STORED, now);
        }

        assertThat(Files.readAllLines(STORED)).isNotEmpty().isSubsetOf(now);
    }

    @Test
    void onlyTheTextAroundSuilsScriptsCounts() {
        assertThat(digest(check("url=a\n" + OwnFiles.FUNCTIONS)))
                .isEqualTo(digest(check("url=a\n" + OtherUsers.ENTER)))
                .isNotEqualTo(digest(check("url=b\n" + OwnFiles.FUNCTIONS)));
    }

    private static Resource check(String script) {
        return new WaitForResource("ready", new Command(List.of(script), true), 1);
    }

    private static String digest(Resource resource) {
        PlannedResource step = new PlannedResource(
                new DeclaredResource(resource, List.of(), null),
                List.of(),
                List.of(),
                null,
                List.of(),
                false,
                Set.of());
        NodePlan plan =
                new NodePlan(List.of(new ModulePlan("m", List.of(step), List.of())), Set.of(), List.of(), List.of());
        return Objects.requireNonNull(
                PlanDigests.of(plan, List.of(), Facts.none()).get(resource.id().toString()));
    }
}
