package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The output of {@code sshd -T} differs between versions, so only one script reads it. */
class SshdReaderTest {

    private static final String READER = "sshd-settings.sh";
    private static final Pattern CALL = Pattern.compile("\\bsshd[\"'}]*(?: [^|;&]*?)? [\"']?-[a-z]*[TG]\\b");
    private static final Pattern COMMENT = Pattern.compile("\\s*(#|\\*|/\\*|//).*");

    @Test
    void noOtherScriptAsksSshdForItsSettings() throws IOException {
        List<String> calls = new ArrayList<>();
        for (Path file : mainFiles()) {
            // A golden file repeats the scripts that its module installs.
            if (!file.endsWith(READER) && !file.toString().endsWith(".golden")) {
                Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                        .filter(line ->
                                line.contains("sshd") && !COMMENT.matcher(line).matches())
                        .filter(CALL.asPredicate())
                        .forEach(line -> calls.add(file + ": " + line));
            }
        }
        assertThat(calls).as("use %s", READER).isEmpty();
    }

    @Test
    void readerExistsOnce() throws IOException {
        assertThat(mainFiles()).filteredOn(file -> file.endsWith(READER)).hasSize(1);
    }

    private static List<Path> mainFiles() throws IOException {
        List<Path> all = new ArrayList<>();
        for (String module : List.of("suil-core", "suil-ssh", "suil-cli")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main"))) {
                files.filter(Files::isRegularFile).forEach(all::add);
            }
        }
        return all;
    }
}
