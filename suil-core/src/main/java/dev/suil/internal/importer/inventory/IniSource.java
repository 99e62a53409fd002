package dev.suil.internal.importer.inventory;

import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.importer.inventory.Inventory.Group;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads an inventory in INI format. */
final class IniSource {

    private static final Pattern SECTION = Pattern.compile("\\[([^:\\]\\s]+)(?::(hosts|children|vars))?]\\s*(?:#.*)?");

    private final String file;
    private final Inventory inventory;
    private final Problems problems;
    private Group group;
    private String kind = "hosts";

    private IniSource(String file, Inventory inventory, Problems problems) {
        this.file = file;
        this.inventory = inventory;
        this.problems = problems;
        this.group = inventory.group(Inventory.UNGROUPED, Origin.file(file));
    }

    /** Adds the content of a file to {@code inventory}. */
    static void read(String text, String file, Inventory inventory, Problems problems) {
        IniSource source = new IniSource(file, inventory, problems);
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            source.line(lines.get(i), i + 1);
        }
    }

    private void line(String line, int number) {
        String content = line.strip();
        Origin place = new Origin(file, number, Math.max(1, line.indexOf(content) + 1));
        if (content.isEmpty() || content.startsWith("#") || content.startsWith(";")) {
            return;
        }
        if (content.startsWith("[") && !content.contains("::") && content.matches("\\[[^\\]]*]\\s*(#.*)?")) {
            Matcher section = SECTION.matcher(content);
            if (section.matches()) {
                group = inventory.group(section.group(1), place);
                kind = section.group(2) == null ? "hosts" : section.group(2);
            } else {
                bad(
                        place,
                        Messages.text("IniSource.invalidSection"),
                        "write [GROUP], [GROUP:children] or [GROUP:vars]");
            }
            return;
        }
        switch (kind) {
            case "vars" -> variable(content, place);
            case "children" -> {
                String name = content.split("\\s|#", 2)[0];
                if (!Inventory.nest(group, inventory.group(name, place))) {
                    bad(place, Messages.text("IniSource.groupCycle", name), Messages.text("IniSource.groupCycleHint"));
                }
            }
            default -> hosts(line, number);
        }
    }

    private void variable(String content, Origin place) {
        int equals = content.indexOf('=');
        if (equals < 1) {
            bad(place, Messages.text("IniSource.invalidVariable"), Messages.text("IniSource.variableHint"));
            return;
        }
        String name = content.substring(0, equals).strip();
        Inventory.set(
                group, name, PythonLiteral.read(content.substring(equals + 1).strip(), place));
    }

    private void hosts(String line, int number) {
        List<ShellWords.Word> words = ShellWords.split(line);
        if (words.isEmpty()) {
            return;
        }
        Map<String, Value> variables = new LinkedHashMap<>();
        for (ShellWords.Word word : words.subList(1, words.size())) {
            Origin place = new Origin(file, number, word.column());
            int equals = word.text().indexOf('=');
            if (equals < 1) {
                bad(
                        place,
                        Messages.text("IniSource.invalidHostVariable", word.text()),
                        Messages.text("IniSource.hostVariableHint"));
            } else {
                variables.put(
                        word.text().substring(0, equals),
                        PythonLiteral.read(word.text().substring(equals + 1), place));
            }
        }
        Origin place = new Origin(file, number, words.get(0).column());
        HostPattern pattern = HostPattern.of(words.get(0).text());
        add(pattern, place, variables, group, inventory, problems);
    }

    /** Adds hosts with their variables. */
    static void add(
            HostPattern pattern,
            Origin place,
            Map<String, Value> variables,
            Group group,
            Inventory inventory,
            Problems problems) {
        if (pattern.names().isEmpty()) {
            problems.add(bad(place, Messages.text("IniSource.invalidHost")));
        }
        @Nullable String port = pattern.port();
        for (String name : pattern.names()) {
            Map<String, Value> all = inventory.host(name, place, group).variables();
            if (port != null) {
                all.put("ansible_port", new Scalar(Scalar.Type.INTEGER, port, place));
            }
            all.putAll(variables);
        }
    }

    private void bad(Origin place, String message, String hint) {
        problems.add(bad(place, message).withHint(hint));
    }

    /** A problem in an inventory. */
    static Problem bad(Origin place, String message) {
        return Problem.of(ProblemCode.IMPORT_BAD_SOURCE, place, message);
    }
}
