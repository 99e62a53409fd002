package dev.suil.internal.resolve.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.internal.resolve.lookup.FactFiles;
import dev.suil.internal.resolve.lookup.FactHistory;
import dev.suil.internal.resolve.lookup.SuppliedFact;
import dev.suil.internal.resolve.lookup.SuppliedFact.State;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.internal.yaml.ReadFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saves every series of three answers of a host, and compares what a lookup then reads with the table in lookups.md. */
final class SavedFactsModelTest {

    private static final KeyPath OF_MODULE = KeyPath.of("backup", "key");
    private static final KeyPath OF_HOST = KeyPath.of("host", "backup", "key");

    private enum Answer {
        NOT_ASKED("other: x", false),
        NULL("other: x, key: null", false),
        EMPTY("key: ['']", false),
        TEXT("key: abc", true),
        MAPPING("key: {type: rsa}", true);

        final String yaml;
        final boolean hasValue;

        Answer(String entries, boolean hasValue) {
            this.yaml = "backup: {" + entries + "}";
            this.hasValue = hasValue;
        }
    }

    @TempDir
    private Path workspace;

    private ModuleHomes homes;

    @BeforeEach
    void module() throws IOException {
        write("modules.yaml", "modules: {backup: {}}");
        write("modules/backup/module.yaml", "facts: {key: {secret: no}, password: {secret: yes}}");
        homes = ModuleHomes.read(workspace, workspace);
    }

    @Test
    void factIsLostIfOnlyAnEarlierAnswerHadAValue() throws IOException {
        for (Answer first : Answer.values()) {
            for (Answer second : Answer.values()) {
                for (Answer last : Answer.values()) {
                    assertSeries(List.of(first, second, last));
                }
            }
        }
    }

    @Test
    void moduleDecidesWhichFactsCanBeRead() throws IOException {
        write("facts/db/facts.yaml", "backup: {key: a, password: b, old: c}");
        FactFiles facts = new FactFiles(files());

        assertEquals(
                List.of("a"),
                facts.ofModule("db", List.of("db"), "backup", OF_MODULE).texts());
        assertEquals(
                State.SECRET,
                facts.ofModule("db", List.of("db"), "backup", KeyPath.of("backup", "password"))
                        .state());
        assertEquals(
                State.UNDECLARED,
                facts.ofModule("db", List.of("db"), "backup", KeyPath.of("backup", "old"))
                        .state());
        assertEquals(
                State.NEVER_READ, facts.ofHost("db", List.of("db"), OF_HOST).state());
    }

    private void assertSeries(List<Answer> series) throws IOException {
        String node = series.toString().replaceAll("\\W", "");
        Instant time = Instant.EPOCH;
        boolean hadValue = false;
        for (Answer answer : series) {
            time = time.plusSeconds(60);
            save(node, FactFiles.OF_MODULES, answer, time);
            save(node, FactFiles.OF_HOST, answer, time.plusSeconds(1));
            FactFiles facts = new FactFiles(files());
            SuppliedFact ofModule = facts.ofModule(node, List.of(node), "backup", OF_MODULE);
            SuppliedFact ofHost = facts.ofHost(node, List.of(node), OF_HOST);

            State state = hadValue && !answer.hasValue ? State.LOST : State.KNOWN;
            // A host is always asked for all of its own facts.
            assertEquals(state, ofHost.state(), node);
            assertEquals(answer == Answer.NOT_ASKED ? State.NEVER_READ : state, ofModule.state(), node);
            assertEquals(answer.hasValue, ofModule.value() != null, node);
            assertEquals(List.of(time, time.plusSeconds(1)), List.of(ofModule.read(), ofHost.read()), node);
            hadValue |= answer.hasValue;
        }
    }

    private void save(String node, String file, Answer answer, Instant time) throws IOException {
        String folder = "facts/" + node + "/";
        Set<KeyPath> before = FactHistory.values(file, read(folder + file)).keySet();
        write(folder + file, answer.yaml);
        Set<KeyPath> now = FactHistory.values(file, read(folder + file)).keySet();
        FactHistory history = FactHistory.of(read(folder + FactHistory.FILE));
        write(folder + FactHistory.FILE, history.after(file, time, before, now).text());
    }

    private WorkspaceFiles files() {
        return new WorkspaceFiles(homes, List.of());
    }

    private Mapping read(String path) {
        ReadFile file = files().facts(path);
        return file == null ? null : (Mapping) file.root();
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(workspace.resolve(path).getParent());
        Files.writeString(workspace.resolve(path), text);
    }
}
