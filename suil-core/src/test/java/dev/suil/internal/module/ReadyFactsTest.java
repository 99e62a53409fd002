package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.resource.NodeContext;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ready modules ask a host the same questions whatever the data says, and filter the answers in templates. */
class ReadyFactsTest {

    private static final Path MODULES = Path.of("src/main/resources/dev/suil/modules");
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final String SSHD_LINES = """
            Port 2222
            AllowUsers ann bob
            denyusers=eve
            Banner "/etc/a b" # old
            ChallengeResponseAuthentication yes
            Subsystem\tsftp\t/usr/lib/sftp-server
            Subsystem backup /bin/backup
            Include /etc/ssh/sshd_config.d/*.conf
            Include /etc/ssh/other.conf
            Match User ann
            match  Group   *  # everyone
            Match all
            MaxAuthTries 9
            X11Forwarding No # never
            X11Forwarding false
            PermitRootLogin forced-commands-only
            ForceCommand echo \\1 "no"
            # replaced by the data: AllowGroups old
            # a comment
            """;

    @TempDir
    Path folder;

    /** Without defaults and a schema, a key of the data is an unknown variable. */
    @ParameterizedTest
    @MethodSource("dev.suil.internal.module.ReadyModulesTest#modules")
    void factsNeedNoData(String module) throws IOException {
        String code = Files.readString(MODULES.resolve(module + "/module.yaml"));
        String facts = section(code, "facts");
        List<String> vars = new ArrayList<>(List.of(section(code, "vars").split("(?m)^(?=  \\w)")));
        Collections.reverse(vars);
        String used = "";
        for (String variable : vars) {
            String use = "\\{[{%][^}]*[ (]" + variable.strip().split(":")[0] + "\\b";
            if (variable.startsWith(" ")
                    && Pattern.compile(use).matcher(facts + used).find()) {
                used = variable + used;
            }
        }
        copy(module, "templates/.*");
        write(
                "modules/" + module + "/module.yaml",
                facts + (used.isEmpty() ? "" : "vars:\n" + used) + "resources: []\n");

        assertThat(open(module, "{}").check().problems()).isEmpty();
    }

    @Tag(Tier.VERIFY)
    @Needs(programs = "awk")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{users: [deploy], drop: [banner, Subsystem, SkeyAuthentication]}",
                "{drop: [DenyUsers], settings: {ForceCommand: x}, match: {User ann: {X11Forwarding: yes, AllowUsers: a}}}"
            })
    void sshdKeepsTheLinesThatItsRisksName(String data) throws IOException {
        Template template = template("sshd", data, "{{ kept | json }}\n#####\n{{ takeover }}");
        String script = template.with(Map.of()).split("\n#####\n")[1] + "\nmain=./own\n";
        Random random = new Random(Sample.seed());
        List<String> lines = SSHD_LINES.lines().toList();
        for (int size = 0; size < 40; size++) {
            List<String> own =
                    random.ints(size, 0, lines.size()).mapToObj(lines::get).toList();
            Files.write(folder.resolve("own.kept"), own);
            Object fact = shell(script + "declared= drop=; found | lines json");

            assertThat(JSON.readValue(template.with(Map.of("kept", fact)), Object.class))
                    .as(String.join("\n", own))
                    .isEqualTo(shell(script + "found | lines json"));
        }
    }

    @Test
    void postgresqlStaysWithTheClusterThatHasTheData() throws IOException {
        Template major = template("postgresql", "{version: 17}", "{{ major }} {{ major | int == version }}");

        assertThat(major.with(Map.of("cluster", Map.of("other", "")))).isEqualTo("17 True");
        assertThat(major.with(Map.of("cluster", Map.of("15", "15", "other", "15"))))
                .isEqualTo("15 False");
        assertThat(major.with(Map.of("cluster", Map.of("17", "17", "other", "15"))))
                .isEqualTo("17 True");
    }

    @Test
    void fail2banKeepsOnlyWhatTheDataDoesNotSet() throws IOException {
        List<String> own = List.of("BanTime DEFAULT", "bantime sshd", "findtime mail", "ignoreip DEFAULT", "moved");

        assertThat(template("fail2ban", "{settings: {bantime: 1h}}", "{{ kept }}")
                        .with(Map.of("kept", own)))
                .isEqualTo("findtime\nignoreip\nmoved\n");
    }

    private interface Template {
        String with(Map<String, Object> facts);
    }

    /** Adds a template to a copy of the module. */
    private Template template(String module, String data, String text) throws IOException {
        copy(module, ".*");
        write("modules/" + module + "/templates/asked", text);
        OpenWorkspace workspace = open(module, data);
        LoadedModule loaded = new ModuleLoader(WorkspaceFacade.layered(workspace))
                .load(module)
                .orElseThrow();
        Node node = workspace.resolve(Run.all()).nodes().get(0);
        return facts -> ModuleTemplates.of(ModuleFacts.of(loaded).assuming(facts))
                .render(
                        "asked",
                        node.config(module).orElseThrow(),
                        new NodeContext("a", "r", node.os().orElse(null), Map.of()))
                .get(0)
                .text();
    }

    private Object shell(String script) throws IOException {
        return JSON.readValue(
                new ProcessBuilder("sh", "-c", script)
                        .directory(folder.toFile())
                        .start()
                        .getInputStream(),
                Object.class);
    }

    private static String section(String code, String key) {
        Matcher found = Pattern.compile("(?ms)^" + key + ":.*?^(?=\\w)").matcher(code);
        return found.find() ? found.group() : "";
    }

    private OpenWorkspace open(String module, String data) throws IOException {
        write("data/common.yaml", "");
        write("data/roles/r.yaml", "modules: [" + module + "]\n" + module + ": " + data + "\n");
        write("data/nodes/a.yaml", "role: r\n");
        write("facts/a/suil.yaml", "family: debian\nrelease: '12'\n");
        return Suil.open(folder, WorkspaceOptions.defaults().withCache(folder.resolve("cache")));
    }

    private void copy(String module, String pattern) throws IOException {
        try (Stream<Path> files = Files.walk(MODULES.resolve(module))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (MODULES.resolve(module).relativize(file).toString().matches(pattern)) {
                    write("modules/" + MODULES.relativize(file), Files.readString(file));
                }
            }
        }
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }
}
