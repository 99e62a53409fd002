package dev.suil.cli.types;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends awkward strings through each quoting filter, and reads them back from the real program. */
@Tag(Tier.SUBJECT)
@Tag(Subject.TYPES)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        packages = Debs.READY)
final class RealNodesValuesTest {

    private static final Path FILES = Path.of("src/test/resources/nodes/values");
    private static final long SEED = Sample.seed() + 1L;
    private static final int RANDOM_VALUES = 60;

    private static final List<String> PIECES = List.of(
            "", " ", "\t", "\n", "\r", "\u0001", "\"", "'", "`", "\\", "\\\\", "\\n", "\\x41", "#", ";", "%", "%h", "$",
            "$HOME", "${a}", "{", "}", "(", "*", "=", ",", "-", "!", "&", "<", "a", "no", "0", "é", "日本", "😀");

    /** For each program, the values that its filter refuses. For logrotate, also those that are patterns. */
    private static final Map<String, String> LEFT_OUT = Map.of(
            "cron", ".*\n.*",
            "systemd", "(?!)",
            "nginx", ".*\\$.*",
            "postgresql", "(?!)",
            "mariadb", "(?!)",
            "redis", "(?!)",
            "haproxy", "",
            "logrotate", ".*[\n\r{}*].*");

    @ParameterizedTest
    @ValueSource(strings = {"web-01.example.com", "web-03.example.com"})
    void programsReadValuesAsWritten(String host, @TempDir Path scratch) throws IOException {
        RealNodes nodes = RealNodes.of(host);
        Map<String, List<String>> programs = new TreeMap<>();
        LEFT_OUT.forEach((program, leftOut) -> programs.put(
                program,
                values().stream().filter(one -> !one.matches("(?s)" + leftOut)).toList()));
        ExampleSite site = ExampleSite.in(scratch, nodes.host(host))
                .file(
                        "data/roles/values.yaml",
                        new ObjectMapper()
                                .writeValueAsString(
                                        Map.of("modules", List.of("values"), "values", Map.of("programs", programs))))
                .file("modules/values/module.yaml", Files.readString(FILES.resolve("module.yaml")))
                .node(nodes.host(host), "values", "deploy");
        for (String program : programs.keySet()) {
            site.file("modules/values/templates/" + program, Files.readString(FILES.resolve("templates/" + program)));
        }
        nodes.reset(host);
        nodes.shell(host, """
                printf '#!/bin/sh\\nexit 101\\n' >/usr/sbin/policy-rc.d && chmod 755 /usr/sbin/policy-rc.d &&
                DEBIAN_FRONTEND=noninteractive apt-get -q -y --no-install-recommends install \
                cron curl nginx haproxy logrotate postgresql mariadb-client redis-server""");
        nodes.copy(host, FILES.resolve("read.sh"), "/root/read.sh");

        site.apply("--all");

        programs.forEach((program, values) -> {
            String wanted = values.stream()
                    .map(value -> Base64.getEncoder().encodeToString(value.getBytes(UTF_8)))
                    .collect(Collectors.joining("\n"));
            String read = nodes.shell(
                    host, "echo '" + wanted + "' >/root/wanted; sh /root/read.sh " + program + " " + values.size());
            assertThat(read.lines()
                            .filter(line -> line.startsWith("="))
                            .map(line -> new String(Base64.getDecoder().decode(line.substring(1)), UTF_8)))
                    .as("%s, seed %d", program, SEED)
                    .containsExactlyElementsOf(values);
        });
    }

    private static List<String> values() {
        Random random = new Random(SEED);
        List<String> values = new ArrayList<>(PIECES);
        for (int i = 0; i < RANDOM_VALUES; i++) {
            values.add(random.ints(2 + random.nextInt(6), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining()));
        }
        return values;
    }
}
