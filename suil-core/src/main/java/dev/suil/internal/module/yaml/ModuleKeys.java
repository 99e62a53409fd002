package dev.suil.internal.module.yaml;

import dev.suil.internal.binding.RecordField;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Description;
import dev.suil.resource.Mode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The keys of a {@code module.yaml}, without the resource types and their fields. */
public final class ModuleKeys {

    /** The keys at the top level of the file. */
    public static final List<String> FILE = List.of(
            "description",
            "supports",
            "templates",
            "facts",
            "vars",
            "resources",
            "handlers",
            "defer_handlers",
            "handler_order");

    /** The keys of {@code supports}, if it is a mapping. */
    public static final List<String> SUPPORTS = List.of("systems", "others", "needs", "optional");

    /** What a system of another family can get. */
    public static final List<String> OTHERS = List.of("error", "warning");

    /** The kinds of fact, each with a description of its value. */
    public static final Map<String, String> FACTS = facts();

    /** The formats in which command output can be parsed. */
    public static final List<String> OUTPUTS = List.of("text", "lines", "json");

    private static Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("path", Messages.text("ModuleKeys.pathFact"));
        facts.put("package", Messages.text("ModuleKeys.packageFact"));
        facts.put("service", Messages.text("ModuleKeys.serviceFact"));
        facts.put("command", Messages.text("ModuleKeys.commandFact"));
        facts.put("users", Messages.text("ModuleKeys.usersFact"));
        return Collections.unmodifiableMap(facts);
    }

    /** The keys that every item under {@code resources} can have. */
    public static final List<String> ITEM = List.of("each", "when", "notify", "as", "optional");

    /** The key that makes an item a group of items. */
    public static final String ITEMS = "resources";

    /** The key of a group's own variables. */
    public static final String VARS = "vars";

    /** How the name of an {@code assert} starts that stands for a task which an import did not translate. */
    public static final String GAP = "gap at ";

    /** The fields that a group sets for everything in it that has an owner. */
    public static final List<RecordField> GROUP = RecordField.of(OfGroup.class);

    private record OfGroup(
            @Description("The owner of all files and folders in the group.")
            Optional<String> owner,

            @Description("The group that they belong to.") Optional<String> group,
            @Description("Their mode.") Optional<Mode> mode) {}

    /** The keys of a handler. */
    public static final List<String> HANDLER =
            List.of("command", "as", "environment", "stdin", "chdir", "go_back", "when");

    private ModuleKeys() {}
}
