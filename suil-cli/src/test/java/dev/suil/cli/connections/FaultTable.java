package dev.suil.cli.connections;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.HeldSuil;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.RealNodes.Host;
import dev.suil.cli.testing.SuilCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Injects one fault at one step of a run on one host, and checks everything that must be true afterwards. */
final class FaultTable {

    private static final String SECRET = "Tiger-and-Lily-4711";
    private static final List<String> FILES = List.of(
            "/etc/ft-one",
            "/etc/ft-two",
            "/etc/ft-three",
            "/etc/ft-four",
            "/var/tmp/ft-five",
            "/etc/ft-six",
            "/etc/ft-seven");
    private static final String NOTED = "/etc/ft-noted";
    private static final String CLEAN = """
        for user in ft1 ft2 ft3 ft4; do userdel $user; groupdel $user; done 2>/dev/null
        rm -rf /etc/ft-* /var/tmp/ft-* /run/ft-* /var/lib/suil /fill /home/ft? /usr/local/sbin/useradd
        """;
    private static final String ACCOUNTS = """
          - each: [ft1, ft2, ft3, ft4]
            resources:
              - {user: "{{ item }}", shell: /bin/bash}
              - authorized_key: "{{ item }}"
                key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B
        handlers:""";
    private static final String HOLD_THIRD_USER = """
        cat >/usr/local/sbin/useradd <<'END'
        #!/bin/sh
        case $* in *ft3) touch /run/ft-third; while [ -e /run/ft-hold-8 ]; do sleep 0.1; done ;; esac
        exec /usr/sbin/useradd "$@"
        END
        chmod 755 /usr/local/sbin/useradd
        """;
    private static final int SECONDS = 180;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final RealNodes nodes;
    private final Host host;

    FaultTable(RealNodes nodes, Host host) {
        this.nodes = nodes;
        this.host = host;
    }

    /**
     * The steps at which a fault can happen. The last two operations print output, and the last has its own process
     * group. Only the rows of {@link #ACCOUNTS} have accounts: their fault comes in the middle of that group.
     */
    enum Step {
        CONNECT,
        PROBE,
        FACTS,
        OPERATION_1,
        OPERATION_2,
        OPERATION_3,
        OPERATION_4,
        OPERATION_5,
        OPERATION_6,
        OPERATION_7,
        ACCOUNTS,
        FACTS_AGAIN,
        CHECK,
        RECORD;

        boolean operation() {
            return compareTo(OPERATION_1) >= 0 && compareTo(ACCOUNTS) <= 0;
        }

        int number() {
            return ordinal() - OPERATION_1.ordinal() + 1;
        }

        String event() {
            return operation()
                    ? "\"event\":\"operation_started\""
                    : "\"step\":\"" + name().toLowerCase(Locale.ROOT) + "\"";
        }

        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /**
     * A cell of the table.
     *
     * @param message suil's message about the node; empty if nothing failed
     * @param rest the number of operations that were left for the next run
     */
    record Cell(int exit, String message, int rest) {}

    /** Injects the fault and checks the result. Every failed check is an assertion error. */
    Cell run(Step step, Fault fault, Path scratch) throws IOException, InterruptedException {
        Map<String, String> keys = keys(scratch);
        ExampleSite site = site(Files.createDirectories(scratch), keys, step);
        nodes.script("heal", host.name());
        nodes.shell(host.name(), CLEAN + (step.operation() ? "touch /run/ft-hold-" + step.number() : ""));
        if (step == Step.ACCOUNTS) {
            nodes.shell(host.name(), HOLD_THIRD_USER);
        }
        String out;
        int exit;
        Process suil = start(step, site, keys, scratch);
        try {
            BufferedReader reader = suil.inputReader(StandardCharsets.UTF_8);
            StringBuilder text = new StringBuilder();
            awaitHeld(reader, text, scratch);
            if (step == Step.ACCOUNTS) {
                nodes.shell(host.name(), "timeout 120 sh -c 'until [ -e /run/ft-third ]; do sleep 0.1; done'");
            }
            fault.strike(nodes, host.name(), suil);
            CompletableFuture<String> rest =
                    CompletableFuture.supplyAsync(() -> reader.lines().reduce("", (all, line) -> all + line + "\n"));
            suil.getOutputStream().close();
            if (fault.letsOperationsGoOn()) {
                release();
            }
            assertThat(suil.waitFor(SECONDS, TimeUnit.SECONDS)).as("suil ends").isTrue();
            exit = suil.exitValue();
            out = text + rest.join();
        } finally {
            suil.destroyForcibly();
            fault.heal(nodes, host.name());
            release();
        }
        String err = Files.readString(scratch.resolve("err"));
        String message = message(out);
        assertThat(exit).as("exit code: %s%s", message, err).isEqualTo(fault.exit(step));
        if (exit == 1) {
            assertThat(message).as("message").isNotBlank();
        }
        assertThat(out + err).doesNotContain("\tat ").doesNotContain("Exception");
        record(site, exit, step);
        // An apply that was not confirmed is undone by the host.
        nodes.shell(host.name(), "timeout 150 sh -c 'while ls -d /var/lib/suil/undo.*; do sleep 1; done'");
        RealNodes.await(
                "the node's lock",
                () -> nodes.shell(
                                host.name(),
                                "[ ! -e /run/suil/lock ] || flock -n /run/suil/lock true && echo free || true")
                        .equals("free"));
        int left = next(site, keys, step);
        assertThat(nodes.shell(host.name(), "find / -xdev -name '.suil.*'"))
                .as("temporary files")
                .isEmpty();
        noSecret(scratch, out + err);
        if (step == Step.ACCOUNTS) {
            pruningClosesAllAccounts(site, keys);
        }
        return new Cell(exit, message, left);
    }

