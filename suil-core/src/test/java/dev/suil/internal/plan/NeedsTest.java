package dev.suil.internal.plan;

import static dev.suil.internal.types.Fixtures.directory;
import static dev.suil.internal.types.Fixtures.file;
import static dev.suil.internal.types.Fixtures.member;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Origin;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.TypeCases.Mistake;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.packages.PackageResource;
import dev.suil.internal.types.packages.PackageState;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.service.SystemdServiceResource;
import dev.suil.internal.types.source.ArchiveResource;
import dev.suil.internal.types.source.GitResource;
import dev.suil.internal.types.source.Unpacking;
import dev.suil.internal.types.system.MountResource;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mistakes that are found before an apply: a prerequisite is neither on the node nor declared earlier. */
class NeedsTest {

    private static final Origin PLACE = new Origin("modules/m/module.yaml", 2, 3);

    static List<Mistake> mistakes() {
        return TypeCases.collect(TypeCases::mistakes);
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void missingPrerequisiteIsReportedWithItsLocation(Mistake mistake) {
        NodeWork plan = plan(mistake.resource(), file("/etc/other", Attributes.ANY));

        assertThat(plan.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.message())
                    .startsWith(mistake.resource().id() + " would fail: ")
                    .contains(mistake.why());
            assertThat(problem.place()).isEqualTo(PLACE);
        });
        assertThat(plan.certain())
                .containsExactly(file("/etc/other", Attributes.ANY).id());
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void prerequisiteMayBeDeclaredEarlierOrComeFromAPackage(Mistake mistake) {
        if (mistake.earlier() != null) {
            assertThat(plan(mistake.earlier(), mistake.resource()).problems()).isEmpty();
        }
        Resource any = PackageResource.of("debian", List.of("new"), new PackageState.Present());
        assertThat(plan(any, mistake.resource()).problems()).isEmpty();
    }

    @Test
    void allMistakesOfARunAreReportedTogether() {
        Resource[] all = mistakes().stream()
                .filter(mistake ->
                        !mistake.resource().id().toString().matches("(mount /srv/m|file /etc/f|command build)"))
                .map(Mistake::resource)
                .toArray(Resource[]::new);

        assertThat(plan(all).problems()).hasSizeGreaterThanOrEqualTo(14);
    }

    @Test
    void oneMistakeIsReportedOnce() {
        assertThat(plan(member("ann", "nosuch", null), file("/home/ann/.profile", new Attributes("ann", "ann", null)))
                        .problems())
                .extracting(Problem::message)
                .containsExactly(
                        "user ann would fail: the group 'nosuch' does not exist: correct the name, or declare the group first");
    }

    @Test
    void anOptionalResourceIsLeftOutWithAWarning() {
        DeclaredResource optional = ItemFields.declare(file("/no/such/f", Attributes.ANY), List.of(), true, PLACE);

        NodeWork plan = plan(List.of(optional));

        assertThat(plan.problems()).isEmpty();
        assertThat(plan.isEmpty()).isTrue();
        assertThat(plan.warnings()).hasSize(1);
    }

    @Test
    void folderUnderALinkIsNotReportedAsMissing() {
        Resource link = LinkResource.of("/srv/current", "/srv/releases/2");

        assertThat(plan(link, file("/srv/current/conf/f", Attributes.ANY)).problems())
                .isEmpty();
    }

    /** Archives, Git trees and mounts create missing parent folders, as a {@code directory} resource does. */
    @Test
    void newFolderMayHaveMissingParents() {
        for (Resource made : List.of(
                directory("/opt/app/new"),
                new ArchiveResource(
                        "/opt/app/new",
                        null,
                        Bytes.of("x"),
                        "sha256:" + "0".repeat(64),
                        Attributes.ANY,
                        new Unpacking("tar", 0, List.of(), List.of()),
                        null,
                        null,
                        null,
                        null,
                        null),
                new GitResource("/opt/app/new", "https://x/y", "v2", false, false),
                new MountResource("/opt/app/new", "tmpfs /opt/app/new tmpfs defaults 0 0", true))) {
            NodeWork plan = plan(
                    made, new LinkResource("/opt/app/current", "new", false), file("/opt/app/new/x", Attributes.ANY));
            assertThat(plan.problems().toString()).doesNotContain("declare a directory");
        }
    }

    @Test
    void unchangedResourceHasNoPrerequisites() {
        assertThat(plan(FileResource.absent("/no/such/f")).problems()).isEmpty();
        assertThat(plan(new SystemdServiceResource("nosuch", false, false, null))
                        .problems())
                .isEmpty();
        assertThat(plan(file("/etc/f", new Attributes("4242", "4242", null))).problems())
                .isEmpty();
    }

    private static NodeWork plan(Resource... resources) {
        List<DeclaredResource> declared = new ArrayList<>();
        for (Resource resource : resources) {
            declared.add(ItemFields.declare(resource, List.of(), PLACE));
        }
        return plan(declared);
    }

    private static NodeWork plan(List<DeclaredResource> declared) {
        Desired desired = Desired.open("m", new Declarations(declared, Map.of()));
        Map<Fact<?, ?>, Object> facts = new HashMap<>();
        desired.reads().forEach(fact -> facts.put(fact, TypeCases.answerTo(fact)));
        desired.needs().forEach(fact -> facts.put(fact, TypeCases.answerTo(fact)));
        return Planner.plan(List.of(desired), Facts.of(facts), Set.of());
    }
}
