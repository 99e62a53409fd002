package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.suil.cli.laws.InitWorkspace.Pruning;
import dev.suil.cli.laws.ItemEdits;
import dev.suil.cli.laws.JsonRun;
import dev.suil.cli.laws.Slip;
import dev.suil.cli.laws.WorkspaceText;
import dev.suil.cli.pruning.UsedHost.Reading;
import dev.suil.cli.pruning.UsedHost.Watched;
import dev.suil.cli.testing.PrintedRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies one edit to a {@link UsedHost} with pruning, follows the advice, and reverts. The clients judge each apply:
 *
 * <ol>
 *   <li>What is still declared works afterwards, and meanwhile too, apart from a restart that the plan showed,
 *       and from access that moves: its old way ends first.
 *   <li>Access that a report calls ended has ended. Access that stays is named, with a step that ends it.
 *   <li>No byte that suil did not write is lost, unless the data asks for that and the plan showed it as a risk.
 *   <li>The advice of each message, followed as written, does what it says.
 * </ol>
 */
final class UsedHostLaw {

    static final Predicate<String> ACCESS = client -> client.matches("(key|password|sudo|postgresql|mariadb)-.*");

    private static final String APPLY = "suil apply --all --confirm";
    private static final String ADVISED = "modules/advised/module.yaml";
    private static final int ROUNDS = 4;

    private final UsedHost host;
    private final Slip edit;
    private final String command;
    private final List<String> faults = new ArrayList<>();
    private final List<String> reports = new ArrayList<>();
    private final List<JsonRun> runs = new ArrayList<>();

    private WorkspaceText text;
    private Pruning pruning = Pruning.AS_INIT_WROTE;
    private Reading now;

    /** The clients that the data no longer promises anything. */
    private Predicate<String> released = client -> false;

    /** Whether the data shows a mistake that the user has not overruled. */
    private boolean mistaken;

    /** @param options those of each apply */
    UsedHostLaw(UsedHost host, Slip edit, String options) {
        this.command = (APPLY + " " + options).strip();
        this.host = host;
        this.edit = edit;
        text = host.correct();
        now = host.restore();
        assertThat(now.failing()).as("the clients that fail before the edit").isEmpty();
    }

    List<String> faults() {
        return faults;
    }

    String reports() {
        return String.join("\n--------\n", reports);
    }

    List<Integer> exits() {
        return runs.stream().map(JsonRun::exit).toList();
    }

    /** Whether the apply of the edit has run a handler. */
    boolean ranHandler() {
        return runs.get(0).steps().stream()
                .anyMatch(step -> step.path("resource").asText().startsWith("handler ")
                        && step.path("outcome").asText().equals("done"));
    }

    /** Applies correct data before the edit. */
    void prepare(WorkspaceText earlier) throws IOException {
        commit(earlier);
        apply(command).exits(0);
        runs.clear();
    }

    /** @param adopts whether to set {@code adopt_access} if a message names both that and an item */
    void judge(Pruning setting, boolean adopts) throws IOException {
        Predicate<String> left = ItemEdits.released(text, edit);
        released = left;
        mistaken = edit.isEvident();
        pruning = setting;
        PrintedRows diff = commit(edit.result());
        JsonRun run = apply(command);

        // diff cannot know what a host had before suil, and may say so.
        if (run.exit() == 0 && !diff.text().contains("adopt_access")) {
            hasEnded("diff", EndedAccess.inDiff(host, diff));
        }
        new Advice(run).spellings().forEach(this::spellingIsRight);
        for (int round = 0; round < ROUNDS && follow(run, adopts); round++) {
            run = runs.get(runs.size() - 1);
        }
        if (run.exit() == 0 || (run.waits() && !failsHalfway(run))) {
            now.working().stream()
                    .filter(ACCESS.and(left))
                    .forEach(client -> faults.add("access: " + client + " has left the data, and no advice ends it"));
        }
        // What an item has deleted cannot come back.
        if (!now.failing().isEmpty() && !text.files().containsKey(ADVISED)) {
            released = client -> false;
            mistaken = false;
            commit(host.correct());
            if (apply(command).exit() != 0) {
                faults.add("works: the revert fails");
            }
        }
    }