    private void release() {
        nodes.shell(host.name(), "rm -f /run/ft-hold-*");
    }

    private static void awaitHeld(BufferedReader reader, StringBuilder text, Path scratch) throws IOException {
        while (true) {
            String line = reader.readLine();
            assertThat(line)
                    .as("suil reaches the step: %s%s", text, Files.readString(scratch.resolve("err")))
                    .isNotNull();
            if (line.equals(HeldSuil.HELD)) {
                return;
            }
            text.append(line).append('\n');
        }
    }

    private Process start(Step step, ExampleSite site, Map<String, String> keys, Path scratch) throws IOException {
        return HeldSuil.start(
                site.suil().with(keys),
                scratch.resolve("err"),
                step.event(),
                step.operation() ? step.number() - 1 : 0,
                ExampleSite.applyArguments("--node", host.name(), "--json"));
    }

    private Map<String, String> keys(Path scratch) {
        SuilCommand suil = SuilCommand.in(scratch.toAbsolutePath(), scratch.toAbsolutePath());
        List<String> words = suil.run("keygen").out().lines().toList();
        String secret = words.stream()
                .filter(line -> line.startsWith("AGE-SECRET-KEY-"))
                .findFirst()
                .orElseThrow();
        String recipient = Stream.of(String.join(" ", words).split("\\s+"))
                .filter(word -> word.startsWith("age1"))
                .findFirst()
                .orElseThrow();
        return Map.of("SUIL_AGE_KEY", secret, "SUIL_AGE_RECIPIENT", recipient);
    }

    private ExampleSite site(Path scratch, Map<String, String> keys, Step step) {
        String payload = SuilCommand.in(scratch, scratch)
                .with(keys)
                .run("encrypt", SECRET)
                .out()
                .strip();
        return ExampleSite.in(scratch, host)
                .file(
                        "data/roles/ft.yaml",
                        "modules: [ft]\ndeployment: {workspace: ft}\nft: {secret: " + payload + "}\n")
                .file("modules/ft/module.yaml", """
                        resources:
                          - file: /etc/ft-one
                            content: "{{ secret }}"
                            mode: "0600"
                            validate: while [ -e /run/ft-hold-1 ]; do sleep 0.1; done; test -s %s
                          - command: while [ -e /run/ft-hold-2 ]; do sleep 0.1; done; echo two >/etc/ft-two.new && mv /etc/ft-two.new /etc/ft-two
                            creates: /etc/ft-two
                          - file: /etc/ft-three
                            content: three
                            validate: while [ -e /run/ft-hold-3 ]; do sleep 0.1; done; test -s %s
                            notify: note
                          - file: /etc/ft-four
                            template: big
                            validate: while [ -e /run/ft-hold-4 ]; do sleep 0.1; done; test -s %s
                          - command: while [ -e /run/ft-hold-5 ]; do sleep 0.1; done; echo five >/var/tmp/ft-five.new && mv /var/tmp/ft-five.new /var/tmp/ft-five
                            creates: /var/tmp/ft-five
                            as: nobody
                          - command: seq 200000; while [ -e /run/ft-hold-6 ]; do echo waiting; sleep 0.1; done; echo six >/etc/ft-six.new && mv /etc/ft-six.new /etc/ft-six
                            creates: /etc/ft-six
                          - command: timeout 900 sh -ec 'seq 200000; while [ -e /run/ft-hold-7 ]; do echo waiting; sleep 0.1; done; echo seven >/etc/ft-seven.new; mv /etc/ft-seven.new /etc/ft-seven'
                            creates: /etc/ft-seven
                        handlers:
                          note: {command: "echo ran >>/etc/ft-noted"}
                        """.replace(
                                "handlers:", step == Step.ACCOUNTS ? ACCOUNTS : "handlers:"))
                .file("modules/ft/templates/big", "0123456789abcdef".repeat(20_000) + "\n")
                .node(host, "ft", "deploy");
    }

