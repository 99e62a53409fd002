package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.process.Settings;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each value that a release has read from a generated {@code .env} is still the same. */
@Tag(Tier.SUBJECT)
@Tag(Subject.RELEASES)
@Needs(programs = {"git", "mvn"})
final class ReleasedDotEnvTest {

    private static final List<String> STARTS = List.of(
            "A=",
            "A = ",
            "export A=",
            "B=",
            "B=",
            "SUIL_SUDO_PASSWORD=",
            " export\tSUIL_SUDO_PASSWORD =",
            "# ",
            "",
            "A ");
    private static final List<String> PARTS = List.of(
            "x", "y", "ü", " ", "\t", "'", "\"", "\\", "\\n", "#", " #", "$B", "${B}", "`", "=", "op://", "\u2003",
            "\u0085", "\n");

    @ParameterizedTest
    @CsvSource({"153c214c, get, SUIL_SUDO_PASSWORD", "87e2f607, get, SUIL_SUDO_PASSWORD", "87e2f607, secret, A"})
    void valuesStay(String release, String method, String name, @TempDir Path folder) throws Exception {
        Class<?> old = BuiltSuil.of(release).classes().loadClass(Settings.class.getName());
        Random random = new Random(42);
        int read = 0;
        for (int i = 0; i < 50_000; i++) {
            String text = write(folder, random);
            Object was;
            try {
                was = value(old, method, name, folder);
            } catch (InvocationTargetException refused) {
                continue;
            }
            if (was != null && !was.equals(Optional.empty())) {
                read++;
                Object now;
                try {
                    now = value(Settings.class, method, name, folder);
                } catch (InvocationTargetException refused) {
                    now = refused.getCause();
                }
                assertThat(now).as("%s", text).isEqualTo(was);
            }
        }
        assertThat(read).isGreaterThan(5_000);
    }

    private static Object value(Class<?> type, String method, String name, Path folder)
            throws ReflectiveOperationException {
        Object settings =
                type.getMethod("read", Map.class, Path.class, Path.class).invoke(null, Map.of(), folder, folder);
        return type.getMethod(method, String.class).invoke(settings, name);
    }

    private static String write(Path folder, Random random) throws IOException {
        StringBuilder text = new StringBuilder(random.nextInt(20) == 0 ? "\uFEFF" : "");
        for (int line = random.nextInt(4); line >= 0; line--) {
            String quote = List.of("", "", "'", "\"").get(random.nextInt(4));
            text.append(STARTS.get(random.nextInt(STARTS.size()))).append(quote);
            random.ints(random.nextInt(5), 0, PARTS.size()).forEach(part -> text.append(PARTS.get(part)));
            text.append(quote)
                    .append(List.of("\n", "\n", "\r\n", "\r", " # note\n").get(random.nextInt(5)));
        }
        Files.writeString(folder.resolve(".env"), text);
        return text.toString();
    }
}
