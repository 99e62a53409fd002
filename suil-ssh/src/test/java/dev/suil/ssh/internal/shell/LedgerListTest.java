package dev.suil.ssh.internal.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.host.Answer;
import dev.suil.internal.host.Section;
import dev.suil.internal.module.ModuleContent;
import dev.suil.internal.state.ledger.Applied;
import dev.suil.internal.state.ledger.HostJournal;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerChange;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.memory.HostMemory;
import dev.suil.internal.state.stored.LedgerList;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.resource.Bytes;
import dev.suil.resource.Sh;
import dev.suil.ssh.TransportException;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The list that Java writes and {@code suil_wrote} reads, in each shell. */
@Tag(Tier.VERIFY)
final class LedgerListTest {

    private static final String SHELLS = "dev.suil.ssh.internal.shell.ShellConnection#shells";
    private static final Elevation NONE = new Elevation(false, null, null);
    private static final String CHRONY = "pool a iburst\ndriftfile b\nntsdumpdir c\nmakestep d\nrtcsync\n";

    @TempDir
    Path folder;

    @ParameterizedTest
    @MethodSource(SHELLS)
    void pathsAreTextInAStoredListAndInOneThatIsSent(String shell) throws Exception {
        List<String> mine = files("a\nb", "c\td", "e\\012f", "it's \"g\"", "h\ncomplete\n");
        List<String> others = files("a\\012b", "a", "c", "e\nf");
        // These make the list too large for the environment.
        Stream<String> more = IntStream.range(0, 30_000).mapToObj(i -> "/srv/more/" + i);
        store(shell, memory("own").withLedger(ledger(Stream.concat(more, mine.stream()))));
        List<String> all = Stream.concat(mine.stream(), others.stream()).toList();

        assertThat(answers(shell, all)).isEqualTo("yyyyynnnn");
        Files.delete(folder.resolve("ledger.list"));
        assertThat(answers(shell, all)).isEqualTo("yyyyynnnn");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void chronyKnowsItsFileOnlyIfTheStateMentionsIt(String shell) throws Exception {
        List<String> file =
                List.of(Files.writeString(folder.resolve("chrony.conf"), CHRONY).toString());

        for (String module : List.of("chrony", "own")) {
            String expected = module.equals("chrony") ? "y" : "n";
            store(shell, memory(module));
            assertThat(answers(shell, file)).isEqualTo(expected);
            Files.delete(folder.resolve("ledger.list"));
            assertThat(answers(shell, file)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void journalCountsWithoutAState(String shell) throws Exception {
        List<String> files = files("written", "other");
        Files.writeString(
                folder.resolve("journal"),
                sent(0, files.get(0)).lines().findFirst().orElseThrow());

        assertThat(answers(shell, files)).isEqualTo("yn");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void stateStaysIfItsListCannotBeWritten(String shell) throws Exception {
        store(shell, memory("before"));
        Files.createDirectories(folder.resolve("ledger.list.new/x"));

        assertThatThrownBy(() -> store(shell, memory("after"))).isInstanceOf(ApplyRefusedException.class);

        assertThat(folder.resolve("state.json")).content().contains("before");
    }

    @Test
    void numberInAPathIsNoEntryOfTheJournal() {
        String journal = sent(0, "/a") + "\ndone 0\n" + sent(1, "/b 0 c") + "\ndone 1";

        assertThat(HostJournal.replay(Ledger.EMPTY, journal).entries())
                .map(LedgerEntry::key)
                .containsExactly("file /a", "file /b 0 c");
    }

    private List<String> files(String... names) throws IOException {
        List<String> paths = new ArrayList<>();
        for (String name : names) {
            paths.add(Files.writeString(folder.resolve(name), "x").toString());
        }
        return paths;
    }

    private static HostMemory memory(String module) {
        return new HostMemory(Map.of(module, "sha256:1"), Map.of(), Set.of(), Map.of(), false);
    }

    private static String sent(int entry, String path) {
        return HostJournal.sent(
                entry, new LedgerChange(ledger(Stream.of(path)), Set.of(), Map.of(), Map.of(), Map.of()));
    }

    private static Ledger ledger(Stream<String> paths) {
        Applied applied = new Applied("own", "", "a", List.of(), List.of(), List.of(), false, "");
        return new Ledger(
                paths.map(path -> new LedgerEntry(
                                "file " + path,
                                "file " + path,
                                "file " + path,
                                FileRemoval.stated(path, FileRemoval.Part.CONTENT, Bytes.of("x")),
                                List.of(),
                                applied,
                                LedgerEntry.Provenance.CREATED))
                        .toList(),
                Map.of());
    }

    private void store(String shell, HostMemory memory) throws TransportException, ApplyRefusedException {
        try (ApplyChannel channel = ApplyChannel.open(new ShellConnection(shell, "/bin/sh", folder), NONE, "me")) {
            channel.remember(memory);
        }
    }

    /** A letter for each path: "y" if the module wrote it, or else "n". */
    private String answers(String shell, List<String> paths) throws TransportException {
        List<Answer> probed = read(
                shell,
                Stream.concat(Probe.sections().stream(), Stream.of(LedgerList.section()))
                        .toList());
        String ask = "set -eu\nsuil_wrote_module=own suil_wrote_comments=\n"
                + Bundled.script(ModuleContent.class, "wrote.sh")
                + "for one in " + Sh.words(paths) + "; do suil_wrote \"$one\" && printf y || printf n; done";
        Section section = new Section("answers", shell + " -c " + Sh.quote(ask));
        return read(shell, LedgerList.parse(Probe.parse(probed), probed).supply(List.of(section)))
                .get(0)
                .text();
    }

    private List<Answer> read(String shell, List<Section> sections) throws TransportException {
        return Reading.read(new ShellConnection(shell, "/bin/sh", folder), NONE, sections, Duration.ofMinutes(1));
    }
}
