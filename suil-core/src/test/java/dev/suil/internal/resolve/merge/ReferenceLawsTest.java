package dev.suil.internal.resolve.merge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Entries;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.problem.ProblemCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Generates data with references, and compares the result with a model that substitutes text. */
class ReferenceLawsTest {

    private static final int CASES = 400;
    private static final List<String> TEXTS = List.of("", "x", "/", "{", "}", "{k0}", "$1", "a b", "#", "\\");

    @Test
    void resultIsThatOfSubstitutionInAnyOrderOfKeys() {
        for (int seed = 0; seed < CASES; seed++) {
            Random random = new Random(seed);
            Map<String, Object> expected = new HashMap<>();
            List<String> lines = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                lines.add("k" + i + ": " + define(i, random, expected));
            }
            Collections.shuffle(lines, random);
            References references = references(lines);
            Entries<Written> resolved = Objects.requireNonNullElse(references.resolve(), read(lines));

            assertThat(references.broken()).as("seed %d", seed).isEmpty();
            assertThat(((Value) Contents.mapping(resolved, Origin.file(""))).toJava())
                    .as("seed %d: %s", seed, lines)
                    .isEqualTo(expected);
            assertThat(new References(resolved, "n", "r", Map.of()).resolve()).isNull();
        }
    }

    /** Defines a key from the keys before it, and adds its result to {@code expected}. */
    private static String define(int index, Random random, Map<String, Object> expected) {
        String key = "k" + index;
        String other = "k" + random.nextInt(Math.max(1, index));
        int kind = index == 0 ? 0 : random.nextInt(5);
        if (kind == 0) {
            expected.put(key, TEXTS.get(random.nextInt(TEXTS.size())));
            return "'" + expected.get(key) + "'";
        } else if (kind == 1) {
            expected.put(key, List.of(7L, expected.get(other)));
            return "\n  - 7\n  - !REF '{" + other + "}'";
        } else if (kind == 2 || !(expected.get(other) instanceof String)) {
            Object value = Objects.requireNonNull(expected.get(other));
            boolean inner = value instanceof List && random.nextBoolean();
            expected.put(key, inner ? ((List<?>) value).get(1) : value);
            return "!REF '{" + other + (inner ? ".1" : "") + "}'";
        }
        String text = TEXTS.get(random.nextInt(TEXTS.size()));
        String escaped = text.replace("{", "{{").replace("}", "}}");
        expected.put(key, text + expected.get(other) + text + "n");
        return "!REF '" + escaped + "{" + other + "}" + escaped + "{node}'";
    }

    @Test
    void exactlyTheReferencesThatLeadToACycleOrToNothingAreBroken() {
        for (int seed = 0; seed < CASES; seed++) {
            Random random = new Random(seed);
            int[] targets = random.ints(8, -3, 9).toArray(); // below 0 is a value, and k8 does not exist
            List<String> lines = new ArrayList<>();
            Map<String, ProblemCode> expected = new HashMap<>();
            for (int i = 0; i < targets.length; i++) {
                String end = random.nextBoolean() ? "" : "!";
                lines.add("k" + i + ": " + (targets[i] < 0 ? "x" : "!REF '{k" + targets[i] + "}" + end + "'"));
                int at = i;
                for (int steps = 0; steps < 9 && at >= 0 && at < 8; steps++) {
                    at = targets[at];
                }
                if (at >= 0) {
                    expected.put("k" + i, at == 8 ? ProblemCode.REF_MISSING : ProblemCode.REF_CYCLE);
                }
            }
            References references = references(lines);
            references.resolve();
            Map<String, ProblemCode> actual = new HashMap<>();
            references.broken().stream()
                    .map(References.Broken::problem)
                    .forEach(problem -> actual.put(String.valueOf(problem.path()), problem.code()));

            assertThat(actual).as("seed %d: %s", seed, lines).isEqualTo(expected);
        }
    }

    @Test
    void pathMayPassThroughAReferenceToItsOwnMapping() {
        References references =
                references(List.of("alias: !REF '{app}'", "app:", "  user: www", "  group: !REF '{alias.user}'"));
        references.resolve();

        assertThat(references.broken()).isEmpty();
    }

    @Test
    void pathThroughAReferenceIgnoresABrokenValueBesideIt() {
        References references = references(List.of(
                "alias: !REF '{app}'", "owner: !REF '{alias.user}'", "app:", "  user: www", "  home: !REF '{none}'"));
        references.resolve();

        assertThat(references.broken())
                .extracting(broken -> String.valueOf(broken.problem().path()))
                .containsExactly("app.home", "alias");
    }

    private static References references(List<String> lines) {
        return new References(read(lines), "n", "r", Map.of());
    }

    /** Reads the lines with both readers: a comment that is not ASCII keeps the fast one away. */
    private static Entries<Written> read(List<String> lines) {
        String text = String.join("\n", lines) + "\n";
        Entries<? extends Written> fast = entries(text);
        Entries<? extends Written> full = entries(text + "# \u00e9\n");
        assertThat(fast).isEqualTo(full);
        for (int i = 0; i < fast.size(); i++) {
            assertThat(fast.value(i).origin()).isEqualTo(full.value(i).origin());
        }
        return ArrayEntries.Builder.<Written>startingWith(fast, 0).build();
    }

    private static Entries<? extends Written> entries(String text) {
        ReadFile read = YamlReader.readLayer(text.getBytes(StandardCharsets.UTF_8), "f");
        assertThat(read.problems()).isEmpty();
        return Objects.requireNonNull(Contents.entries(read.root()));
    }
}
