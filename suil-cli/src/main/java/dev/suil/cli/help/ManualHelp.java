package dev.suil.cli.help;

import dev.suil.cli.arguments.OtherTools;
import dev.suil.cli.help.Manual.Entry;
import dev.suil.cli.process.CommandException;
import dev.suil.internal.module.yaml.AnsibleTasks;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.report.text.Table;
import dev.suil.ssh.internal.report.text.Wrapping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code suil help} says about names that are not commands. Creating it reads the whole manual. */
public final class ManualHelp {

    private static final Pattern YAML = Pattern.compile("(?s)\n```yaml.*?\n```\n");
    private static final Pattern FIRST_KEY = Pattern.compile("(\\w+): [A-Z]");
    private static final int MOST_MEANINGS = 5;

    /** A field that more types have is listed without their examples. */
    private static final int MOST_EXAMPLES = 2;

    /** The words that list the names of a kind. {@code modules} is a command, and their page lists the ready ones. */
    private static final List<String> LISTS =
            List.of("types", "codes", "topics", "tags", "keys", "filters", "tests", "functions", "variables");

    private final List<String> reserved = new ArrayList<>(LISTS);
    private final Manual manual;
    private final int width;

    public ManualHelp(List<String> commands, int width) {
        this(commands, width, page -> true);
    }

    private ManualHelp(List<String> commands, int width, Predicate<String> pages) {
        reserved.addAll(commands);
        reserved.addAll(Manual.KINDS);
        this.manual = new Manual(reserved, pages);
        this.width = width;
    }

    /** The words that can follow {@code before}, each with what it is. */
    public Map<String, String> names(List<String> before) {
        String first = Manual.plain(String.join("-", before));
        Map<String, String> names = new LinkedHashMap<>();
        for (Entry entry : manual.entries) {
            boolean isField = entry.kind().equals("field");
            boolean isPart = isField || !Manual.KINDS.contains(entry.kind());
            boolean follows =
                    entry.kind().equals(first) || ((isField || entry.row().isEmpty()) && entry.isOn(first));
            if ((first.isEmpty() ? !isPart : follows) && entry.word().matches("\\w[\\w.-]*")) {
                names.putIfAbsent(entry.word(), entry.kind());
            }
        }
        if (first.isEmpty()) {
            LISTS.forEach(list -> names.put(list, Messages.text("ManualHelp.list")));
        }
        return names;
    }

    /** The list, or the part of the manual, that {@code words} name. */
    public Optional<String> explain(List<String> words) {
        String name = Manual.plain(String.join("-", words));
        List<Entry> found = manual.find(words);
        String kind = LISTS.contains(name) ? name.substring(0, name.length() - 1) : name;
        if (Manual.KINDS.contains(kind)) {
            return Optional.of(list(kind) + meanings(found.stream()));
        }
        return found.stream().findFirst().map(first -> {
            List<Entry> shown = first.row().isEmpty()
                    ? List.of(first)
                    : found.stream()
                            .filter(entry -> entry.kind().equals(first.kind()))
                            .toList();
            String markdown = shown.stream()
                    .map(entry -> entry.row().isEmpty() ? markdown(entry) : row(entry, shown.size() <= MOST_EXAMPLES))
                    .collect(Collectors.joining("\n\n"));
            return text(markdown, first.kind().equals("topic"))
                    + meanings(manual.named(first.name()).stream().filter(entry -> !shown.contains(entry)))
                    + (words.size() > 1
                            ? ""
                            : AnsibleTasks.type(name)
                                    .map(hint -> closing(Messages.text("ManualHelp.inAnsible", name, withType(hint))))
                                    .orElse(""));
        });
    }

    /** A last line for the help of a command, with its section or page. It reads no other pages, which takes time. */
    public static String otherMeanings(String command, int width) {
        List<String> pages = List.of("reference/cli.md", "reference/" + command + ".md", command + ".md");
        ManualHelp help = new ManualHelp(List.of(command), width, pages::contains);
        return help.meanings(help.manual.named(command).stream());
    }

    /** A hint for an unknown command, if the manual explains that name. */
    public Optional<String> hint(String name) {
        return manual.named(name).stream()
                .filter(entry -> Manual.KINDS.contains(entry.kind()))
                .findFirst()
                .map(entry -> Messages.text("ManualHelp.notCommand", command(entry), entry.kind()));
    }

    /**
     * The sections that best contain {@code words}.
     *
     * @throws CommandException for a single word, which is an unknown name, and if nothing is found
     */
    public String search(List<String> words) {
        boolean namesKind = words.size() == 2 && Manual.KINDS.contains(words.get(0));
        Optional<String> misspelt = namesKind
                ? Suggest.nearest(words.get(1), names(words.subList(0, 1)).keySet())
                : Optional.empty();
        String question = String.join(" ", words);
        StringBuilder found = new StringBuilder();
        for (Entry entry : ManualSearch.best(manual, question)) {
            String prose = entry.section()
                    .text()
                    .replaceAll("(?s)```.*?\n```|\n[|#][^\n]*", "")
                    .strip();
            String start = prose.isEmpty() || !entry.row().isEmpty() ? entry.summary() : prose.split("\n\n", 2)[0];
            found.append("  suil help " + manual.words(entry) + "\n      ")
                    .append(Wrapping.cut(MarkdownText.inline(start, "'"), width - 6))
                    .append('\n');
        }
        String sections = found.isEmpty() ? "" : Messages.text("ManualHelp.sections") + "\n" + found;
        if (question.contains(" ") && !found.isEmpty() && misspelt.isEmpty()) {
            return sections;
        }
        List<String> names = new ArrayList<>(reserved);
        names.addAll(names(List.of()).keySet());
        List<String> keys = manual.entries.stream().map(Entry::name).toList();
        String bare = question.replaceFirst("^(ansible|community)\\.\\w+\\.|!", "");
        String hint = AnsibleTasks.type(question)
                .map(this::withType)
                .or(() -> AnsibleTasks.sameField(question, "absent", keys))
                .or(() -> OtherTools.option(question, keys))
                .or(() -> misspelt.or(() -> Suggest.nearest(bare, bare.length() > 1 ? names : List.of()))
                        .map(near -> Messages.text("Suggest.didYouMean", near)))
                .orElseGet(() -> Messages.text("ManualHelp.listsHint"));
        throw CommandException.usage(
                Messages.text("ManualHelp.unknown", question), (hint + "\n\n" + sections).stripTrailing());
    }

