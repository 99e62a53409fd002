package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.leaks.Findings;
import dev.suil.cli.leaks.HeapAfterRun;
import dev.suil.cli.leaks.Needles;
import dev.suil.cli.leaks.ProcessWatch;
import dev.suil.cli.leaks.ProgramTrace;
import dev.suil.cli.leaks.Shapes;
import dev.suil.cli.leaks.TraceLog;
import dev.suil.cli.testing.HeldSuil;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Searches for leaks of secrets. Secrets of many forms and the node's password go through every command on a real host.
 * The commands succeed, or fail at every step. Then every place that the secrets could reach is searched. With
 * {@code -Dsuil.part=1/1}, every run is repeated at every verbosity, and the memory of each run is searched.
 */
@Tag(Tier.SUBJECT)
@Tag(Subject.SECURITY)
@Needs(hosts = "web-01", programs = "strace")
final class RealNodesLeaksTest {

    private static final String HOST = "web-01.example.com";
    private static final String NODE_FILE = "data/nodes/" + HOST + ".yaml";
    private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));
    private static final boolean ALL = Sample.isAll();
    private static final List<String> VERBOSITIES = List.of("-q", "", "-v");
    private static final String MAIN = "dev.suil.cli.Main";
    private static final String OUTPUTS = "outputs of suil";
    private static final String DUMPS = "dumps of the live objects of suil";
    private static final String FAIL = "vault.fail.";

    private final RealNodes nodes = RealNodes.of(HOST);
    private final Shapes shapes = new Shapes();

    @TempDir
    private Path scratch;

    @Test
    void secretsAppearOnlyInTheirTargetFiles() throws Exception {
        nodes.reset(HOST);
        String password = nodes.host(HOST).password();
        shapes.add("password", password, password);
        Needles needles = shapes.needles();
        LeakSearch leakSearch = new LeakSearch(new VaultSite(scratch, nodes.host(HOST), shapes), needles);
        ProcessWatch processes = new ProcessWatch(needles);
        ProgramTrace programs = new ProgramTrace(leakSearch.sshd(), scratch.resolve("programs"));
        try {
            leakSearch.commandsThatConnectToNothing();
            leakSearch.runs();
            leakSearch.nodeAfterNode();
            leakSearch.showRecords();
        } finally {
            processes.stop();
            programs.stop(leakSearch.findings, "programs that were started on the node");
        }
        processes.report(leakSearch.findings);
        leakSearch.filesHere();
        leakSearch.node();
        assertMeantFilesAreExact();
        System.out.println(leakSearch.findings.report());
        assertThat(leakSearch.findings.leaks()).isEmpty();
        for (String kind : List.of(
                "arguments and environments of processes on the node",
                "programs that were started on the node",
                "files of the node",
                DUMPS)) {
            assertThat(leakSearch.findings.places(kind)).as(kind).isPositive();
        }
    }

    /** Runs the commands and searches for leaks. {@code decrypt} prints a secret, so only its errors are searched. */
    private final class LeakSearch {

        private final VaultSite site;
        private final Needles needles;
        private final Findings findings;
        private final SuilCommand here;

        LeakSearch(VaultSite site, Needles needles) throws IOException {
            this.site = site;
            this.needles = needles;
            this.findings = new Findings(needles);
            this.here = SuilCommand.in(site.folder(), Files.createDirectories(scratch.resolve("home")))
                    .with(site.settings());
        }

        void commandsThatConnectToNothing() throws IOException {
            for (String line : new String[] {
                "config --all",
                "config --all --json",
                "config --node " + HOST + " vault.texts",
                "explain --all vault.texts",
                "explain --all --all-layers vault --json",
                "nodes",
                "nodes --json",
                "nodes --ansible",
                "modules",
                "modules --json",
                "validate",
                "validate --json",
                "export",
                "schema node",
                "test",
                "install",
                "apply --all",
                "secrets list",
                "secrets list --json",
                "secrets check",
                "secrets check --json",
                "rekey --dry-run",
                "rekey",
                "edit " + NODE_FILE,
                "help apply",
                "config --all --set vault.nothing=[",
                "config --role none",
                "config --all --set vault=x",
                "apply --all --dry-run --set deployment.ssh_port=x"
            }) {
                for (String verbosity : VERBOSITIES) {
                    inProcess(here.with("EDITOR", "true"), line + " " + verbosity);
                }
            }
            SuilCommand keyless = here.with("SUIL_AGE_KEY_FILE", "");
            SuilCommand stranger =
                    here.with("SUIL_AGE_KEY_FILE", site.otherKeyFile().toString());
            for (String line : new String[] {"apply --all --dry-run -v", "secrets check", "rekey"}) {
                assertThat(inProcess(keyless, line).exit()).as(line).isIn(2, 3);
                assertThat(inProcess(stranger, line).exit()).as(line).isEqualTo(3);
            }
            inProcess(stranger.with("EDITOR", "true"), "edit " + NODE_FILE);
            inProcess(here.with("EDITOR", "false"), "edit data/roles/vault.yaml -v");
            inProcess(here.with("EDITOR", "sed -i s/!SECRET/!SECERT/"), "edit data/roles/vault.yaml -v");
            Path plain = Files.writeString(scratch.resolve("plain"), shapes.text("pem"));
            inProcess(here, "encrypt --file " + plain);
            Files.delete(plain);
            String asked = "data/roles/vault.yaml:vault.texts.token";
            SuilCommand.Result opened = here.run("decrypt", asked, "-v");
            assertThat(opened.out()).contains(shapes.text("token"));
            findings.text(OUTPUTS, "what decrypt says besides", opened.err());
            inProcess(stranger, "decrypt " + asked);
        }

        private SuilCommand.Result inProcess(SuilCommand suil, String line) {
            SuilCommand.Result result = suil.run(line.strip().split(" +"));
            assertThat(result.err()).as(line).doesNotContain("unexpected");
            findings.text(OUTPUTS, line, result.all());
            return result;
        }

        void runs() throws Exception {
            run(0, "facts --node " + HOST);
            run(0, "apply --dry-run --json");
            assertThat(dumped(0, "apply --dry-run -v")).contains("content differs (secret)");
            traced(0, "apply --confirm -v");
            run(0, "apply --confirm --json");
            logged("apply --confirm --force -v");
            run(0, "exec --node " + HOST + " -v -- ps axwwe");
            run(1, "exec --node " + HOST + " 'exit 3'");
            for (String step : new String[] {"validation", "operation", "check", "connection"}) {
                run(1, "apply --confirm -v --set " + FAIL + step + "=yes");
            }
            run(1, "apply --confirm -v --timeout 2 --set " + FAIL + "timeout=yes");
            run(1, "apply --confirm --json --set " + FAIL + "operation=yes");
            dumped(1, "apply --confirm -v --set java.fail=yes");
            traced(1, "apply --confirm -v --set " + FAIL + "operation=yes");
            run(1, "apply --confirm -v --set deployment.ssh_port=9");
            String wrong = "deployment.sudo_password=" + site.secret(shapes.text("token"));
            run(1, "apply --confirm -v --set " + wrong);
            run(1, "apply --confirm -v --set " + wrong.replace("sudo_", "ssh_"));
            // At the end, the files are correct.
            dumped(0, "apply --confirm");
        }

        /** Runs a command as written, or at every verbosity. An apply has only one node. */
        private void run(int exit, String line) throws Exception {
            if (!ALL || line.contains("--json")) {
                process(exit, List.of(), MAIN, List.of(), line);
                return;
            }
            for (String verbosity : VERBOSITIES) {
                dumped(exit, line.replaceFirst("( -v)?( --json)?( -- | '|$)", " " + verbosity + "$3"));
            }
        }

        private String dumped(int exit, String line) throws Exception {
            Path file = scratch.resolve("heap.hprof");
            String output = process(exit, List.of(), HeapAfterRun.class.getName(), List.of(file.toString()), line);
            findings.file(DUMPS, "after " + line, file);
            Files.delete(file);
            return output;
        }

        /** Records with strace everything that suil writes, and the programs that it starts. */
        private void traced(int exit, String line) throws Exception {
            Path file = scratch.resolve("strace");
            String calls = "trace=write,writev,pwrite64,sendto,sendmsg,execve,rename,renameat,openat";
            process(
                    exit,
                    List.of("strace", "-f", "-qq", "-v", "-s", "1000000", "-o", file.toString(), "-e", calls),
                    MAIN,
                    List.of(),
                    line);
            findings.lines(
                    "system calls with which suil writes and starts programs",
                    file,
                    any -> false,
                    call -> call.replaceAll("^\\d+ +(\\w+)\\((\\d*).*", "$1 $2"));
            Files.delete(file);
        }

        /** Makes the libraries log everything that they can. */
        private void logged(String line) throws Exception {
            Path file = scratch.resolve("trace.log");
            process(
                    0,
                    List.of(),
                    "-Dsuil.trace=" + file,
                    List.of("-Dslf4j.provider=" + TraceLog.class.getName(), MAIN),
                    line);
            assertThat(Files.readString(file)).contains("QuietSession");
            findings.lines(
                    "lines of the libraries' log at TRACE",
                    file,
                    any -> false,
                    logged -> logged.replaceAll("^([A-Z]+ \\S+).*", "$1"));
            Files.delete(file);
        }

        /** While the second node is applied, the heap must not contain the secrets of the first. */
        void nodeAfterNode() throws Exception {
            List<String> command =
                    suil(HeldSuil.class.getName(), "\"node\":\"" + VaultSite.LATER + "\",\"module\":\"later\"", "0");
            command.addAll(List.of("apply", "--all", "--confirm", "--force", "--json"));
            Process suil = builder(command).redirectErrorStream(true).start();
            Path dump = scratch.resolve("held.hprof");
            try (BufferedReader reader = suil.inputReader(StandardCharsets.UTF_8)) {
                StringBuilder text = new StringBuilder();
                for (String line = reader.readLine(); !HeldSuil.HELD.equals(line); line = reader.readLine()) {
                    assertThat(line).as("the second node is reached: %s", text).isNotNull();
                    text.append(line).append('\n');
                }
                findings.text(OUTPUTS, "apply --all --json", text.toString());
                Process jcmd = new ProcessBuilder(
                                JAVA_HOME.resolve("bin/jcmd").toString(),
                                Long.toString(suil.pid()),
                                "GC.heap_dump",
                                dump.toString())
                        .redirectErrorStream(true)
                        .start();
                String output = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                assertThat(jcmd.waitFor()).as(output).isZero();
                suil.getOutputStream().close();
                reader.lines().forEach(line -> findings.text(OUTPUTS, "apply --all --json", line));
                assertThat(suil.waitFor(2, TimeUnit.MINUTES)).isTrue();
                assertThat(suil.exitValue()).isZero();
            } finally {
                suil.destroyForcibly();
            }
            // Both nodes use the password, and the second one uses its own secret. So the search must find something.
            assertThat(needles.in(dump)).contains("later").isSubsetOf("later", "password");
            findings.add(DUMPS, 1, Files.size(dump), java.util.Set.of());
            Files.delete(dump);
        }

        void showRecords() {
            for (String line : new String[] {"runs", "runs --json", "runs show -v", "runs show --json", "runs diff"}) {
                assertThat(inProcess(here, line).exit()).as(line).isZero();
            }
        }

        private String process(int exit, List<String> before, String main, List<String> more, String line)
                throws Exception {
            List<String> command = new ArrayList<>(before);
            command.addAll(suil(main, more.toArray(String[]::new)));
            command.addAll(words(line.startsWith("apply") ? line + " --node " + HOST : line));
            Path output = scratch.resolve("output");
            Process process = builder(command)
                    .redirectErrorStream(true)
                    .redirectInput(Path.of("/dev/null").toFile())
                    .redirectOutput(output.toFile())
                    .start();
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).as("%s ends", line).isTrue();
            String text = Files.readString(output);
            boolean clean = findings.text(OUTPUTS, line, text);
            assertThat(process.exitValue())
                    .as("%s: %s", line, clean ? text : "(leaks)")
                    .isEqualTo(exit);
            assertThat(clean ? text : "").doesNotContain("\tat ");
            return text;
        }

        private List<String> suil(String main, String... more) {
            List<String> command = new ArrayList<>(List.of(
                    JAVA_HOME.resolve("bin/java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-cp",
                    System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))));
            command.add(main);
            command.addAll(List.of(more));
            return command;
        }

        private ProcessBuilder builder(List<String> command) {
            ProcessBuilder builder =
                    new ProcessBuilder(command).directory(site.folder().toFile());
            builder.environment().clear();
            builder.environment().putAll(here.env());
            return builder;
        }

        /** Searches the workspace with its records and facts, and the home folder with its cache. */
        void filesHere() throws IOException {
            findings.folder("files of the workspace, of .runs/, facts/ and the cache", scratch, scratch, name -> false);
            assertThat(site.folder().resolve(".runs")).isDirectory();
            assertThat(site.folder().resolve("facts")).isDirectory();
            Path memory = Path.of("/dev/shm");
            findings.folder("files that an editor was given", memory, memory, name -> !name.startsWith("/suil-"));
        }

        /** Searches the host's files, as root sees them from outside, and its journal, which includes the sudo log. */
        void node() throws IOException {
            Path root = leader().resolve("root");
            for (String folder :
                    new String[] {"etc", "root", "home", "tmp", "run", "var", "srv", "opt", "dev/shm", "usr/local"}) {
                findings.folder(
                        "files of the node",
                        root.resolve(folder),
                        root,
                        // journalctl prints the journal, because its files can be compressed.
                        name -> name.startsWith(VaultSite.FOLDER + "/")
                                || name.matches("/etc/shadow-?")
                                || name.contains("/journal/"));
            }
            String journal = nodes.shell(HOST, "journalctl --sync; journalctl -q --no-pager -o export -a");
            assertThat(journal).contains("sudo");
            journal.lines().forEach(line -> findings.text("lines of the node's journal", line.split("=", 2)[0], line));
        }

        /**
         * The host's first process, found by its namespace, because other hosts on this machine can have the same name.
         */
        private Path leader() throws IOException {
            String namespace = nodes.shell(HOST, "readlink /proc/1/ns/pid");
            for (Path process : processes()) {
                try {
                    if (Files.readSymbolicLink(process.resolve("ns/pid"))
                                    .toString()
                                    .equals(namespace)
                            && Files.readString(process.resolve("status")).matches("(?s).*NSpid:\\s+\\d+\\s+1\\n.*")) {
                        return process;
                    }
                } catch (IOException e) {
                    // the process has ended
                }
            }
            throw new IOException("the first process of " + HOST + " is not seen here");
        }

        /** The process id of the host's sshd on this machine. */
        long sshd() throws IOException {
            Path leader = leader();
            for (Path process : processes()) {
                try {
                    String status = Files.readString(process.resolve("status"));
                    if (status.startsWith("Name:\tsshd\n")
                            && status.contains("\nPPid:\t" + leader.getFileName() + "\n")) {
                        return Long.parseLong(
                                Objects.requireNonNull(process.getFileName()).toString());
                    }
                } catch (IOException e) {
                    // the process has ended
                }
            }
            throw new IOException("the sshd of " + HOST + " is not seen here");
        }

        private static List<Path> processes() {
            String[] numbers =
                    Objects.requireNonNull(new File("/proc").list((folder, name) -> Character.isDigit(name.charAt(0))));
            return Arrays.stream(numbers)
                    .map(number -> Path.of("/proc", number))
                    .toList();
        }
    }

    /** Splits a line into words. The last word can be in quotes. */
    private static List<String> words(String line) {
        int quote = line.indexOf('\'');
        List<String> words = new ArrayList<>(
                List.of((quote < 0 ? line : line.substring(0, quote)).strip().split(" +")));
        if (quote >= 0) {
            words.add(line.substring(quote + 1, line.length() - 1));
        }
        return words;
    }

    private void assertMeantFilesAreExact() {
        for (Map.Entry<String, String> shape : shapes.texts().entrySet()) {
            if (!shape.getKey().equals("password")) {
                String file = VaultSite.FOLDER + "/" + shape.getKey();
                assertThat(nodes.shell(HOST, "od -An -v -tx1 " + file + " | tr -d ' \\n'; stat -c ' %a' " + file))
                        .as(shape.getKey())
                        .isEqualTo(
                                HexFormat.of().formatHex(shape.getValue().getBytes(StandardCharsets.UTF_8)) + " 600");
            }
        }
        assertThat(nodes.shell(HOST, "getent shadow vault | cut -d: -f2")).isEqualTo(shapes.text("hash"));
    }
}
