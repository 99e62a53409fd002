package dev.suil.ssh.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.diff.WorkspaceDiff;
import dev.suil.ssh.report.Diffs;
import dev.suil.ssh.report.Report;
import dev.suil.testing.Sample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The Access rows of a diff do not depend on how the fields of an object are spread over items and modules. */
final class SplitItemsTest extends TwoRevisions {

    private static final String KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0";

    /** An object, and the fields that each of its two halves can have. */
    private record Thing(String head, String field, List<String> values, List<String> others) {

        /** Its two halves, and the one item that equals them. None if it is not declared. */
        List<String> items(Random random) {
            if (random.nextInt(4) == 0) {
                return List.of();
            }
            List<String> chosen = new ArrayList<>(values);
            Collections.shuffle(chosen, random);
            chosen = chosen.subList(0, 1 + random.nextInt(chosen.size()));
            int cut = random.nextInt(chosen.size() + (others.isEmpty() ? 0 : 1));
            String other = others.isEmpty() ? "" : others.get(random.nextInt(others.size()));
            return List.of(
                    item(chosen.subList(0, others.isEmpty() ? cut + 1 : cut), other),
                    item(chosen.subList(cut, chosen.size()), ""),
                    item(chosen, other));
        }

        private String item(List<String> own, String other) {
            return "{" + head + (own.isEmpty() ? "" : ", " + field + ": " + own) + other + "}";
        }
    }

    private static final List<Thing> THINGS = List.of(
            new Thing("user: ann", "groups", List.of("sudo", "docker", "staff"), List.of("", ", shell: /bin/bash")),
            new Thing("user: bob", "groups", List.of("sudo", "adm"), List.of(", uid: 2000", ", comment: Bob")),
            new Thing("authorized_key: deploy", "key", List.of(KEY + "B", KEY + "C", KEY + "D"), List.of()));

    private enum Split {
        NONE,
        WITHIN_A_MODULE,
        ACROSS_MODULES
    }

    static IntStream seeds() {
        return IntStream.range(0, Sample.size(25, 400)).map(one -> one + 1000 * Sample.seed());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void splittingAnItemChangesNoAccessRow(int seed) throws IOException {
        Random random = new Random(7919L * seed);
        both("data/common.yaml", "edition: 2\ndeployment: {workspace: shop, prune: " + random.nextBoolean() + "}");
        both("data/roles/web.yaml", "modules: [m, n]");
        both("data/nodes/web-01.yaml", "role: web");
        List<List<String>> old = THINGS.stream().map(one -> one.items(random)).toList();
        List<List<String>> fresh = THINGS.stream().map(one -> one.items(random)).toList();
        List<String> whole = access(old, Split.NONE, fresh, Split.NONE);

        for (Split before : Split.values()) {
            for (Split after : Split.values()) {
                assertThat(access(old, before, fresh, after))
                        .as("%s %s to %s %s", before, old, after, fresh)
                        .containsExactlyInAnyOrderElementsOf(whole);
            }
            assertThat(access(old, Split.NONE, old, before))
                    .as("%s %s", before, old)
                    .isEmpty();
        }
    }

    /** The edit of a file that has one item takes a shorter way, without the other modules. */
    @ParameterizedTest
    @ValueSource(strings = {"/etc/sudoers.d/admins", "/etc/ssh/sshd_config", "/etc/motd"})
    void newContentReadsTheSameWithASecondItem(String path) throws IOException {
        both("data/common.yaml", "edition: 2");
        both("data/roles/web.yaml", "modules: [m, n]");
        both("data/nodes/web-01.yaml", "role: web");
        String item = "resources: [{file: %s, source: text, notify: reload ssh}%s]";
        write("old", "modules/m/files/text", "AllowUsers ann\nann ALL=ALL");
        write("new", "modules/m/files/text", "AllowUsers bob\nbob ALL=ALL");
        List<String> reports = new ArrayList<>();
        for (String other : List.of("", "{file: " + path + ", mode: '0440', notify: restart cron}")) {
            both("modules/n/module.yaml", "resources: [" + other + "]");
            for (String second : List.of("", ", {file: " + path + ", owner: root}")) {
                both("modules/m/module.yaml", item.formatted(path, second));
                reports.add(Report.of(diff(), "edit").text());
            }
        }

        assertThat(reports).containsOnly(reports.get(0));
        assertThat(reports.get(0)).contains("+bob ALL=ALL", "> reload ssh");
    }

    private List<String> access(List<List<String>> old, Split before, List<List<String>> fresh, Split after)
            throws IOException {
        declare("old", old, before);
        declare("new", fresh, after);
        WorkspaceDiff diff = diff();
        assertThat(diff.problems()).isEmpty();
        String text = Report.of(diff, "edit").withDiffs(Diffs.SHORT).text(1000, false);
        assertThat(text).doesNotContain("Refused");
        return text.lines()
                .dropWhile(line -> !line.startsWith("Access"))
                .takeWhile(line -> !line.isEmpty())
                .toList();
    }

    private void declare(String side, List<List<String>> things, Split split) throws IOException {
        List<String> first = new ArrayList<>();
        List<String> second = new ArrayList<>();
        for (List<String> items : things.stream().filter(one -> !one.isEmpty()).toList()) {
            first.add(items.get(split == Split.NONE ? 2 : 0));
            if (split != Split.NONE) {
                (split == Split.WITHIN_A_MODULE ? first : second).add(items.get(1));
            }
        }
        write(side, "modules/m/module.yaml", "resources: " + first);
        write(side, "modules/n/module.yaml", "resources: " + second);
    }
}
