package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.plan.NodePlan;
import dev.suil.plan.Step;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.PastRun;
import dev.suil.ssh.PastRuns;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.report.Report;
import dev.suil.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every reader of a plan gets the same rows and warnings, and none of them a password. */
@Tag(Tier.VERIFY)
final class SameRowsTest extends WorkspaceFixture {

    /** Each password of this test starts like this. */
    private static final String PLANTED = "Tr0ub4dor";

    /** An item, and what the host has at its path. {@code @} is that path. */
    private record Case(String item, String onHost) {}

    private static final List<Case> CASES = List.of(
            new Case("file: @, content: \"port=80\\n\"", "db_password=Tr0ub4dor-1\nport=79\n"),
            new Case("file: @, content: \"port=80\\npassword=Tr0ub4dor-2\\n\"", "port=79\n"),
            new Case("file: @, content: \"url=postgres://app:Tr0ub4dor-3@@db/shop\\n\"", null),
            new Case("file: @, content: \"login {{ db_password }}\\n\", notify: h", "login nobody\n"),
            new Case("file: @, content: \"a=1\\nkey={{ token }}\\n\", mode: '0600'", "a=0\nkey=Tr0ub4dor-4\n"),
            new Case("line: @, text: 'password=Tr0ub4dor-5', create: yes", null),
            new Case("line: @, text: 'password=Tr0ub4dor-6', absent: yes", "a\npassword=Tr0ub4dor-6\n"),
            new Case("line: @, text: next, notify: h", "token={{ not jinja }}\nsecret: Tr0ub4dor-7\n"),
            new Case("block: @, content: 'requirepass Tr0ub4dor-8', create: yes", null),
            new Case("command: 'PGPASSWORD=Tr0ub4dor-9 touch @', creates: @", null),
            new Case("command: 'echo {{ db_password }} >@', creates: @, irreversible: yes", null),
            new Case("link: @, target: /srv", null),
            new Case("directory: @, mode: '0700'", null));

    private final Map<String, String> outputs = new LinkedHashMap<>();

    @BeforeEach
    void role() throws IOException {
        write("data/common.yaml", "deployment: {sudo: no, workspace: w, prune: yes, confirm: no}");
        write("data/roles/web.yaml", "modules: [m]", "m: {db_password: Tr0ub4dor-data, token: !ENV TOKEN}");
        write("data/nodes/a.yaml", "role: web");
    }

