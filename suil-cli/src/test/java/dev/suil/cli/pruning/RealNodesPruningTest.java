package dev.suil.cli.pruning;

import static dev.suil.cli.pruning.RandomData.FILES;
import static dev.suil.cli.pruning.RandomData.STEPS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * History does not matter: one host gets a random sequence of data with pruning, another only the last data, and then both
 * are alike. What suil did not write is looked for after every run. {@code -Dsuil.seed=N} tries other histories.
 */
@Tag(Tier.CI)
@Tag(Subject.PRUNING)
@Needs(
        hosts = {"web-01", "web-02"},
        packages = Debs.READY)
final class RealNodesPruningTest {

    private static final String USED = "web-01.example.com";
    private static final String FRESH = "web-02.example.com";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A host as a release without pruning left it. */
    private static final Path RELEASED = Path.of("src/test/releases/325a8d5d/host");

    private static final List<String> FOLDERS = List.of(
            "/srv/*/conf",
            "/opt/*-*",
            "/home/alpha* /home/beta*",
            "/var/lib/app/*",
            "$(findmnt -lno TARGET | grep ^/mnt)");

    private static final String TABLE = "create table mine as select 'written by hand' as v";
    private static final String PSQL = "runuser -u postgres -- env -C / psql -qAt shop -c";

    private final RealNodes nodes = RealNodes.of(USED, FRESH);
    private final Set<String> touched = new TreeSet<>();
    private final Set<String> listed = new TreeSet<>();
    private final List<String> story = new ArrayList<>();

    /** Commands that succeed as long as the used host has what others wrote. */
    private final Set<String> foreign = new TreeSet<>();

    @TempDir
    private Path scratch;

    @SuppressWarnings("NullAway.Init") // the test sets it first
    private ExampleSite site;

    static Stream<Integer> seeds() {
        return IntStream.range(0, Sample.size(1, 4)).mapToObj(offset -> Sample.seed() + offset);
    }

    @ParameterizedTest
    @SampleSource("seeds")
    void hostWithAHistoryEndsLikeAFreshOne(int seed) throws IOException {
        Random random = new Random(seed * 7919L);
        String key = Files.readString(Path.of(nodes.host(USED).identityFile() + ".pub"));
        RandomData data = new RandomData(seed, random, key.strip());
        prepare(seed % 2 == 0);

        for (int step = 0; step < STEPS; step++) {
            data.change(step);
            story.add(data.toString());
            disturb(data, (seed + step) % STEPS, random);
            data.write(site);
            succeed(USED);
            writeFile(random);
            writeRows(USED);
        }
        assertThat(succeed(USED).lines().filter(line -> line.contains("resource_planned")))
                .as("%s", story)
                .isEmpty();
        Set<String> stays = new TreeSet<>(listed);
        succeed(FRESH);
        writeRows(FRESH);

        HostDifferences differences = new HostDifferences(
                HostDifferences.lastState(nodes, USED), HostDifferences.lastState(nodes, FRESH), touched, stays);
        assertThat(differences.unexplained()).as("%s\nlisted: %s", story, stays).isEmpty();
        System.out.println("seed " + seed + " passed with " + data.readyModules() + ", listed: " + stays);
    }

    /** @param released whether the used host starts with the state of an old release */
    private void prepare(boolean released) throws IOException {
        nodes.reset(USED, FRESH);
        site = ExampleSite.copy(FILES.resolveSibling("ready/empty"), scratch, nodes.host(USED));
        site.file(
                "modules.yaml",
                RandomData.pieces("ready").keySet().stream()
                        .collect(Collectors.joining(": {builtin: true}, ", "modules: {", ": {builtin: true}}")));
        Path mirror = Files.write(scratch.resolve("mirror"), packagesOfTheMirror());
        for (String host : List.of(USED, FRESH)) {
            nodes.copy(host, mirror, "/root/mirror");
            nodes.shell(host, Files.readString(FILES.resolve("past.sh")));
            site.node(nodes.host(host), "server", "deploy", "  workspace: ours");
            for (String file : List.of("site.conf", "greeting", "password", "ports")) {
                nodes.copy(host, RELEASED.resolve(file), "/srv/host/" + file);
            }
        }
        nodes.copy(USED, FILES.resolve("kill.sh"), "/root/kill.sh");
        if (released) {
            nodes.shell(USED, "mkdir -m 700 /var/lib/suil");
            for (String file : List.of("state.json", "log", "owed")) {
                nodes.copy(USED, RELEASED.resolve("var/lib/suil/" + file), "/var/lib/suil/" + file);
            }
            // Any change to such a host needs a saved plan, which the runs with --set cannot have.
            site.file("data/roles/server.yaml", "modules: []").apply("--node", USED);
        }
        foreign.add("cd /srv/host && test -s site.conf && grep Hello greeting && grep pw= password && grep 80 ports");
        foreign.add("grep 'other = 2' /etc/edited.conf && test -s /etc/found.conf && test -d /home/found");
    }

