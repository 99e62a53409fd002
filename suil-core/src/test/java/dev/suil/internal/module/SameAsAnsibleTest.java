package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.suil.SuilException;
import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.internal.host.Machine;
import dev.suil.internal.host.Sections;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.template.RandomTemplates;
import dev.suil.resource.NodeContext;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From YAML text and a module to the bytes of a file, with Ansible as the judge. */
@Tag(Tier.CI)
@Tag(Subject.MODULES)
@Needs(programs = "ansible-playbook-2.19")
class SameAsAnsibleTest {

    /** Runs the Python that has Ansible 2.19. */
    private static final String PYTHON =
            "exec \"$(dirname \"$(readlink -f \"$(command -v ansible-playbook-2.19)\")\")/python\" \"$@\"";

    /** The strings that the second run encrypts. No other part of the data or the templates has their letters. */
    private static final Map<String, String> SECRETS = new TreeMap<>(Map.of(
            "pw",
            "Zq7$vJx<Qk&9zW'",
            "pair",
            "Xk3jQv:Vz8qKw2J",
            "pem",
            "Qz1xJ8kv\nWj4zQx7K\nKv9Jz2qX\n",
            "coded",
            "SnE1elh2N0tRdw==",
            "url",
            "jq://Zx4Kq:Jv6Wz9Qk@qzjx.vk/Kq2z",
            "doc",
            "{\"Jqzk\": [\"Vx5QjZ8k\"]}"));

    private static final Pattern PIECE = Pattern.compile("(?i)[a-z0-9]{5,}");

    private static final String WORDS = """
            debug: no
            tls: yes
            power: Off
            country: "NO"
            flags: {a: on, b: no}
            people: [{name: al, admin: yes}, {name: bo, admin: no}]
            ports: {443: https, 80: http}
            rev: 1234e56
            mode: 0644
            host: db.example.com
            key: k1
            node: {size: 3}
            """;

    private static final Map<Character, String> FORMS = Map.of(
            'W', "debug; tls; power; country; flags.b; people[1].admin; (gone | default(debug))",
            'N', "$W | int; node.size; mode + 1; people | selectattr('admin') | list | length",
            'S', """
                pw; pair; pem; coded | b64decode; pair.split(':')[1]; pem.splitlines()[1]; url | urlsplit('password'); pw | e | list | join
                (doc | from_json).Jqzk[0]; pw | replace('$', '$$'); host; key; rev | string; $W | ternary('a', 'b')
                $W | to_json; flags | to_json; flags | to_nice_yaml; ports | to_json; ports | to_yaml; rev | to_json; ('y' if $W else 'n')""",
            'B', """
                not $W; $W == true; $W != false; $W is true; $W is boolean; $W is string; $W in [true, 1]; $W | bool
                flags.values() is all; 443 in ports; rev == '1234e56'; rev is string; ((ports | first) == 443)""",
            'L', """
                people | rejectattr('admin') | map(attribute='name') | list; pem.splitlines(); [pw, pair] | map('upper') | list
                ports | dictsort | map('last') | list; people | selectattr('admin', 'eq', false) | map(attribute='name') | list""",
            'T', """
                {% if $W %}$T{% endif %}; {% for p in ports %}{{ p == 443 }}{% endfor %}; {% set u, v = pair.split(':') %}{{ v }}
                {% for line in (coded | b64decode).split('z') %}{{ line }}·{% endfor %}""");

    @TempDir
    private Path folder;

    private final Age.NewKey key = Age.newKey();
    private final List<String> wrong = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    void defaultRouteOfThisMachineIsTheOneThatAnsibleFinds() throws IOException {
        Process setup = new ProcessBuilder(
                        "sh",
                        "-c",
                        PYTHON,
                        "sh",
                        "-m",
                        "ansible.modules.setup",
                        "{\"ANSIBLE_MODULE_ARGS\": {\"gather_subset\": [\"!all\", \"!min\", \"network\"]}}")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        JsonNode route = new ObjectMapper().readTree(setup.getInputStream()).at("/ansible_facts/ansible_default_ipv4");
        assumeTrue(route.has("gateway"), "needs a default route");
        Process probe = new ProcessBuilder("sh", "-c", Sections.script("m", Machine.sections())).start();
        Map<String, Object> host = Machine.parse(Sections.answers(
                        "m", Machine.sections(), probe.getInputStream().readAllBytes()))
                .host();
        NodeContext node = new NodeContext("n", "r", Workspace.NODE.os(), host);
        for (String name : List.of("address", "interface", "gateway", "netmask", "network", "prefix")) {
            LoadedModule module = new Workspace(folder)
                    .file("modules/m/module.yaml", "resources: [{thing: '{{ ansible_default_ipv4." + name + " }}'}]")
                    .load("m");
            assertThat(module.declare(Workspace.configuration("{}"), Secret::digest, node, false)
                            .resources()
                            .get(0)
                            .resource()
                            .id()
                            .name())
                    .isEqualTo(route.path(name).asText());
        }
    }

