package dev.suil.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.SuilCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * History does not matter: one host gets a random sequence of data with pruning, another only the last data, and then both
 * are alike. {@code -Dsuil.sequences=N} runs N more sequences, each with three of the ready modules.
 */
final class RealNodesPruningTest {

    private static final String USED = "web-01.example.com";
    private static final String FRESH = "web-02.example.com";
    private static final Path FILES = Path.of("src/test/resources/nodes/pruning");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int STEPS = 4;

    private static final String ROW = "select v from mine";
    private static final String WRITE_ROW = "create table if not exists mine as select 'row' as v";

    private final RealNodes nodes = RealNodes.orSkip(USED, FRESH);

    /** The paths that a plan has ever named. */
    private final Set<String> touched = new TreeSet<>();

    private final Set<String> listed = new TreeSet<>();
    private final Set<String> foreign = new TreeSet<>();
    private final List<String> story = new ArrayList<>();

    @TempDir
    private Path scratch;

    @SuppressWarnings("NullAway.Init") // the test sets it first
    private ExampleSite site;

    static IntStream seeds() {
        return IntStream.rangeClosed(Integer.getInteger("suil.seed", 0), Integer.getInteger("suil.sequences", 0));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void hostWithAHistoryEndsLikeAFreshOne(int seed) throws IOException {
        Random random = new Random(seed * 7919L);
        RandomData data = prepared(seed, random);

        for (int step = 0; step < STEPS; step++) {
            data.change(step == 0 ? 0.9 : 0.6);
            story.add(data.toString());
            disturb(data, (seed + step) % STEPS);
            data.write(site, "");
            apply(USED, 0);
            writeByHand(step);
        }
        assertThat(apply(USED, 0)).as("%s", story).doesNotContain("resource_planned");
        Set<String> stays = Set.copyOf(listed);
        apply(FRESH, 0);

        assertThat(differences(stays)).as("%s\nlisted: %s", story, stays).isEmpty();
        for (String check : foreign) {
            assertThat(nodes.shell(USED, check)).as(check).isEqualTo("row");
        }
    }

    private RandomData prepared(int seed, Random random) throws IOException {
        nodes.reset(USED, FRESH);
        site = ExampleSite.copy(FILES.resolveSibling("ready/empty"), scratch, nodes.host(USED));
        for (String host : List.of(USED, FRESH)) {
            nodes.shell(host, Files.readString(FILES.resolve("past.sh")));
            site.node(nodes.host(host), "server", "deploy", "  workspace: ours");
        }
        JsonNode pieces = JSON.valueToTree(new Load(LoadSettings.builder().build())
                .loadFromString(Files.readString(FILES.resolve("pieces.yaml"))));
        String key = Files.readString(Path.of(nodes.host(USED).identityFile() + ".pub"))
                .strip();
        Map<String, String> types = new TreeMap<>();
        pieces.get("types")
                .properties()
                .forEach(piece ->
                        types.put(piece.getKey(), piece.getValue().asText().replace("KEY", key)));
        List<String> names = new ArrayList<>();
        pieces.get("ready").fieldNames().forEachRemaining(names::add);
        site.file(
                "modules.yaml",
                names.stream().collect(Collectors.joining(": {builtin: true}, ", "modules: {", ": {builtin: true}}")));
        Collections.rotate(names, -3 * (seed - 1));
        Map<String, String> ready = new TreeMap<>();
        names.subList(0, seed == 0 ? 0 : 3)
                .forEach(name -> ready.put(name, pieces.get("ready").get(name).toString()));
        return new RandomData(random, types, ready);
    }

    /** Something else happens before the data is applied as a whole. */
    private void disturb(RandomData data, int how) throws IOException {
        switch (how) {
            case 0 -> {
                data.write(site, "- {command: 'pkill -9 -u deploy sshd', creates: /never}\n");
                apply(USED, 1, "--set", "deployment.confirm=no");
            }
            case 1 -> {
                data.write(site, "- {command: 'false', creates: /never}\n");
                apply(USED, 1);
            }
            case 2 -> {
                data.write(site, "");
                site.suil().run("apply", "--confirm", "--prune", "--node", USED, "--module", "two");
            }
            default -> {
                site.file("data/roles/server.yaml", "modules: [one]")
                        .file("modules/one/module.yaml", "resources: [{file: /root/theirs, content: row}]");
                apply(USED, 0, "--set", "deployment.workspace=theirs");
                foreign.add("cat /root/theirs");
            }
        }
    }

    /** Puts files into suil's folders, and rows into its databases. */
    private void writeByHand(int step) {
        String first = "for d in %s; do [ ! -d $d ] || { echo row >$d/mine; echo $d/mine; break; }; done";
        if (step == 1) {
            nodes.shell(
                            USED,
                            first.formatted("/srv/*/conf") + ";" + first.formatted("/opt/*-*") + ";"
                                    + first.formatted("/home/alpha"))
                    .lines()
                    .forEach(file -> foreign.add("cat " + file));
        }
        String psql = "cd /; runuser -u postgres -- psql -qAt shop -c \"%s\"";
        if (nodes.shell(USED, psql.formatted(WRITE_ROW + "; checkpoint") + " 2>&1 && echo ok || :")
                .endsWith("ok")) {
            foreign.add("if pgrep postgres >/dev/null; then " + psql.formatted(ROW)
                    + "; elif [ -s /var/lib/postgresql/15/main/global/pg_control ]; then echo row; fi");
        }
        if (nodes.shell(USED, "mariadb shop -e \"" + WRITE_ROW + "\" 2>&1 && echo ok || :")
                .endsWith("ok")) {
            foreign.add("if pgrep mariadbd >/dev/null; then mariadb -N shop -e '" + ROW
                    + "'; elif [ -s /var/lib/mysql/shop/mine.ibd ]; then echo row; fi");
        }
    }

    private String apply(String host, int exit, String... more) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("apply", "--confirm", "--prune", "--json", "--node", host));
        arguments.addAll(List.of(more));
        SuilCommand.Result result = site.suil().run(arguments.toArray(String[]::new));
        assertThat(result.exit())
                .as(result.all().substring(Math.max(0, result.all().length() - 2000)))
                .isLessThan(2);
        listed.clear();
        StringBuilder failures = new StringBuilder(result.err());
        for (String line : result.out().lines().toList()) {
            JsonNode event = JSON.readTree(line);
            switch (event.path("event").asText()) {
                case "resource_planned" ->
                    touched.add(path(event.get("resource").asText()));
                case "leftover_found" ->
                    listed.add(event.get("name").asText() + " # "
                            + event.get("reason").asText());
                case "node_ended" -> failures.append(line);
                default -> {}
            }
        }
        assertThat(result.exit()).as("%s\n%s", story, failures).isEqualTo(exit);
        return result.out();
    }

    private static String path(String resource) {
        return resource.replaceFirst("^[^/]*", "").replaceFirst("(: | # ).*", "");
    }

    private Set<String> differences(Set<String> stays) throws IOException {
        Set<String> used = state(USED);
        Set<String> fresh = state(FRESH);
        Set<String> differences = new TreeSet<>();
        used.stream().filter(line -> !fresh.contains(line)).forEach(line -> differences.add("+" + line));
        fresh.stream().filter(line -> !used.contains(line)).forEach(line -> differences.add("-" + line));
        differences.removeIf(line -> isAllowed(line.substring(1).split(" "), line.startsWith("+"), stays, used));
        return differences;
    }

    private boolean isAllowed(String[] words, boolean extra, Set<String> stays, Set<String> used) {
        String name = words[1];
        if (!words[0].equals("path")) {
            return words[0].equals("packaged")
                    || extra
                            && words[0].equals("package")
                            && stays.stream().anyMatch(kept -> kept.startsWith("package " + name + " "));
        }
        boolean ofSuil = touched.contains(name)
                || name.matches(
                        "/etc/(cron.d/(alpha|beta)|apt/sources.list.d/.*|suil/firewall/.*|fstab|localtime|alternatives/pager|sysctl.d/.*suil.*)")
                || name.matches("/etc/systemd/system/.*(alpha|beta|dpkg-db-backup).*|/opt/.*");
        boolean kept = stays.stream()
                .map(RealNodesPruningTest::path)
                .anyMatch(path -> !path.isEmpty() && (name + "/").startsWith(path + "/"));
        // A package is never purged, so the files that it brought stay.
        boolean packaged = used.stream()
                .filter(line -> line.startsWith("packaged " + name + " ") || line.startsWith("packaged " + name + "/"))
                .anyMatch(line ->
                        extra && (!line.contains(name + " ") || used.contains(line.replace("packaged", "path"))));
        boolean emptyMountPoint = extra && name.startsWith("/mnt/");
        return !ofSuil || name.endsWith("/mine") || kept || packaged || emptyMountPoint;
    }

    private Set<String> state(String host) throws IOException {
        Set<String> state = new TreeSet<>(nodes.shell(host, Files.readString(FILES.resolve("state.sh")))
                .lines()
                .toList());
        RealNodes.Host at = nodes.host(host);
        String ssh = "for name in alpha beta found; do ssh -F /dev/null -o BatchMode=yes -o IdentitiesOnly=yes -i %s"
                + " -o UserKnownHostsFile=%s $name@%s echo login ssh $name 2>/dev/null; done; :";
        state.addAll(nodes.outside(host, ssh.formatted(at.identityFile(), at.knownHosts(), at.address()))
                .lines()
                .toList());
        return state;
    }
}
