package dev.suil.internal.plan;

import static dev.suil.internal.plan.PlannerTest.declarations;
import static dev.suil.internal.plan.PlannerTest.declared;
import static dev.suil.internal.plan.PlannerTest.module;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Origin;
import dev.suil.internal.module.declare.DeclarationChecks;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.types.account.AuthorizedKeyResource;
import dev.suil.internal.types.account.GroupResource;
import dev.suil.internal.types.account.KeyFile;
import dev.suil.internal.types.account.SshFiles;
import dev.suil.internal.types.account.SshKey;
import dev.suil.internal.types.account.UserAbsent;
import dev.suil.internal.types.account.UserAccount;
import dev.suil.internal.types.account.UserResource;
import dev.suil.internal.types.account.UsersSource;
import dev.suil.internal.types.contract.RunAs;
import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class CombinationTest {

    private static final String ONE = "ssh-rsa AAAAone";
    private static final String TWO = "ssh-rsa AAAAtwo";

    @Test
    void extraGroupIsAddedAtItsOwnPlace() {
        List<Desired> modules = modules(user(true, null, "ops"), user(false, null, "web"));

        assertThat(changes(modules, host("", "old")))
                .containsExactly("user ann: old -> ops", "user ann (second): ops -> ops,web");
        assertThat(changes(modules, host("", "ops", "web"))).isEmpty();
    }

    @Test
    void moduleThatIsLeftOutIsNeitherAppliedNorUndone() {
        List<Desired> all = modules(user(true, null, "ops"), user(false, null, "web"));
        List<Desired> first = List.of(all.get(0), all.get(1).with(false, false));
        List<Desired> second = List.of(all.get(0).with(false, false), all.get(1));

        assertThat(changes(first, host("", "ops"))).isEmpty();
        assertThat(changes(first, host("", "old", "web"))).containsExactly("user ann: old,web -> ops,web");
        assertThat(changes(second, host("", "old"))).containsExactly("user ann (second): old -> old,web");
    }

    @Test
    void secretStaysInItsOwnDeclaration() {
        Desired secret = Desired.of(
                "first",
                declarations(declared(user(true, "sha256:" + "0".repeat(64), "ops"))),
                declarations(declared(user(true, "$6$s3cret", "ops"))));

        List<Desired> combined = DeclarationChecks.check(
                        List.of(secret, module("second", declared(user(false, null, "web")))))
                .modules();

        UserResource applied = (UserResource) combined.get(0).resources().get(0).applied();
        assertThat(applied.password()).isEqualTo(Bytes.of("$6$s3cret"));
        assertThat(applied.spared()).containsExactly("web");
        assertThat(combined.get(1).resources().get(0).hasSecret()).isFalse();
    }

    @Test
    void moduleWithASecretCanDeclareAUserTwice() {
        DeclaredResource extra = declared(user(false, null, "web"));
        Desired module = Desired.of(
                "first",
                declarations(declared(user(true, "sha256:" + "0".repeat(64), "ops")), extra),
                declarations(declared(user(true, "$6$s3cret", "ops")), extra));

        assertThat(DeclarationChecks.check(List.of(module)).modules().get(0).resources())
                .extracting(Desired.Item::hasSecret)
                .containsExactly(true, false);
    }

    @Test
    void exactListKeepsTheKeyOfAnotherModule() {
        List<Desired> modules = modules(key(ONE, true, false), key(TWO, false, false));

        assertThat(changes(modules, host(TWO + "\n" + ONE + "\n"))).isEmpty();
        assertThat(changes(modules, host(TWO + "\n" + ONE + "\nssh-rsa AAAAold\n")))
                .containsExactly("authorized_key ann: ssh-rsa ...AAAAold -> null");
    }

    @Test
    void commentsOfOneKeyMayDiffer() {
        List<Desired> modules = modules(key(ONE + " laptop", true, false), key(ONE + " work", false, false));

        assertThat(changes(modules, host(""))).hasSize(1);
        assertThat(changes(modules, host(ONE + " work\n"))).isEmpty();
        assertThat(changes(modules, host("no-pty " + ONE + " work\n"))).hasSize(1);
    }

    static Stream<Arguments> contradictions() {
        Resource site = DirectoryResource.of("/srv/site", new Attributes("ann", "web", null));
        return Stream.of(
                Arguments.of(user(false, "$6$a"), user(false, "$6$b"), "they differ in password"),
                Arguments.of(user(true, null, "ops"), user(true, null, "web"), "they differ in groups"),
                Arguments.of(user(false, null), new UserAbsent("ann", false, false), "only one of them has 'absent'"),
                Arguments.of(new UserAbsent("ann", true, false), new UserAbsent("ann", false, false), "remove_home"),
                Arguments.of(group(1L, false), group(2L, false), "they differ in gid"),
                Arguments.of(key(ONE, true, false), key(TWO, true, false), "both have 'exact'"),
                Arguments.of(key(ONE, true, false), key(ONE, false, true), "only one of them has 'absent'"),
                Arguments.of(key(ONE, true, false), key("no-pty " + ONE, false, false), "different options"),
                Arguments.of(
                        site,
                        new UserAbsent("ann", false, false),
                        "/srv/site needs user ann, which is declared absent"),
                Arguments.of(user(false, null, "web"), group(null, true), "user ann needs group web"));
    }

    @ParameterizedTest
    @MethodSource("contradictions")
    void contradictionIsRefusedWithBothPlacesInEitherOrder(Resource one, Resource other, String why) {
        for (List<Desired> modules : List.of(modules(one, other), modules(other, one))) {
            assertThat(DeclarationChecks.problems(modules)).singleElement().satisfies(problem -> {
                assertThat(problem.message()).contains(why);
                assertThat(problem.place() + " " + problem.other()).contains("first.yaml", "second.yaml");
            });
        }
    }

    @Test
    void userMayDoALastThingBeforeTheRemoval() {
        Resource last = new RunAs(DirectoryResource.of("/srv/site", Attributes.ANY), "ann");
        Resource noKeys = new AuthorizedKeyResource(new KeyFile("ann", "authorized_keys"), List.of(), true, false);

        assertThat(DeclarationChecks.problems(modules(last, new UserAbsent("ann", false, false))))
                .isEmpty();
        assertThat(DeclarationChecks.problems(modules(noKeys, new UserAbsent("ann", false, false))))
                .isEmpty();
    }

    private static List<Desired> modules(Resource first, Resource second) {
        return List.of(
                module("first", ItemFields.declare(first, List.of(), new Origin("first.yaml", 1, 1))),
                module("second", ItemFields.declare(second, List.of(), new Origin("second.yaml", 1, 1))));
    }

    private static List<String> changes(List<Desired> modules, Facts facts) {
        DeclarationChecks.Checked checked = DeclarationChecks.check(modules);
        assertThat(checked.problems()).isEmpty();
        return Planner.plan(checked.modules(), facts, Set.of()).orThrow().modules().stream()
                .flatMap(module -> module.resources().stream())
                .map(CombinationTest::text)
                .toList();
    }

    private static String text(PlannedResource planned) {
        Change.Attribute change = (Change.Attribute) planned.changes().get(0).view();
        return planned.id() + ": " + change.from() + " -> " + change.to();
    }

    private static Facts host(String keys, String... groups) {
        return Facts.of(Map.of(
                UsersSource.of("ann", false),
                new UserAccount(true, 1000L, new Ident("ann", 1000L), Set.of(groups), "", "/home/ann", "/bin/sh", null),
                SshFiles.of("ann", "authorized_keys"),
                new SshFiles.Content(Bytes.of(keys), false, false)));
    }

    private static Resource user(boolean exact, @Nullable String password, String... groups) {
        Bytes hash = password == null ? null : Bytes.of(password);
        return new UserResource(
                "ann", null, null, Set.of(groups), exact, null, null, null, hash, new UserResource.Create(true, false));
    }

    private static Resource group(@Nullable Long gid, boolean absent) {
        return new GroupResource("web", Optional.ofNullable(gid), false, absent);
    }

    private static Resource key(String line, boolean exact, boolean absent) {
        return new AuthorizedKeyResource(
                new KeyFile("ann", "authorized_keys"), List.of(SshKey.of(line, "")), exact, absent);
    }
}
