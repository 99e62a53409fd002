package dev.suil.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.releases.BuiltSuil;
import dev.suil.cli.testing.SuilCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** suil with another letter and another colon and comma in every message. No code can recognise such a text. */
final class RewordedSuil {

    private static final String PLAIN = "abcdefghijklmnopqrstuvwxyz:,";
    private static final String OTHER = "абвгдежзийклмнопрстуфхцчшщ꞉‚";

    private final BuiltSuil suil;

    RewordedSuil(Path folder) throws IOException {
        for (String file : List.of(
                "dev/suil/messages.properties",
                "dev/suil/ssh/messages.properties",
                "dev/suil/cli/messages.properties")) {
            try (InputStream in = RewordedSuil.class.getResourceAsStream("/" + file)) {
                Files.createDirectories(folder.resolve(file).getParent());
                Files.write(
                        folder.resolve(file),
                        new String(in.readAllBytes(), StandardCharsets.UTF_8)
                                .lines()
                                .map(RewordedSuil::reworded)
                                .toList());
            }
        }
        suil = BuiltSuil.withResources(folder);
    }

    private static String reworded(String line) {
        int text = line.indexOf(" = ");
        return text < 0 || line.startsWith("#") || line.contains("(in Java: ")
                ? line
                : line.substring(0, text)
                        + Pattern.compile("\\\\u....|\\\\.|[a-z:,]")
                                .matcher(line.substring(text))
                                .replaceAll(part -> Matcher.quoteReplacement(
                                        part.group().length() > 1
                                                ? part.group()
                                                : translated(part.group(), PLAIN, OTHER)));
    }

    private static String translated(String text, String from, String to) {
        return text.chars()
                .map(letter -> from.indexOf(letter) < 0 ? letter : to.charAt(from.indexOf(letter)))
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /** What it prints, in the usual letters again. */
    String run(SuilCommand where, String... arguments) {
        String printed = suil.run(where.with("COLUMNS", "2000"), arguments).all();
        String plain = translated(printed, OTHER, PLAIN);
        assertThat(plain).isNotEqualTo(printed);
        return plain;
    }
}