    private List<String> packagesOfTheMirror() throws IOException {
        Path keys = Path.of(nodes.host(USED).identityFile()).resolveSibling("");
        try (Stream<Path> files = Files.walk(keys.resolveSibling("repo"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".deb"))
                    .map(name -> name.replaceFirst("_.*", ""))
                    .toList();
        }
    }

    /** Something else happens before the data is applied as a whole. */
    private void disturb(RandomData data, int how, Random random) throws IOException {
        switch (how) {
            case 0 -> {
                String kill = "sh /root/kill.sh " + (random.nextBoolean() ? "all" : "connection");
                stop(kill, data, "--set", "deployment.confirm=no");
            }
            case 1 -> {
                stop("false", data);
                data.correct();
                story.add("after the failure: " + data);
            }
            case 2 -> {
                // It can fail, because a leftover still has the port of a new service.
                data.write(site);
                String events = apply(USED, "--module", "two").out();
                assertThat(events.lines().filter(line -> line.contains("\"pruned\"")))
                        .allMatch(line -> line.contains("\"module\":\"two\""));
                assertThat(events).doesNotContain("--module (cleanup)");
                data.correct();
                story.add("after --module: " + data);
            }
            default -> {
                Set<String> before = HostDifferences.state(nodes, USED);
                site.file("data/roles/server.yaml", "modules: [one]")
                        .file("modules/one/module.yaml", "resources: [{file: /root/theirs, content: theirs}]");
                succeed(USED, "--set", "deployment.workspace=theirs");
                assertThat(HostDifferences.state(nodes, USED)).containsAll(before);
                foreign.add("grep theirs /root/theirs");
            }
        }
    }

    /** Applies the data with a command that ends the run, after a random number of modules. */
    private void stop(String command, RandomData data, String... more) throws IOException {
        site.file(
                "modules/stop/module.yaml",
                "resources: [{command: 'touch /root/stopped; " + command + "', name: stop, creates: /never}]");
        data.write(site, "stop");
        SuilCommand.Result result = apply(USED, more);
        assertThat(nodes.shell(USED, "rm /root/stopped && echo exit " + result.exit() + "; :"))
                .as("%s\n%s", failure(result), story)
                .isEqualTo("exit 1");
    }

    private void writeFile(Random random) {
        String folders = FOLDERS.get(random.nextInt(FOLDERS.size()));
        nodes.shell(USED, "for d in " + folders + "; do [ ! -d $d ] || { echo mine >$d/mine; echo $d; break; }; done")
                .lines()
                .forEach(folder -> foreign.add("grep mine " + folder + "/mine"));
    }

    /** Writes a row into each database, once. A server that was removed must have left it on the disk. */
    private void writeRows(String host) {
        writeRow(host, PSQL, "; checkpoint", "/var/lib/postgresql/*/main/base");
        writeRow(host, "mariadb -N shop -e", "; flush tables mine for export", "/var/lib/mysql/shop");
    }

    private void writeRow(String host, String client, String flush, String folder) {
        String said = nodes.shell(host, client + " \"" + TABLE + flush + "\" 2>&1 && echo ok; :");
        if (said.endsWith("ok") && host.equals(USED)) {
            foreign.add("""
                    if %1$s 'select 1'; then %1$s 'select v from mine' | grep hand
                    else grep -r 'written by hand' %2$s; fi""".formatted(client, folder));
        }
    }

    private String succeed(String host, String... more) throws IOException {
        SuilCommand.Result result = apply(host, more);
        assertThat(result.exit()).as("%s\n%s", failure(result), story).isZero();
        // Packages go last, and one that this apply has installed may need them.
        assertThat(result.all()
                        .lines()
                        .filter(line -> line.contains("was not pruned") && !line.contains("other packages need it")))
                .as("%s", story)
                .isEmpty();
        return result.out();
    }

    private static String failure(SuilCommand.Result result) {
        return result.out().lines().filter(line -> line.contains("node_ended")).toList() + result.err();
    }

    private SuilCommand.Result apply(String host, String... more) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("apply", "--confirm", "--prune", "--json", "--node", host));
        arguments.addAll(List.of(more));
        SuilCommand.Result result = site.suil().run(arguments.toArray(String[]::new));
        assertThat(result.exit())
                .as(result.all().substring(Math.max(0, result.all().length() - 2000)))
                .isLessThan(2);
        listed.clear();
        for (String line : result.out().lines().toList()) {
            JsonNode event = JSON.readTree(line);
            switch (event.path("event").asText()) {
                case "resource_planned" ->
                    touched.add(HostDifferences.path(event.get("resource").asText()));
                case "leftover_found" ->
                    listed.add(event.get("name").asText() + " # "
                            + event.get("reason").asText());
                default -> {}
            }
        }
        String lost = IntStream.range(0, foreign.size())
                .mapToObj(i -> "(%s) >/dev/null 2>&1 || echo %d\n"
                        .formatted(List.copyOf(foreign).get(i), i))
                .collect(Collectors.joining());
        assertThat(nodes.shell(USED, lost))
                .as("lost, of %s\n%s", foreign, story)
                .isEmpty();
        return result;
    }
}
