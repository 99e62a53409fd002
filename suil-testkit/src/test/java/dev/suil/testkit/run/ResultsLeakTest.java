package dev.suil.testkit.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.WorkspaceOptions;
import dev.suil.WorkspaceSecrets;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.step.StepView;
import dev.suil.internal.support.threads.CancelledException;
import dev.suil.internal.types.write.ShellOperation;
import dev.suil.plan.NodePlan;
import dev.suil.ssh.PastRun;
import dev.suil.ssh.PastRuns;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.RunsDiff;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SshCredentials;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.report.Report;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Everything that a program can reach from a result, an event or an exception is safe to log and to give to Jackson. */
@Tag(Tier.VERIFY)
class ResultsLeakTest {

    private static final String ENCRYPTED = "hunter2-encrypted";
    private static final String SUPPLIED = "hunter2-from-vault";
    private static final String VARIABLE = "hunter2-from-environment";
    private static final String SUDO = "hunter2-for-sudo";

    /** These return what the program has given, or what it must send to the host. */
    private static final Set<String> DELIBERATE =
            Set.of("Operation.input", "Key.identity", "Bytes.toArray", "Bytes.head");

    private final ObjectMapper jackson = new ObjectMapper();
    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Class<?>> types = new HashSet<>();
    private final Set<String> faults = new TreeSet<>();
    private final List<String> forbidden = new ArrayList<>();

    @TempDir
    Path folder;

