package dev.suil.internal.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.SuilException;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.types.Items;
import dev.suil.internal.types.ReferenceTest;
import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.account.UserAccount;
import dev.suil.internal.types.account.UserResource;
import dev.suil.internal.types.account.UsersSource;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.command.CommandResource.When;
import dev.suil.internal.types.command.CommandRun;
import dev.suil.internal.types.facts.Triggers;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.packages.PackageResource;
import dev.suil.internal.types.packages.PackageState;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A secret reaches a node only on standard input. */
class VisibleSecretsTest {

    private static final Facts EMPTY_NODE = Facts.of(Map.of(
                    UsersSource.of("ann", false), UserAccount.ABSENT,
                    UsersSource.of("ann", true), UserAccount.ABSENT,
                    Triggers.of("set the password"), Triggers.Recorded.NONE))
            .with(FilesSource.predict("/etc/key", FileState.ABSENT));

    @Test
    void contentAndPasswordsMayBeSecret() {
        assertThat(plan(secret -> FileResource.of("/etc/key", Bytes.of(secret), Attributes.ANY)))
                .noneMatch(operation -> operation.script().contains("s3cret"));
        assertThat(plan(secret -> user(null, Bytes.of("$6$" + secret))))
                .noneMatch(operation -> operation.script().contains("s3cret"));
    }

    @Test
    void commandVariablesInputAndTriggersMayBeSecret() {
        Command psql = new Command(List.of("psql"), true);
        assertThat(plan(secret -> new CommandResource(
                        "set the password",
                        new CommandRun(psql, null, Map.of("PASSWORD", Bytes.of(secret)), Bytes.of(secret)),
                        new When(null, null, null, Bytes.of(secret), false, null),
                        null,
                        null)))
                .singleElement()
                .satisfies(operation -> {
                    assertThat(operation.script()).doesNotContain("s3cret");
                    assertThat(operation.toString()).doesNotContain("s3cret");
                });
    }

    @Test
    void secretInAScriptIsRefusedAndNotShown() {
        assertThatExceptionOfType(SuilException.class)
                .isThrownBy(() -> plan(secret -> user(secret, null)))
                .withMessageContaining("a secret in user ann")
                .withMessageNotContaining("s3cret");
    }

    @Test
    void secretLineMayEditAFileThatAPackageBrings() {
        Resource server = PackageResource.of("debian", List.of("new"), new PackageState.Present());
        Function<String, Declarations> line = secret -> declarations(Items.declare(
                        "line",
                        List.of("/etc/key"),
                        Map.of("match", "^pass ", "text", "pass " + secret),
                        ReferenceTest.DEBIAN)
                .get(0));
        List<Desired> modules = List.of(
                Desired.open("server", declarations(server)),
                Desired.of("m", line.apply("digest"), line.apply("s3cret")));
        Map<Fact<?, ?>, Object> facts = new HashMap<>();
        Planner.reads(modules).forEach(fact -> facts.put(fact, TypeCases.answerTo(fact)));

        assertThat(Planner.plan(modules, Facts.of(facts), Set.of()).orThrow().resources())
                .hasSize(2)
                .flatMap(resource -> resource.operations())
                .noneMatch(operation -> operation.script().contains("s3cret"));
    }

    private static List<Operation> plan(Function<String, Resource> declared) {
        Desired desired =
                Desired.of("m", declarations(declared.apply("digest")), declarations(declared.apply("s3cret")));
        return Planner.plan(List.of(desired), EMPTY_NODE, Set.of()).orThrow().modules().stream()
                .flatMap(module -> module.resources().stream())
                .flatMap(resource -> resource.operations().stream())
                .toList();
    }

    private static Declarations declarations(Resource resource) {
        return new Declarations(List.of(ItemFields.declare(resource, List.of(), null)), Map.of());
    }

    private static UserResource user(@Nullable String comment, @Nullable Bytes password) {
        return new UserResource(
                "ann",
                null,
                null,
                Set.of(),
                false,
                comment,
                null,
                null,
                password,
                new UserResource.Create(true, false));
    }
}
