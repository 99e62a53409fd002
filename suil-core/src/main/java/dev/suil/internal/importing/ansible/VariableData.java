package dev.suil.internal.importing.ansible;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.importing.ansible.Inventory.Host;
import dev.suil.internal.workspace.DeploymentKey;
import dev.suil.internal.workspace.DeploymentKey.Takes;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts variables to data. Connection variables go into {@code deployment}, and all others into the module
 * {@link #MODULE}. Adds a note for anything that is changed or omitted.
 */
final class VariableData {

    static final String MODULE = "vars";
    static final String DEPLOYMENT = "deployment";

    private static final Pattern EXPRESSION = Pattern.compile("\\{\\{\\s*(\\w+)\\s*}}");
    /** The maximum expansion depth. A variable can refer to other variables, or to itself. */
    private static final int DEEPEST = 10;

    private final Vault vault;
    /** Encrypted passwords, cached by location and plain text. Encrypting again would give a different value. */
    private final Map<List<Object>, Optional<Value>> passwords = new HashMap<>();
    /** Each difference is noted once, even if it affects several hosts. */
    private final Map<List<Object>, Note> notes = new LinkedHashMap<>();

    VariableData(Vault vault) {
        this.vault = vault;
    }

    /**
     * Converts variables to data. An omitted value is empty, but still hides the value from a lower group.
     *
     * @param host the host that they belong to; null for a group, whose expressions evaluate differently for each host
     */
    Map<KeyPath, Optional<Value>> of(Map<String, Value> variables, LayerDraft layer, @Nullable Host host) {
        Map<KeyPath, Optional<Value>> data = new LinkedHashMap<>();
        variables.forEach((name, value) -> {
            if (!name.startsWith("ansible_")) {
                KeyPath path = KeyPath.of(MODULE, name);
                data.put(path, value(value, path, layer.file(path)));
            } else if (!isExpression(value)) {
                connect(name, value, layer, data);
            } else if (host != null) {
                Optional<Value> evaluated = evaluated(value, variables, host, 0);
                evaluated.ifPresent(known -> connect(name, known, layer, data));
                if (evaluated.isEmpty() && !ConnectionSettings.of(name, value).isNeedless()) {
                    note(Note.Kind.CONNECTION_EXPRESSION, value.origin(), KeyPath.of(name), layer.file());
                }
            }
        });
        return data;
    }

    /** Adds the connection settings that correspond to a variable. */
    private void connect(String name, Value value, LayerDraft layer, Map<KeyPath, Optional<Value>> data) {
        ConnectionSettings settings = ConnectionSettings.of(name, value);
        settings.keys().forEach((key, setting) -> {
            KeyPath path = KeyPath.of(DEPLOYMENT, key.key());
            Optional<Value> kept = value(setting, path, layer.file(path));
            if (kept.isPresent() && kept.get() instanceof Scalar plain && isSecret(path)) {
                kept = passwords.computeIfAbsent(
                        List.of(plain.origin(), plain.text()),
                        key2 -> vault.encrypt(plain.text().getBytes(StandardCharsets.UTF_8), plain.origin())
                                .map(secret -> (Value) secret));
                if (kept.isEmpty()) {
                    note(Note.Kind.PASSWORD, plain.origin(), path, layer.file(path));
                }
            }
            data.put(path, kept);
        });
        if (!settings.complete()) {
            note(Note.Kind.CONNECTION, value.origin(), KeyPath.of(name), layer.file());
        }
    }

    /** Returns the value without the parts that Ansible Vault encrypted, or empty if nothing is left. */
    private Optional<Value> value(Value value, KeyPath path, String file) {
        if (value instanceof Mapping mapping) {
            Entries.Builder<Value> entries = new Entries.Builder<>();
            for (int i = 0; i < mapping.entries().size(); i++) {
                String key = mapping.entries().key(i);
                Origin place = mapping.entries().keyOrigin(i);
                value(mapping.entries().value(i), path.child(key), file)
                        .ifPresent(entry -> entries.add(key, place, entry));
            }
            return Optional.of(new Mapping(entries.build(), mapping.origin()));
        } else if (value instanceof Sequence list) {
            return Optional.of(new Sequence(
                    list.items().stream()
                            .flatMap(item -> value(item, path, file).stream())
                            .toList(),
                    list.origin()));
        } else if (!(value instanceof Scalar scalar)) {
            return Optional.of(value);
        } else if (Vault.isEncrypted(scalar.text())) {
            note(Note.Kind.VAULT, value.origin(), path, file);
            return Optional.empty();
        } else if (isExpression(value)) {
            note(Note.Kind.EXPRESSION, value.origin(), path, file);
        } else if (scalar.type() == Scalar.Type.INTEGER && scalar.text().matches("[-+]?0.+|.*:.*")) {
            note(Note.Kind.NUMBER, value.origin(), path, file);
            return Optional.of(scalar.text().contains(":") ? Scalar.text(scalar.text(), value.origin()) : value);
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

    private static boolean isExpression(Value value) {
        return value instanceof Scalar scalar
                && (scalar.text().contains("{{") || scalar.text().contains("{%"));
    }

    /** Replaces {@code {{ name }}} with the host's variable. Returns empty if the expression contains anything else. */
    private static Optional<Value> evaluated(Value value, Map<String, Value> variables, Host host, int depth) {
        if (!isExpression(value)) {
            return Optional.of(value);
        }
        String text = value.toString();
        Matcher name = EXPRESSION.matcher(text);
        StringBuilder all = new StringBuilder();
        while (name.find()) {
            @Nullable
            Value known = name.group(1).equals("inventory_hostname")
                    ? Scalar.text(host.name(), value.origin())
                    : variables.get(name.group(1));
            Optional<Value> inner =
                    known == null || depth == DEEPEST ? Optional.empty() : evaluated(known, variables, host, depth + 1);
            if (inner.isPresent() && name.group().equals(text)) {
                return inner;
            } else if (inner.isEmpty() || !(inner.get() instanceof Scalar)) {
                return Optional.empty();
            }
            name.appendReplacement(all, Matcher.quoteReplacement(inner.get().toString()));
        }
        Scalar result = Scalar.text(name.appendTail(all).toString(), value.origin());
        return isExpression(result) ? Optional.empty() : Optional.of(result);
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
