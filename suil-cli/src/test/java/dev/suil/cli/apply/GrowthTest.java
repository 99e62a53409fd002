package dev.suil.cli.apply;

import dev.suil.cli.git.Repository;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Ten times the work may cost twelve times as much. It counts the bytes that this process allocates, and those that it
 * and the scripts of its host read. Neither depends on the machine's speed.
 *
 * <p>What a run with one item allocates is left out, so that it cannot hide any growth.
 */
@Tag(Tier.CI)
@Tag(Subject.APPLY)
@Needs(linux = true)
final class GrowthTest extends GrowingHost {

    @Test
    void tree() throws Exception {
        check(200, size -> {
            for (int i = 0; i < size; i++) {
                write("modules/m/files/site/d" + i / 10 + "/f" + i, ("line " + i + "\n").repeat(20));
            }
            resources("{directory: HOST/site, source: site, purge: yes}");
            converge();
            write("modules/m/files/site/d0/f0", "other");
            measure("one change", APPLY, "+other");
            resources("{directory: HOST/moved, source: site}");
            measure("leftovers", DRY_RUN + " --prune", "- file HOST/site/d0/f0");
        });
    }

    @Test
    @Needs(programs = "git")
    void diffOfTree() throws Exception {
        check(100, size -> {
            resources("{directory: HOST/site, source: site, purge: yes}", "{directory: HOST/copy, source: site}");
            pages(size, "page", "old");
            Repository.in(workspace()).commit();
            pages(size, "page", "new");
            measureDiff("edits", "files/site/d0/page0");
            FileTrees.delete(workspace().resolve("modules/m/files/site"));
            pages(size, "renamed", "old");
            measureDiff("renames", "files/site/d0/renamed0");
        });
    }

    private void pages(int size, String name, String footer) throws Exception {
        for (int i = 0; i < size; i++) {
            write("modules/m/files/site/d" + i / 10 + "/" + name + i, "page " + i + "\n" + footer);
        }
    }

    private void measureDiff(String step, String expected) throws Exception {
        measure(step + " as JSON", "diff --json", expected);
        measure(step, "diff --diff full", expected);
    }

    static List<String> edits() {
        return List.of(
                "line: HOST/f, text: 'new{{ item }} = 1', create: yes",
                "line: HOST/f, text: 'old{{ item }} = 1', match: '^old{{ item }} ='",
                "line: HOST/f, text: 'old{{ item }} = 0', absent: yes",
                "line: HOST/f, text: 'new{{ item }} = 1', match: '^new{{ item }} ', section: main",
                "block: HOST/f, content: text, marker: '# {mark} {{ item }}'");
    }

    @ParameterizedTest
    @SampleSource(value = "edits", few = 2)
    void edits(String fields) throws Exception {
        check(150, size -> {
            Files.writeString(
                    host.resolve("f"),
                    IntStream.range(0, size)
                            .mapToObj(i -> "old" + i + " = 0\n")
                            .collect(Collectors.joining("", "[main]\n", "")));
            resources(loop(size, fields));
            converge();
        });
    }

    @Test
    void loops() throws Exception {
        // Above 1 MiB an archive is streamed, and the host copies it twice more.
        check(50, size -> {
            resources(
                    loop(size, "directory: 'HOST/d{{ item }}'"),
                    loop(size, "file: 'HOST/f{{ item }}', content: 'text {{ item }}'"),
                    loop(size, "link: 'HOST/l{{ item }}', target: 'f{{ item }}'"));
            converge();
        });
    }

    @Test
    void users() throws Exception {
        check(50, size -> {
            resources(
                    loop(size, "user: 'person{{ item }}'"),
                    loop(
                            size,
                            "authorized_key: 'person{{ item }}', key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI"
                                    + "A".repeat(43)));
            measure("dry run", DRY_RUN, "person0");
        });
    }

    @Test
    void nodes() throws Exception {
        check(8, size -> {
            for (int i = 1; i < size; i++) {
                write("data/nodes/n" + i + ".yaml", "role: web");
            }
            resources(loop(10, "file: 'HOST/f{{ item }}', content: '{{ node.name }}'"));
            measure("dry run", DRY_RUN, size + " would change");
        });
    }

    @Test
    void nodesWithoutHosts() throws Exception {
        check(200, size -> {
            for (int i = 1; i < size; i++) {
                write("data/nodes/n" + i + ".yaml", "{role: web, m: {text: t" + i + "}}");
            }
            write("data/modules/m.yaml", "m: {text: usual}");
            resources("{file: HOST/f, content: '{{ text }}'}");
            measure("validate", "validate", size + " node");
            measure("config", "config --all --json", "usual");
        });
    }

    private static String loop(int size, String fields) {
        return "{each: " + IntStream.range(0, size).boxed().toList() + ", " + fields + "}";
    }

    private void converge() throws Exception {
        measure("dry run", DRY_RUN, "1 would change");
        measure("first apply", APPLY, "1 changed");
        measure("nothing to do", APPLY, "nothing to do");
    }
}