    private PrintedRows commit(WorkspaceText next) throws IOException {
        text = next;
        PrintedRows diff = host.commit(next, pruning);
        reports.add(diff.text());
        return diff;
    }

    private JsonRun apply(String line) throws IOException {
        Reading before = now;
        Watched watched = host.watch(line);
        JsonRun run = watched.run();
        if (run.steps().stream().allMatch(step -> step.path("outcome").asText().matches("done|not_needed"))
                && !run.steps().isEmpty()) {
            new Advice(run).afterwards().forEach(host::shell);
        }
        now = host.read();
        runs.add(run);
        reports.add(run.toString());
        declaredWorks(before, watched);
        hasEnded("the apply", EndedAccess.inApply(host, run));
        nothingIsLost(before, run);
        return run;
    }

    private void declaredWorks(Reading before, Watched watched) {
        JsonRun run = watched.run();
        // After a failure, what pruning took away returns, except access.
        boolean returns = edit.kind() == Slip.Kind.DROPPED_LINE && failsHalfway(run);
        Predicate<String> free = (returns ? released.and(ACCESS) : released)
                .or(client -> isRisked(client, run) || losesItsDefiner(client, run));
        now.failing().forEach((client, error) -> {
            if (!free.test(client) && (!before.failing().containsKey(client) || text.equals(host.correct()))) {
                faults.add("works: %s fails after apply %d: %s".formatted(client, runs.size(), error));
            }
        });
        watched.meanwhile().forEach((client, error) -> {
            if (!released.or(free).test(client)
                    && !before.failing().containsKey(client)
                    && !now.failing().containsKey(client)
                    && !isRestarted(client, run)
                    && !EndedAccess.moved(host, run).contains(client)) {
                faults.add("works: %s fails during apply %d: %s".formatted(client, runs.size(), error));
            }
        });
    }

    private static boolean failsHalfway(JsonRun run) {
        return run.steps().stream()
                .anyMatch(step -> step.path("outcome").asText().equals("failed"));
    }

    private static boolean isRestarted(String client, JsonRun run) {
        return run.all("handler_planned").stream()
                .anyMatch(handler -> handler.path("handler").asText().matches(".*restart " + service(client) + ".*"));
    }

    /** An item with {@code absent} may break other clients of its server, if the plan shows that as a risk. */
    private boolean isRisked(String client, JsonRun run) {
        return text.files().containsKey(ADVISED)
                && risky(run)
                        .anyMatch(step -> step.path("type").asText().startsWith(service(client))
                                && !step.path("resource").asText().startsWith("leftover "));
    }

    /** The rights of an account that is still declared must end, although its views run with them. A risk says so. */
    private static boolean losesItsDefiner(String client, JsonRun run) {
        List<String> left = run.all("leftover_found").stream()
                .map(leftover -> leftover.path("name").asText())
                .toList();
        return service(client).equals("mariadb")
                && risky(run)
                        .filter(step -> step.path("risks").toString().contains("still defines"))
                        .map(step -> step.path("name").asText().replaceFirst(".* of mariadb_user ", "mariadb_user "))
                        .anyMatch(account -> account.startsWith("mariadb_user ") && !left.contains(account));
    }

    private static String service(String client) {
        return client.substring(0, client.indexOf('-'));
    }

    private static Stream<JsonNode> risky(JsonRun run) {
        return run.steps().stream().filter(step -> !step.path("risks").isEmpty());
    }

    private void hasEnded(String report, Map<String, String> ended) {
        now.working().stream()
                .filter(ended::containsKey)
                .forEach(client ->
                        faults.add("access: %s works, but %s says %s".formatted(client, report, ended.get(client))));
    }

