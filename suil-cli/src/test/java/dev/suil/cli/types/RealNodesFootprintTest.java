package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.ForeignJar;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Purge keeps what a resource claims, and the undo restores it, for built-in types and for types in a jar. */
@Tag(Tier.CI)
@Tag(Subject.TYPES)
@Needs(hosts = "web-01")
final class RealNodesFootprintTest {
    private static final String ONE = "web-01.example.com";
    private static final String KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFjqj9JhcuhSu6kUHhwkwfAEfye0lNdHbFX+Sw+7T8QT";

    /** Names its file only in {@code fills()}. */
    private static final String FILLING = """
            package acme;
            import dev.suil.resource.*;
            import java.util.*;

            @Description("A file with one line.")
            public record NoteType(String path, @Description("The line.") String text) implements ResourceType, Resource {
                private Fact<?, Boolean> fact() {
                    return HostChecks.succeeds(new Command(List.of("grep", "-qxF", text, path), false));
                }
                public ResourceId id() { return new ResourceId("note", path); }
                public Set<Fact<?, ?>> reads() { return Set.of(fact()); }
                public Set<String> fills() { return Set.of(path); }
                public Plan plan(Facts facts, boolean force) {
                    return facts.get(fact()) && !force ? Plan.nothing() : new Plan(
                            List.of(new Change.Attribute("text", null, text)),
                            List.of(Operation.of("write", "echo " + Sh.quote(text) + " >" + Sh.quote(path))),
                            Map.of(fact(), true));
                }
            }
            """;

    /** Changes something that is not a file, and brings its own backup. */
    private static final String SCRIPTED = """
            package acme;
            import dev.suil.resource.*;
            import java.util.*;

            @Description("An interface with small packets.")
            public record MtuType(String link) implements ResourceType, Resource {
                private Fact<?, Boolean> fact() {
                    return HostChecks.succeeds(new Command(List.of("ip link show " + link + " | grep 'mtu 1400'"), true));
                }
                public ResourceId id() { return new ResourceId("mtu", link); }
                public Set<Fact<?, ?>> reads() { return Set.of(fact()); }
                public Footprint footprint() {
                    return Footprint.of(Claim.of("mtu", link).saved(Backup.script(
                            "save() { ip -o link show $1 | cut -d ' ' -f 5 >$saved; }\\n"
                                    + "restore() { ip link set $1 mtu $(cat $saved); }", link)));
                }
                public Plan plan(Facts facts, boolean force) {
                    return facts.get(fact()) && !force ? Plan.nothing() : new Plan(
                            List.of(new Change.Attribute("mtu", null, "1400")),
                            List.of(Operation.of("set", "ip link set " + link + " mtu 1400")),
                            Map.of(fact(), true));
                }
            }
            """;

    private final RealNodes nodes = RealNodes.of(ONE);

    @TempDir
    private Path scratch;

    private ExampleSite site;

    @BeforeEach
    void cleanHost() {
        nodes.reset(ONE);
        site = ExampleSite.in(scratch, nodes.host(ONE))
                .file("data/roles/own.yaml", "modules: [first, later]\n")
                .file("modules/later/module.yaml", "resources: []\n")
                .node(nodes.host(ONE), "own", "deploy");
    }

    @Test
    void purgeKeepsWhatIsDeclaredUnderAnyName() {
        nodes.shell(ONE, """
                mkdir -p /srv/homes /srv/real /srv/new; ln -s /srv/homes /people; ln -s real /srv/a; ln -s a /srv/b
                useradd -m ann; useradd -m -d /people/bob bob; ln -s /srv/real/target /etc/followed
                install -d -o ann /home/ann/.ssh; touch /home/ann/.ssh/stray /srv/real/stray /srv/new/stray
                """);
        site.file("modules/first/module.yaml", """
                resources:
                  - {user: cy, home: /srv/cy}
                  - {user: di}
                  - {authorized_key: [ann, bob, cy, di], key: KEY}
                  - {known_host: git, user: ann, key: KEY}
                  - {file: /srv/b/linked, content: x}
                  - {file: /etc/followed, content: x, follow: yes}
                  - {link: /srv/c, target: new}
                  - {file: /srv/c/fresh, content: x}
                """.replace("KEY", KEY));
        site.file("modules/later/module.yaml", """
                resources:
                  - directory: [/home/ann/.ssh, /srv/homes/bob, /srv/cy, /home/di, /srv/real, /srv/new]
                    purge: yes
                """);

        convergesTo(
                "find /home/ann/.ssh /home/di /srv -type f | sort",
                "/home/ann/.ssh/authorized_keys",
                "/home/ann/.ssh/known_hosts",
                "/home/di/.ssh/authorized_keys",
                "/srv/cy/.ssh/authorized_keys",
                "/srv/homes/bob/.ssh/authorized_keys",
                "/srv/new/fresh",
                "/srv/real/linked",
                "/srv/real/target");
    }

