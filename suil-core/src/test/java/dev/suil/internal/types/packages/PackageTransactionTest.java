package dev.suil.internal.types.packages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.Items;
import dev.suil.internal.types.ReferenceTest;
import dev.suil.internal.types.packages.PackageTransaction.Kind;
import dev.suil.internal.types.write.ShellOperation;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class PackageTransactionTest {

    private static final PackageTransaction NGINX = transaction(Kind.INSTALL, "nginx", "curl");

    @Test
    void installsAllRequestedVersionsInOneTransaction() {
        PackageTransaction tree = new PackageTransaction(
                Apt.INSTANCE, Kind.INSTALL, List.of("tree"), List.of("tree=2.1-1"), PackageOptions.NONE, List.of());

        assertThat(NGINX.and(tree)).hasValueSatisfying(both -> {
            assertThat(both.operation().summary()).isEqualTo("install nginx, curl, tree=2.1-1");
            assertThat(both.operation().script()).contains("set -- nginx curl 'tree=2.1-1'\n");
        });
    }

    @Test
    void separatesInstallsFromRemovals() {
        assertThat(NGINX.and(transaction(Kind.REMOVE, "exim4"))).isEmpty();
    }

    @Test
    void separatesTwoDeclarationsOfOnePackage() {
        assertThat(NGINX.and(transaction(Kind.INSTALL, "curl"))).isEmpty();
        assertThat(NGINX.and(transaction(Kind.INSTALL, "curl:amd64"))).isEmpty();
    }

    @Test
    void installsPackagesFromAnotherReleaseOrAFileSeparately() {
        String digest = "sha256:" + "0".repeat(64);
        for (Map<String, Object> fields : List.<Map<String, Object>>of(
                Map.of("default_release", "sid"),
                Map.of("url", "https://x/y.deb", "checksum", digest),
                Map.of("debconf", Map.of("tree/colour", "green")))) {
            Operation tree = operations("tree", fields).get(0);
            assertThat(ShellOperation.of(NGINX.operation()).and(ShellOperation.of(tree)))
                    .as(fields.toString())
                    .isEmpty();
        }
        assertThat(ShellOperation.of(operations("tree", Map.of("default_release", "sid"))
                                .get(0))
                        .and(ShellOperation.of(operations("less", Map.of("default_release", "sid"))
                                .get(0))))
                .isPresent();
    }

    @Test
    void answersReachTheHostOnStandardInput() {
        Operation operation = operations("tree", Map.of("debconf", Map.of("tree/secret", "s3cret word")))
                .get(0);

        assertThat(operation.script()).contains("debconf-set-selections\n").doesNotContain("s3cret");
        assertThat(new String(Objects.requireNonNull(operation.input()), UTF_8))
                .isEqualTo("tree tree/secret password s3cret word\n");
    }

    private static List<Operation> operations(String name, Map<String, Object> fields) {
        Resource declared = Items.declare("package", List.of(name), fields, ReferenceTest.DEBIAN)
                .get(0);
        Map<Fact<?, ?>, Object> facts = new HashMap<>();
        declared.reads().forEach(fact -> facts.put(fact, false));
        facts.put(new Fact<>(AptPackages.INSTANCE, new AptKey(name, null)), new PackageStatus(false, null, null, null));
        return declared.plan(Facts.of(facts), false).operations();
    }

    private static PackageTransaction transaction(Kind kind, String... names) {
        return new PackageTransaction(
                Apt.INSTANCE, kind, List.of(names), List.of(names), PackageOptions.NONE, List.of());
    }
}
