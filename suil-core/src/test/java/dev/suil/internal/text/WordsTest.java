package dev.suil.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Messages, documents, comments and test names use plain words that non-native readers know. */
class WordsTest {

    private static final Pattern UNCLEAR = Pattern.compile(
            "(?<![\\w/$-])(?:(?<!as |: |user )nobody|somebody|anybody|everybody|whoever|mend(?:s|ed)?|owe[sd]?|put right"
                    + "|(?:is|are) (?:told|said)|tells|all is well|accepts none|what is given|there is no place for"
                    + "|(?<!there )(?:is|are) no (?!longer|more)\\w+|in front of|(?:came|comes) to be|belongs? into"
                    + "|stands? behind|anew|apply holds the node|a text(?! file| editor| block)|thereof|whereby|hereby|lest)\\b",
            Pattern.CASE_INSENSITIVE);

    /** Phrases that can be correct in a sentence, but make a test name hard to understand. */
    private static final Pattern UNCLEAR_NAME =
            Pattern.compile("(?<=^void |^ Arch Rule )(?:what(?:ever)?|who|those|they|it)\\b"
                    + "|\\b(?:But For|That (?:Is|Are) None|Gives? Way|Something To Do|Reckon\\w*|Also If|Taken For"
                    + "|As It Should Be|Lets In)\\b");

    private static final Pattern CODE = Pattern.compile("`[^`\n]*`|\\{@(?:code|link) [^}\n]*}");
    private static final Pattern ALL = Pattern.compile(".+");
    private static final Pattern XML = Pattern.compile("(?s)<!--.*?-->");
    private static final Pattern SCRIPT = Pattern.compile("(?:# |description: ).*");
    private static final Pattern JAVA =
            Pattern.compile("/\\*\\*\\s(?s:.*?)\\*/|// .*|@Description\\((?s:.*?)\\)\\s|(?:void|ArchRule) \\w+");

    @Test
    void findsPhrasesInProseButNotInCode() {
        assertThat(unclear("A.java", """
                        /** Mend {@code owed}. */
                        @Description("This is no name.")
                        void errorIsSaid() { run("somebody"); } // there is no name
                        """))
                .containsExactly("A.java:1: Mend", "A.java:2: is no name", "A.java:3: Is Said");
        assertThat(unclear("run", "mend # anew")).containsExactly("run:1: anew");
        assertThat(unclear("pom.xml", "<mend/><!-- anew -->")).containsExactly("pom.xml:1: anew");
    }

    @Test
    void namesHaveStricterRulesThanComments() {
        assertThat(unclear("A.java", """
                        void whatIsOldGivesWay() {} // what is old gives way
                        ArchRule itHasNoCycles;
                        void itemShowsWhatToDo() {}
                        """)).containsExactly("A.java:1: what", "A.java:1: Gives Way", "A.java:2: it");
    }

    @Test
    void noUnclearPhrases() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : files(Path.of(".."))) {
            found.addAll(unclear(file.toString(), new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
        }
        assertThat(found).isEmpty();
    }

    /** The project's sources and documents, excluding test data and build output. */
    private static List<Path> files(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.sorted().toList()) {
                if (!entry.getName(1).toString().matches("suil-\\w+|docs|\\.ci|\\.github|pom\\.xml|README\\.md")
                        || Stream.of("target", "test/resources", "WordsTest.java")
                                .anyMatch(entry::endsWith)) {
                    continue;
                }
                files.addAll(Files.isDirectory(entry) ? files(entry) : List.of(entry));
            }
        }
        return files;
    }

    private static List<String> unclear(String file, String content) {
        Pattern prose = switch (file.substring(file.lastIndexOf('.') + 1)) {
            case "md", "properties" -> ALL;
            case "java" -> JAVA;
            case "xml" -> XML;
            default -> SCRIPT;
        };
        List<String> found = new ArrayList<>();
        for (Matcher part = prose.matcher(content); part.find(); ) {
            boolean name = part.group().matches("(void|ArchRule) \\w+");
            String words = name
                    ? part.group().replaceAll("(?=[A-Z])", " ")
                    : CODE.matcher(part.group()).replaceAll("`").replaceAll("\n[ *]*", " ");
            for (Pattern pattern : name ? List.of(UNCLEAR, UNCLEAR_NAME) : List.of(UNCLEAR)) {
                for (Matcher phrase = pattern.matcher(words); phrase.find(); ) {
                    long line = content.substring(0, part.start() + 1).lines().count();
                    found.add(file + ":" + line + ": " + phrase.group());
                }
            }
        }
        return found;
    }
}
