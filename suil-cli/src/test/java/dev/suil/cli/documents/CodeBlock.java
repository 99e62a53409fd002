package dev.suil.cli.documents;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A code block on a page, fenced or indented.
 *
 * @param language the first word after the fence, or {@link #INDENTED}
 * @param argument the second word, or an empty string
 * @param code the lines, without the indentation of the block
 */
record CodeBlock(String language, String argument, String code) {

    static final String INDENTED = "indented";

    private static final Pattern BLOCK = Pattern.compile(
            "(?m)^( *)(```+|~~~+)(\\S*) ?(.*)\n((?s:.*?))^\\1\\2$" + "|(?<=\n\n)((?: {4}(?! *```).*\n|\n(?= {4}))++)");

    /** The blocks of a page, in order. */
    static List<CodeBlock> in(String page) {
        return BLOCK.matcher(page)
                .results()
                .map(block -> block.group(6) != null
                        ? new CodeBlock(INDENTED, "", block.group(6).indent(-4))
                        : new CodeBlock(
                                block.group(3),
                                block.group(4),
                                block.group(5).indent(-block.group(1).length())))
                .toList();
    }

    /** The code between backticks in the sentences and tables of a page. */
    static Stream<String> inline(String page) {
        return Pattern.compile("`([^`]+)`")
                .matcher(BLOCK.matcher(page).replaceAll(""))
                .results()
                .map(code -> code.group(1).replace("\\|", "|").replaceAll("\\s+", " "));
    }

    boolean isConsole() {
        return language.equals("console");
    }

    boolean isFile() {
        return !isConsole() && !argument.isEmpty();
    }
}
