package dev.suil.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Suil;
import dev.suil.WorkspaceSecrets;
import dev.suil.cli.documents.FollowedPage;
import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.ssh.HostImport;
import dev.suil.ssh.RunSettings;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A manually configured web server becomes a module. A fresh host with this module serves the same content. */
@Tag(Tier.SUBJECT)
@Tag(Subject.MODULES)
@Needs(
        hosts = {"web-01", "web-02"},
        packages = Debs.READY)
final class RealNodesImportTest {

    private static final String OLD = "web-01.example.com";
    private static final String FRESH = "web-02.example.com";
    private static final Path SCRIPTS = Path.of("src/test/resources/nodes/import");

    /**
     * Files that may differ: generated files, files that the import skips, and files in which suil manages only some
     * lines.
     */
    private static final String OTHERWISE =
            "etc/(machine-id|ld.so.cache|ssh/ssh_host_.*|.*-|shop/large.bin|passwd|group|shadow|gshadow|subuid|subgid"
                    + "|default/locale|hosts|fstab|sysctl.d/.*)";

    private final RealNodes nodes = RealNodes.of(OLD, FRESH);
    private final Age.NewKey key = Age.newKey();

    @TempDir
    Path scratch;

    private SuilCommand suil;

    @BeforeEach
    void oneHostWasConfiguredByHand() throws Exception {
        nodes.reset(OLD, FRESH);
        nodes.shell(OLD, script("by-hand.sh"));
        Path folder = Files.createDirectories(scratch.resolve("site"));
        suil = SuilCommand.in(folder, scratch.resolve("home")).with("SUIL_AGE_KEY", key.identity());
        write(
                "data/common.yaml",
                "deployment: {ssh_user: deploy, ssh_key: %s, ssh_known_hosts_file: %s}\n"
                        .formatted(
                                nodes.host(OLD).identityFile(), nodes.host(OLD).knownHosts()));
        write("data/roles/old.yaml", "modules: []\n");
        write("data/roles/new.yaml", "modules: [shop]\n");
        write(
                "data/nodes/" + OLD + ".yaml",
                "role: old\ndeployment: {ssh_host: " + nodes.host(OLD).address() + "}\n");
        write(
                "data/nodes/" + FRESH + ".yaml",
                "role: new\ndeployment: {ssh_host: " + nodes.host(FRESH).address() + "}\n");
    }

    @Test
    void freshHostServesTheSameContent() throws Exception {
        write("data/recipients.txt", key.recipient() + "\n");
        nodes.shell(OLD, "echo 4711 >/etc/shop/pin && chmod 600 /etc/shop/pin");

        String imported = run("import", "host", OLD, "--module", "shop");

        assertThat(imported).contains("Created modules/shop", "/etc/shop/large.bin", "/etc/machine-id");
        assertThat(imported).containsSubsequence("private on the host", "modules/shop/files/etc/sudoers.d/ann");
        assertThat(imported + workspace()).doesNotContain("4711\n", "plain-", "plain Shop", "PRIVATE KEY-----");
        write("data/roles/old.yaml", "modules: [shop]\n");
        assertThat(run("apply", "--node", OLD, "--dry-run", "--detailed-exit-code"))
                .contains("nothing to do");
        run("apply", "--node", FRESH, "--confirm");
        assertThat(run("apply", "--node", FRESH, "--dry-run", "--detailed-exit-code"))
                .contains("nothing to do");
        assertThat(nodes.shell(FRESH, script("serves.sh"))).isEqualTo(nodes.shell(OLD, script("serves.sh")));
        assertThat(otherFiles()).isEmpty();
    }

    @Test
    void withoutRecipientsSecretsAreLeftOut() throws Exception {
        HostImport dryRun = HostImport.of(
                Suil.open(suil.folder()),
                OLD,
                "shop",
                WorkspaceSecrets.of(suil.folder()),
                RunSettings.defaults().withDryRun(true));
        dryRun.run(event -> {});
        assertThat(dryRun.files()).contains("modules/shop/module.yaml");
        assertThat(suil.folder().resolve("modules")).doesNotExist();

        String imported = FollowedPage.of(Path.of("../docs/migration.md"))
                .section("From a host configured by hand")
                .follow(suil, true);

        assertThat(imported).contains("/root/.pgpass", "/etc/shop/shop.conf", "password of ann");
        assertThat(imported + workspace()).doesNotContain("plain-", "plain Shop", "PRIVATE KEY-----");
        assertThat(imported).contains("nothing to do");
    }

    private String run(String... arguments) {
        SuilCommand.Result result = suil.run(arguments);
        assertThat(result.exit()).as(result.all()).isZero();
        return result.all();
    }

    /** The files that differ between the hosts. */
    private Set<String> otherFiles() {
        Set<String> old = files(OLD);
        Set<String> fresh = files(FRESH);
        return Stream.concat(
                        old.stream().filter(file -> !fresh.contains(file)),
                        fresh.stream().filter(file -> !old.contains(file)))
                .map(file -> file.substring(0, file.indexOf('\t')))
                .filter(path -> !path.matches(OTHERWISE))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The files with their owners, modes and digests, and the links. */
    private Set<String> files(String host) {
        return nodes.shell(host, """
                        cd /
                        set -- etc usr/local home root var/spool/cron
                        find "$@" -type l -printf '%p\\t%l\\n'
                        find "$@" -type f | while IFS= read -r file; do
                          printf '%s\\t%s\\n' "$file" "$(stat -c '%a %U %G' "$file") $(sha256sum <"$file")"
                        done""").lines().collect(Collectors.toSet());
    }

    private String workspace() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(suil.folder())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
            }
        }
        return all.toString();
    }

    private static String script(String name) throws IOException {
        return Files.readString(SCRIPTS.resolve(name));
    }

    private void write(String name, String text) throws IOException {
        Path file = suil.folder().resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