    private String withType(String hint) {
        return FIRST_KEY
                .matcher(hint)
                .results()
                .findFirst()
                .flatMap(key -> hint(key.group(1)))
                .map(help -> hint + "; " + help)
                .orElse(hint);
    }

    private String list(String kind) {
        Map<String, String> rows = new LinkedHashMap<>();
        manual.entries.stream()
                .filter(entry -> entry.kind().equals(kind))
                .sorted(Comparator.comparing(entry -> entry.name().toLowerCase(Locale.ROOT)))
                .forEach(entry -> rows.putIfAbsent(entry.name(), MarkdownText.inline(entry.summary(), "'")));
        Table table = new Table(width, 2).column(text -> text).wrapping(text -> text);
        rows.forEach(table::row);
        return table + closing(Messages.text("ManualHelp.listEnd", kind));
    }

    /** What it is, then its example, then the rest. */
    private String markdown(Entry entry) {
        ManualSection section = entry.section();
        String title = entry.kind() + " " + entry.name() + ": ";
        return switch (entry.kind()) {
            case "code" -> title + section.whole().strip();
            case "module" -> title + section.whole().strip().replaceFirst("(?s)\n\n(.*?)(```.*)", "\n\n$2\n\n$1");
            case "type" ->
                title + section.whole().strip() + "\n\n"
                        + manual.linked("](" + section.path() + ")")
                                .map(page -> page.section().text())
                                .collect(Collectors.joining());
            default -> "# " + section.heading() + section.whole();
        };
    }

    /** The row, an example, and the section that the row links to. */
    private String row(Entry entry, boolean withExample) {
        ManualSection section = entry.section();
        List<String> header = entry.header();
        StringBuilder cells = new StringBuilder();
        int widest = header.stream()
                .skip(2)
                .mapToInt(String::length)
                .reduce(header.get(1).length(), Math::max);
        for (int i = 1; i < entry.row().size(); i++) {
            String cell = MarkdownText.inline(entry.row().get(i), "");
            if (header.get(i).equals("result")) {
                cell = cell.replace("\\n", "\n" + " ".repeat(widest + 6));
            }
            if (i != entry.meaning() && !cell.isEmpty()) {
                cells.append(("    %-" + (widest + 2) + "s%s\n").formatted(header.get(i) + ":", cell));
            }
        }
        boolean isKey = entry.kind().matches("key|field");
        String place = "[" + entry.owner() + "](" + section.path() + "#" + section.anchor() + ")";
        String rule = manual.linked(entry.summary())
                .limit(1)
                .map(linked -> "\n\n## " + linked.section().heading()
                        + linked.section().text())
                .collect(Collectors.joining());
        String example = isKey && withExample ? example(entry) : "";
        return entry.kind() + " "
                + MarkdownText.inline(entry.row().get(0).replace(" *", ""), "").replaceAll("\\p{Punct}", "\\\\$0")
                + " (" + place + "): " + entry.summary() + "\n" + (rule.contains(example) ? "" : example) + "\n" + cells
                + rule;
    }

    /** The shortest example with this key in its section, or else in a section that is linked from there. */
    private String example(Entry key) {
        String text = key.section().text();
        return shortestWith(key.name(), Stream.of(text))
                .or(() -> shortestWith(
                        key.name(),
                        manual.linked(text).map(linked -> linked.section().text())))
                .orElse("");
    }

    private static Optional<String> shortestWith(String key, Stream<String> sections) {
        return sections.flatMap(markdown -> YAML.matcher(markdown).results().map(block -> block.group()))
                .filter(Pattern.compile("(?<![\\w.-])" + Pattern.quote(key) + ": ")
                        .asPredicate())
                .min(Comparator.comparingInt(String::length));
    }

    /** Formats {@code markdown}. It ends with the commands for its links, or each of its sections does. */
    private String text(String markdown, boolean bySection) {
        List<String> parts = new ArrayList<>();
        for (String part : markdown.split("\n(?=\n## )", bySection ? 0 : 1)) {
            String commands = manual.linked(part)
                    .filter(entry -> !markdown.contains(entry.section().whole().strip()))
                    .map(this::command)
                    .distinct()
                    .collect(Collectors.joining(", "));
            parts.add(MarkdownText.of(part, width)
                    + (commands.isEmpty() ? "" : closing(Messages.text("ManualHelp.seeAlso", commands))));
        }
        return String.join("\n", parts);
    }

    private String meanings(Stream<Entry> others) {
        String commands = others.filter(entry -> !entry.section().path().contains("/ready/")
                        || entry.kind().equals("module"))
                .map(this::command)
                .distinct()
                .limit(MOST_MEANINGS)
                .collect(Collectors.joining(", "));
        return commands.isEmpty() ? "" : closing(Messages.text("ManualHelp.meanings", commands));
    }

    private String closing(String line) {
        return "\n" + MarkdownText.wrapped("", line, width);
    }

    private String command(Entry entry) {
        return "'suil help " + manual.words(entry) + "'";
    }
}
