package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import dev.suil.data.KeyPath;
import dev.suil.data.Secret;
import dev.suil.data.Value;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.provenance.NodeExplanation;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.support.data.Reference;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReferencesTest {

    private static final OsFacts BOOKWORM = new OsFacts("debian", "12", "debian", "bookworm", "x86_64");

    @TempDir
    Path folder;

    private WorkspaceFolder workspace;

    @BeforeEach
    void layOut() {
        workspace = new WorkspaceFolder(folder)
                .file("data/common.yaml", "lookups: workspace\n")
                .file("data/roles/web.yaml", "modules: [app]\n")
                .file("data/nodes/a.yaml", "role: web\n");
    }

    @Test
    void referenceSeesTheHighestLayerAndTheNamesOfTheNode() {
        workspace.file("modules/app/data/main.yaml", "app:\n  root: /srv\n  data: !REF \"{app.root}/{role}/{node}\"\n");
        node("app: {root: /opt}");

        assertThat(value("app.data")).isEqualTo("/opt/web/a");
    }

    @Test
    void numbersAreInsertedAsWrittenAndDoubleBracesAreBraces() {
        app("{mode: 0644, v: 1.10, x: !REF '{{{app.mode}}} {app.v} }}'}");

        assertThat(value("app.x")).isEqualTo("{0644} 1.10 }");
    }

    @Test
    void pathContinuesThroughListsQuotedKeysAndOtherReferences() {
        app("{m: {'a.b}': [1, 2], own: !REF '{app.copy.\"a.b}\".1}'}, copy: !REF '{app.m}'}");

        assertThat(value("app.copy.own")).isEqualTo(2L);
    }

    @Test
    void labelsCanBeInserted() {
        app("{x: !REF '{labels.site}', y: !REF '{labels.groups}'}");
        node("labels: {site: fra, groups: [p, q]}");

        assertThat(value("app")).isEqualTo(Map.of("x", "fra", "y", List.of("p", "q")));
    }

    @Test
    void overrideChangesReferencesAndCanBeOne() {
        app("{root: /srv, data: !REF '{app.root}/d'}");
        Run run = Run.node("a").set("app.root=!REF \"/home/{node}\"");

        assertThat(Suil.open(folder).resolve(run).nodes().get(0).get("app.data", String.class))
                .isEqualTo("/home/a/d");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [1]             | !REF '{node}'
            {k: 1}          | !REF '{node}'
            !REF '{node}'   | [1]
            !REF '{node}'   | {k: 1}
            """)
    void listOrMappingNextToAReferenceNeedsReplace(String below, String above) {
        app("{x: " + below + "}");
        node("app: {x: " + above + "}");
        assertThat(problems()).extracting(Problem::code).containsExactly(ProblemCode.MERGE_TYPE_MISMATCH);

        node("app: {x: !replace " + above + ", y: " + above + "} # !replace !REF ");
        assertThat(value("app.x")).isEqualTo(value("app.y"));
    }

    @Test
    void twoTagsInsideAStringStayText() {
        app("{x: 'write !replace !REF here'}");

        assertThat(value("app.x")).isEqualTo("write !replace !REF here");
    }

    @Test
    void itemsWhoseNameIsTheSameReferenceAreMerged() {
        app("{sites: [{name: !REF '{node}', port: 1}]}");
        node("app: {sites: !merge [{name: !REF '{node}', port: 2}]}");

        assertThat(value("app.sites")).isEqualTo(List.of(Map.of("name", "a", "port", 2L)));
    }

    @Test
    void lookupReadsTheResultOfEachNodeAndCanBeReferredTo() {
        app("{url: !REF 'http://{node}', all: !LOOKUP {field: app.url}, more: [x, !REF '{app.all}']}");
        workspace.file("data/nodes/b.yaml", "role: web\n");

        assertThat(value("app.more")).isEqualTo(List.of("x", "http://a", "http://b"));
        assertThat(explain("app.more.2").references()).singleElement().satisfies(part -> {
            assertThat(part.path()).hasToString("app.all");
            assertThat(part.lookups()).hasSize(1);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            !REF '{app.rot}/x'      | ref.missing
            !REF '{app.root.deep}'  | ref.missing
            !REF '{app.list.1}'     | ref.missing
            !REF '{app.none}/x'     | ref.missing
            !REF '{app.x}'          | ref.cycle
            !REF '{app}'            | ref.cycle
            !REF '{app.x.k}'        | ref.cycle
            !REF '{app.back}!'      | ref.cycle
            !REF '{app.list}!'      | ref.bad-value
            !REF '{app.map}!'       | ref.bad-value
            !REF '{app.look}!'      | ref.bad-value
            !REF '{app.look.0}'     | ref.bad-value
            !REF '{app.root'        | ref.bad-value
            !REF 'app.root}'        | ref.bad-value
            !REF '{}'               | ref.bad-value
            !REF '{ app.root }'     | ref.bad-value
            !REF {app.root}         | ref.bad-value
            """)
    void mistakeIsOneProblem(String reference, String code) {
        app("{back: !REF '{app.x}', root: /srv, none: , list: [1], map: {k: 1}, look: !LOOKUP {field: app.root}, x: "
                + reference + "}");
        workspace.file("data/nodes/b.yaml", "role: web\n");

        assertThat(problems()).singleElement().satisfies(problem -> {
            assertThat(problem.code().id()).isEqualTo(code);
            assertThat(problem.place()).isNotNull();
        });
    }

    @Test
    void missingValueIsReportedAtItsReferenceWithASuggestion() {
        app("{y: !REF '{app.x}', root: /srv, x: !REF '{app.rot}/x'}");

        assertThat(problems()).singleElement().satisfies(problem -> {
            assertThat(problem.path()).hasToString("app.x");
            assertThat(problem.hint()).contains("app.root");
        });
    }

    @Test
    void brokenReferenceInDataThatTheNodeDoesNotUseIsAWarningUntilItIsRead() {
        node("other: {x: !REF '{nothing}'}");
        assertThat(Suil.open(folder).resolve(Run.all()).warnings())
                .extracting(Problem::code)
                .contains(ProblemCode.REF_MISSING);

        app("{x: !LOOKUP {field: other.x}}");
        assertThat(problems()).extracting(Problem::code).containsExactly(ProblemCode.REF_MISSING);

        app("{x: !REF '{other.x}'}");
        assertThat(problems()).extracting(Problem::code).containsExactly(ProblemCode.REF_MISSING);
    }

    @Test
    void keyThatOnlyAReferenceReadsIsUsed() {
        node("apps: {x: 1}\napp: {x: !REF '{apps.x}'}");

        assertThat(Suil.open(folder).resolve(Run.all()).warnings())
                .extracting(Problem::code)
                .doesNotContain(ProblemCode.WORKSPACE_UNUSED_KEY);
    }

    @Test
    void referenceToAnOsLayerWaitsForTheOsExceptInDeployment() {
        workspace.file("data/os/debian/12.yaml", "app: {user: www-data}\n");
        app("{home: !REF '/home/{app.user}'}");
        Directory provisional = Suil.open(folder).resolveProvisionally(Run.all());
        assertThat(provisional.probed("a", BOOKWORM).get("app.home", String.class))
                .isEqualTo("/home/www-data");
        assertThat(Suil.open(folder).check().problems()).isEmpty();
        assertThat(problems())
                .singleElement()
                .extracting(Problem::hint)
                .asString()
                .contains("suil facts");

        node("deployment: {ssh_user: !REF '{app.user}'}");
        assertThat(catchThrowableOfType(
                                SuilException.class, () -> Suil.open(folder).resolveProvisionally(Run.all()))
                        .problems())
                .extracting(Problem::path)
                .containsExactly(KeyPath.of("deployment", "ssh_user"));
    }

    @Test
    void stringWithASecretIsASecretThatNeedsNoKeyUntilItIsUsed() {
        Age.NewKey key = Age.newKey();
        byte[] ciphertext =
                Age.encrypt("tr0ub4dor".getBytes(StandardCharsets.UTF_8), Recipients.parse(key.recipient()));
        app("{password: " + SecretSyntax.BRACKETS.write(ciphertext)
                + ", login: !REF '{node}:{app.password}', url: !REF 'db://{app.login}@h',"
                + " all: !LOOKUP {field: app.url, one: yes, format: '<{value}>'}}");
        node("deployment: {sudo_password: !REF '{app.login}'}");
        Node node = Suil.open(folder).resolve(Run.all()).nodes().get(0);
        Revealer revealer = new Revealer(Identities.parse(key.identity()));

        assertThat(node.get("app.url", Secret.class).digest()).startsWith("sha256:");
        assertThat(revealer.apply((Secret) node.get("app.all", Value.class))).isEqualTo("<db://a:tr0ub4dor@h>");
        assertThat(revealer.apply((Secret) node.get("deployment.sudo_password", Value.class)))
                .isEqualTo("a:tr0ub4dor");
        assertThat(revealer.texts()).containsExactly("tr0ub4dor");
        assertThat(Suil.open(folder)
                        .resolve(Run.all().set("app.url=!REF 'db://{app.login}@other'"))
                        .nodes()
                        .get(0)
                        .get("app.url", Secret.class)
                        .digest())
                .isNotEqualTo(node.get("app.url", Secret.class).digest());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            60    | !REF '{app.kN}{app.kN}'
            60    | [!REF '{app.kN}', !REF '{app.kN}']
            300   | [!REF '{app.kN}']
            20000 | !REF '{app.kN}'
            """)
    void expansionHasTheLimitsOfAliases(int length, String step) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < length; i++) {
            text.append("\n  k" + i + ": " + step.replace("N", String.valueOf(i + 1)));
        }
        app(text + "\n  k" + length + ": x");

        assertThat(problems()).extracting(Problem::code).containsExactly(ProblemCode.YAML_LIMIT);
    }

    @Test
    void explanationFollowsReferencesToEachValueOnce() {
        app("{root: /srv, data: !REF '{app.root}/d', m: {k: !REF '{app.data}{app.root}'}, copy: !REF '{app.m}'}");
        node("app: {root: /opt}");
        NodeExplanation explanation = explain("app.copy.k");

        assertThat(explanation.root().value()).hasToString("/opt/d/opt");
        assertThat(explanation.root().contributions()).singleElement().satisfies(part -> {
            assertThat(part.written()).isInstanceOf(Reference.class);
            assertThat(part.written()).hasToString("!REF {app.m}");
        });
        assertThat(explanation.references())
                .extracting(
                        part -> part.path().toString(),
                        part -> part.contributions().size())
                .containsExactly(tuple("app.m.k", 1), tuple("app.data", 1), tuple("app.root", 2));
    }

    private void app(String yaml) {
        workspace.file("data/modules/app.yaml", "app: " + yaml + "\n");
    }

    private void node(String yaml) {
        workspace.file("data/nodes/a.yaml", "role: web\n" + yaml + "\n");
    }

    private @Nullable Object value(String path) {
        return Suil.open(folder)
                .resolve(Run.all())
                .nodes()
                .get(0)
                .get(path, Value.class)
                .toJava();
    }

    private NodeExplanation explain(String path) {
        return WorkspaceFacade.layered(Suil.open(folder))
                .explain(Run.node("a"), KeyPath.parse(path).orElseThrow())
                .list()
                .get(0);
    }

    private List<Problem> problems() {
        return catchThrowableOfType(SuilException.class, () -> Suil.open(folder).resolve(Run.all()))
                .problems();
    }
}
