package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A path leads through the link {@code current}, which goes from one release to the next. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PRUNING)
@Needs(linux = true)
final class SwitchedLinkTest extends PruningHost {

    private static final String FILE = "{file: HOST/current/.env, content: \"level=own\\n\"}";
    private static final String LINE = "{line: HOST/current/.env, match: ^level, text: level=own}";

    /** Whether suil switches the link, and not another tool. */
    private boolean declared = true;

    static Stream<Arguments> items() {
        return Stream.of(
                        FILE,
                        LINE,
                        "{block: HOST/current/.env, content: own}",
                        "{replace: HOST/current/.env, match: 'level=[0-9]', text: level=own}")
                .flatMap(item -> Stream.of(Arguments.of(item, true), Arguments.of(item, false)));
    }

    @BeforeEach
    void releases() throws IOException {
        for (int release = 1; release <= 2; release++) {
            Files.createDirectories(host.resolve("releases/" + release));
            Files.writeString(env(release), "level=" + release + "\n");
        }
    }

    private Path env(int release) {
        return host.resolve("releases/" + release + "/.env");
    }

    private void release(int number, String... items) throws IOException {
        List<String> all = new ArrayList<>(List.of(items));
        if (declared) {
            all.add(0, "{link: HOST/current, target: releases/" + number + "}");
        } else {
            Files.deleteIfExists(host.resolve("current"));
            Files.createSymbolicLink(host.resolve("current"), Path.of("releases/" + number));
        }
        resources(all.toArray(String[]::new));
    }

    private String applied(int number, String... items) throws IOException {
        release(number, items);
        return prune();
    }

    /** Makes the state that of a release which knew no resolved paths. */
    private void asOlderSuil() throws IOException {
        Path state = host.resolve("var/lib/suil/state.json");
        Files.writeString(state, Files.readString(state).replaceAll(", ?\"real\": ?\"[^\"]*\"", ""));
        assertThat(state).content().doesNotContain("\"real\"");
        Files.deleteIfExists(Path.of(host + "/var/lib/suil/originals" + env(1)));
        Path list = host.resolve("var/lib/suil/originals.list");
        Files.writeString(list, Files.readString(list).replace(env(1) + "\n", ""));
    }

    @ParameterizedTest
    @MethodSource("items")
    void newReleaseGetsItsOwnOriginalBack(String item, boolean bySuil) throws IOException {
        declared = bySuil;
        applied(1, item);
        applied(2, item);
        assertThat(env(2)).content().contains("own");

        applied(2);

        assertThat(env(2)).hasContent("level=2\n");
    }

    @ParameterizedTest
    @MethodSource("items")
    void releaseThatNeededNoChangeIsLeftAlone(String item, boolean bySuil) throws IOException {
        declared = bySuil;
        applied(1, item);
        String own = Files.readString(env(1));
        Files.writeString(env(2), own);
        applied(2, item);

        assertThat(applied(2)).contains("suil changed HOST/releases/1/.env");
        assertThat(env(2)).hasContent(own);

        applied(1);
        prune();
        assertThat(env(1)).hasContent("level=1\n");
    }

    @ParameterizedTest
    @MethodSource("items")
    void switchingBackFindsTheRecordOfTheOldRelease(String item, boolean bySuil) throws IOException {
        declared = bySuil;
        applied(1, item);
        applied(2, item);
        applied(1, item);

        applied(1);

        assertThat(env(1)).hasContent("level=1\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fileThatWasNewOnlyInTheOldReleaseIsRestored(boolean fails) throws IOException {
        Files.delete(env(1));
        applied(1, FILE);
        release(2, FILE, "{command: '" + !fails + "', unless: '" + !fails + "'}");
        suil(fails ? 1 : 0, "apply --all --confirm");

        applied(2);

        assertThat(env(2)).hasContent("level=2\n");
    }

    @Test
    void fileThatIsNewOnlyInTheNewReleaseIsRemoved() throws IOException {
        Files.delete(env(2));
        applied(1, FILE);
        applied(2, FILE);

        applied(2);

        assertThat(env(2)).doesNotExist();
    }

    @Test
    void applyThatSwitchesAndPrunesLeavesTheNewRelease() throws IOException {
        Files.delete(env(1));
        applied(1, FILE);
        Files.writeString(env(2), Files.readString(env(1)));

        applied(2);
        prune();

        assertThat(env(2)).hasContent("level=own\n");
    }

    @Test
    void manyFilesOfOneOperationKeepTheirOriginals() throws IOException {
        String many = "{each: [a, b, c, d, e], file: 'HOST/current/{{ item }}', content: own}";
        for (int release = 1; release <= 2; release++) {
            for (String name : List.of("a", "b", "c", "d", "e")) {
                Files.writeString(env(release).resolveSibling(name), name + release);
            }
            applied(release, many);
        }

        applied(2);

        assertThat(List.of("a", "c", "e"))
                .allSatisfy(name -> assertThat(env(2).resolveSibling(name)).hasContent(name + 2));
    }

    @Test
    void folderThatMovedBehindALinkHasTheSameFiles() throws IOException {
        applied(1, FILE, "{file: HOST/current/new, content: a}");
        Files.move(host.resolve("releases"), host.resolve("disk"));
        Files.createSymbolicLink(host.resolve("releases"), Path.of("disk"));
        applied(1, FILE, "{file: HOST/current/new, content: b}");

        applied(1);

        assertThat(env(1)).hasContent("level=1\n");
        assertThat(host.resolve("disk/1/new")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {FILE, LINE})
    void recordOfAnOlderSuilPrunesAsBefore(String item) throws IOException {
        applied(1, item);
        asOlderSuil();
        applied(1, item.replace("level=own", "level=other"));

        applied(1);

        assertThat(env(1)).hasContent("level=1\n");
    }

    @Test
    void recordOfAnOlderSuilStaysWithItsRelease() throws IOException {
        Files.delete(env(1));
        applied(1, FILE);
        asOlderSuil();
        applied(2, FILE);

        applied(2);

        assertThat(env(2)).hasContent("level=2\n");
    }

    @ParameterizedTest
    @MethodSource("secrets")
    void secretOfTheOldReleaseIsNeverShown(String item, boolean bySuil) throws IOException {
        declared = bySuil;
        write(".env", "SHOP_WORD=tr0ub4dor");
        write("data/roles/web.yaml", "modules: [m]\nm: {word: !ENV SHOP_WORD}");
        applied(1, item.replace("own", "{{ word }}").replace("text: level={{ word }}", "text: 'level={{ word }}'"));
        assertThat(env(1)).content().contains("tr0ub4dor");
        write(".env", "");
        write("data/roles/web.yaml", "modules: [m]");
        applied(2, FILE);

        release(1, item);
        String shown = suil(0, "apply --all --dry-run -v") + suil(0, "apply --all --confirm -v");

        assertThat(shown + suil(0, "runs show -v")).doesNotContain("tr0ub4dor");
        try (Stream<Path> files = Files.walk(workspace().resolve(".runs"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("tr0ub4dor"));
        }
        applied(2, FILE);
        release(2, FILE.replace("own", "shown"));
        String next = suil(0, "apply --all --dry-run -v");
        assertThat(next).contains("-level=own").doesNotContain("tr0ub4dor");
        assertThat(next.contains("(secret)")).as(next).isEqualTo(!item.equals(FILE));
    }

    static Stream<Arguments> secrets() {
        return items().limit(4);
    }
}
