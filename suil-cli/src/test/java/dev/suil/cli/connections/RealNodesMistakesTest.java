package dev.suil.cli.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The mistakes that need real users, sudo or apt. As in {@code MistakesTest}, the advice must fix each one. */
@Tag(Tier.SUBJECT)
@Tag(Subject.CONNECTIONS)
@Needs(hosts = "web-01")
final class RealNodesMistakesTest {
    private static final String HOST = "web-01.example.com";
    private static final String APPLY = "suil apply --all --confirm";
    private static final String MODULE = "modules/note/module.yaml";

    private final RealNodes nodes = RealNodes.of(HOST);
    private final ExampleSite site;

    RealNodesMistakesTest(@TempDir Path scratch) {
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/common.yaml", "deployment: {}\n")
                .file("data/roles/note.yaml", "modules: [note]\n")
                .file(MODULE, "resources: [{file: /etc/note, content: hello}]\n");
    }

    @BeforeEach
    void cleanHost() {
        nodes.reset(HOST);
    }

    @Test
    void wrongUserNamesItsSetting() {
        fails(as("deplyo"), "deplyo@", "check ssh_user");
        works(as("deploy"));
    }

    @Test
    void missingAndWrongSudoPasswordsNameTheirSetting() {
        SuilCommand admin = as("admin");

        fails(admin, "for a password", "set SUIL_SUDO_PASSWORD");
        fails(admin.with("SUIL_SUDO_PASSWORD", "wrong"), "the password of admin", "set SUIL_SUDO_PASSWORD");
        works(admin.with("SUIL_SUDO_PASSWORD", nodes.host(HOST).password()));
    }

    @Test
    void misspeltPackageIsFoundWithTheAdvisedSearch() {
        site.file(MODULE, "resources: [{package: crul}]\n");

        fails(as("deploy"), MODULE + ":1:", "no repository of the host has crul", "apt-cache search");
        String found = nodes.shell(HOST, "apt-cache search '^curl$' | cut -d ' ' -f 1");
        site.file(MODULE, "resources: [{package: " + found + "}]\n");
        works(as("deploy"));
    }

    @Test
    void misspeltPackageDoesNotFailWhatNeedsTheOtherPackages() {
        site.file(MODULE, "resources: [{package: [nginx, crul]}, {file: /etc/nginx/x, content: x}]\n");

        SuilCommand.Result result = as("deploy").line(APPLY);

        assertThat(result.all()).contains("has crul").doesNotContain("does not exist");
    }

    private SuilCommand as(String user) {
        return site.node(nodes.host(HOST), "note", user).suil();
    }

    private static void fails(SuilCommand suil, String... message) {
        SuilCommand.Result result = suil.line(APPLY);
        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(result.err()).contains(HOST).contains(message);
    }

    private static void works(SuilCommand suil) {
        SuilCommand.Result result = suil.line(APPLY);
        assertThat(result.exit()).as(result.all()).isZero();
    }
}
