package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Secret;
import dev.suil.internal.module.ThingType.Thing;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.Retries;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.problem.Problem;
import dev.suil.resource.HostFiles;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ItemOptionsTest {

    @TempDir
    private Path folder;

    private Workspace module(String yaml) {
        return new Workspace(folder).file("modules/m/module.yaml", yaml);
    }

    @Test
    void eachTakesAListOrMappingThatIsWrittenOut() {
        List<Thing> things = module("""
                        resources:
                          - {thing: "{{ item }}", each: [a, 1.10, "{{ name }}"]}
                          - {thing: "{{ item.name }}", each: [{name: b, on: yes}, {name: c, on: no}], when: item.on}
                          - {thing: "{{ key }}{{ item }}", each: {d: 1}}
                          - {thing: "{{ item }}", each: []}
                        """).things("m", "name: x");

        assertThat(things).extracting(Thing::name).containsExactly("a", "1.10", "x", "b", "d1");
    }

    @Test
    void innerEachSeesTheEntryOfTheOuterOneUnlessTheModuleHasThatName() {
        Workspace nested = module("""
                resources:
                  - each: {a: {parts: [1, 2]}}
                    resources: [{thing: "{{ outer.key }}{{ item }}", each: item.parts}]
                """);

        assertThat(nested.things("m", "{}")).extracting(Thing::name).containsExactly("a1", "a2");
        assertThat(nested.things("m", "outer: {key: own}"))
                .extracting(Thing::name)
                .containsExactly("own1", "own2");
    }

    @Test
    void itemsTakeTheOptionsOfTheirGroupUnlessTheySetThem() {
        List<DeclaredResource> declared = module("""
                        resources:
                          - {thing: a, retries: "{{ unset }}"}
                          - once: "{{ first }}"
                            retries: 2
                            resources:
                              - {thing: b}
                              - {thing: c, once: no, retries: 3, delay: 1}
                        """).declare("m", "{first: yes, unset: null}");

        assertThat(declared).extracting(DeclaredResource::once).containsExactly(false, true, false);
        assertThat(declared)
                .extracting(DeclaredResource::retries)
                .containsExactly(
                        Retries.NONE, new Retries(2, Duration.ofSeconds(5)), new Retries(3, Duration.ofSeconds(1)));
    }

    @Test
    void itemWithoutATitleTakesThatOfItsGroup() {
        List<DeclaredResource> declared = module("""
                        resources:
                          - {thing: a, title: "{{ unset }}"}
                          - title: Both
                            resources:
                              - {thing: b}
                              - {thing: "{{ item }}", each: [c], title: "Only {{ item }}\\n"}
                        """).declare("m", "unset: null");

        assertThat(declared).extracting(DeclaredResource::title).containsExactly(null, "Both", "Only c");
    }

    /** A type with a title of its own, which also takes the owner of its group. */
    record PageType(String page, Optional<String> title, Optional<String> owner, Optional<String> group)
            implements ResourceType {

        @Override
        public List<Resource> resources(NodeContext node, ModuleFiles files) {
            return List.of(HostFiles.absent("/" + page + "/" + title.orElse("none")));
        }
    }

    @Test
    void fieldNamedTitleKeepsItsMeaning() {
        Workspace workspace = module("resources: [{title: Group, resources: [{page: a, title: own}, {page: b}]}]");
        ModuleLoader loader =
                new ModuleLoader(ModuleHomes.read(folder, workspace.cache()), List.of(TypeRecord.of(PageType.class)));

        List<DeclaredResource> declared = loader.load("m")
                .orElseThrow()
                .declare(Workspace.configuration("{}"), Secret::digest, Workspace.NODE, false)
                .resources();

        assertThat(declared).extracting(one -> one.resource().id().name()).containsExactly("/a/own", "/b/none");
        assertThat(declared).extracting(DeclaredResource::title).containsOnlyNulls();
    }

    @Test
    void nameOfAnAnsibleTaskIsCalledTitle() {
        assertThat(module("resources: [{name: Install it, job: a}]").problems("m", "{}"))
                .extracting(Problem::hint)
                .contains("did you mean 'title'?");
    }

    @Test
    void unknownNameInAWrittenListIsReportedEvenIfTheItemIsNotNeeded() {
        assertThat(module("resources: [{thing: a, when: false, each: ['{{ nmae }}']}]")
                        .problems("m", "name: x"))
                .extracting(Problem::message)
                .anyMatch(message -> message.contains("nmae"));
    }

    @Test
    void javaModulesHaveTheOptionsToo() {
        List<DeclaredResource> declared =
                new Workspace(folder).file("modules/m/Seed.java", """
                        import dev.suil.module.Module;
                        import dev.suil.module.Resources;

                        public final class Seed implements Module<Seed.Configuration> {
                            public record Configuration() {}

                            public Class<Configuration> configuration() { return Configuration.class; }

                            public void declare(Configuration configuration, Resources resources) {
                                resources.item("thing", "seed").once().retries(2, 1).title("Seed it");
                            }
                        }
                        """).declare("m", "{}");

        assertThat(declared).extracting(DeclaredResource::once).containsExactly(true);
        assertThat(declared).extracting(DeclaredResource::title).containsExactly("Seed it");
        assertThat(declared)
                .extracting(DeclaredResource::retries)
                .containsExactly(new Retries(2, Duration.ofSeconds(1)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            once: perhaps             | yes or no
            retries: -1               | from 0 to 1000
            retries: often            | often
            retries: 1, delay: 100000 | from 0 to 3600
            delay: 3                  | has no 'retries'
            title: [a, b]             | not a list
            run_once: yes             | run_once
            """)
    void invalidOptionsAreRefused(String options, String message) {
        assertThat(module("resources: [{thing: a, " + options + "}]").problems("m", "{}"))
                .extracting(Problem::message)
                .singleElement()
                .asString()
                .contains(message);
    }
}
