package dev.suil.cli.releases;

import static dev.suil.cli.testing.WatchedHost.changes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.apply.MeetingItems;
import dev.suil.cli.documents.ModuleExample;
import dev.suil.cli.pruning.RandomData;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.cli.testing.WatchedHost;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * The last release and this one apply the same input to twin hosts. What the old one applies and then finds converged,
 * the new one must too, with the same result and in the same order. It must also have nothing to do on the old one's host.
 */
@Tag(Tier.SUBJECT)
@Tag(Subject.RELEASES)
@Needs(
        hosts = {"web-01", "web-02"},
        programs = {"git", "mvn"})
final class RealNodesLastReleaseTest {

    private static final String OLD = "web-01.example.com";
    private static final String NEW = "web-02.example.com";
    private static final String[] APPLY = {"apply", "--all", "--confirm", "--prune", "--json"};
    private static final String[] CHECK = {"apply", "--all", "--dry-run", "--prune", "--detailed-exit-code"};

    /** The hosts reach no other machine, and a reboot needs its own tests. */
    private static final Pattern ELSEWHERE = Pattern.compile("://|\\d+\\.\\d+\\.\\d+\\.\\d+|example\\.|reboot");

    /** For each apply of the old release, whether it has converged. */
    private static final List<Boolean> CONVERGED = new ArrayList<>();

    @TempDir
    private static Path shared;

    private final RealNodes nodes = RealNodes.of(OLD, NEW);
    private final Differences differences = new Differences();

    @TempDir
    private Path scratch;

    private ExampleSite old;
    private ExampleSite next;

    @BeforeEach
    void twinWorkspaces() throws IOException {
        old = site("old", OLD);
        next = site("new", NEW);
    }

    /** An input on which the old release fails shows nothing. */
    @AfterAll
    static void mostInputsAreCompared() {
        int compared = Collections.frequency(CONVERGED, true);
        System.out.printf("the old release converges in %d of %d applies%n", compared, CONVERGED.size());
        // A part of the suite can have too few inputs to tell.
        if (CONVERGED.size() >= 10) {
            assertThat(2 * compared).isGreaterThanOrEqualTo(CONVERGED.size());
        }
    }

    static List<MeetingItems> combinations() {
        return MeetingItems.draws(7);
    }

    @ParameterizedTest(name = "{0}")
    @SampleSource(value = "combinations", few = 7)
    void combinations(MeetingItems drawn) throws IOException {
        String functions = drawn.functions();
        List.of(OLD, NEW).forEach(host -> nodes.shell(host, drawn.preparation()));
        // The numbers of accounts differ if only one side has applied an earlier draw.
        String state = functions
                + "everything | sed -E 's/:x:[0-9:]*/:/'; find /srv/$name /srv/$name.* /etc/cron.d/$name /home/$name/.ssh"
                + " /etc/systemd/system/$name.* -type f -exec grep -H '' {} + 2>/dev/null; :";
        for (MeetingItems items :
                List.of(drawn, drawn.without(drawn.number() % drawn.items().size()))) {
            both(site -> {
                site.file("data/roles/server.yaml", "modules: [m0, m1, m2]\n");
                IntStream.range(0, 3)
                        .forEach(i -> site.file("modules/m" + i + "/module.yaml", items.module(i))
                                .file("modules/m" + i + "/tests/main.yaml", "new: {}\napplied: {state: applied}\n"));
            });
            differences.compareGoldenFiles(old.suil());
            if (!bothConverge()) {
                break;
            }
            compare(lines(nodes.shell(OLD, state)), lines(nodes.shell(NEW, state)));
        }
        differences.assertNone(drawn);
    }

    static List<Integer> edits() {
        return List.of(0, 1, 2);
    }

    @ParameterizedTest
    @SampleSource("edits")
    void edits(int number) throws IOException {
        nodes.reset(OLD, NEW);
        for (String host : List.of(OLD, NEW)) {
            nodes.shell(
                    host,
                    "echo socat libwrap0 >/root/mirror\n" + Files.readString(RandomData.FILES.resolve("past.sh")));
        }
        Set<String> oldStart = state(OLD);
        Set<String> newStart = state(NEW);
        String key = Files.readString(Path.of(nodes.host(OLD).identityFile() + ".pub"));
        RandomData data = new RandomData(0, new Random(7919L * Sample.seed() + number), key.strip());
        int compared = 0;
        for (; compared < RandomData.STEPS; compared++) {
            data.change(compared);
            both(data::write);
            if (!bothConverge()) {
                break;
            }
            compare(changes(oldStart, state(OLD)), changes(newStart, state(NEW)));
        }
        differences.assertNone(data);
        assertThat(compared)
                .as("steps that the old release applies, up to %s", data)
                .isPositive();
    }