    /** suil's last message about the node. */
    private static String message(String out) throws IOException {
        String message = "";
        for (String line : out.lines().toList()) {
            if (line.startsWith("{") && line.contains("\"event\":\"node_ended\"")) {
                JsonNode event = JSON.readTree(line);
                message = event.path("message").isNull()
                        ? ""
                        : event.path("message").asText();
            }
        }
        return message;
    }

    /**
     * Checks the record of the run, and of the node if it was started. There is no record if suil was killed while it
     * resolved the run.
     */
    private void record(ExampleSite site, int exit, Step step) throws IOException {
        List<Path> all = site.runs();
        if (all.isEmpty()) {
            assertThat(exit).isEqualTo(137);
            assertThat(step).isLessThanOrEqualTo(Step.PROBE);
            return;
        }
        JsonNode run = JSON.readTree(all.get(0).resolve("run.json").toFile());
        assertThat(run.has("ended")).isEqualTo(exit != 137);
        if (exit == 137) {
            return;
        }
        String result = run.path("nodes").path(host.name()).asText();
        Path record = all.get(0).resolve(host.name()).resolve("record.json");
        if (result.equals("not_reached")) {
            assertThat(step).isLessThanOrEqualTo(Step.PROBE);
            assertThat(record).doesNotExist();
        } else {
            assertThat(JSON.readTree(record.toFile()).path("result").asText()).isEqualTo(result);
        }
    }

    /** Checks that the next run does only what is left, and that the run after it has nothing to do. */
    private int next(ExampleSite site, Map<String, String> keys, Step step) throws IOException {
        TreeSet<String> left = new TreeSet<>();
        for (String file : FILES) {
            if (nodes.shell(host.name(), "test -e " + file + " && echo yes || true")
                    .isEmpty()) {
                left.add(file);
            }
        }
        if (step == Step.ACCOUNTS) {
            left.addAll(nodes.shell(host.name(), """
                for user in ft1 ft2 ft3 ft4; do
                  grep -q "^$user:" /etc/passwd || echo "user $user"
                  [ -s /home/$user/.ssh/authorized_keys ] || echo "authorized_key $user"
                done""").lines().toList());
        }
        SuilCommand suil = site.suil().with(keys);
        SuilCommand.Result again = suil.run(ExampleSite.applyArguments("--node", host.name()));
        assertThat(again.exit()).as(again.all()).isZero();
        TreeSet<String> done = new TreeSet<>();
        for (JsonNode operation : JSON.readTree(site.lastRecord(host.name())).path("operations")) {
            String resource = operation.path("resource").asText();
            if (!resource.startsWith("handler")) {
                done.add(FILES.stream()
                        .filter(file ->
                                resource.contains(file) || operation.toString().contains(file))
                        .findFirst()
                        .orElse(resource.replaceFirst(" \\.{3}.*", "")));
            }
        }
        assertThat(done).as("operations of the next run").isEqualTo(left);
        assertThat(nodes.shell(host.name(), "cat " + String.join(" ", FILES) + " | wc -c"))
                .isEqualTo(Integer.toString(SECRET.length() + 4 + 5 + 320_001 + 5 + 4 + 6));
        assertThat(nodes.shell(host.name(), "cat " + NOTED)).contains("ran");
        SuilCommand.Result dry = suil.run("apply", "--node", host.name(), "--dry-run", "--detailed-exit-code");
        assertThat(dry.exit()).as(dry.all()).isZero();
        return left.size();
    }

    /** An account that was lost from the record would keep its shell and its key. */
    private void pruningClosesAllAccounts(ExampleSite site, Map<String, String> keys) {
        site.file("modules/ft/module.yaml", "resources: []\n");
        SuilCommand.Result pruned = site.suil().with(keys).run(ExampleSite.applyArguments("--all", "--prune"));
        assertThat(pruned.exit()).as(pruned.all()).isZero();
        assertThat(nodes.shell(host.name(), "grep '^ft.*bash' /etc/passwd; grep -rs ssh- /home/ft?/.ssh; true"))
                .as(pruned.all())
                .isEmpty();
    }

    private void noSecret(Path scratch, String printed) throws IOException {
        assertThat(printed).doesNotContain(SECRET);
        try (Stream<Path> all = Files.walk(scratch)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                assertThat(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1))
                        .as(file.toString())
                        .doesNotContain(SECRET);
            }
        }
        String where = nodes.shell(
                host.name(),
                "grep -rlF -e " + SECRET + " /etc /tmp /var/tmp /var/lib/suil /var/log /run /root /home"
                        + " 2>/dev/null || true");
        assertThat(where.strip()).isEqualTo("/etc/ft-one");
        assertThat(Objects.requireNonNull(nodes.shell(host.name(), "stat -c %a /etc/ft-one")))
                .isEqualTo("600");
    }
}
