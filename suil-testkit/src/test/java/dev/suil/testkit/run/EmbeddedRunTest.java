package dev.suil.testkit.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.LayerSource;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.internal.host.SimulatedHost;
import dev.suil.internal.template.Text;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SshCredentials;
import dev.suil.ssh.SuilRun;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import dev.suil.testkit.ModuleTest;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs with what a program supplies: credentials, sources and a simulated host. */
@Tag(Tier.VERIFY)
class EmbeddedRunTest {

    private static final String FILE = "resources: [{file: '{{ root }}/done', content: x}]";
    private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "default");

    @TempDir
    Path folder;

    private EmbeddedNode host;
    private String key;
    private String known;

    @BeforeEach
    void start() throws IOException {
        host = EmbeddedNode.confined();
        key = Files.readString(host.key());
        known = Files.readString(host.knownHosts());
    }

    @AfterEach
    void stop() throws IOException {
        host.close();
    }

    private RunResult apply(SshCredentials credentials, WorkspaceOptions options, String... sets) {
        SimulatedSite.of(host, "ssh_key", "ssh_known_hosts_file", "ssh_allow_agent", "ssh_look_for_keys")
                .module("m", "module.yaml", FILE)
                .writeTo(folder);
        Run run = Run.all();
        for (String set : sets) {
            run = run.set(set);
        }
        return SuilRun.of(
                        Suil.open(folder, options), run, RunSettings.defaults().withSsh(credentials))
                .apply(event -> {});
    }

    private String failure(SshCredentials credentials, String... sets) {
        return String.valueOf(
                apply(credentials, WorkspaceOptions.defaults(), sets).failures().get(SimulatedSite.NODE));
    }

    @Test
    void keysAndKnownHostsComeFromMemoryHoweverTheyWereSaved() {
        String saved = "\uFEFF" + key.replace("\n", "\r\n  ");
        assertThat(apply(
                                SshCredentials.none().withKey(saved).withKnownHosts(known.strip()),
                                WorkspaceOptions.defaults())
                        .ok())
                .isTrue();
        assertThat(host.root().resolve("done")).exists();
    }

    @Test
    void theKeyOfANodeCanBeASecretOrAFileInTheWorkspace() throws IOException {
        SshCredentials hosts = SshCredentials.none().withKnownHosts(known);
        Files.copy(host.key(), Files.createDirectory(folder.resolve("keys")).resolve("id"));

        assertThat(apply(hosts, WorkspaceOptions.defaults().withSecret("deployment.ssh_key", key))
                        .failures())
                .isEmpty();
        assertThat(apply(hosts, WorkspaceOptions.defaults(), "deployment.ssh_key=keys/id")
                        .failures())
                .isEmpty();
    }

    @Test
    void theUsersOwnKeysAreNotTried(@TempDir Path home) throws IOException {
        Files.copy(host.key(), Files.createDirectory(home.resolve(".ssh")).resolve("id_ed25519"));
        String before = System.setProperty("user.home", home.toString());
        try {
            assertThat(failure(SshCredentials.none().withKnownHosts(known)))
                    .contains("SshCredentials.withKey", "code=login")
                    .doesNotContain("id_ed25519");
        } finally {
            System.setProperty("user.home", before);
        }
    }

    @Test
    void mistakesNameTheCallAndNotTheKey() {
        String line = key.lines().skip(2).findFirst().orElseThrow();
        SshCredentials keyed = SshCredentials.none().withKey(key);

        assertThat(failure(keyed)).contains("is not known", "withKnownHosts", "code=host_key");
        assertThat(failure(SshCredentials.none().withKnownHosts(known).withKey(key.replace("\n", " "))))
                .contains("number 1 of withKey")
                .doesNotContain(line);
        assertThat(failure(keyed, "deployment.connector=openssh")).contains("cannot use SshCredentials");
        assertThatThrownBy(() -> keyed.withKey(host.key().toString())).hasMessageContaining("not its path");
        assertThatThrownBy(() -> keyed.withKnownHosts(key))
                .hasMessageContaining("line 1")
                .hasMessageNotContaining(line);
        host.changeHostKeys();
        assertThat(failure(keyed.withKnownHosts(known))).contains("replace line 1");
    }

    @Test
    void aRunCallsItsSourcesOnTheThreadThatWaitsForIt() {
        Set<String> tenants = ConcurrentHashMap.newKeySet();
        LayerSource source = new LayerSource() {
            @Override
            public Set<String> names(String folder) {
                tenants.add(TENANT.get());
                return Set.of();
            }

            @Override
            public Optional<Text> read(String path) {
                tenants.add(TENANT.get());
                return Optional.empty();
            }
        };
        TENANT.set("ours");
        try {
            assertThat(apply(
                                    SshCredentials.none().withKey(key).withKnownHosts(known),
                                    WorkspaceOptions.defaults().withSource(source))
                            .ok())
                    .isTrue();
        } finally {
            TENANT.remove();
        }
        assertThat(tenants).containsExactly("ours");
    }

    @Test
    @Needs(linux = true)
    void aSimulatedHostChangesOnlyItsFolderUnlessTheTestAllowsMore(@TempDir Path outside) throws IOException {
        Path file = outside.resolve("file");
        ModuleTest test = ModuleTest.of(
                TestWorkspace.empty().module("m", "module.yaml", "resources: [{file: '" + file + "', content: x}]"),
                "m");

        assertThatThrownBy(() -> test.apply(host)).hasMessageContaining("would change the machine that runs this test");
        assertThat(file).doesNotExist();
        try (EmbeddedNode allowed =
                EmbeddedNode.builder().confined().allow(outside).start()) {
            assertThat(test.apply(allowed)).hasSize(1);
        }

        Files.delete(file);
        List<String> logged = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(SimulatedHost.class.getName());
        logger.setFilter(record -> !logged.add(record.getMessage()));
        try (EmbeddedNode released = EmbeddedNode.start()) {
            assertThat(test.apply(released)).hasSize(1);
        } finally {
            logger.setFilter(null);
        }
        assertThat(logged).singleElement().asString().contains(file + " would change the machine");
    }
}
