package dev.suil.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.releases.BuiltSuil;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A workspace that 0.6.0 has drafted from two roles, with a shared handler and a list that has a default. */
@Tag(Tier.SUBJECT)
@Tag(Subject.RELEASES)
@Needs(
        linux = true,
        programs = {"git", "mvn"})
final class ReleasedDraftsTest {

    private static final String IMPORT = "import ansible ../project/hosts --playbook ../project/";

    @TempDir
    Path scratch;

    private Path host;
    private SuilCommand suil;

    @BeforeEach
    void draft() throws IOException {
        host = Files.createDirectory(scratch.resolve("host"));
        write("project/hosts", "[web]\na");
        write("project/site.yml", "- {hosts: web, roles: [one, two], handlers: [{name: log, shell: echo >>HOST/log}]}");
        write("project/roles/one/defaults/main.yml", "networks: [x]\ndb_password: changeme");
        write(
                "project/roles/one/tasks/main.yml",
                "- {copy: {dest: HOST/one, content: '{{ networks | join }}'}, notify: log}");
        write(
                "project/roles/two/tasks/main.yml",
                "- {copy: {dest: HOST/two, content: '{{ db_password }}'}, notify: log}");
        suil = SuilCommand.in(Files.createDirectory(scratch.resolve("suil")), scratch);
        released(IMPORT + "site.yml");
    }

    private void write(String name, String text) throws IOException {
        AnsiblePair.write(scratch.resolve(name), text.replace("HOST", host.toString()) + "\n");
    }

    private String released(String arguments) {
        return output(BuiltSuil.of("87e2f607").run(suil, arguments.split(" ", -1)));
    }

    private String current(String arguments) {
        return output(suil.line("suil " + arguments));
    }

    /** The files and handlers of a plan, in order. */
    private static List<String> rows(String plan) {
        return Pattern.compile("file \\S+|> \\S*log")
                .matcher(plan)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static String output(SuilCommand.Result result) {
        assertThat(result.exit()).as(result.all()).isZero();
        return result.out();
    }

    @Test
    void draftOfTheLastReleasePlansWhatItDid() throws IOException {
        try (EmbeddedNode node = EmbeddedNode.builder().root(host).start()) {
            write(
                    "suil/data/nodes/a.yaml",
                    "role: web\nvars: {networks: [z]}\ndeployment: "
                            + new ObjectMapper().writeValueAsString(node.deployment()));
            String plan = "apply --all --dry-run";
            assertThat(rows(current(plan))).hasSize(3).isEqualTo(rows(released(plan)));
            released("apply --all --confirm");
            assertThat(host.resolve("one")).hasContent("xz");
            current("apply --all --dry-run --detailed-exit-code");

            write("project/more.yml", "- {hosts: web, roles: [three]}");
            write("project/roles/three/tasks/main.yml", "- copy: {dest: HOST/three, content: three}");
            current(IMPORT + "more.yml");

            assertThat(current("apply --all --confirm")).contains("/three").doesNotContain("/one", "/two");
        }
    }

    @Test
    void exportNamesTheDefaultsOfAnOldDraft() throws IOException {
        write("suil/data/nodes/a.yaml", "role: web\nvars: {networks: [z]}");

        assertThat(current("nodes --ansible")).isEqualTo(released("nodes --ansible"));
        assertThat(suil.line("suil nodes --ansible").err()).contains("vault: db_password [");
    }
}
