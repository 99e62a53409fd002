package dev.suil.cli.help;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.command.Commands;
import dev.suil.cli.help.Manual.Entry;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.template.filters.OwnFilters;
import dev.suil.internal.template.python.Builtins;
import dev.suil.internal.workspace.DeploymentKey;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code suil help NAME}, in a folder that is no workspace. */
final class ManualHelpTest {

    private static final Manual MANUAL = new Manual(Commands.NAMES, page -> true);
    private static final ManualHelp HELP = new ManualHelp(Commands.NAMES, 80);
    private static final Path CORE = Path.of("../suil-core/src/main/resources/dev/suil");

    @TempDir
    Path empty;

    private SuilCommand.Result suil(String arguments) {
        return SuilCommand.in(empty, empty).line("suil " + arguments);
    }

    private static Set<String> names(String kind) {
        return MANUAL.entries.stream()
                .filter(entry -> entry.kind().equals(kind))
                .map(Entry::name)
                .collect(Collectors.toSet());
    }

    private static String explained(String words) {
        return HELP.explain(List.of(words.split(" "))).orElseThrow(() -> new AssertionError("no help for " + words));
    }

    @Test
    void knowsTheTypesModulesCodesAndKeysOfTheProgram() throws IOException {
        assertThat(names("type"))
                .containsExactlyInAnyOrderElementsOf(
                        TypeRecord.installed().stream().map(TypeRecord::name).toList());
        try (Stream<Path> modules = Files.list(CORE.resolve("modules"))) {
            assertThat(names("module"))
                    .containsExactlyInAnyOrderElementsOf(modules.filter(Files::isDirectory)
                            .map(folder -> folder.getFileName().toString())
                            .toList());
        }
        assertThat(names("code"))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(ProblemCode.values()).map(ProblemCode::id).toList());
        assertThat(names("key"))
                .containsAll(Stream.of(DeploymentKey.values())
                        .map(DeploymentKey::key)
                        .toList())
                .contains("when", "each", "notify", "once");
    }

    @Test
    void knowsEveryFilterTestAndFunction() {
        assertThat(names("filter")).isEqualTo(both(OwnFilters.FILTERS.keySet(), Builtins.FILTERS.keySet()));
        assertThat(names("test")).isEqualTo(both(OwnFilters.TESTS.keySet(), Builtins.TESTS.keySet()));
        assertThat(names("function")).isEqualTo(Builtins.FUNCTIONS.keySet());
    }

    private static Set<String> both(Collection<String> own, Collection<String> jinja) {
        return Stream.concat(own.stream(), jinja.stream()).collect(Collectors.toSet());
    }

    @Test
    void knowsEveryTagThatTheDataAllows() throws IOException {
        Files.createDirectory(empty.resolve("data"));
        Files.writeString(empty.resolve("data/common.yaml"), "modules: !replce []\n");
        String known = suil("validate").err().split("known: ", -1)[1];

        assertThat(Pattern.compile("(?<!!)!\\w+").matcher(known).results().map(tag -> tag.group()))
                .hasSizeGreaterThan(6)
                .isSubsetOf(names("tag"));
        assertThat(names("tag")).contains("!SECRET", "for", "if", "set", "include");
    }

    @Test
    void knowsEveryPageOfTheReference() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../docs/reference"))) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".md")))
                    .isNotEmpty()
                    .allSatisfy(name -> assertThat(MANUAL.named(name.replace(".md", "")))
                            .anyMatch(entry -> entry.section().level() == 1));
        }
        assertThat(names("topic")).contains("cookbook").doesNotContain("contributing", "corpora");
    }

    @Test
    void theCommandThatHelpNamesForAnEntryShowsIt() {
        assertThat(MANUAL.entries.stream()
                        .filter(entry -> !isShownByItsWords(entry))
                        .map(MANUAL::words))
                .isEmpty();
    }

    private static boolean isShownByItsWords(Entry entry) {
        return MANUAL.find(List.of(MANUAL.words(entry).split(" "))).stream()
                .limit(1)
                .anyMatch(found -> entry.row().isEmpty()
                        ? found.row().isEmpty() && found.section().equals(entry.section())
                        : found.kind().equals(entry.kind()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"type", "module", "filter", "test", "function", "tag"})
    void exampleFollowsTheFirstParagraph(String kind) {
        assertThat(names(kind))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(explained(kind + " " + name))
                        .matches("(?s)" + kind + " (?:\\S+\\s)*?" + Pattern.quote(name)
                                + "[^\n]*+\n(?:[^\n]++\n)*+\n {2,}\\S.*"));
    }

    @Test
    void typeHasItsExampleThenItsFieldsThenTheCommonRules() {
        assertThat(suil("help file").out())
                .containsSubsequence(
                        "type file: A regular file.",
                        "\n    - file: /etc/",
                        "\nFields:\n  content (string)\n      The content.\n",
                        "See also: ",
                        "'suil help resources'",
                        "'suil help files common-rules'")
                .doesNotContain("Contents:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"help cron --help", "help cron -v", "help -C . cron", "help '{% cron %}'"})
    void commonOptionsAndPunctuationAreNoPartOfTheName(String arguments) {
        assertThat(suil(arguments).out()).isEqualTo(explained("cron"));
    }

    @Test
    void helpExplainsItself() {
        assertThat(suil("help --help").out()).contains("suil help merge.type-mismatch");
    }

    @Test
    void knowsEveryFieldOfEveryType() {
        for (TypeRecord type : TypeRecord.installed()) {
            assertThat(type.fields())
                    .allSatisfy(field -> assertThat(explained(type.name() + " " + field.name()))
                            .startsWith("field " + field.name() + " (" + type.name() + "): "));
        }
    }

    @Test
    void everyNameHasADescription() {
        assertThat(MANUAL.entries.stream()
                        .filter(entry -> entry.summary().isBlank())
                        .map(Entry::name))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"systemd, service", "shell, command"})
    void nameOfAnAnsibleModuleAlsoLeadsToTheType(String module, String type) {
        assertThat(explained(module).replace('\n', ' ')).contains("'suil help " + type + "' explains the type");
    }

    @Test
    void resultHasItsLineBreaks() {
        assertThat(explained("filter yaml")).containsPattern("result: +ports:\n +- 80\n");
    }

    @Test
    void keyShowsItsExampleOnce() {
        assertThat(explained("when")).containsOnlyOnce("{package: httpd");
    }

    @Test
    void fieldOfManyTypesIsListedWithoutExamples() {
        assertThat(explained("mode"))
                .contains("mode (file)", "mode (directory)")
                .doesNotContain("- file:");
        assertThat(explained("file mode")).contains("- file:");
    }

    @Test
    void wordsAfterACommandAreNoError() {
        assertThat(suil("help apply qqqq").exit()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 80})
    void everyPageFitsAndHasNoMarkdownOutsideItsCode(int width) {
        for (ManualSection page : MANUAL.sections) {
            if (page.level() == 1) {
                String prose = page.whole().replaceAll("(?ms)^ *(```+|~~~+).*?^ *\\1$|(?<=\n\n)( {4}[^\n]*\n)++", "");
                assertThat(MarkdownText.of(prose, width).lines())
                        .as(page.path())
                        .noneMatch(line -> line.length() > width
                                && line.strip().replaceFirst("^- ", "").contains(" "))
                        .noneMatch(Pattern.compile("]\\([\\w./#-]+\\)|`|^\\| .* \\|$|\\\\\\||\\*\\*\\w+\\*\\*|^##|<!--")
                                .asPredicate());
            }
        }
    }

    @Test
    void codeIsNotWrappedAndTablesBecomeLists() {
        String page = """
                Use `a` **now**, see [the `b` page](b.md#c)
                and [age](https://example.com).

                ```yaml data/a.yaml
                key: a value that is wider than the line, with `ticks`
                # not a heading
                ```

                | key | meaning | default |
                | --- | --- | --- |
                | `x \\| y` | a meaning that needs two lines | none |

                - one item
                  continued
                - two
                """;

        assertThat(MarkdownText.of(page, 30)).isEqualTo("""
                Use 'a' now, see the 'b' page
                and age (https://example.com).

                  data/a.yaml:
                    key: a value that is wider than the line, with `ticks`
                    # not a heading

                  x | y
                      a meaning that needs two
                      lines
                      default: none

                - one item continued
                - two
                """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            !LOOKUP               | tag !LOOKUP
            lookup                | tag !LOOKUP
            [merge.type-mismatch] | code merge.type-mismatch:
            ready modules         | Ready modules
            data merging          | Merging
            ready-modules         | Ready modules
            nginx                 | module nginx:
            filter nginx          | filter nginx(
            replace               | type replace:
            !replace              | tag !replace
            test defined          | test defined
            topic secrets         | Secrets
            saved plans           | Saved plans
            lock-outs             | Lock-outs
            when                  | key when (resources)
            mode                  | field mode (
            file mode             | field mode (file): The mode.
            cron.schedule         | field schedule (cron)
            redis.memory          | field memory (redis)
            deployment.ssh_user   | key ssh_user (deployment): the user
            role                  | term role (how-it-works): what a node is for
            format                | filter format replace
            "file"                | type file:
            file:                 | type file:
            default()             | filter default d
            types file            | type file:
            """)
    void wordsLeadToTheLikeliestMeaning(String words, String start) {
        assertThat(explained(words)).startsWith(start);
    }

    @Test
    void otherMeaningsAreNamedLast() {
        assertThat(explained("replace")).endsWith("\nSame name: 'suil help tag replace', 'suil help filter replace'\n");
        assertThat(suil("help secrets").out())
                .startsWith("Usage: suil secrets")
                .contains("\nSame name: 'suil help topic secrets'")
                .isEqualTo(suil("secrets --help").out())
                .isEqualTo(suil("help secrets check").out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"type", "filter", "tag", "code", "topic"})
    void listHasEveryName(String kind) {
        assertThat(suil("help").out()).contains(kind + "s");
        assertThat(explained(kind + "s").lines().map(line -> line.strip().split(" ", -1)[0]))
                .containsAll(names(kind));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            help sysctll              | did you mean 'sysctl'?
            help aply                 | did you mean 'apply'?
            help playbook             | use 'suil apply'
            help lineinfile           | 'suil help line' explains the type
            help ansible.builtin.apt  | 'suil help package' explains the type
            help ansible.builtin.file | did you mean 'file'?
            help script               | 'suil help command' explains the type
            help become               | suil uses sudo
            help with_items           | did you mean 'each'?
            help regexp               | did you mean 'match'?
            help --check              | did you mean '--dry-run'?
            help type fiel            | did you mean 'file'?
            help 3                    | 'suil help topics'
            help qqqq zzzz            | 'suil help topics'
            file                      | 'suil help file' explains the type
            file --help               | 'suil help file' explains the type
            """)
    void unknownNameIsAUsageErrorThatLeadsOn(String arguments, String hint) {
        SuilCommand.Result result = suil(arguments);

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains(hint);
    }

    @Test
    void severalWordsListSectionsWithTheirCommands() {
        SuilCommand.Result result = suil("help how do I rotate passwords");

        assertThat(result.exit()).isZero();
        String first = result.out().lines().toList().get(1).strip();
        assertThat(suil(first.substring("suil ".length())).out()).matches("(?s)Rotate [^\n]*password\n.*");
    }

    @Test
    void questionThatStartsWithACommandGetsItsHelpAndTheSections() {
        assertThat(suil("help install a certificate").out())
                .startsWith("Usage: suil install")
                .contains("\n  suil help certificate\n");
    }

    @Test
    void errorsEndWithOneCommandThatExplainsACode() throws IOException {
        Files.createDirectory(empty.resolve("data"));
        Files.writeString(empty.resolve("data/common.yaml"), "phase: []\nexport: {}\n");

        assertThat(suil("validate").err())
                .containsOnlyOnce("suil help")
                .endsWith("2 problems\n'suil help workspace.unknown-key' explains this code\n");
        assertThat(suil("validate --json").all()).doesNotContain("suil help");
    }

    @Test
    void completionOffersTheNames() {
        assertThat(completed("''"))
                .contains("apply", "types", "lookup", "pruning", "for")
                .containsAll(names("type"))
                .containsAll(names("module"))
                .containsAll(names("filter"))
                .containsAll(names("code"));
        assertThat(completed("filter regex_r")).containsExactly("regex_replace");
        assertThat(completed("file mo")).containsExactly("mode");
        assertThat(completed("data merg")).containsExactly("merging");
    }

    private List<String> completed(String words) {
        return suil("completion words -- help " + words)
                .out()
                .lines()
                .map(line -> line.split("\t", -1)[0])
                .toList();
    }
}
