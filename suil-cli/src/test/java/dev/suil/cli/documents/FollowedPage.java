package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A page with examples that a test can follow.
 *
 * <ul>
 *   <li>A code block with a path writes that file. A {@code diff} block with a path changes it.
 *   <li>A {@code console} block has shell commands. Those in {@code console hosts} need the page's hosts.
 *   <li>Output after a command must match: three dots match any text, or any lines if they are alone on a line. The
 *       last line can be an exit code, such as {@code (exit code 3)}; the default is 0.
 * </ul>
 *
 * @param text the page
 */
public record FollowedPage(String text) {

    private static final Pattern EXIT_CODE = Pattern.compile("\\(exit code (\\d+)\\)");

    /** Every error ends with this line, so a page need not repeat it. */
    private static final String HELP_LINE = "(?:'suil help \\S+' explains .* code\n)?";

    /** The page in {@code file}. */
    public static FollowedPage of(Path file) throws IOException {
        return new FollowedPage(Files.readString(file));
    }

    /** Returns a copy of the page with some words replaced. */
    public FollowedPage with(Map<String, String> others) {
        String changed = text;
        for (Map.Entry<String, String> other : others.entrySet()) {
            changed = changed.replace(other.getKey(), other.getValue());
        }
        return new FollowedPage(changed);
    }

    /** The part from a heading to the next one, of any level. */
    public FollowedPage section(String heading) {
        Matcher section = Pattern.compile("(?ms)^#+ " + Pattern.quote(heading) + "$.*?(?=^\n##+ |\\z)")
                .matcher(text);
        assertThat(section.find()).as("the page has the heading '%s'", heading).isTrue();
        return new FollowedPage(section.group());
    }

    /** The part between the title and the first heading. */
    public FollowedPage opening() {
        return new FollowedPage(text.substring(0, text.indexOf("\n## ")));
    }

    /** The code of the only block in a language. */
    public String code(String language) {
        List<CodeBlock> blocks = CodeBlock.in(text).stream()
                .filter(block -> block.language().equals(language))
                .toList();
        assertThat(blocks).hasSize(1);
        return blocks.get(0).code();
    }

    /** Whether the page has commands that need no hosts. */
    public boolean hasCommands() {
        return CodeBlock.in(text).stream()
                .anyMatch(block -> block.isConsole() && block.argument().isEmpty());
    }

    /**
     * Follows the page in the folder of {@code suil}.
     *
     * @param hosts whether the page's hosts exist
     * @return what the commands printed
     */
    public String follow(SuilCommand suil, boolean hosts) throws IOException {
        List<CodeBlock> steps = CodeBlock.in(text).stream()
                .filter(block -> block.isFile()
                        || (block.isConsole() && (hosts || block.argument().isEmpty())))
                .toList();
        assertThat(steps).isNotEmpty();
        StringBuilder printed = new StringBuilder();
        for (CodeBlock block : steps) {
            if (block.isFile()) {
                write(suil.folder(), block);
            } else {
                for (String example : block.code().split("(?m)^(?=\\$ )")) {
                    printed.append(run(suil, example));
                }
            }
        }
        return printed.toString();
    }

    static void write(Path folder, CodeBlock block) throws IOException {
        Path file = folder.resolve(block.argument());
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, block.language().equals("diff") ? patched(file, block.code()) : block.code());
    }

    private static String patched(Path file, String diff) throws IOException {
        String content = Files.readString(file);
        assertThat(content).containsOnlyOnce(before(diff));
        return patched(content, diff);
    }

    static String patched(String content, String diff) {
        return content.replace(before(diff), diff.replaceAll("(?m)^-.*\n|^[ +]", ""));
    }

    private static String before(String diff) {
        return diff.replaceAll("(?m)^\\+.*\n|^[ -]", "");
    }

    private static String run(SuilCommand suil, String example) throws IOException {
        int end = example.indexOf('\n');
        String line = example.substring(0, end);
        assertThat(line).startsWith("$ ");
        StringBuilder pattern = new StringBuilder();
        int exit = 0;
        for (String wanted : example.substring(end + 1).stripTrailing().lines().toList()) {
            Matcher code = EXIT_CODE.matcher(wanted);
            if (code.matches()) {
                exit = Integer.parseInt(code.group(1));
            } else if (wanted.equals("...")) {
                pattern.append("(?:.*\n)*?");
            } else {
                pattern.append(Pattern.quote(wanted).replace("...", "\\E.*\\Q")).append('\n');
            }
        }

        SuilCommand.Result result = suil.shell(line.substring("$ ".length()));

        assertThat(result.exit()).as(line + "\n" + result.all()).isEqualTo(exit);
        if (!pattern.isEmpty()) {
            assertThat(result.all().stripTrailing() + "\n").as(line).matches(pattern + HELP_LINE);
        }
        return result.all();
    }
}
