package dev.suil.cli.leaks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The value of {@code !ENV} reaches only its file: no output, record, plan, argument or child process. suil runs in its
 * own process, with this machine as the host. Wrappers note the arguments and the environment of what it starts.
 */
@Tag(Tier.CI)
@Tag(Subject.SECURITY)
final class EnvironmentLeaksTest {

    private static final String SCRIPT = """
            mkdir wrappers host site
            for program in git ssh any-editor; do
              printf '#!/bin/sh\\n{ echo "%s $*"; env; } >>%s/started\\nexec %s "$@"\\n' $program "$PWD" \\
                "$(command -v $program || echo true)" >wrappers/$program
            done
            chmod +x wrappers/*
            cd site
            mkdir -p data/nodes data/roles modules/m
            echo 'deployment: {connector: local, sudo: no, confirm: no}' >data/common.yaml
            echo 'modules: [m]' >data/roles/web.yaml
            echo '{role: web, m: {password: !ENV USED}}' >data/nodes/a.yaml
            echo '{role: web, m: {password: !ENV OF_ANOTHER_NODE}, deployment: {connector: openssh, ssh_host: 127.0.0.1, ssh_port: 1}}' >data/nodes/b.yaml
            cat >modules/m/module.yaml <<END
            resources:
              - {file: $ROOT/host/conf, content: '{{ password }}'}
              - {command: 'env >>$ROOT/started; cat; base64 -w0 $ROOT/host/conf', stdin: '{{ password }}', triggers: '{{ password }}'}
              - {when: 'fail | default(false)', command: 'cat $ROOT/host/conf; exit 3', creates: $ROOT/none}
            END
            git init -q && git add . && git -c user.name=a -c user.email=a@example.com commit -qm one
            """;

    @TempDir
    Path root;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void valueReachesOnlyItsFile(int round) throws IOException {
        Random random = new Random(Sample.seed() + round);
        String core = text(random, "ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz", 20);
        String around = text(random, "'\"\\$ \n%{#", 3 * round);
        SuilCommand plain = SuilCommand.in(root, Files.createDirectory(root.resolve("home")))
                .with("ROOT", root.toString());
        assertThat(plain.shell(SCRIPT).err()).isEmpty();
        String value = around + core + around;
        SuilCommand suil = new SuilCommand(root.resolve("site"), plain.env())
                .with(Map.of(
                        "USED",
                        value,
                        "OF_ANOTHER_NODE",
                        core,
                        "PUBLIC",
                        "is passed on",
                        "EDITOR",
                        "any-editor",
                        "SUIL_AGE_RECIPIENT",
                        Age.newKey().recipient(),
                        "SUIL_NODE_STATE",
                        root.resolve("state").toString(),
                        "PATH",
                        root.resolve("wrappers") + ":" + plain.env().get("PATH")));

        SuilCommand.Result result = suil.shell("""
                    suil apply --node a --dry-run --out plan.json -v
                    suil apply --plan plan.json --confirm -v
                    MORE=$USED suil apply --node a --confirm --json --set m.fail=true --set 'm.more=!ENV MORE' >../failed || :
                    suil apply --node b --dry-run || :
                    suil diff HEAD
                    suil edit data/nodes/a.yaml
                    """);

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(root.resolve("host/conf")).content().isEqualTo(value);
        assertThat(root.resolve("failed")).content().contains("***");
        assertThat(root.resolve("started")).content().contains("git -c", "ssh -", "editor ", "PUBLIC=is passed on");
        Needles needles = Needles.of(Map.of("value", core));
        Files.writeString(root.resolve("printed"), result.all());
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(needles.in(file)).as("%s", file).hasSize(file.endsWith("host/conf") ? 1 : 0);
            }
        }
    }

    private static String text(Random random, String characters, int length) {
        return random.ints(length, 0, characters.length())
                .mapToObj(at -> characters.substring(at, at + 1))
                .collect(Collectors.joining());
    }
}