    @Override
    OpenWorkspace open() {
        return Suil.open(
                workspace,
                WorkspaceOptions.defaults()
                        .withCache(folder.resolve("cache"))
                        .withEnvironment(Map.of("TOKEN", "Tr0ub4dor-environment")::get));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void atEachStepOfARandomHistory(long seed) throws IOException {
        Random random = new Random(seed);
        for (int round = 0; round < 3; round++) {
            List<String> items = new ArrayList<>(List.of("{file: " + root + "/round, content: '" + round + "'}"));
            for (int i = 0; i < CASES.size(); i++) {
                Case one = CASES.get(i);
                Path path = root.resolve("item-" + i + "-" + random.nextInt(2));
                if (random.nextBoolean()) {
                    items.add("{"
                            + one.item()
                                    .replace("@@", "\0")
                                    .replace("@", path.toString())
                                    .replace("\0", "@") + "}");
                    if (one.onHost() != null) {
                        Files.writeString(path, one.onHost());
                        Files.setPosixFilePermissions(
                                path,
                                PosixFilePermissions.fromString(random.nextBoolean() ? "rw-------" : "rw-r--r--"));
                    }
                }
            }
            write("modules/m/module.yaml", "resources: " + items, "handlers: {h: {command: 'true'}}");

            NodePlan plan = open().plan("a", this::shell);
            SavedPlan saved = savedAndRead();
            PlannedNode node = saved.node("a").orElseThrow();

            assertThat(saved.failures()).isEmpty();
            assertThat(plan.steps()).isEqualTo(node.steps());
            assertThat(plan.risks()).isEqualTo(node.risks());
            assertThat(plan.leftovers()).isEqualTo(node.leftovers());
            assertThat(plan.resources())
                    .isEqualTo(of(RunEvent.ResourcePlanned.class).stream()
                            .map(RunEvent.ResourcePlanned::step)
                            .toList());
            assertSameWarnings(plan, saved);
            assertTextAndJsonHaveTheRows(plan);
            outputs.put("dry run", events.stream().map(RunEvent::toJava).toList() + " " + events);

            events.clear();
            assertThat(SuilRun.of(open(), Run.all(), settings)
                            .apply(saved, events::add)
                            .failures())
                    .isEmpty();
            PastRun past = PastRuns.of(workspace).list().get(0);
            NodeRecord record = past.node("a").orElseThrow();

            assertThat(certain(record.steps())).containsAll(certain(plan.steps()));
            outputs.put("apply", events.stream().map(RunEvent::toJava).toList().toString());
            outputs.put("record", record.toJava() + " " + past.config("a"));
            outputs.forEach((name, text) -> assertThat(text).as(name).doesNotContain(PLANTED));
        }
    }

    @Test
    void planOfAProgramHidesAPasswordOfTheHostAndWarnsOfAJobWithoutAUser() throws IOException {
        Path file = Files.writeString(root.resolve("shop.conf"), "db_password=Tr0ub4dor-9x\n");
        for (Path open : List.of(folder, root, file)) {
            Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        write(
                "modules/m/module.yaml",
                "resources:",
                "- {file: " + file + ", content: \"port=80\\n\"}",
                "- {cron: report, user: nobody-here, schedule: '0 3 * * *', command: /bin/true}");

        NodePlan plan = open().plan("a", this::shell);

        assertThat(List.of(plan.toString(), plan.toJava().toString()))
                .allSatisfy(text -> assertThat(text)
                        .contains("-db_password=[unencrypted]", "+port=80", "cron ignores this job")
                        .doesNotContain(PLANTED));
        assertSameWarnings(plan, savedAndRead());
    }

    @Test
    void twoLinesWhoseMaskedNamesAreEqualKeepTheirOwnOutcomes() throws IOException {
        Path file = Files.writeString(root.resolve("conf"), "password=Tr0ub4dor-old\n");
        write(
                "modules/m/module.yaml",
                "resources:",
                "- {line: " + file + ", text: password=Tr0ub4dor-old, absent: yes}",
                "- {line: " + file + ", text: password=Tr0ub4dor-new}");

        assertThat(apply(Run.all()).failures()).isEmpty();

        assertThat(PastRuns.of(workspace).list().get(0).node("a").orElseThrow().steps())
                .extracting(
                        step -> step.id().name(),
                        Step::kind,
                        step -> step.outcome().orElseThrow())
                .containsExactly(
                        tuple(file + ": password=[unencrypted]", Step.Kind.REMOVE, Step.Outcome.DONE),
                        tuple(file + ": password=[unencrypted]", Step.Kind.CHANGE, Step.Outcome.DONE));
    }

    private SavedPlan savedAndRead() throws IOException {
        events.clear();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        SuilRun.of(open(), Run.all(), settings).plan(events::add).write(file);
        SavedPlan saved = SavedPlan.read(file.toByteArray());
        Report report = Report.of(saved);
        outputs.put("saved plan", file.toString(StandardCharsets.UTF_8));
        outputs.put("reports", report.text() + report.markdown() + report.html());
        return saved;
    }

    private static void assertSameWarnings(NodePlan plan, SavedPlan saved) {
        assertThat(saved.warnings())
                .zipSatisfy(plan.warnings(), (text, warning) -> assertThat(text).contains(warning.message()));
    }

    private void assertTextAndJsonHaveTheRows(NodePlan plan) throws IOException {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        plan.write(written);
        JsonNode json = new ObjectMapper().readTree(written.toByteArray());
        List<JsonNode> resources = new ArrayList<>();
        json.get("modules").forEach(module -> module.get("resources").forEach(resources::add));
        assertThat(resources).zipSatisfy(of(RunEvent.ResourcePlanned.class), (resource, event) -> {
            JsonNode line = new ObjectMapper().valueToTree(event);
            for (String key : List.of("resource", "place", "changes", "operations", "undecided")) {
                assertThat(resource.get(key)).as(key).isEqualTo(line.get(key));
            }
        });
        for (Step step : plan.resources()) {
            assertThat(plan.toString()).contains(step.id().toString());
            step.changes().stream()
                    .flatMap(change -> change.diff().orElse("").lines())
                    .forEach(line -> assertThat(plan.toString()).contains(line.stripTrailing()));
        }
        outputs.put("plan", plan + " " + json);
    }

    /** What a record keeps of the steps that certainly run. */
    private static List<List<Object>> certain(List<Step> steps) {
        return steps.stream()
                .filter(step -> !step.undecided())
                .map(step -> List.<Object>of(
                        step.id(),
                        step.kind(),
                        step.place(),
                        step.risks(),
                        step.changes().stream()
                                .map(one -> List.of(one.what(), one.from(), one.to(), one.diff(), one.secret()))
                                .toList()))
                .toList();
    }

    private byte[] shell(String script) throws IOException {
        return BreakableHost.shell(
                        folder, "set +e; exec 2>/dev/null; SUIL_NODE_STATE=" + nodes.state("a") + "\n" + script)
                .getBytes(StandardCharsets.UTF_8);
    }
}
