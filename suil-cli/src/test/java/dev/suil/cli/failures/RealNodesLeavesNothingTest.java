package dev.suil.cli.failures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A failed operation must leave the host unchanged. Tests all types that change something. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tier.SUBJECT)
@Tag(Subject.FAILURES)
@Needs(hosts = "web-01")
final class RealNodesLeavesNothingTest {

    private static final String HOST = "web-01.example.com";
    private static final Path SCRIPTS = Path.of("src/test/resources/nodes/failures");

    private final RealNodes nodes = RealNodes.of(HOST);
    private final ExampleSite site;
    private List<String> before;

    RealNodesLeavesNothingTest(@TempDir Path scratch) throws Exception {
        nodes.reset(HOST);
        for (String script : List.of("prepare.sh", "state.sh")) {
            nodes.copy(HOST, SCRIPTS.resolve(script), "/root/" + script);
        }
        nodes.shell(HOST, "sh /root/prepare.sh 2>&1");
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/common.yaml", "# every layer is where it is by default\n")
                .file("data/roles/failing.yaml", "modules: [failing]\n")
                .file("modules/failing/files/run.sh", "#!/bin/sh\n")
                .node(nodes.host(HOST), "failing", "deploy");
        archives(scratch, site.folder().resolve("modules/failing/files"));
        // Replace hostname with a program that refuses to set the name.
        nodes.shell(
                HOST,
                "mv /bin/hostname /bin/hostname.real; printf '#!/bin/sh\\n[ $# = 0 ] && exec hostname.real' >/bin/hostname; chmod 755 /bin/hostname");
        before = state();
    }

    /** Creates a truncated archive, and one with a file where the host has a folder. */
    private static void archives(Path scratch, Path files) throws Exception {
        Path in = Files.createDirectories(scratch.resolve("in"));
        Files.writeString(in.resolve("a"), "x".repeat(100_000));
        Files.writeString(in.resolve("tool"), "new\n");
        Files.writeString(in.resolve("z"), new String(new char[200_000]).replace('\0', 'y'));
        tar(files.resolve("whole.tar"), in);
        byte[] whole = Files.readAllBytes(files.resolve("whole.tar"));
        Files.write(files.resolve("cut.tar"), java.util.Arrays.copyOf(whole, 150_000));
        Files.writeString(in.resolve("conf"), "a file\n");
        tar(files.resolve("other.tar"), in);
    }

