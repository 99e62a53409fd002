package dev.suil.ssh.internal.transport.mina;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.config.ConfigFile;
import dev.suil.ssh.internal.transport.config.SshConfig;
import dev.suil.ssh.internal.transport.config.SshConfigReader;
import dev.suil.testing.Corpora;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests files from OpenSSH and other SSH libraries against the output of {@code ssh-keygen} and {@code ssh}. */
final class SshCorporaTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path scratch = Path.of("");

    private Path ssh = Path.of("");
    private final Map<String, List<String>> different = new TreeMap<>();
    private int right;

    @BeforeEach
    void find() {
        ssh = Corpora.folder("ssh");
    }

    @Test
    void hostLookupMatchesSshKeygen() throws IOException {
        for (Path answers : files("known_hosts", "expected-by-ssh-keygen.json")) {
            Path file = answers.resolveSibling("known_hosts");
            for (JsonNode question : read(answers).get("cases")) {
                String host = question.get("host").asText();
                String wanted = stream(question.get("matches"))
                        .map(line ->
                                line.get("line").asText() + line.get("marker").asText())
                        .collect(Collectors.joining(" "));
                count(wanted, lines(file, host), host);
            }
        }
        assertThat(different)
                .containsOnlyKeys("SISYPHUS.EXAMPLE.COM", "sisyphus.example.com", "prometheus.example.com");
        assertThat(right).isEqualTo(25);
    }

    private static String lines(Path file, String host) throws IOException {
        return KnownHosts.read(List.of(file), host, 22, host).lines().stream()
                .map(line ->
                        line.number() + (line.isMarked(null) ? "null" : line.isMarked("revoked") ? "REVOKED" : "CA"))
                .collect(Collectors.joining(" "));
    }

    @Test
    void patternsMatchAsInOpenSsh() throws IOException {
        for (JsonNode fact : read(ssh.resolve("patterns/openssh-match-facts.json"))) {
            String text = fact.get("args").get(0).asText();
            String pattern = fact.get("args").get(1).asText();
            boolean matches = fact.get("result").asInt() == 1;
            switch (fact.get("function").asText()) {
                case "match_pattern" ->
                    count(matches, ConfigFile.matches(List.of(pattern), text), pattern + " " + text);
                case "match_pattern_list" ->
                    count(matches, ConfigFile.matches(List.of(pattern.split(",")), text), pattern + " " + text);
                default -> {} // addresses with a prefix length are for the server's configuration
            }
        }
        assertThat(different).containsOnlyKeys("ABC abc", "abc ABC", "!b a", "a,!a b", " ");
        assertThat(right).isEqualTo(96);
    }

    @Test
    void fingerprintsMatchSshKeygen() throws IOException {
        for (Path answer : files("pubkeys", ".expected.json")) {
            String name = answer.getFileName().toString().replace(".expected.json", "");
            JsonNode expected = read(answer);
            String shown = expected.get("ssh_keygen_9_2").isNull()
                    ? expected.get("sha256_by_source").asText()
                    : expected.get("ssh_keygen_9_2").asText().split(" ")[1];
            String line = Files.readString(answer.resolveSibling(name + ".pub"), StandardCharsets.ISO_8859_1);
            Path known = Files.writeString(scratch.resolve("known_hosts"), "web " + line, StandardCharsets.ISO_8859_1);
            String fingerprint = KnownHosts.read(List.of(known), "web", 22, null).lines().stream()
                    .map(entry -> KnownHosts.fingerprint(entry.key()))
                    .findFirst()
                    .orElse("null");
            count(shown, fingerprint, name);
        }
        assertThat(different.keySet()).allMatch(name -> name.endsWith("-cert"));
        assertThat(right).isEqualTo(26);
    }

    @ParameterizedTest
    @CsvSource({"ssh, 85, 0", "/does/not/exist/ssh, 54, 31"})
    @Needs(programs = "ssh")
    @Tag(Tier.VERIFY)
    void hostConfigurationMatchesOpenSsh(String program, int allRight, int allDifferent) throws IOException {
        for (Path answers : files("ssh_config", ".expected-by-ssh-G.json")) {
            Path file = Path.of(answers.toString().replace(".expected-by-ssh-G.json", ""));
            for (JsonNode question : read(answers).get("cases")) {
                String host = question.get("host").asText();
                String wanted = question.has("error") ? "refused" : wanted(question, host);
                count(wanted, configured(program, file, host), file.getFileName() + " " + host);
            }
        }
        List<String> all = different.values().stream().flatMap(List::stream).toList();
        assertThat(all).as(different.toString()).hasSize(allDifferent);
        assertThat(right).isEqualTo(allRight);
    }

    private static String configured(String program, Path file, String host) {
        SshConfig config;
        try {
            config = new SshConfigReader(program, Map.of(), ChildEnvironment.withoutWorkspace())
                    .read(host, null, null, file);
        } catch (IOException e) {
            return "refused";
        }
        return "host=" + config.host() + " port=" + config.port() + " user=" + config.user() + " keys="
                + config.identityFiles().stream()
                        .filter(key -> !DEFAULT_KEYS.contains(key.getFileName().toString()))
                        .toList()
                + " proxy=" + config.proxyCommand() + " known="
                + config.knownHosts().contains(Path.of("/dev/null"));
    }

    private static final Set<String> DEFAULT_KEYS =
            Set.of("id_rsa", "id_ecdsa", "id_ecdsa_sk", "id_ed25519", "id_ed25519_sk", "id_xmss", "id_dsa");

    private static String wanted(JsonNode question, String name) {
        Map<String, String> options = new TreeMap<>();
        List<String> keys = new ArrayList<>();
        stream(question.get("non_default")).map(JsonNode::asText).forEach(line -> {
            String[] option = line.split(" ", 2);
            if (option[0].equals("identityfile")) {
                keys.add(option[1]);
            } else {
                options.put(option[0], option[1]);
            }
        });
        Path home = Path.of(System.getProperty("user.home"));
        String host = options.getOrDefault("hostname", name);
        String port = options.getOrDefault("port", "22");
        // ssh prints the command unexpanded, and expands it when it runs it
        @Nullable String command = options.get("proxycommand");
        return "host=" + host + " port=" + port
                + " user=" + options.getOrDefault("user", System.getProperty("user.name"))
                + " keys="
                + keys.stream()
                        .map(key -> home.resolve(key.replaceFirst("^~/", "")))
                        .filter(key -> !DEFAULT_KEYS.contains(key.getFileName().toString()))
                        .toList()
                + " proxy="
                + (command == null ? null : command.replace("%h", host).replace("%p", port))
                + " known=" + Objects.equals(options.get("userknownhostsfile"), "/dev/null");
    }

    private void count(Object wanted, Object was, String of) {
        if (wanted.equals(was)) {
            right++;
        } else {
            different.computeIfAbsent(of, key -> new ArrayList<>()).add("wanted " + wanted + ", was " + was);
        }
    }

    private List<Path> files(String folder, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(ssh.resolve(folder))) {
            return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }

    private static JsonNode read(Path file) throws IOException {
        return JSON.readTree(file.toFile());
    }

    private static Stream<JsonNode> stream(JsonNode list) {
        return Stream.iterate(0, i -> i < list.size(), i -> i + 1).map(list::get);
    }
}
