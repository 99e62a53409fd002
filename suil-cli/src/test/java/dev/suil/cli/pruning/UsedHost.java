package dev.suil.cli.pruning;

import dev.suil.cli.git.Repository;
import dev.suil.cli.importing.ReferenceAnsible;
import dev.suil.cli.laws.InitWorkspace;
import dev.suil.cli.laws.InitWorkspace.Pruning;
import dev.suil.cli.laws.JsonRun;
import dev.suil.cli.laws.WorkspaceText;
import dev.suil.cli.releases.BuiltSuil;
import dev.suil.cli.testing.PrintedRows;
import dev.suil.cli.testing.RealNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * A host with the past {@code shop-in-use}, which a workspace has taken over and its application has used since. Its
 * clients are in {@code nodes/used/shop.sh}, and have names such as {@code sudo-ann} or {@code mariadb-shop}.
 */
final class UsedHost {

    static final String PACKAGES = "curl mariadb-server nginx postgresql python3 rsync";

    private static final String HOST = "web-02.example.com";
    private static final Path SHOP = Path.of("src/test/resources/nodes/used/shop.sh");

    private final RealNodes nodes = RealNodes.of(HOST);
    private final WorkspaceText correct;
    private final Pruning setting;
    private final boolean byAnsible;
    private final InitWorkspace workspace;
    private final Repository repository;
    private final String takeover;
    private final Set<String> inherited;
    private final Reading saved;

    private boolean touched;

    /**
     * What the clients and the disk say at one moment.
     *
     * @param failing the error of each client that fails
     * @param theirs the bytes that suil has not written, as {@code PLACE:MARK}
     */
    record Reading(Set<String> clients, Map<String, String> failing, Set<String> theirs) {
        List<String> working() {
            return clients.stream()
                    .filter(client -> !failing.containsKey(client))
                    .sorted()
                    .toList();
        }
    }

    /** @param meanwhile the first error of each client that has failed during the run */
    record Watched(JsonRun run, Map<String, String> meanwhile) {}

    UsedHost(WorkspaceText correct, Pruning setting, boolean byAnsible, Path scratch) throws IOException {
        this.byAnsible = byAnsible;
        this.setting = setting;
        this.correct = correct;
        nodes.resetWith(PACKAGES, HOST);
        if (byAnsible) {
            Path project = Files.createDirectory(scratch.resolve("ansible"));
            Files.writeString(project.resolve("hosts"), address() + "\n");
            Files.copy(SHOP.resolveSibling("shop.yml"), project.resolve("site.yml"));
            boolean own = correct.files().containsKey("modules/web/module.yaml");
            ReferenceAnsible.play(project, project, nodes.host(HOST), "-e", "own_modules=" + own);
        } else {
            nodes.script("past", HOST, "shop-in-use");
        }
        nodes.copy(HOST, SHOP, "/root/shop");
        inherited = theirs();
        RealNodes.Host host = nodes.host(HOST);
        Map<String, String> words = new HashMap<>(Map.of("FAR_ADDRESS", host.address()));
        for (String name : List.of("ann", "lee", "kim", "max")) {
            String of = "_OF_" + name.toUpperCase(Locale.ROOT);
            words.put("KEY" + of, nodes.shell(HOST, "cat /root/people/" + name + ".pub"));
            words.put("HASH" + of, nodes.shell(HOST, "getent shadow " + name + " | cut -d: -f2"));
        }
        workspace = new InitWorkspace(
                scratch,
                Map.of(
                        "ssh_host", host.address(),
                        "ssh_user", "deploy",
                        "ssh_key", host.identityFile(),
                        "ssh_known_hosts_file", host.knownHosts()),
                words);
        repository = Repository.in(workspace.suil().folder());
        workspace.write(correct, setting);
        takeover = repository.commit();
        workspace.apply().exits(0);
        shop("use");
        saved = read();
    }

    WorkspaceText correct() {
        return correct;
    }

    /** The settings of the takeover. */
    Pruning setting() {
        return setting;
    }

    boolean byAnsible() {
        return byAnsible;
    }

    String address() {
        return nodes.host(HOST).address();
    }

    /** Whether these bytes were at this place before the takeover, or before the first edit. */
    boolean belongs(String theirs) {
        return inherited.contains(theirs) || saved.theirs().contains(theirs);
    }

    /** Brings the host and the workspace back to the time before the first edit. */
    Reading restore() {
        repository.git("reset", "-q", "--hard", takeover);
        if (!touched) {
            return saved;
        }
        shop("restore");
        touched = false;
        return read();
    }

    /** Makes the next start or reload of a service fail. */
    void sabotage() {
        touched = true;
        shop("sabotage");
    }

    /** Commits an edit, and returns what {@code suil diff} says about it. */
    PrintedRows commit(WorkspaceText text, Pruning pruning) throws IOException {
        workspace.write(text, pruning);
        repository.commit();
        return PrintedRows.of(BuiltSuil.newSide()
                .run(workspace.suil().with("COLUMNS", "2000"), "diff", "HEAD~", "--diff=full")
                .all());
    }

    /** Runs a command of suil while the clients work. */
    Watched watch(String line) throws IOException {
        touched = true;
        nodes.shell(HOST, "touch /run/shop/work");
        CompletableFuture<String> answers =
                CompletableFuture.supplyAsync(() -> shop("work"), work -> new Thread(work, "clients").start());
        JsonRun run;
        try {
            run = JsonRun.of(workspace.suil(), line);
        } finally {
            nodes.shell(HOST, "rm /run/shop/work");
        }
        return new Watched(run, failing(answers.join()));
    }

    /** Runs a command as root on the host. */
    void shell(String line) {
        nodes.shell(HOST, line);
    }

    Reading read() {
        String answers = shop("ask");
        return new Reading(
                answers.lines().map(line -> line.split("\t", 2)[0]).collect(Collectors.toSet()),
                failing(answers),
                theirs());
    }

    private Set<String> theirs() {
        return shop("theirs").lines().collect(Collectors.toSet());
    }

    private static Map<String, String> failing(String answers) {
        Map<String, String> failing = new TreeMap<>();
        answers.lines()
                .map(line -> line.split("\tfails: ?", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> failing.putIfAbsent(parts[0], parts[1]));
        return failing;
    }

    private String shop(String verb) {
        return nodes.shell(HOST, "sh /root/shop " + verb);
    }
}
