package dev.suil.internal.types.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.types.Fixtures;
import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.compose.ComposeState.Engine;
import dev.suil.internal.types.compose.ComposeState.Service;
import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ComposeTypeTest {

    private static final String FILE = """
            x-common: &common {restart: always}
            services:
              web:
                <<: *common
                image: shop:1
                ports: ["8080:80", "127.0.0.1:9000:90", "[::1]:9001:90", "53:53/udp", 22:22, "70", {published: 7000-7002, target: 1}]
                depends_on: {migrate: {condition: service_completed_successfully}}
              migrate: {image: "shop:${TAG}"}
              db: {<<: *common, image: postgres, build: .}
              debug: {image: tools, profiles: [debug]}
              spare: {image: tools, deploy: {replicas: 0}}
            """;

    private static final ComposeProject PROJECT = new ComposeProject("shop", "/opt/compose/shop", "");

    private final Resource shop = ComposeCases.declare(Map.of("content", FILE)).get(0);

    @Test
    void fileNamesWhatRunsAndWhatOthersCanReach() {
        ComposeFile file = ComposeFile.of(PROJECT, Bytes.of(FILE));

        assertThat(file.services()).isEqualTo(Map.of("web", "shop:1", "migrate", "", "db", ""));
        assertThat(file.jobs()).containsExactly("migrate");
        assertThat(file.ports()).containsExactlyInAnyOrder("8080/tcp", "53/udp", "22/tcp", "7000-7002/tcp");
    }

    @ParameterizedTest
    @CsvSource({
        "web, stopped, stopped -> running",
        "web, ended, stopped -> running",
        "web, missing, missing -> running",
        "web, unhealthy, unhealthy -> running",
        "web, other-image, other image -> running",
        "migrate, stopped, stopped -> ended",
        "old, undeclared, undeclared -> absent"
    })
    void containerThatDiffersIsAChange(String service, String status, String shown) {
        Plan plan = shop.plan(with(service, new Service(status, "shop:1", false, false)), false);

        assertThat(plan.changes())
                .singleElement()
                .isEqualTo(new Change.Attribute(service, shown.split(" -> ", 2)[0], shown.split(" -> ", 2)[1]));
    }

    @ParameterizedTest
    @CsvSource({"true, , 1", "false, , 0", "true, false, 0", "false, true, 1"})
    void newImageThatMayChangeDataIsARisk(boolean writes, String irreversible, int risks) {
        Map<String, Object> fields = new HashMap<>(Map.of("content", FILE.replace("shop:1", "shop:2")));
        fields.computeIfAbsent("irreversible", key -> irreversible);
        Facts facts = with("web", new Service("running", "docker.io/library/shop:1", writes, false));

        Plan plan = ComposeCases.declare(fields).get(0).plan(facts, false);

        assertThat(plan.changes()).contains(new Change.Attribute("web image", "docker.io/library/shop:1", "shop:2"));
        assertThat(plan.risks()).hasSize(risks);
    }

    @Test
    void newSecretIsNotShownAndRenewsTheContainers() {
        List<Resource> both = ComposeCases.declare(Map.of("content", FILE, "secrets", Map.of("key", "s3cret")));
        Facts facts =
                applied(both).with(Fixtures.file(PROJECT.folder() + "/secrets/key", Fixtures.regular(0644, "old")));

        Plan plan = both.get(0).plan(facts, false);

        assertThat(plan.changes()).containsExactly(new Change.Attribute("key content", null, "(not shown)"));
        assertThat(both.get(1).plan(facts.with(plan.predicted()), false).changes())
                .containsExactly(new Change.Attribute("containers", "outdated", "current"));
    }

    @Test
    void otherBootScriptIsRewrittenAndNothingRestarts() {
        Facts facts = applied(List.of(shop))
                .with(Fixtures.file(PROJECT.control(), Fixtures.regular(0644, "name=shop engine=\nother\n")));

        Plan plan = shop.plan(facts, false);

        assertThat(plan.operations()).extracting(Operation::summary).containsExactly("write " + PROJECT.control());
        assertThat(plan.changes()).containsExactly(new Change.Attribute("boot script", "outdated", "current"));
        assertThat(plan.risks()).isEmpty();
        assertThat(shop.plan(facts.with(plan.predicted()), false)).isEqualTo(Plan.nothing());
    }

    @Test
    void secretInAConfigReachesNoScript() {
        String file = "{services: {web: {image: shop, configs: [key]}}, configs: {key: {content: %s}}}";
        Facts facts = applied(ComposeCases.declare(Map.of("content", file.formatted("old"))));

        assertThat(Stream.of("one", "two")
                        .map(value -> ComposeCases.declare(Map.of("content", file.formatted(value)))
                                .get(0))
                        .map(resource -> resource.plan(facts, true).operations().stream()
                                .map(Operation::script)
                                .toList())
                        .distinct())
                .hasSize(1);
    }

    @Test
    void dockerfileThatAnEarlierResourceChangesIsABuildAndARisk() {
        Facts facts = with("db", new Service("running", "postgres", true, false))
                .with(Fixtures.file(PROJECT.folder() + "/Dockerfile", Fixtures.regular(0644, "FROM new")));

        Plan plan = shop.plan(facts, false);

        assertThat(plan.changes()).containsExactly(new Change.Attribute("db build", "outdated", "current"));
        assertThat(plan.risks()).singleElement().asString().contains("the service db gets another image");
    }

    @Test
    void applicationDoesNotMoveToAnotherEngine() {
        Resource moved = ComposeCases.declare(Map.of("content", FILE, "engine", "docker"))
                .get(0);
        Facts facts = applied(List.of(shop));
        Fact<?, ?> state = new ComposeProject("shop", PROJECT.folder(), "docker").state();

        assertThatThrownBy(() -> moved.plan(
                        with("web", new Service("running", "shop:1", false, false))
                                .with(Map.of(state, on(facts.get(PROJECT.state()), Map.of(), List.of()))),
                        false))
                .hasMessageContaining("volumes would not move");
    }

    @Test
    void folderOfAnotherUserIsRefused() {
        Ident ann = new Ident("ann", 1000L);
        FileState folder = new FileState(FileState.Type.DIRECTORY, 0755, ann, ann, 0, null, null, null);
        Facts facts = Facts.of(Map.of(FilesSource.attributes(PROJECT.folder()), folder));

        assertThat(shop.needs())
                .filteredOn(need -> !need.isMet(facts, Set.of()))
                .singleElement()
                .satisfies(need -> assertThat(need.message(facts)).contains("users other than root"));
    }

    @Test
    void withoutSystemdAServiceNeedsARestartPolicy() {
        Map<String, Object> fields = Map.of("content", FILE.replace("<<: *common, ", ""));
        ComposeResource alpine = (ComposeResource)
                Fixtures.declare("compose", List.of("shop"), fields, "alpine").get(0);

        assertThat(alpine.warnings(Facts.none())).singleElement().asString().contains("after a reboot: db.");
    }

    @Test
    void pruningRemovesOwnContainersAndListsTheirData() {
        ComposeRemoval removal = ComposeRemoval.of(List.of("shop", PROJECT.folder(), ""));
        ComposeState state = applied(List.of(shop)).get(PROJECT.state());
        Facts facts = Facts.of(Map.of(PROJECT.state(), on(state, state.services(), List.of("shop_data"))));
        Past created = new Past(null, "", Set.of(), Set.of());

        Verdict verdict = removal.prune(created, facts);

        assertThat(removal.note(facts)).isPresent();
        assertThat(verdict.changes()).isTrue();
        assertThat(verdict.stays()).contains("shop_data");
        Facts then = facts.with(verdict.plan().predicted());
        assertThat(removal.note(then)).contains("data");
        assertThat(removal.prune(created, then).changes()).isFalse();
        assertThat(removal.prune(new Past("containers", "", Set.of(), Set.of()), facts)
                        .changes())
                .isFalse();
    }

    /** The facts of a host that had nothing, after an apply. */
    @Test
    void dollarInASecretThatIsReadAsVariablesIsWarnedAbout() {
        Map<String, Object> fields = Map.of(
                "content",
                "services: {web: {image: x, env_file: ./secrets/env}}",
                "secrets",
                List.of("env=A='x$y'\nB=x7$Wombat\nC=${HOME}\nD=x$$y\n", "key=B=x7$Wombat"));
        ComposeSecrets secrets = (ComposeSecrets)
                Fixtures.declare("compose", List.of("shop"), fields, "debian").get(0);

        assertThat(secrets.warningsOfSecrets())
                .singleElement()
                .asString()
                .startsWith("line 2 of the secret env")
                .doesNotContain("Wombat");

        Map<Fact<?, ?>, Object> empty = new HashMap<>();
        secrets.reads().forEach(fact -> empty.put(fact, TypeCases.answerTo(fact)));
        Facts old = Facts.of(empty)
                .with(Map.of(
                        ComposeResource.PROGRAM,
                        true,
                        secrets.project().program(),
                        ComposeLimit.Program.OLD_PODMAN_COMPOSE));
        Map<Fact<?, ?>, Object> composeTwo = Map.of(secrets.project().program(), ComposeLimit.Program.OTHER);
        assertThatThrownBy(() -> secrets.work(old.with(composeTwo), false))
                .hasMessageStartingWith("line 2 of the secret env");
        Facts written = old.with(secrets.work(old, false).predicted());
        assertThat(secrets.work(written.with(composeTwo), false).isNothing()).isTrue();
    }

    private static Facts applied(List<Resource> resources) {
        Map<Fact<?, ?>, Object> empty = new HashMap<>();
        resources.forEach(resource -> resource.reads().forEach(fact -> empty.put(fact, TypeCases.answerTo(fact))));
        Facts facts = Facts.of(empty);
        for (Resource resource : resources) {
            facts = facts.with(resource.plan(facts, false).predicted());
        }
        return facts;
    }

    private Facts with(String name, Service service) {
        Facts facts = applied(List.of(shop));
        ComposeState state = facts.get(PROJECT.state());
        Map<String, Service> services = new HashMap<>(state.services());
        services.put(name, service);
        return facts.with(Map.of(PROJECT.state(), on(state, services, List.of())));
    }

    private static ComposeState on(ComposeState state, Map<String, Service> services, List<String> data) {
        return new ComposeState(new Engine("podman", true, true), state.applied(), services, data, List.of());
    }
}
