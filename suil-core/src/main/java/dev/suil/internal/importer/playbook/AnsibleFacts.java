package dev.suil.internal.importer.playbook;

import dev.suil.data.Entries;
import dev.suil.data.Value;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.YamlReader;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The facts of Ansible that templates lack. A module that needs one computes it under {@code vars}. */
final class AnsibleFacts {

    private static final Entries<Value> TABLE =
            ProjectFiles.entries((Value) YamlReader.readAnsible(Bundled.bytes(AnsibleFacts.class, "facts.yaml"), "")
                    .root());

    /** A task can name each of them as a part of {@code ansible_facts} too. */
    private static final Pattern IN_FACTS = Pattern.compile("ansible_facts(?:\\.(%1$s)\\b|\\[['\"](%1$s)['\"]])"
            .formatted(Stream.of("any", "debian", "root", "read")
                    .flatMap(part -> values(part).keySet().stream())
                    .map(name -> name.substring("ansible_".length()))
                    .collect(Collectors.joining("|"))));

    private static final Pattern OF_ENVIRONMENT =
            Pattern.compile("ansible_(?:facts\\.)?env(?:\\.(HOME|USER)\\b|\\[['\"](HOME|USER)['\"]])");

    private AnsibleFacts() {}

    /** A part of the table. */
    static Map<String, Object> values(String part) {
        return Plain.map(Plain.of(Objects.requireNonNull(TABLE.get(part))));
    }

    /** A text of a task, with these facts under their own names. */
    static String renamed(String text) {
        return !text.contains("ansible_")
                ? text
                : OF_ENVIRONMENT
                        .matcher(IN_FACTS.matcher(text).replaceAll("ansible_$1$2"))
                        .replaceAll(use -> use.group().contains("HOME") ? "ansible_user_dir" : "ansible_user_id");
    }

    /** A template file is copied as it is, so it cannot have such a fact renamed. */
    static void requireOwnNames(String template) {
        Expressions.TAG
                .matcher(template)
                .results()
                .flatMap(tag -> IN_FACTS.matcher(tag.group()).results())
                .findFirst()
                .ifPresent(use -> {
                    throw new GapException(Messages.text("AnsibleFacts.inTemplate", use.group(), renamed(use.group())));
                });
    }

    /** The facts for a play. Those about the user are known if Ansible gathers them as root. */
    static List<Assignment> of(TaskScope play, boolean asRoot) {
        Map<String, Object> all = values("any");
        all.putAll(play.play().draft.systems.isDebian() ? values("debian") : Map.of());
        all.putAll(asRoot ? values("root") : Map.of());
        all.replaceAll((name, value) -> new DraftVariable(name, DraftVariable.Kind.COMPUTED, value, List.of()));
        values("read").forEach((name, row) -> {
            DraftVariable fact = new DraftVariable(
                    name.replace("ansible_", "facts."),
                    DraftVariable.Kind.FACT,
                    Objects.requireNonNull(Plain.map(row).get("fact")),
                    List.of());
            all.put(
                    name,
                    new DraftVariable(
                            name,
                            DraftVariable.Kind.COMPUTED,
                            Objects.requireNonNull(Plain.map(row).get("value")),
                            List.of(fact)));
        });

        return Assignment.all(all, Assignment.Level.BUILT_IN);
    }
}