    @Test
    void nothingShowsASecret() throws IOException {
        try (EmbeddedNode host = EmbeddedNode.confined()) {
            WorkspaceSecrets.Key age = WorkspaceSecrets.keygen();
            String encrypted = WorkspaceSecrets.of(folder)
                    .withRecipients(List.of(age.recipient()))
                    .encrypt(ENCRYPTED.getBytes(StandardCharsets.UTF_8));
            Files.writeString(host.root().resolve("near"), "password=" + SUPPLIED + "\n");
            SimulatedSite.of(host, "ssh_key")
                    .data("m", "m:", "  a: " + encrypted, "  c: !ENV C")
                    .module("m", "module.yaml", """
                    resources:
                      - {file: '{{ root }}/a', content: 'a={{ a }} b={{ b }} c={{ c }}', notify: tell}
                      - {file: '{{ root }}/open', content: plain}
                      - {line: '{{ root }}/near', text: next}
                      - {command: 'echo "$B"; test -e {{ root }}/fine', name: show, environment: {B: '{{ b }} {{ c }}'}, unless: 'test -e {{ root }}/fine'}
                    handlers:
                      tell: {command: 'echo "$A"', environment: {A: '{{ a }}'}}
                    """)
                    .writeTo(folder);
            String key = Files.readString(host.key());
            Stream.of(
                            ENCRYPTED,
                            SUPPLIED,
                            VARIABLE,
                            SUDO,
                            age.identity(),
                            key.lines().skip(3).findFirst().orElseThrow())
                    .forEach(this::forbid);
            WorkspaceOptions options = WorkspaceOptions.defaults()
                    .withCache(folder.resolve("cache"))
                    .withEnvironment(Map.of("C", VARIABLE)::get)
                    .withSecret("m.b", SUPPLIED);
            OpenWorkspace opened = Suil.open(folder, options);
            RunSettings settings = RunSettings.defaults()
                    .withAgeKeys(List.of(age.identity()))
                    .withSudoPassword(SUDO)
                    .withSsh(SshCredentials.none().withKey(key));
            List<Object> results =
                    Collections.synchronizedList(new ArrayList<>(List.of(age, options.toString(), settings)));

            results.add(opened.resolve(Run.all().where(node -> true)));
            results.add(opened.check());
            results.add(WorkspaceFacade.layered(opened).nodes());
            results.add(WorkspaceFacade.layered(opened).modules());
            results.add(opened.explain(Run.all(), KeyPath.of("m")));
            NodePlan plan = opened.plan(
                    Run.node(SimulatedSite.NODE),
                    SimulatedSite.NODE,
                    SimulatedSite.shell(host),
                    List.of(age.identity()));
            results.add(plan);
            SavedPlan saved = SuilRun.of(opened, Run.all(), settings).plan(results::add);
            results.addAll(List.of(saved, Report.of(saved).html()));
            RunResult failed = SuilRun.of(opened, Run.all(), settings).apply(results::add);
            results.add(failed);
            Files.createFile(host.root().resolve("fine"));
            results.add(SuilRun.of(opened, Run.all(), settings).apply(results::add));
            results.add(SuilRun.of(opened, Run.all(), settings)
                    .history(Instant.EPOCH, (node, log) -> results.add(log), results::add));
            results.add(SuilRun.of(opened, Run.all(), settings).exec("true", null, results::add));
            List<PastRun> past = PastRuns.of(folder).list();
            results.addAll(List.of(
                    past, past.get(1).node(SimulatedSite.NODE).orElseThrow(), RunsDiff.of(past.get(1), past.get(0))));
            results.add(catchThrowable(() -> opened.plan(SimulatedSite.NODE, SimulatedSite.shell(host))));
            results.add(catchThrowable(
                    () -> opened.resolve(Run.all().set("deployment.ssh_key=" + jackson.writeValueAsString(key)))));
            results.add(catchThrowable(() -> opened.resolve(Run.all().set("deployment.ssh_key=" + key))));
            results.add(new TransportException(RunResult.FailureCode.LOGIN, "message", "hint", null));
            results.add(new CancelledException());
            results.addAll(eventsOfOtherRuns(opened));
            visit(results, "results");
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    look(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1), file.toString());
                }
            }

            assertThat(faults).isEmpty();
            assertThat(failed.failures()).hasSize(1);
            assertThat(types)
                    .containsAll(Stream.of(Events.class.getClasses())
                            .filter(Class::isRecord)
                            .toList())
                    .contains(StepView.class, ShellOperation.class, SecretValue.class, SuilException.class);
            assertThat(host.root().resolve("a")).hasContent("a=" + ENCRYPTED + " b=" + SUPPLIED + " c=" + VARIABLE);
            assertThat(failed.failures().toString()).contains("show");
            assertThat(jackson.valueToTree(plan)
                            .at("/modules/0/resources/1/changes")
                            .toString())
                    .contains("+plain");
            ByteArrayOutputStream written = new ByteArrayOutputStream();
            plan.write(written);
            assertThat(jackson.readTree(written.toByteArray()))
                    .isEqualTo(jackson.readTree(jackson.writeValueAsString(plan)));
            assertThat(jackson.valueToTree(opened.resolve(Run.all()).nodes().get(0))
                            .at("/config/m/root")
                            .asText())
                    .isEqualTo(host.root().toString());
        }
    }

    /** The events that need a larger run. They must be writable too. */
    private static List<RunEvent> eventsOfOtherRuns(OpenWorkspace opened) {
        return List.of(
                new Events.RunResolved(opened.resolve(Run.all())),
                new Events.ModuleUnchanged("n", "m", false),
                new Events.RiskPlanned("n", "m", "risk"),
                new Events.LeftoverFound("n", new PlannedLeftover("m", "file /a", false, "kept", null, false)),
                new Events.ResourceFails("n", null, "message"),
                new Events.CommandPlanned("n", "before", List.of("lb"), "true"),
                new Events.TransferProgressed("n", "m", "file /a", "write", 1, 2));
    }

    private void forbid(String secret) {
        forbidden.add(secret);
        for (int offset = 0; offset < 3; offset++) {
            String base64 =
                    Base64.getEncoder().encodeToString(secret.substring(offset).getBytes(StandardCharsets.UTF_8));
            forbidden.add(base64.substring(0, 16));
        }
    }

    private void look(String text, String where) {
        forbidden.stream().filter(text::contains).forEach(secret -> faults.add(where + " shows " + secret));
    }

    /** The types of the API under which a program can have an instance of this class. */
    private static Stream<Class<?>> api(Class<?> type) {
        boolean shown = type.getName().startsWith("dev.suil.")
                && !type.getName().contains(".internal.")
                && Modifier.isPublic(type.getModifiers());
        return Stream.concat(
                shown ? Stream.of(type) : Stream.empty(),
                Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                        .flatMap(ResultsLeakTest::api));
    }

    private void visit(Object value, String where) {
        if (value == null || !visited.add(value)) {
            return;
        } else if (value instanceof Collection<?> items) {
            items.forEach(item -> visit(item, where));
        } else if (value instanceof Map<?, ?> map) {
            visit(map.keySet(), where);
            visit(map.values(), where);
        } else if (value instanceof Entries<?> entries) {
            entries.keys().forEach(key -> visit(entries.get(key), where));
        } else if (value instanceof Optional<?> present) {
            visit(present.orElse(null), where);
        } else if (value instanceof byte[] bytes) {
            look(new String(bytes, StandardCharsets.ISO_8859_1), where);
        }
        look(value.toString(), where);
        Class<?> type = value.getClass();
        List<Method> getters = Stream.concat(
                        Stream.of(type.getMethods())
                                .filter(method -> value instanceof RunEvent
                                        && type.isRecord()
                                        && Stream.of(type.getRecordComponents())
                                                .anyMatch(part ->
                                                        part.getAccessor().equals(method))),
                        api(type).flatMap(shown -> Stream.of(shown.getDeclaredMethods())))
                .filter(method -> Modifier.isPublic(method.getModifiers())
                        && !Modifier.isStatic(method.getModifiers())
                        && method.getParameterCount() == 0
                        && !(method.getReturnType() == method.getDeclaringClass()))
                .toList();
        if (type.isSynthetic() || api(type).findAny().isEmpty()) {
            return;
        }
        types.add(type);
        try {
            look(jackson.writeValueAsString(value), where + " as JSON");
        } catch (IOException e) {
            faults.add(where + " has no JSON: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
        for (Method method : getters) {
            String name = method.getDeclaringClass().getSimpleName() + "." + method.getName();
            if (!DELIBERATE.contains(name)) {
                try {
                    visit(method.invoke(value), name);
                } catch (ReflectiveOperationException e) {
                    faults.add(name + " throws " + e.getCause());
                }
            }
        }
    }
}