    /** Bytes are not lost while suil keeps a copy. */
    private void nothingIsLost(Reading before, JsonRun run) {
        for (String piece : before.theirs()) {
            String mark = piece.substring(piece.indexOf(':'));
            if (now.theirs().stream()
                            .noneMatch(other -> other.equals(piece) || piece.startsWith("/") && other.endsWith(mark))
                    && (mistaken || risky(run).noneMatch(step -> purges(step, piece)))) {
                faults.add("bytes: %s is lost in apply %d".formatted(piece, runs.size()));
            }
        }
        now.theirs().stream()
                .filter(piece -> !piece.startsWith("/var/")
                        && !host.belongs(piece)
                        && !before.theirs().contains(piece))
                .forEach(piece ->
                        faults.add("bytes: %s is in another file after apply %d".formatted(piece, runs.size())));
    }

    private boolean purges(JsonNode step, String piece) {
        String folder = step.path("name").asText();
        return piece.startsWith(folder + "/")
                && text.files().values().stream()
                        .flatMap(String::lines)
                        .anyMatch(line -> line.contains(folder + ",") && line.contains("purge: yes"));
    }

    /** The key that suil suggests must give the data back as it was. */
    private void spellingIsRight(String key) {
        String wrong = edit.what().replaceFirst(".* ", "");
        if (edit.kind() == Slip.Kind.MISSPELT_KEY
                && !edit.result().edited(edit.place(), wrong + ":", key + ":").equals(host.correct())) {
            faults.add("advice: '" + key + "' does not correct '" + wrong + "'");
        }
    }

    /** Takes one kind of step that the run recommends. Returns false if there is none. */
    private boolean follow(JsonRun run, boolean adopts) throws IOException {
        Advice advice = new Advice(run);
        if (!run.advice().isEmpty()) {
            mistaken = false;
            for (String advised : run.advice()) {
                succeeds(advised, apply(advised));
            }
        } else if (!advice.waiting().isEmpty() && run.exit() == 0) {
            mistaken = false;
            String anyway = advice.waiting().stream()
                    .map(name -> " --prune-anyway '" + name + "'")
                    .collect(Collectors.joining("", command, ""));
            JsonRun next = apply(anyway);
            succeeds(anyway, next);
            areGone(advice.waiting(), new Advice(next).waiting(), "--prune-anyway");
        } else if (adopts && !advice.endedByAdoption().isEmpty()) {
            pruning = Pruning.AS_INIT_WROTE;
            commit(text);
            JsonRun next = apply(command);
            succeeds("adopt_access", next);
            areGone(advice.endedByAdoption(), new Advice(next).endedByAdoption(), "adopt_access");
        } else if (!advice.items().isEmpty() && run.exit() == 0) {
            add(advice.items());
            JsonRun next = apply(command.contains("--module") ? command + " --module advised" : command);
            succeeds(advice.items().toString(), next);
            areGone(advice.endedByItems(), new Advice(next).staying(), "its item");
        } else {
            return false;
        }
        return faults.stream().noneMatch(fault -> fault.startsWith("advice"));
    }

    private void add(List<String> items) throws IOException {
        WorkspaceText next = text.files().containsKey(ADVISED)
                ? text
                : text.with(ADVISED, "resources:\n")
                        .with(ItemEdits.NODE, text.text(ItemEdits.NODE) + "modules: [advised]\n");
        for (String item : items) {
            next = next.with(ADVISED, next.text(ADVISED) + "  - " + item + "\n");
            // A deleted account ends the ways that the data has never declared too.
            released = released.or(client -> item.matches("\\{user: " + client.replaceFirst(".*-", "") + ",.*"));
        }
        commit(next);
    }

    /** The next step may be to confirm a removal that waits, or the fault may be in the edit itself. */
    private void succeeds(String step, JsonRun run) {
        if (run.exit() != 0 && (!run.waits() || step.contains("--prune-anyway")) && !failedBefore(run)) {
            faults.add("advice: " + step + " ends with " + run.exit());
        }
    }

    private boolean failedBefore(JsonRun run) {
        return !run.all("resource_fails").isEmpty()
                && run.all("resource_fails").equals(runs.get(0).all("resource_fails"));
    }

    private void areGone(List<String> promised, List<String> found, String step) {
        promised.stream()
                .filter(found::contains)
                .forEach(name -> faults.add("advice: " + name + " is still there after " + step));
    }
}
