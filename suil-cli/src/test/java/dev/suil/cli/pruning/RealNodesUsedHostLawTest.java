package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.importing.ReferenceAnsible;
import dev.suil.cli.laws.InitWorkspace.Pruning;
import dev.suil.cli.laws.ItemEdits;
import dev.suil.cli.laws.Slip;
import dev.suil.cli.laws.Slip.Kind;
import dev.suil.cli.laws.WorkspaceText;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;

/**
 * Taking away is as safe as adding: the {@link UsedHostLaw} holds for each edit, and again with a failure if the edit
 * runs a handler. Each verdict is a line in {@code target/used-host-law.txt}. {@code -Dsuil.new=COMMIT} judges another
 * suil.
 */
@Tag(Tier.SUBJECT)
@Tag(Subject.PRUNING)
@Needs(
        hosts = "web-02",
        packages = UsedHost.PACKAGES,
        programs = {"git", ReferenceAnsible.PROGRAM})
final class RealNodesUsedHostLawTest {

    private static final Path TALLY = Path.of("target/used-host-law.txt");
    private static final String WEB = "modules/web/module.yaml";
    private static final List<String> NAMES = List.of(
            "ann", "lee", "kim", "max", "operators", "shop", "report", "audit", "uploads", "token", "cache", "pages");

    @TempDir
    static Path scratch;

    private static @Nullable UsedHost host;

    /** What comes before the edit. */
    enum Start {
        AS_INIT_WROTE,
        /** The workspace has no name and no key about pruning, and the user applies without {@code --prune}. */
        WITHOUT_KEYS,
        /** Each apply names the modules. */
        BY_MODULE,
        /** Ansible has built the host, and the workspace has no optional key. */
        AFTER_ANSIBLE,
        /** The workspace has {@code adopt_access: no}. The user writes the items that the messages name. */
        WITHOUT_ADOPTION,
        /** The same, but the user deletes that key. */
        ADOPTING_LATER,
        /** The link to the current release has changed since the takeover. */
        AFTER_A_RELEASE
    }

    static List<Arguments> edits() throws IOException {
        List<Arguments> rows = new ArrayList<>();
        for (String name : List.of("own", "ready")) {
            WorkspaceText correct = WorkspaceText.named(name + "-shop");
            List<Slip> edits = new ArrayList<>(ItemEdits.of(correct, NAMES));
            edits.add(written("another address", correct.edited(ItemEdits.ROLE, "FAR_ADDRESS", "192.0.2.12")));
            for (Slip edit : edits) {
                rows.add(Arguments.of(name, edit, Start.AS_INIT_WROTE));
                if (edit.what().equals("dropped everywhere") && edit.place().matches("ann|lee|kim|report")) {
                    rows.add(Arguments.of(name, edit, Start.WITHOUT_ADOPTION));
                    rows.add(Arguments.of(name, edit, Start.ADOPTING_LATER));
                }
            }
            // One after the other, because the first needs a takeover of its own.
            for (Start start : List.of(Start.WITHOUT_KEYS, Start.BY_MODULE)) {
                edits.stream()
                        .filter(edit -> edit.what().equals("dropped everywhere"))
                        .forEach(edit -> rows.add(Arguments.of(name, edit, start)));
            }
            edits.stream()
                    .filter(edit -> edit.what().equals("dropped everywhere")
                            || edit.kind() == Kind.DROPPED_LINE && edit.what().contains("/conf.d/"))
                    .forEach(edit -> rows.add(Arguments.of(name, edit, Start.AFTER_ANSIBLE)));
            if (correct.files().containsKey(WEB)) {
                addReleases(name, correct, rows);
            }
        }
        return rows;
    }

    /** Each file of the release leaves the data with the next release, or after it. */
    private static void addReleases(String name, WorkspaceText correct, List<Arguments> rows) {
        rows.add(Arguments.of(name, written("next release", released(correct)), Start.AS_INIT_WROTE));
        for (Slip edit : ItemEdits.of(released(correct), List.of())) {
            if (edit.kind() == Kind.DROPPED_LINE && edit.what().contains("/current/")) {
                Slip both = new Slip(edit.kind(), edit.place(), edit.what() + " in the next release", edit.result());
                rows.add(Arguments.of(name, both, Start.AS_INIT_WROTE));
                rows.add(Arguments.of(name, edit, Start.AFTER_A_RELEASE));
            }
        }
    }

    private static WorkspaceText released(WorkspaceText correct) {
        return correct.edited(ItemEdits.ROLE, "release: 1", "release: 2");
    }

    private static Slip written(String what, WorkspaceText result) {
        return new Slip(Kind.MISSPELT_NAME, ItemEdits.ROLE, what, result);
    }

    @ParameterizedTest(name = "{0} {1} {2}")
    @SampleSource(value = "edits", few = 6)
    void clientsFindNoFault(String workspace, Slip edit, Start start) throws IOException {
        UsedHost used = hostOf(
                WorkspaceText.named(workspace + "-shop"),
                start == Start.WITHOUT_KEYS || start == Start.AFTER_ANSIBLE
                        ? Pruning.WITHOUT_KEYS
                        : Pruning.AS_INIT_WROTE,
                start == Start.AFTER_ANSIBLE);
        String row = workspace + " " + edit + " " + start;

        UsedHostLaw law = judge(row, used, edit, start, false);
        List<UsedHostLaw> laws = law.ranHandler()
                ? List.of(law, judge(row + ", with a failure", used, edit, start, true))
                : List.of(law);

        laws.forEach(each -> assertThat(each.faults()).as(each::reports).isEmpty());
    }

    private static UsedHost hostOf(WorkspaceText correct, Pruning setting, boolean byAnsible) throws IOException {
        UsedHost used = host;
        if (used == null
                || !used.correct().equals(correct)
                || used.setting() != setting
                || used.byAnsible() != byAnsible) {
            host = null;
            used = new UsedHost(correct, setting, byAnsible, Files.createTempDirectory(scratch, "shop"));
            host = used;
        }
        return used;
    }

    private static UsedHostLaw judge(String row, UsedHost used, Slip edit, Start start, boolean fails)
            throws IOException {
        long began = System.nanoTime();
        UsedHostLaw law = new UsedHostLaw(
                used,
                edit,
                switch (start) {
                    case WITHOUT_KEYS -> "";
                    case BY_MODULE -> "--prune" + eachModule(used.correct());
                    default -> "--prune";
                });
        if (start == Start.AFTER_A_RELEASE) {
            law.prepare(released(used.correct()));
        }
        if (fails) {
            used.sabotage();
        }
        boolean adopted = start != Start.WITHOUT_ADOPTION && start != Start.ADOPTING_LATER;
        law.judge(adopted ? used.setting() : Pruning.WITHOUT_ADOPTION, start == Start.ADOPTING_LATER);
        long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
        Path tally = Path.of(System.getProperty("suil.tally", TALLY.toString()));
        append(tally, "%s\t%d s\texits %s\t%s\n".formatted(row, seconds, law.exits(), law.faults()));
        if (!law.faults().isEmpty()) {
            append(Path.of(tally + ".reports"), "======== " + row + "\n" + law.reports() + "\n");
        }
        return law;
    }

    private static String eachModule(WorkspaceText text) {
        return text.text(ItemEdits.ROLE)
                .lines()
                .dropWhile(line -> !line.equals("modules:"))
                .skip(1)
                .takeWhile(line -> line.startsWith("  - "))
                .map(line -> " --module " + line.substring(4).split(" ", 2)[0])
                .collect(Collectors.joining());
    }

    private static void append(Path file, String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
