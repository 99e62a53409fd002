package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Makes typical mistakes. Each message must say what is wrong, where, and what to do, and the next run must work after
 * the test has followed that advice. {@code mistakes.txt} lists the mistakes in commands and files.
 */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
final class MistakesTest {
    private static final String NODE = "web-01.example.com";
    private static final String APPLY = "suil apply --all --confirm";
    private static final String DRY_RUN = "suil apply --all --dry-run";
    private static final Map<String, String> FILES = Map.of(
            "role", "data/roles/web.yaml",
            "node", "data/nodes/" + NODE + ".yaml",
            "module", "modules/site/module.yaml",
            "item", "modules/site/module.yaml",
            "template", "modules/site/templates/site.conf");

    private final Age.NewKey key = Age.newKey();
    private final Map<String, String> deployment = new LinkedHashMap<>();
    private final Path folder;
    private final EmbeddedNode host;

    MistakesTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.host = EmbeddedNode.start();
    }

    @BeforeEach
    void writeCorrectWorkspace() throws IOException {
        TestWorkspace.empty()
                .role("web", "modules: [site]")
                .node(NODE, "role: web")
                .module("site", "module.yaml", "resources: [{file: " + host.root() + "/site, template: site.conf}]")
                .module("site", "data/main.yaml", "site: {port: 80, name: shop, names: [a, b]}")
                .module("site", "templates/site.conf", "{{ name }} {{ port }}")
                .file("data/recipients.txt", key.recipient())
                .writeTo(folder);
        deployment.putAll(host.deployment());
        set("ssh_config_file", "/dev/null");
    }

    @AfterEach
    void stop() throws IOException {
        host.close();
    }

    static Stream<List<String>> mistakes() throws IOException {
        return Stream.of(Files.readString(Path.of("src/test/resources/mistakes.txt"))
                        .split("\n\n", -1))
                .filter(block -> !block.startsWith("#"))
                .map(block -> block.lines().toList());
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void adviceFixesTheMistake(List<String> lines) throws IOException {
        String[] mistake = lines.get(0).split(": ", 2);
        String place = mistake[0];
        String[] parts = expanded((place.equals("item") ? "resources:\n- " : "") + mistake[1])
                .split("[«»]", -1);
        String advice = lines.get(2);

        SuilCommand.Result wrong = attempt(place, String.join("", parts));

        assertThat(wrong.err()).contains(lines.get(1), advice.replaceAll("[«»]", ""));
        assertThat(wrong.exit()).isIn(wrong.err().contains("warning") ? List.of(0) : List.of(2, 3));
        if (FILES.containsKey(place)) {
            assertThat(wrong.err()).contains(FILES.get(place) + ":" + parts[0].split("\n", -1).length + ":");
        }
        String fix = lines.size() > 3 ? expanded(lines.get(3)) : advice.split("[«»]", -1)[1];
        works(attempt(place, parts[0] + fix + parts[2]));
    }

    @ParameterizedTest
    @CsvSource({
        "ssh_port, 1, port 1 refused the connection",
        "ssh_host, ::1, at 0:0:0:0:0:0:0:1",
        "ssh_key, /no/such/key, /no/such/key"
    })
    void adviceNamesTheWrongSetting(String setting, String wrong, String what) throws IOException {
        set("ssh_connect_retries", "0");
        set(setting, wrong);

        assertThat(fails()).containsSubsequence(NODE, what, "\n  ", setting);
        set(setting, Objects.requireNonNull(host.deployment().get(setting)));
        works(suil().line(APPLY));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "package: {{ name }}",
                "{file: /a, content: {{ name }}}",
                "{package: '{{ item }}', each: {{ names }}}"
            })
    void oneMistakeIsReportedOnce(String item) throws IOException {
        assertThat(attempt("item", "resources:\n- " + item).err()).containsOnlyOnce("module.yaml:");
        assertThat(suil().line("suil validate").all()).containsOnlyOnce("module.yaml:");
    }

    @Test
    void variableInAKeyFilePathIsExplained() throws IOException {
        set("ssh_key", "$HOME/.ssh/key");

        assertThat(fails()).contains("variables are not expanded", "write ~");
    }

    @Test
    void correctedHandlerRunsWithTheAdvisedOptions() throws IOException {
        String module = "resources: [{directory: ROOT/d, notify: NAME}]\nhandlers: {NAME: {command: NAME ROOT/done}}";
        works(attempt("module", expanded(module.replace("NAME", "tuoch"))));
        assertThat(fails()).contains("handler 'tuoch' failed");
        SuilCommand.Result dryRun = attempt("module", expanded(module.replace("NAME", "touch")));
        assertThat(dryRun.exit()).as(dryRun.all()).isZero();
        assertThat(dryRun.err()).contains("will not run");

        assertThat(suil().line(APPLY).err()).contains("will not run", "--force --module site");
        assertThat(host.root().resolve("done")).doesNotExist();

        works(suil().line(APPLY + " --force --module site"));
        assertThat(host.root().resolve("done")).exists();
    }

    @Test
    void unknownHostKeyComesWithTheLineToAdd() throws IOException {
        Files.writeString(host.knownHosts(), "");
        set("ssh_accept_unknown_hosts", "no");

        Matcher advice = Pattern.compile("add '(.+)' to (\\S+),").matcher(fails());

        assertThat(advice.find()).isTrue();
        Files.writeString(Path.of(advice.group(2)), advice.group(1) + "\n");
        works(suil().line(APPLY));
    }

    @Test
    void hintsGuideTheUserFromAnEmptyFolderToADryRun(@TempDir Path empty) throws IOException {
        SuilCommand suil = SuilCommand.in(empty, folder);
        assertThat(suil.line(DRY_RUN).err()).contains("not a workspace", "'suil init'");

        String next = suil.run("init").out().split("HOST:\n", 2)[1].replace("HOST", NODE);
        Files.writeString(empty.resolve("data/common.yaml"), Files.readString(folder.resolve("data/common.yaml")));
        for (String line : next.lines().map(String::strip).toList()) {
            Matcher echo = Pattern.compile("echo '(.+)' > (.+)").matcher(line);
            if (echo.matches()) {
                Files.writeString(empty.resolve(echo.group(2)), echo.group(1));
            } else {
                works(suil.line(line));
            }
        }

        assertThat(suil.line(DRY_RUN).out()).contains("+ file ");
    }

    @Test
    void missingAgeKeyNamesItsSetting() throws IOException {
        Files.writeString(folder.resolve("data/roles/web.yaml"), expanded("modules: [site]\nsite:\n  name: ENCRYPTED"));

        assertThat(SuilCommand.in(folder, folder).line(APPLY).err())
                .contains("data/roles/web.yaml:3:", "set SUIL_AGE_KEY");
        works(suil().line(APPLY));
    }

    @Test
    @Needs(programs = "ssh-agent")
    void expiredAgentKeysGetAnSshAddHint() throws Exception {
        String socket = folder.resolve("agent").toString();
        Process agent = new ProcessBuilder("ssh-agent", "-D", "-a", socket).start();
        try {
            assertThat(agent.getInputStream().read()).as("the agent listens").isPositive();
            Path config = Files.writeString(folder.resolve("ssh"), "IdentityAgent " + socket + "\n");
            deployment.remove("ssh_key");
            set("ssh_allow_agent", "yes");
            set("ssh_config_file", config.toString());

            assertThat(fails()).contains(NODE, "the ssh agent has no keys", "run 'ssh-add'");

            ProcessBuilder add = new ProcessBuilder("ssh-add", host.key().toString());
            add.environment().put("SSH_AUTH_SOCK", socket);
            assertThat(add.start().waitFor()).isZero();
            works(suil().line(APPLY));
        } finally {
            agent.destroy();
        }
    }

    private SuilCommand.Result attempt(String place, String text) throws IOException {
        if (place.equals("command")) {
            return suil().line("suil " + text);
        }
        Files.writeString(folder.resolve(Objects.requireNonNull(FILES.get(place))), text + "\n");
        return suil().line(DRY_RUN);
    }

    private String expanded(String text) {
        String plain = text.replace("\\n", "\n")
                .replace("\\t", "\t")
                .replace("ROOT", host.root().toString());
        return plain.contains("ENCRYPTED")
                ? plain.replace("ENCRYPTED", suil().run("encrypt", "tr0ub4dor").out())
                : plain;
    }

    private void set(String setting, String value) throws IOException {
        deployment.put(setting, value);
        StringBuilder common = new StringBuilder("deployment:\n");
        deployment.forEach((name, text) -> common.append("  " + name + ": '" + text + "'\n"));
        Files.writeString(folder.resolve("data/common.yaml"), common);
    }

    private SuilCommand suil() {
        return SuilCommand.in(folder, folder).with("SUIL_AGE_KEY", key.identity());
    }

    private String fails() {
        SuilCommand.Result result = suil().line(APPLY);
        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        return result.err();
    }

    private static void works(SuilCommand.Result result) {
        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(result.err()).doesNotContain("warning");
    }
}