    @Test
    void typeThatOnlyFillsAPathSurvivesPurge() throws IOException {
        jar(Map.of("NoteType", FILLING));

        survivesPurge();
    }

    @Test
    void thingsOfTypesInAJarArePrunedAfterTheJarIsGone() throws IOException {
        String flag = FILLING.replace("NoteType", "FlagType")
                .replace("\"note\"", "\"flag\"")
                .replace("public Set<String> fills() { return Set.of(path); }", """
                        public Footprint footprint() {
                            return Footprint.of(Claim.thing("flag", path, Removal.script(
                                    "exists() { test -e $1; }; remove() { rm $1; }", path)));
                        }""");
        jar(Map.of("NoteType", FILLING, "FlagType", flag));
        nodes.shell(ONE, "echo old | tee /srv/found-note >/srv/found-flag");
        site.node(nodes.host(ONE), "own", "deploy", "  workspace: ours").file("modules/first/module.yaml", """
                resources:
                  - {note: [/srv/note, /srv/found-note], text: new}
                  - {flag: [/srv/flag, /srv/found-flag], text: new}
                """);
        site.apply("--all");

        site.file("data/roles/own.yaml", "modules: []\n").apply("--all", "--prune");

        assertThat(nodes.shell(ONE, "cd /srv; grep '' *")).isEqualTo("found-flag:new\nfound-note:old");
    }

    @Test
    void typeWithItsOwnBackupGoesBack() throws IOException {
        jar(Map.of("MtuType", SCRIPTED));
        site.file("modules/first/module.yaml", """
                resources: [{mtu: lo, notify: restart broker}]
                handlers: {restart broker: {command: "! ip link show lo | grep 1400 && touch /serves"}}
                """);

        assertThat(site.suil().run(ExampleSite.applyArguments("--all")).all())
                .contains("rolled back to the old mtu lo");
        assertThat(nodes.shell(ONE, "ls /serves")).isEqualTo("/serves");
    }

    @Test
    void typeThatOnlyFillsAPathIsUndone() throws IOException {
        jar(Map.of("NoteType", FILLING));
        nodes.shell(ONE, "mkdir /srv/notes; echo old >/srv/notes/a");

        isUndone("");
    }

    @Test
    void typesWithFootprintsSurvivePurgeAndAreUndone() throws IOException {
        String note = Files.readString(Path.of("../suil-core/src/test/java/acme/NoteType.java"));
        jar(Map.of("NoteType", note, "MtuType", SCRIPTED));

        survivesPurge();
        isUndone("  - mtu: lo\n");

        assertThat(nodes.shell(ONE, "ip link show lo")).contains("mtu 65536");
    }

    private void survivesPurge() {
        nodes.shell(ONE, "mkdir /srv/notes; touch /srv/notes/stray");
        site.file("modules/first/module.yaml", "resources: [{note: /srv/notes/a, text: old}]\n");
        site.file("modules/later/module.yaml", "resources: [{directory: /srv/notes, purge: yes}]\n");
        convergesTo("ls /srv/notes", "a");
    }

    private void isUndone(String more) {
        site.file("modules/first/module.yaml", """
                resources:
                  - {note: /srv/notes/a, text: new}
                  - {note: /etc/ssh/sshd_config.d/users.conf, text: AllowUsers root, notify: restart ssh}
                """ + more);

        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--node", ONE));

        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).contains("the host undid them", "logging in works again");
        assertThat(nodes.script("ssh", ONE, "cat /srv/notes/a")).isEqualToIgnoringWhitespace("old");
    }

    /** After one apply, neither a whole run nor the purging module alone has anything to do. */
    private void convergesTo(String question, String... lines) {
        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--node", ONE));
        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(nodes.shell(ONE, question).lines()).as(result.all()).containsExactly(lines);
        for (SuilCommand.Result again : List.of(
                site.suil().run("apply", "--node", ONE, "--dry-run", "--detailed-exit-code"),
                site.suil().run("apply", "--node", ONE, "--dry-run", "--detailed-exit-code", "--module", "later"))) {
            assertThat(again.exit()).as(again.all()).isZero();
        }
    }

    private void jar(Map<String, String> types) throws IOException {
        site.file("modules/first/requires.yaml", "[types]\n").file("modules/types/README.md", "Types.\n");
        ForeignJar.write(
                site.folder().resolve("modules/types/types.jar"),
                scratch,
                types,
                List.of(List.of("dev.suil.resource.ResourceType", "acme." + String.join("\nacme.", types.keySet()))));
    }
}