    private static void tar(Path archive, Path folder) throws Exception {
        Process tar = new ProcessBuilder("tar", "-cf", archive.toString(), "-C", folder.toString(), "--sort=name", ".")
                .redirectErrorStream(true)
                .start();
        assertThat(tar.waitFor())
                .as(new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isZero();
    }

    /**
     * A resource that must fail.
     *
     * @param says a substring of the expected message
     * @param items the module's items
     */
    record Failure(String name, String says, String items) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Failure> failures() {
        return Stream.of(
                new Failure("a mount without its device", "/dev/nosuch", """
                        - mount: /srv/f/new/mount
                          device: /dev/nosuch
                          type: ext4
                          mounted: true
                        """),
                new Failure("an entry of which the next boot would fail", "/dev/nosuch", """
                        - mount: /srv/f/new/mount
                          device: /dev/nosuch
                          type: ext4
                        """),
                new Failure("a mount with an option that does not exist", "nosuch", """
                        - mount: /srv/f/tree
                          device: tmpfs
                          type: tmpfs
                          options: nosuch=1
                          mounted: true
                        """),
                new Failure("a value that the kernel refuses", "tcp_congestion_control", """
                        - sysctl: net.ipv4.tcp_congestion_control
                          value: nosuchthing
                        """),
                new Failure("a setting that the kernel does not have", "test.invalid", """
                        - sysctl: test.invalid
                          value: 1
                        """),
                new Failure("a file of an unknown user", "nosuch", """
                        - file: /srv/f/new
                          owner: nosuch
                        """),
                new Failure("files of which one is of an unknown user", "nosuch", """
                        - file: /srv/f/one
                          content: x
                        - file: /srv/f/two
                          content: x
                          owner: nosuch
                        """),
                new Failure("a file that its program refuses", "'write /srv/f/new' failed its validation", """
                        - file: /srv/f/new
                          content: x
                          validate: "! grep x %s"
                        """),
                new Failure("a line that its program refuses", "'edit /srv/f/new' failed its validation", """
                        - line: /srv/f/new
                          text: x
                          create: true
                          validate: "! grep x %s"
                        """),
                new Failure("a file that is another one than was meant", "sha256", """
                        - file: /srv/f/new
                          url: file:///etc/hostname
                          checksum: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                        """),
                new Failure("directories of an unknown user", "nosuch", """
                        - directory: /srv/f/new/a/b
                          owner: nosuch
                        """),
                new Failure("all of a directory for an unknown group", "nosuch", """
                        - directory: /srv/f/tree
                          owner: ann
                          group: nosuch
                          recurse: true
                        """),
                new Failure("a link of an unknown user", "nosuch", """
                        - link: /srv/f/new
                          target: tree
                          owner: nosuch
                        """),
                new Failure("an archive that ends in the middle", "Unexpected EOF in archive", """
                        - archive: /srv/f/full
                          source: cut.tar
                        """),
                new Failure(
                        "an archive that ends in the middle, for a new directory", "Unexpected EOF in archive", """
                        - archive: /srv/f/new/app
                          source: cut.tar
                        """),
                new Failure("an archive with a file where there is a directory", "conf", """
                        - archive: /srv/f/full
                          source: other.tar
                        """),
                new Failure("a tree at a version that does not exist", "v9", """
                        - git: /srv/f/new/tree
                          repository: file:///srv/f/origin
                          version: v9
                        """),
                new Failure("a tree whose part cannot be fetched", "gone", """
                        - git: /srv/f/new/tree
                          repository: file:///srv/f/origin
                          version: v4
                        """),
                new Failure("a tree that moves to what cannot be fetched whole", "gone", """
                        - git: /srv/f/cloned
                          repository: file:///srv/f/origin
                          version: v4
                        """),
                new Failure("a tree that moves to a repository that does not exist", "gone", """
                        - git: /srv/f/cloned
                          repository: file:///srv/f/gone
                          version: v2
                        """),
                new Failure("a tree with local changes", "changed by hand", """
                        - git: /srv/f/edited
                          repository: file:///srv/f/origin
                          version: v2
                        """),
                new Failure("a package that does not exist", "nosuch", """
                        - package: [fine, nosuch]
                        """),
                new Failure("a package that cannot be configured", "unwilling", """
                        - package: needy
                        """),
                new Failure("a repository that does not answer", "does not have a Release file", """
                        - repository: other
                          uris: file:///srv/f/gone
                          suites: ./
                        """),
                new Failure("a service that fails", "broken", """
                        - service: broken
                          running: true
                          enabled: true
                        """),
                new Failure("a user in an unknown group", "nosuch", """
                        - user: bob
                          groups: nosuch
                        """),
                new Failure("a user whose home cannot be made", "/proc", """
                        - user: bob
                          home: /proc/bob
                          password: "*"
                        """),
                new Failure("a group with the number of another", "the gid 0 belongs to another group", """
                        - group: typists
                          gid: 0
                        """),
                new Failure("a locale that does not exist", "xx_XX", """
                        - locale: xx_XX.UTF-8
                          default: true
                        """),
                new Failure("a host's name that it may not have", "'set the hostname to other' failed", """
                        - hostname: other
                        """));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aFailedOperationLeavesTheHostAsItWas(Failure failure) {
        site.file(
                "modules/failing/module.yaml", "resources:\n" + failure.items().indent(2));

        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--node", HOST));

        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).contains(failure.says());
        List<String> after = state();
        List<String> left = new ArrayList<>(after);
        left.removeAll(before);
        List<String> gone = new ArrayList<>(before);
        gone.removeAll(after);
        before = after;
        assertThat(left).as("left behind: " + result.all()).isEmpty();
        assertThat(gone).as("gone: " + result.all()).isEmpty();
    }

    private List<String> state() {
        return nodes.shell(HOST, "sh /root/state.sh").lines().toList();
    }
}