    static List<ModuleExample> examples() throws IOException {
        List<ModuleExample> local = new ArrayList<>();
        for (ModuleExample example : ModuleExample.in(BuiltSuil.oldSide().checkout())) {
            if (!ELSEWHERE.matcher(example.module() + example.given()).find() && isValid(example)) {
                local.add(example);
            }
        }
        return local;
    }

    /** Many examples need data. */
    private static boolean isValid(ModuleExample example) throws IOException {
        Path folder = Files.createTempDirectory(shared, "example");
        example.writeTo(folder);
        return BuiltSuil.oldSide()
                        .run(SuilCommand.in(folder, shared), "validate")
                        .exit()
                == 0;
    }

    @ParameterizedTest(name = "{0}")
    @SampleSource(value = "examples", few = 3)
    void examples(ModuleExample example) throws IOException {
        both(site -> declare(site, example));
        nodes.reset(OLD, NEW);
        Set<String> oldStart = state(OLD);
        Set<String> newStart = state(NEW);
        if (bothConverge()) {
            Set<String> byOld = changes(oldStart, state(OLD));
            Set<String> byNew = changes(newStart, state(NEW));
            if (!byOld.equals(byNew)) {
                // Keys and salts are random. So a line counts only if the old release repeats it on the other host.
                nodes.reset(NEW);
                BuiltSuil.oldSide().run(declare(site("again", NEW), example).suil(), APPLY);
                Set<String> random = new TreeSet<>();
                changes(byOld, changes(newStart, state(NEW))).forEach(line -> random.add(subject(line.substring(1))));
                byOld.removeIf(line -> random.contains(subject(line)));
                byNew.removeIf(line -> random.contains(subject(line)));
            }
            compare(byOld, byNew);
        }
        differences.assertNone(example);
    }

    /** False if the old release does not, or if there is a difference. */
    private boolean bothConverge() throws IOException {
        WatchedHost oldHost = new WatchedHost(nodes, OLD);
        WatchedHost newHost = new WatchedHost(nodes, NEW);
        SuilCommand.Result before = BuiltSuil.oldSide().run(old.suil(), APPLY);
        SuilCommand.Result now = BuiltSuil.newSide().run(next.suil(), APPLY);
        List<String> oldTimeline = oldHost.timeline();
        List<String> newTimeline = newHost.timeline();
        boolean usable =
                before.exit() == 0 && BuiltSuil.oldSide().run(old.suil(), CHECK).exit() == 0;
        CONVERGED.add(usable);
        if (!usable) {
            differences.compareExits("apply", before, now);
            return false;
        }
        if (!differences.compare("apply", before, asOnOldHost(now))) {
            return false;
        }
        differences.compareTimelines("apply", oldTimeline, newTimeline);
        String[] show = {"runs", "show", "last", "--json"};
        differences.compare(
                "runs show",
                BuiltSuil.oldSide().run(old.suil(), show),
                asOnOldHost(BuiltSuil.newSide().run(next.suil(), show)));
        boolean converges = differences.succeeds(next.suil(), CHECK);
        differences.succeeds(old.suil(), CHECK);
        return converges;
    }

    private SuilCommand.Result asOnOldHost(SuilCommand.Result result) {
        String out = result.out()
                .replace(nodes.host(NEW).address(), nodes.host(OLD).address())
                .replace("web-02", "web-01")
                .replace(
                        scratch.resolve("new").toString(),
                        scratch.resolve("old").toString());
        return new SuilCommand.Result(result.exit(), out, result.err());
    }

    private void compare(Set<String> byOld, Set<String> byNew) {
        differences.compareHosts("apply", byOld, byNew);
    }

    /** A line of the state without its value. */
    private static String subject(String line) {
        return line.replaceFirst(" content .*", " content");
    }

    private Set<String> state(String host) throws IOException {
        return WatchedHost.state(nodes, host);
    }

    private static Set<String> lines(String text) {
        return new TreeSet<>(text.lines().toList());
    }

    private void both(Consumer<ExampleSite> edit) {
        List.of(old, next).forEach(edit);
    }

    private static ExampleSite declare(ExampleSite site, ModuleExample example) {
        site.file("data/roles/server.yaml", "modules: [m]\n");
        example.files().forEach(site::file);
        return site;
    }

    /** The node has the same name in each workspace. */
    private ExampleSite site(String name, String host) throws IOException {
        RealNodes.Host at = nodes.host(host);
        return ExampleSite.copy(
                        RandomData.FILES.resolveSibling("ready/empty"),
                        Files.createDirectory(scratch.resolve(name)),
                        at)
                .node(
                        new RealNodes.Host("web", at.address(), at.password(), at.identityFile(), at.knownHosts()),
                        "server",
                        "deploy",
                        "  workspace: twins",
                        "  watch: 0");
    }
}
