package dev.suil.internal.importer.inventory;

import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.workspace.DeploymentKey;
import dev.suil.internal.workspace.DeploymentKey.Takes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts variables to data. Connection variables go into {@code deployment}, and all others into the module
 * {@link #MODULE}, as do those that {@code deployment} cannot give back to Ansible. Adds a note for anything that is changed or omitted.
 */
final class VariableData {

    static final String MODULE = "vars";
    static final String DEPLOYMENT = "deployment";

    private final Vault vault;
    private final Assumptions assumptions;
    /** Encrypted passwords, cached by location and plain text. Encrypting again would give a different value. */
    private final Map<List<Object>, Optional<Written>> passwords = new HashMap<>();
    /** Each difference is noted once, even if it affects several hosts. */
    private final Map<List<Object>, Note> notes = new LinkedHashMap<>();

    VariableData(Vault vault, Assumptions assumptions) {
        this.vault = vault;
        this.assumptions = assumptions;
    }

    /** Converts the variables of a host. An omitted value is empty, but still hides the value from a lower group. */
    Map<KeyPath, Optional<Written>> of(HostValues host, Map<String, Value> defaults, LayerDraft layer) {
        Map<KeyPath, Optional<Written>> data = new LinkedHashMap<>();
        defaults.forEach((name, value) -> add(name, value, host, layer, data));
        host.variables().forEach((name, value) -> add(name, value, host, layer, data));
        return data;
    }

    /**
     * Converts the variables of a group. A template can convert differently for each host. The group gets the form of
     * most hosts, and the others override it.
     *
     * @param members at least one
     */
    Map<KeyPath, Optional<Written>> ofGroup(Map<String, Value> variables, List<HostValues> members, LayerDraft layer) {
        Map<KeyPath, Optional<Written>> data = new LinkedHashMap<>();
        variables.forEach((name, value) -> {
            if (!ConnectionSettings.isSetting(name)) {
                add(name, value, typical(name, value, members), layer, data);
            } else if (!members.get(0).isTemplate(value)) {
                add(name, value, members.get(0), layer, data);
            }
        });
        return data;
    }

    private static HostValues typical(String name, Value value, List<HostValues> members) {
        List<Scalar> templates = templates(value, members.get(0)).toList();
        if (templates.isEmpty()) {
            return members.get(0);
        }
        Map<List<Written>, List<HostValues>> byForm = new LinkedHashMap<>();
        for (HostValues host : members) {
            if (value.equals(host.variables().get(name))) {
                List<Written> form = templates.stream()
                        .map(template -> host.of(template).written())
                        .toList();
                byForm.computeIfAbsent(form, key -> new ArrayList<>()).add(host);
            }
        }
        return byForm.values().stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(members)
                .get(0);
    }

    static Stream<Scalar> templates(Value value, HostValues host) {
        return Contents.leaves(value)
                .map(Value.class::cast)
                .filter(host::isTemplate)
                .map(Scalar.class::cast);
    }

    private void add(
            String name, Value value, HostValues host, LayerDraft layer, Map<KeyPath, Optional<Written>> data) {
        if (!ConnectionSettings.isSetting(name)) {
            KeyPath path = KeyPath.of(MODULE, name);
            data.put(path, value(value, host, path, layer.file(path)));
        } else if (!host.isTemplate(value)) {
            connect(name, value, host, layer, data);
        } else {
            HostValues.Converted converted = host.of((Scalar) value);
            boolean known = converted.isExact() || converted.note() == Note.Kind.TYPE;
            if (known && HostValues.isComplete(converted.value())) {
                connect(name, converted.value(), host, layer, data);
            } else if (!ConnectionSettings.of(name, value).isNeedless()) {
                note(Note.Kind.CONNECTION_EXPRESSION, value.origin(), KeyPath.of(name), layer.file());
            }
        }
    }

    /** Adds the connection settings that correspond to a variable. */
    private void connect(
            String name, Value value, HostValues host, LayerDraft layer, Map<KeyPath, Optional<Written>> data) {
        ConnectionSettings settings = ConnectionSettings.of(name, value);
        settings.keys().forEach((key, setting) -> {
            KeyPath path = KeyPath.of(DEPLOYMENT, key.key());
            Optional<Written> kept = value(setting, host, path, layer.file(path));
            if (kept.isPresent() && kept.get() instanceof Scalar plain && isSecret(path)) {
                kept = passwords.computeIfAbsent(
                        List.of(plain.origin(), plain.text()),
                        key2 -> vault.encrypt(plain.text().getBytes(StandardCharsets.UTF_8), plain.origin())
                                .map(secret -> (Written) secret));
                if (kept.isEmpty()) {
                    note(Note.Kind.PASSWORD, plain.origin(), path, layer.file(path));
                }
            }
            data.put(path, kept);
        });
        if (settings.isOnlyAnsibles(name)) {
            KeyPath path = KeyPath.of(MODULE, name);
            data.put(path, value(value, host, path, layer.file(path)));
        }
        if (!settings.complete()) {
            note(Note.Kind.CONNECTION, value.origin(), KeyPath.of(name), layer.file());
        }
    }

    /** Converts a value, without the parts that Ansible Vault encrypted. Returns empty if nothing is left. */
    private Optional<Written> value(Value value, HostValues host, KeyPath path, String file) {
        if (value instanceof Mapping mapping) {
            ArrayEntries.Builder<Written> entries = new ArrayEntries.Builder<>();
            for (int i = 0; i < mapping.entries().size(); i++) {
                String key = mapping.entries().key(i);
                Origin place = mapping.entries().keyOrigin(i);
                if (host.isTyped(place)) {
                    note(Note.Kind.STRING, place, path.child(key), file);
                }
                value(mapping.entries().value(i), host, path.child(key), file)
                        .ifPresent(entry -> entries.add(key, place, entry));
            }
            return Optional.of(Contents.mapping(entries.build(), mapping.origin()));
        } else if (value instanceof Sequence list) {
            return Optional.of(Contents.list(
                    list.items().stream()
                            .flatMap(item -> value(item, host, path, file).stream())
                            .toList(),
                    list.origin()));
        } else if (HostValues.isLocked(value)) {
            note(Note.Kind.VAULT, value.origin(), path, file);
            return Optional.empty();
        } else if (value instanceof Scalar scalar) {
            HostValues.Converted converted = host.of(scalar);
            Optional.ofNullable(converted.note()).ifPresent(kind -> note(kind, value.origin(), path, file));
            assumptions.of(scalar, host).ifPresent(kind -> note(kind, value.origin(), path, file));
            return Optional.of(converted.written());
        }
        return Optional.of(value);
    }

    /** Whether the omitted value at {@code path} is a secret. */
    static boolean isSecret(KeyPath path) {
        return path.segments().get(0).equals(MODULE)
                || DeploymentKey.of(path.segments().get(1))
                        .filter(key -> key.takes() == Takes.CREDENTIAL)
                        .isPresent();
    }

    void note(Note.Kind kind, Origin place, KeyPath path, String file) {
        notes.putIfAbsent(List.of(kind, place, path), new Note(kind, place, path, file));
    }

    /** The notes, sorted by kind and location. */
    List<Note> notes() {
        return notes.values().stream()
                .sorted(Comparator.comparing(Note::kind)
                        .thenComparing(note -> note.place().file())
                        .thenComparingInt(note -> note.place().line())
                        .thenComparingInt(note -> note.place().column()))
                .toList();
    }
}
