package dev.suil.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.resource.Bytes;
import dev.suil.testing.SampleSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** The law of the diff for everyday commits to a workspace that looks up facts, with all, some and none of them saved. */
class OrdinaryCommitsTest {
    /** The commits that are errors, each with a word of its message. */
    private static final Map<String, String> WRONG =
            Map.of("misspell a variable", "'loglevel'", "restrict the backup keys", "must match");

    @TempDir
    Path scratch;

    private static Map<String, String> read(String name) throws IOException {
        return DiffJudge.files(Files.readString(Path.of("src/test/resources/diff", name)));
    }

    static Stream<String> commits() throws IOException {
        return read("commits.txt").keySet().stream().filter(name -> !WRONG.containsKey(name));
    }

    private static Map<String, String> after(String commit) throws IOException {
        Map<String, String> files = read("shop.txt");
        for (String edit : read("commits.txt").get(commit).lines().toList()) {
            String[] words = edit.replace("\\n", "\n").split(edit.contains("¦") ? " ¦ " : " ");
            switch (words[0]) {
                case "cp" -> files.put(words[2], files.get(words[1]));
                case "mv" -> files.put(words[2], files.remove(words[1]));
                case "rm" -> files.remove(words[1]);
                default -> {
                    assertThat(files.get(words[0])).contains(words[1]);
                    files.put(words[0], files.get(words[0]).replace(words[1], words[2]));
                }
            }
        }
        return files;
    }

    @ParameterizedTest
    @SampleSource(value = "commits", few = 2)
    void nothingIsMissedOrInvented(String commit) throws IOException {
        Map<String, String> old = read("shop.txt");
        Map<String, String> now = after(commit);
        DiffJudge judge = new DiffJudge(scratch);
        Map<String, List<String>> real = new HashMap<>();
        for (Map<String, String> files : List.of(old, now)) {
            for (PossibleResources node : PossibleResources.of(judge.open(files, true), Run.all(), null)) {
                for (PossibleResources.Item item : node.items()) {
                    Object content = item.fields().getOrDefault("content", "");
                    String text = content instanceof Bytes bytes
                            ? new String(bytes.toArray(), StandardCharsets.UTF_8)
                            : content.toString();
                    real.put(
                            (files.equals(old) ? "-" : "+") + node.node() + item.id(),
                            text.lines().toList());
                }
            }
        }
        for (Predicate<String> saved : List.<Predicate<String>>of(
                node -> false,
                node -> node.endsWith("1"),
                node -> old.containsKey("data/nodes/" + node + ".yaml"),
                node -> true)) {
            for (Difference row : judge.check(old, now, saved, Run.all()).differences()) {
                row.details().stream()
                        .filter(detail ->
                                detail.what().equals("content") && detail.diff().isPresent())
                        .flatMap(detail -> withoutConditionalLines(detail.diff().orElseThrow())
                                .lines())
                        .filter(line -> line.matches("[-+].*"))
                        .forEach(line -> row.nodes().stream()
                                // A file that only may come, as the row says, need not exist.
                                .filter(node -> row.doubt().isEmpty()
                                        || real.containsKey(line.charAt(0) + node + row.subject()))
                                .forEach(node -> assertThat(real.get(line.charAt(0) + node + row.subject()))
                                        .as("%s on %s", line, node)
                                        .anyMatch(known(line.substring(1)))));
            }
        }
    }

    /** The lines between {@code <if ...>} and {@code <end>} need not be in the file. */
    private static String withoutConditionalLines(String diff) {
        return diff.replaceAll("(?m)^[-+]<if [^<\n]*>\n([-+][^<\n]*\n)*(?=[-+]<end>)", "");
    }

    /** Matches the lines that {@code shown} can stand for. */
    private static Predicate<String> known(String shown) {
        return Pattern.compile(Stream.of(shown.split("<.*>|\\[unencrypted]", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*")))
                .asMatchPredicate();
    }

    @Test
    void mistakeIsAnErrorWithoutFacts() throws IOException {
        DiffJudge judge = new DiffJudge(scratch);
        OpenWorkspace before = judge.open(read("shop.txt"), false);
        assertThat(before.check().problems()).isEmpty();

        for (Map.Entry<String, String> commit : WRONG.entrySet()) {
            OpenWorkspace after = judge.open(after(commit.getKey()), false);
            assertThat(after.check().problems()).first().asString().contains(commit.getValue());
            assertThat(WorkspaceDiff.of(before, after).problems())
                    .first()
                    .asString()
                    .contains(commit.getValue());
        }
    }

    @Test
    void anotherCommandOfALookedUpFactMayChangeItsReaders() throws IOException {
        DiffJudge judge = new DiffJudge(scratch);
        Map<String, String> now = read("shop.txt");
        now.compute("modules/backup-client/module.yaml", (path, text) -> text.replace("backup-key", "other-key"));

        for (boolean saved : List.of(true, false)) {
            assertThat(judge.check(read("shop.txt"), now, saved, Run.all()).differences())
                    .singleElement()
                    .satisfies(row -> assertThat(row.causes()).contains("modules/backup-client/module.yaml:2"))
                    .asString()
                    .contains("backup-01", "other-key", "read in another way");
        }
    }

    @Test
    void renamedNodeEndsNoAccess() throws IOException {
        WorkspaceDiff diff = new DiffJudge(scratch)
                .check(
                        read("shop.txt"),
                        after("rename a web server"),
                        node -> !node.equals("web-02b"),
                        Run.node("backup-01"));

        assertThat(diff.differences())
                .isNotEmpty()
                .allMatch(row -> row.risk().isEmpty() && row.doubt().isPresent());
    }

    @Test
    void renamedRoleIsTheCauseOfALookedUpValue() throws IOException {
        DiffJudge judge = new DiffJudge(scratch);
        Map<String, String> old = read("shop.txt");
        Map<String, String> now = after("rename a role");
        Stream.of(old, now)
                .forEach(files -> files.compute(
                        "data/roles/web.yaml",
                        (path, text) ->
                                text.replace("role: db, format: \"{value} {node}", "format: \"{value} {role}")));

        assertThat(judge.check(old, now, true, Run.node("web-01")).differences())
                .isNotEmpty()
                .allSatisfy(row -> assertThat(row.causes())
                        .map(cause -> cause.split("[: ]", 2)[0])
                        .containsOnly("data/nodes/lb-01.yaml"));
    }
}
