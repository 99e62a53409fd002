package dev.suil.cli.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.git.Repository;
import dev.suil.cli.laws.InitWorkspace.Pruning;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** People who share a workspace through Git. Its one host is a folder, with a file of keys for each account. */
final class Team implements AutoCloseable {

    private static final List<String> ACCOUNTS = List.of("ann", "bob", "eve");
    private static final String STAFF = "data/modules/staff.yaml";

    private final Path scratch;
    private final Path host;
    private final EmbeddedNode node;
    private final Repository origin;

    /** The branch {@code main} has one commit, which declares ann and which nobody has applied. */
    Team(Path scratch, Pruning pruning) throws IOException {
        this.scratch = scratch;
        host = Files.createDirectory(scratch.resolve("host"));
        node = EmbeddedNode.builder().root(host).start();
        Map<String, String> connection = new HashMap<>(node.deployment());
        connection.put("confirm", "no");
        InitWorkspace workspace = new InitWorkspace(scratch, connection, Map.of("HOST", host.toString()));
        workspace.write(WorkspaceText.named("team"), pruning);
        Repository first = Repository.in(workspace.suil().folder());
        first.commit();
        first.git("clone", "-q", "--bare", ".", "../origin.git");
        origin = new Repository(scratch.resolve("origin.git"));
    }

    Repository origin() {
        return origin;
    }

    /** Clones the shared repository into a new folder. */
    Checkout checkout(String... options) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "checkout");
        Checkout checkout = new Checkout(new Repository(folder), SuilCommand.in(folder, scratch));
        checkout.git("clone -q " + String.join(" ", options) + " " + origin.url() + " .");
        return checkout;
    }

    Checkout emptyCheckout() throws IOException {
        Path folder = Files.createTempDirectory(scratch, "checkout");
        return new Checkout(Repository.in(folder), SuilCommand.in(folder, scratch));
    }

    /** The accounts whose keys are on the host. */
    List<String> admitted() {
        return ACCOUNTS.stream()
                .filter(name -> Files.exists(host.resolve("people/" + name + "/authorized_keys")))
                .toList();
    }

    @Override
    public void close() throws IOException {
        node.close();
    }

    /** The clone of one person, or of one job. */
    record Checkout(Repository repository, SuilCommand suil) {

        /** Runs Git with these words, and returns its output. */
        String git(String words) {
            return repository.git(words.split(" +")).strip();
        }

        Checkout add(String account) throws IOException {
            return edit(STAFF, "    # " + account + "\n", "    - " + account + "\n");
        }

        Checkout delete(String account) throws IOException {
            return edit(STAFF, "    - " + account + "\n", "    # " + account + "\n");
        }

        /** Changes data that has nothing to do with the accounts. */
        Checkout editGreeting() throws IOException {
            return edit("data/roles/web.yaml", "Hello", "Hello again");
        }

        private Checkout edit(String path, String before, String after) throws IOException {
            String text = Files.readString(repository.folder().resolve(path));
            assertThat(text).containsOnlyOnce(before);
            repository.file(path, text.replace(before, after));
            return this;
        }

        Checkout commit(String message) {
            git("commit -q -a -m " + message);
            return this;
        }

        /** Applies with consent to the removals, which must succeed. */
        Checkout apply() throws IOException {
            run("suil apply --all --confirm --prune").exits(0);
            return this;
        }

        JsonRun plan() throws IOException {
            return run("suil apply --all --dry-run --detailed-exit-code");
        }

        JsonRun run(String line) throws IOException {
            return JsonRun.of(suil, line);
        }
    }
}
