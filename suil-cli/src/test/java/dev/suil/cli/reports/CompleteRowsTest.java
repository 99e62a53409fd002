package dev.suil.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A review shows all that may happen, and nothing else. */
@Tag(Tier.VERIFY)
@Needs(linux = true, programs = "git")
final class CompleteRowsTest extends PruningHost {
    @BeforeEach
    void key() throws IOException {
        Age.NewKey key = Age.newKey();
        write(".env", "SUIL_AGE_KEY=" + key.identity() + "\nSUIL_AGE_RECIPIENT=" + key.recipient());
    }

    @Test
    void commandThatAnEarlierStepMayStartHasARow() throws IOException {
        String file = "{file: HOST/%s, content: '%s'}";
        String command = "{command: %s HOST/lock, name: unlock, only_if: cd HOST && test -s lock}";
        resources(file.formatted("lock", "x"), command.formatted("rm -f"));
        assertThat(suil(0, "apply --all --dry-run")).contains("? command unlock");

        resources(file.formatted("other", "1"), command.formatted("rm -f"));
        apply();
        resources(file.formatted("other", "2"), command.formatted("rm -f"));
        assertThat(suil(0, "apply --all --dry-run")).doesNotContain("unlock");
        resources(file.formatted("other", "2"), command.formatted("rm"));
        assertThat(suil(0, "apply --all --dry-run")).contains("? command unlock");
    }

    @Test
    void knownCommandHasARowIfItsConditionNamesWhatChanges() throws IOException {
        String command = "{command: touch HOST/b, name: follow, unless: test -e HOST/b || grep -q 1 HOST/a}";
        resources("{file: HOST/a, content: '1'}", command);
        apply();
        resources("{file: HOST/a, content: '2'}", command);

        assertThat(suil(0, "apply --all --dry-run --out HOST/plan")).contains("? command follow");
        assertThat(suil(0, "apply --plan HOST/plan --confirm")).contains("run follow");
        assertThat(host.resolve("b")).exists();
    }

    @Test
    void oldLineOfAFileWithASecretIsShownOnlyIfItIsProvablyPublic() throws IOException {
        String file = "{file: HOST/env, content: \"port %s\\n{{ key }}\\nend\\n\"}";
        write("data/roles/web.yaml", "modules: [m]\nm:\n  key: " + encrypted("tr0ub4dor"));
        resources(file.formatted("3020"));
        apply();
        resources(file.formatted("3021"));
        assertThat(suil(0, "apply --all --dry-run"))
                .contains("-port 3020", "+port 3021")
                .doesNotContain("tr0ub4dor");

        String applied = Files.readString(host.resolve("env"));
        Files.writeString(host.resolve("env"), applied.replace("3020", "by-hand"));
        assertThat(suil(0, "apply --all --dry-run")).contains("+port 3021").doesNotContain("by-hand");

        Files.writeString(host.resolve("env"), applied);
        write("data/roles/web.yaml", "modules: [m]\nm:\n  key: " + encrypted("c0rrecth0rse"));
        assertThat(suil(0, "apply --all --dry-run")).contains("+port 3021").doesNotContain("tr0ub4dor", "c0rrecth0rse");
        resources("{file: HOST/env, content: \"port 3021\\nend\\n\"}");
        assertThat(suil(0, "apply --all --dry-run")).doesNotContain("tr0ub4dor");
    }

    @Test
    void rotatedSecretConcernsOnlyTheModulesThatUseIt() throws IOException {
        String role = "modules: [vars, m, plain, asking, computing]\nvars:\n  port: 80\n  key: ";
        module("vars", "description: shared");
        resources("{file: HOST/m, content: '{{ key }}'}");
        module("plain", "resources: [{file: HOST/plain, content: '{{ port }}'}]");
        module("asking", "resources: [{file: HOST/asking, content: '{{ host.cpus }}'}]");
        module("computing", "resources: [{file: HOST/computing, content: '{{ key | length }}'}]");
        for (String name : List.of("m", "plain", "asking", "computing")) {
            write("modules/" + name + "/data/role-defaults.yaml", name + ": {}");
        }
        write("data/roles/web.yaml", role + encrypted("tr0ub4dor"));
        SuilCommand.in(workspace(), folder)
                .shell("git init -q && git add -f . && git -c user.name=a -c user.email=a@example.com commit -qm one");
        write("data/roles/web.yaml", role + encrypted("c0rrecth0rse"));

        assertThat(suil(0, "diff HEAD")).contains("HOST/m", "computing").doesNotContain("plain", "asking");
    }

    private String encrypted(String text) {
        return SuilCommand.in(workspace(), folder).run("encrypt", text).out();
    }
}