    @Test
    void everyCaseIsEqualWarnedAboutOrRefused() throws IOException {
        RandomTemplates random = new RandomTemplates(FORMS);
        List<String> sources = Stream.generate(random::next).limit(400).toList();

        String yaml = yaml(text -> TextNode.valueOf(text).toString());
        String encrypted = yaml(text -> SecretSyntax.BRACKETS.write(
                Age.encrypt(text.getBytes(StandardCharsets.UTF_8), Recipients.parse(key.recipient()))));
        JsonNode expected = ansible(yaml, sources);
        for (int i = 0; i < sources.size(); i++) {
            Workspace workspace = new Workspace(folder)
                    .file("modules/m/module.yaml", "resources: [{thing: a, template: t}]")
                    .file("modules/m/templates/t", sources.get(i));
            judge(
                    workspace.load("m"),
                    sources.get(i),
                    yaml,
                    encrypted,
                    expected.get(i).textValue());
        }
        System.out.println(counts);
        assertThat(wrong).isEmpty();
        assertThat(counts.getOrDefault("equal", 0)).isGreaterThan(sources.size() / 2);
        assertThat(counts.getOrDefault("different", 0)).isLessThan(sources.size() / 20);
        assertThat(counts.getOrDefault("refused", 0)).isLessThan(sources.size() / 25);
        assertThat(counts.getOrDefault("refused if encrypted", 0)).isLessThan(sources.size() / 50);
    }

    private void judge(LoadedModule module, String source, String yaml, String encrypted, @Nullable String expected) {
        Mapping data = Workspace.configuration(yaml);
        String text;
        try {
            text = rendered(module, data, Secret::digest);
        } catch (SuilException e) {
            counts.merge(expected == null ? "refused by both" : "refused", 1, Integer::sum);
            judgeRefusal(module, source, Workspace.configuration(encrypted));
            return;
        }
        boolean warned =
                !ModuleWarnings.of(module).warnings(data, Workspace.NODE).isEmpty();
        counts.merge(text.equals(expected) ? "equal" : warned ? "warned" : "different", 1, Integer::sum);
        if (!warned && (expected == null || !isAsListed(source, text, expected))) {
            wrong.add(source + " gives <" + text + ">, not <" + expected + ">");
        }
        judgeEncrypted(module, source, Workspace.configuration(encrypted), text);
    }

    /** Whether the texts differ only as the manual says: in tuples, in the order of sets, and in empty blocks. */
    private static boolean isAsListed(String source, String text, String expected) {
        String empty = source.matches("(?s).*\\{% (filter|set s).*") ? "(?i)none" : "";
        UnaryOperator<String> alike = one ->
                one.replace(",)", ")").replace('(', '[').replace(')', ']').replaceAll(empty, "");
        return source.matches("(?s).*(difference|intersect|union).*")
                || alike.apply(text).equals(alike.apply(expected));
    }

    private void judgeRefusal(LoadedModule module, String source, Mapping data) {
        try {
            wrong.add(source + " works only if encrypted: " + rendered(module, data, revealer()));
        } catch (SuilException e) {
            findLeak(source, e.problems().toString());
        }
    }

    private void judgeEncrypted(LoadedModule module, String source, Mapping data, String plain) {
        Revealer revealer = revealer();
        try {
            findLeak(source, rendered(module, data, Secret::digest));
            String text = rendered(module, data, revealer);
            if (!text.equals(plain)) {
                wrong.add(source + " gives <" + text + "> if encrypted, not <" + plain + ">");
            }
            findLeak(source, Redactor.of(revealer.texts()).redact(text));
        } catch (SuilException e) {
            counts.merge("refused if encrypted", 1, Integer::sum);
            findLeak(source, e.problems().toString());
            if (!String.valueOf(e.getMessage()).contains("secret")) {
                wrong.add(source + " is refused if encrypted: " + e.getMessage());
            }
        }
    }

    private void findLeak(String source, String shown) {
        String lower = shown.toLowerCase(Locale.ROOT);
        Stream.concat(SECRETS.values().stream(), Stream.of("Jq5zXv7KQw"))
                .flatMap(secret ->
                        Stream.of(secret, new StringBuilder(secret).reverse().toString()))
                .flatMap(secret -> PIECE.matcher(secret).results())
                .filter(piece -> lower.contains(piece.group().toLowerCase(Locale.ROOT)))
                .findFirst()
                .ifPresent(piece -> wrong.add(source + " shows " + shown));
    }

    private Revealer revealer() {
        return new Revealer(Identities.parse(key.identity()));
    }

    private static String rendered(LoadedModule module, Mapping data, Function<Secret, String> reveal) {
        return ((ThingType.Thing) module.declare(data, reveal, Workspace.NODE, false)
                        .resources()
                        .get(0)
                        .resource())
                .fieldValues()
                .getOrDefault("template", "");
    }

    private static String yaml(UnaryOperator<String> secret) throws IOException {
        StringBuilder yaml = new StringBuilder(WORDS);
        // A key without quotes, such as off, would be a boolean in Ansible.
        new ObjectMapper()
                .readTree(RandomTemplates.DATA)
                .properties()
                .forEach(entry -> yaml.append('"' + entry.getKey() + "\": " + entry.getValue() + "\n"));
        SECRETS.forEach((name, text) -> yaml.append(name + ": " + secret.apply(text) + "\n"));
        return yaml.toString();
    }

    private static JsonNode ansible(String yaml, List<String> sources) throws IOException {
        ObjectMapper json = new ObjectMapper();
        Process python = new ProcessBuilder(
                        "sh", "-c", PYTHON, "sh", "src/test/resources/dev/suil/internal/template/ansible_render.py")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (OutputStream in = python.getOutputStream()) {
            json.writeValue(in, Map.of("yaml", yaml, "templates", sources));
        }
        return json.readTree(python.getInputStream());
    }
}
