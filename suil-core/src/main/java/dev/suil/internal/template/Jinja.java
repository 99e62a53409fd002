package dev.suil.internal.template;

import dev.suil.internal.text.Messages;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Suggests suil equivalents for Jinja syntax. */
final class Jinja {

    private static final Map<String, String> FILTERS = Map.ofEntries(
            Map.entry("d", write("default")),
            Map.entry("to_json", write("json")),
            Map.entry("to_nice_json", write("json")),
            Map.entry("to_yaml", write("yaml")),
            Map.entry("to_nice_yaml", write("yaml")),
            Map.entry("count", write("length")),
            Map.entry("combine", write("merge")),
            Map.entry("bool", Messages.text("Jinja.bool")),
            Map.entry("ternary", write("condition ? a : b")),
            Map.entry("version", Messages.text("Jinja.versionCompare")),
            Map.entry("dict2items", Messages.text("Jinja.dictItems")));

    private static final Map<String, String> TESTS = Map.of(
            "none", write("is null"),
            "undefined", write("is not defined"),
            "sameas", write("=="),
            "iterable", write("is list"),
            "sequence", write("is list"),
            "version_compare", write("version"));

    private Jinja() {}

    static Optional<String> filter(String name) {
        return Optional.ofNullable(FILTERS.get(name));
    }

    static Optional<String> test(String name) {
        return Optional.ofNullable(TESTS.get(name));
    }

    /** The suil equivalent of an Ansible variable. {@code part} is the name after the dot. */
    static Optional<String> variable(String name, @Nullable String part) {
        return Optional.ofNullable(
                switch (name.equals("ansible_facts") ? "ansible_" + part : name) {
                    case "inventory_hostname" -> write("node.name");
                    case "ansible_hostname" -> write("host.hostname");
                    case "ansible_os_family" -> Messages.text("Jinja.lowerCase", "os.family");
                    case "ansible_distribution" -> Messages.text("Jinja.lowerCase", "os.distribution");
                    case "ansible_distribution_version", "ansible_distribution_major_version" -> write("os.release");
                    case "ansible_distribution_release" -> write("os.codename");
                    case "ansible_architecture" -> write("os.arch");
                    case "ansible_kernel" -> write("host.kernel");
                    case "ansible_processor_vcpus" -> write("host.cpus");
                    case "ansible_memtotal_mb" -> write("host.memory");
                    case "hostvars", "groups" -> Messages.text("Jinja.otherNodes");
                    case "item" -> Messages.text("Jinja.itemNeedsEach");
                    case "True" -> write("true");
                    case "False" -> write("false");
                    case "None" -> write("null");
                    default -> null;
                });
    }

    /** A hint, if Pebble's {@code message} is about something that only Jinja has; otherwise null. */
    static @Nullable String hint(String message) {
        Map<String, String> forms = new LinkedHashMap<>();
        forms.put("\"if\" and type NAME, expected token of type EXECUTE_END", Messages.text("Jinja.conditionalInTag"));
        forms.put("\",\" and type PUNCTUATION, expected token of type NAME", Messages.text("Jinja.loopOverMapping"));
        forms.put("value \"=\"", write("=="));
        forms.put("character [&]", write("and"));
        forms.put("value \"if\"", Messages.text("Jinja.conditional"));
        forms.put("tag name \"elif\"", write("elseif"));
        forms.put("tag name \"raw\"", Messages.text("Jinja.raw"));
        forms.put("unclosed comment", Messages.text("Jinja.unclosedComment"));
        return forms.entrySet().stream()
                .filter(form -> message.contains(form.getKey()))
                .findFirst()
                .map(Map.Entry::getValue)
                .orElse(null);
    }

    private static String write(String replacement) {
        return Messages.text("Jinja.write", replacement);
    }
}
