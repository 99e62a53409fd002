package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** After any edits of the source and of the host, {@code sync} with {@code purge} leaves what rsync leaves. */
@Tag(Tier.VERIFY)
@Tag(Subject.TYPES)
@Needs(linux = true, programs = "rsync")
final class SyncAgainstRsyncTest extends PruningHost {

    private static final List<String> NAMES = List.of(
            "a",
            "b",
            "c.txt",
            ".hidden",
            "..dots",
            "-rf",
            " two  spaces ",
            "it's \"$(id)\" `x`",
            "*?[a]",
            "line\nbreak",
            "ends\n",
            "cr\r\ttab",
            "back\\slash\\n",
            "\u00fc\u65e5\u672c\ud83d\ude00",
            "long".repeat(40));

    static IntStream seeds() {
        return IntStream.range(0, Sample.size(3, 40)).map(number -> 1000 * Sample.seed() + number);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theHostEqualsRsyncsCopy(int seed) throws IOException {
        Random random = new Random(seed);
        Path source = Files.createDirectories(workspace().resolve("modules/m/files/dist"));
        Path www = Files.createDirectories(host.resolve("www"));
        Path copy = folder.resolve("copy");
        SuilCommand shell = SuilCommand.in(folder, folder);
        resources("{directory: HOST/www, source: dist, sync: yes, purge: yes}");
        write("modules/m/files/dist/index.html", "page");
        for (int round = 0; round < 4; round++) {
            for (int edit = 0; edit < (round == 0 ? 40 : 15); edit++) {
                edit(source, random);
            }
            for (int edit = 0; edit < 4; edit++) {
                edit(www, random);
            }
            shell.shell("touch \"host/www/$(printf 'not\\351utf8')\"");

            suil(0, round == 0 ? "apply --all --confirm --prune" : "apply --all --confirm");

            SuilCommand.Result rsync = shell.shell("rsync -ac --delete " + source + "/ " + copy);
            assertThat(rsync.exit()).as(rsync.all()).isZero();
            assertThat(tree(www)).as("round " + round).isEqualTo(tree(copy));
        }
        assertThat(apply()).contains("nothing to do");
    }

    /** Puts a file, a link, a folder or nothing in the place of some path. */
    private static void edit(Path top, Random random) throws IOException {
        List<Path> all = paths(top).stream()
                .filter(path -> !path.endsWith("index.html") && !path.toString().contains("\ufffd"))
                .toList();
        Path at = all.get(random.nextInt(all.size()));
        if (at.equals(top) || Files.isDirectory(at, LinkOption.NOFOLLOW_LINKS) && random.nextInt(4) > 0) {
            at = at.resolve(NAMES.get(random.nextInt(NAMES.size())));
        }
        if (Files.exists(at, LinkOption.NOFOLLOW_LINKS)) {
            for (Path old : paths(at).stream().sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(old);
            }
        }
        int kind = random.nextInt(10);
        if (kind < 3) {
            Files.createDirectory(at);
        } else if (kind == 3) {
            Path page = top.resolve("index.html");
            Files.createSymbolicLink(
                    at,
                    Path.of("./".repeat(random.nextInt(2) * 60) + at.getParent().relativize(page)));
        } else if (kind < 9) {
            byte[] content = new byte[List.of(0, 1, 512, 3000).get(random.nextInt(4))];
            new Random(random.nextInt(2)).nextBytes(content);
            Files.setPosixFilePermissions(
                    Files.write(at, content), PosixFilePermissions.fromString(kind == 4 ? "rwxr-xr-x" : "rw-r--r--"));
        }
    }

    private static List<Path> paths(Path top) throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.sorted().toList();
        }
    }

    private static Map<String, String> tree(Path top) throws IOException {
        Map<String, String> tree = new TreeMap<>();
        for (Path path : paths(top)) {
            String what = "folder";
            if (Files.isSymbolicLink(path)) {
                what = "link to " + Files.readSymbolicLink(path);
            } else if (!Files.isDirectory(path)) {
                what = Arrays.hashCode(Files.readAllBytes(path)) + " "
                        + Files.getPosixFilePermissions(path).contains(PosixFilePermission.OWNER_EXECUTE);
            }
            tree.put(top.relativize(path).toString(), what);
        }
        return tree;
    }
}
