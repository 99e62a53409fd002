package dev.suil.internal.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.module.declare.DeclarationChecks;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.source.GitResource;
import dev.suil.internal.types.system.MountResource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.HostChecks;
import dev.suil.resource.HostFiles;
import dev.suil.resource.Permissions;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Conflicts and purge read the claims of any type. */
class FootprintsTest {

    private static final Resource PURGE = new DirectoryResource("/srv/a", Attributes.ANY, false, false, true, Set.of());

    private record Claiming(ResourceId id, Supplier<Claim> claim) implements Resource {
        @Override
        public Set<Fact<?, ?>> reads() {
            return Set.of();
        }

        @Override
        public Plan plan(Facts facts, boolean force) {
            return Plan.nothing();
        }

        @Override
        public Footprint footprint() {
            return Footprint.of(claim.get());
        }
    }

    private record Unstated(ResourceId id, Set<String> fills, Set<String> edits, Set<Fact<?, ?>> reads)
            implements Resource {
        @Override
        public Plan plan(Facts facts, boolean force) {
            return Plan.nothing();
        }
    }

    @Test
    void onlyAClaimOfTheWholeConflicts() {
        Claim port = Claim.of("port", "80");

        assertThat(problems(thing("a", port), thing("b", port))).contains("thing b and thing a undo each other");
        assertThat(problems(thing("a", port.partly()), thing("b", port))).contains("undo each other");
        assertThat(problems(thing("a", port), thing("b", port.partly()))).contains("undo each other");
        assertThat(problems(thing("a", port.partly()), thing("b", port.partly())))
                .isEmpty();
        assertThat(problems(thing("a", port), thing("b", port.shared()))).isEmpty();
        assertThat(problems(thing("a", port), thing("b", Claim.of("uid", "80"))))
                .isEmpty();
    }

    @Test
    void customTypeConflictsWithABuiltInOne() {
        Resource file = HostFiles.file("/etc/a", Bytes.of("x"), Permissions.UNCHANGED);

        assertThat(problems(file, thing("a", Claim.partOf("/etc/a")))).contains("undo each other");
    }

    @Test
    void folderOfAGitTreeCannotBePurged() {
        assertThat(problems(PURGE, new GitResource("/srv/a", "file:///x", "main", false, false)))
                .contains("git /srv/a and directory /srv/a undo each other");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "etc/a", "/etc/../a", "/etc//a", "/etc/a/", "~", "~/a"})
    void invalidPathIsAProblemOfItsResource(String path) {
        assertThat(problems(new Claiming(new ResourceId("thing", "a"), () -> Claim.path(path))))
                .contains("thing a: '" + path + "' must start with /");
    }

    @Test
    void typeWithoutAFootprintKeepsWhatItFillsEditsOrAsksAbout() {
        Resource old = new Unstated(
                new ResourceId("old", "a"),
                Set.of("/srv/a//filled/", "not a path", "/srv/ab/beside"),
                Set.of("/srv/a/edited"),
                Set.of(HostChecks.exists("/srv/a/asked")));

        DirectoryResource purge = (DirectoryResource) new ClaimedPaths(module(old, PURGE)).spared(PURGE, Facts.none());

        assertThat(purge.kept()).containsExactlyInAnyOrder("/srv/a/filled", "/srv/a/edited", "/srv/a/asked");
    }

    @Test
    void nodeThatClearsNoFolderReadsNothingMore() {
        assertThat(Planner.reads(module(thing("a", Claim.path("~ann/a"))))).isEmpty();
    }

    @Test
    void mountPointIsKeptWithoutBeingEntered() {
        ClaimedPaths paths = new ClaimedPaths(module(new MountResource("/srv/a/nfs", null, false), PURGE));

        assertThat(((DirectoryResource) paths.spared(PURGE, Facts.none())).kept())
                .containsExactly("/srv/a/nfs");
        assertThat(paths.reads()).noneMatch(fact -> fact.key().equals("/srv/a/nfs"));
    }

    private static Resource thing(String name, Claim claim) {
        return new Claiming(new ResourceId("thing", name), () -> claim);
    }

    private static String problems(Resource... resources) {
        return String.join(
                "\n",
                DeclarationChecks.problems(module(resources)).stream()
                        .map(problem -> problem.message())
                        .toList());
    }

    private static List<Desired> module(Resource... resources) {
        List<DeclaredResource> declared = Stream.of(resources)
                .map(resource -> ItemFields.declare(resource, List.of(), null))
                .toList();
        return List.of(Desired.open("m", new Declarations(declared, Map.of())));
    }
}
