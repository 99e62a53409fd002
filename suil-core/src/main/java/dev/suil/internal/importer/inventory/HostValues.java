package dev.suil.internal.importer.inventory;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.workspace.DeploymentKey;
import dev.suil.internal.yaml.ReferenceReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The variables of one host, with their templates converted. A template that only inserts variables becomes a
 * reference, if the host has these variables. So the references of an imported node always have a value.
 */
final class HostValues {

    /** The maximum length of a chain of variables. */
    private static final int DEEPEST = 100;

    /** The maximum size of an evaluated value, in characters and items. */
    private static final int LARGEST = 1 << 18;

    /** The numbers that Ansible and suil print in the same way. */
    private static final Pattern SAME_NUMBER =
            Pattern.compile("0|-?[1-9][0-9]*|-?(0|[1-9][0-9]{0,8})\\.(0|(?!0000)[0-9]{0,5}[1-9])");

    /** The variables that Ansible sets itself, and that have no equivalent. */
    private static final Set<String> OF_ANSIBLE = Set.of("groups", "hostvars", "inventory_dir", "playbook_dir", "omit");

    /** The connection variables whose values are in {@code deployment} unchanged. */
    private static final Set<String> SETTINGS = Set.of("ansible_host", "ansible_user", "ansible_port");

    /**
     * A converted value.
     *
     * @param written what the workspace gets
     * @param value the result, with the references resolved
     * @param note how the result differs from Ansible's, or from what its author wrote; null if it does not
     * @param size the number of its characters and items
     */
    record Converted(Written written, Value value, Note.@Nullable Kind note, long size) {

        Converted(Written written, Scalar value, Note.@Nullable Kind note) {
            this(written, value, note, 1L + value.text().length());
        }

        /** Whether Ansible has the same result. */
        boolean isExact() {
            return note == null || note == Note.Kind.EVALUATED;
        }
    }

    /**
     * A value that a template names.
     *
     * @param path its path in the workspace; null if a reference cannot name it
     */
    private record Found(Converted converted, @Nullable KeyPath path) {}

    /** Thrown if a template must stay a string. */
    private static final class Kept extends Exception {
        private static final long serialVersionUID = 1L;

        private final Note.Kind reason;

        Kept(Note.Kind reason) {
            super(null, null, false, false);
            this.reason = reason;
        }
    }

    private final HostIdentity owner;
    private final Map<String, Value> variables;
    private final SourceFiles files;
    private final Function<String, @Nullable HostValues> hosts;
    private final IdentityHashMap<Value, Converted> known = new IdentityHashMap<>();
    private final Set<Value> open = Collections.newSetFromMap(new IdentityHashMap<>());

    /** @param hosts finds another host by its name in the inventory */
    HostValues(
            HostIdentity owner,
            Map<String, Value> variables,
            SourceFiles files,
            Function<String, @Nullable HostValues> hosts) {
        this.owner = owner;
        this.variables = variables;
        this.files = files;
        this.hosts = hosts;
    }

    /** The variables as they are written, after Ansible's precedence was applied. */
    Map<String, Value> variables() {
        return variables;
    }

    boolean isTemplate(Value value) {
        return value instanceof Scalar scalar
                && Interpolation.isTemplate(scalar.text())
                && !files.isUnsafe(scalar.origin());
    }

    boolean isTyped(Origin place) {
        return files.isTyped(place);
    }

    /** Converts a string for this host. */
    Converted of(Scalar scalar) {
        if (!isTemplate(scalar)) {
            boolean old = scalar.type() == Scalar.Type.INTEGER
                    ? scalar.text().matches("[-+]?0.+|.*:.*")
                    : scalar.type() == Scalar.Type.FLOAT && scalar.text().matches("(?i).*(inf|nan)");
            Scalar kept = old && scalar.text().contains(":") ? Scalar.text(scalar.text(), scalar.origin()) : scalar;
            Note.@Nullable Kind typed = isTyped(scalar.origin()) ? Note.Kind.STRING : null;
            return new Converted(kept, kept, old ? Note.Kind.NUMBER : typed);
        }
        Converted converted = known.get(scalar);
        if (converted == null) {
            open.add(scalar);
            try {
                converted = template(scalar);
            } catch (Kept e) {
                converted = new Converted(scalar, scalar, e.reason);
            }
            open.remove(scalar);
            known.put(scalar, converted);
        }
        return converted;
    }

    private Converted template(Scalar scalar) throws Kept {
        Interpolation parts = Interpolation.parse(scalar.text()).orElseThrow(() -> new Kept(Note.Kind.EXPRESSION));
        Converted converted = parts.isWhole() ? whole(parts.paths().get(0), scalar) : text(parts, scalar.origin());
        if (converted.size() > LARGEST) {
            throw new Kept(Note.Kind.EXPRESSION);
        }
        return converted;
    }

    private Converted whole(KeyPath path, Scalar template) throws Kept {
        Found found = find(path, template.origin());
        Converted target = found.converted();
        KeyPath named = found.path();
        if (named == null) {
            return new Converted(copy(target), target.value(), Note.Kind.EVALUATED, target.size());
        }
        Note.Kind note = !target.isExact() ? Note.Kind.DEPENDENT : changesType(path, target) ? Note.Kind.TYPE : null;
        return new Converted(reference("{" + named + "}", template.origin()), target.value(), note, target.size());
    }

    /** Before version 2.19, Ansible prints a value and reads it again, unless it is a variable without a template. */
    private boolean changesType(KeyPath path, Converted target) {
        if (!(target.value() instanceof Scalar scalar)) {
            return false;
        } else if (scalar.type() == Scalar.Type.TEXT) {
            return isLiteral(scalar);
        }
        Value variable = variables.get(path.segments().get(0));
        boolean direct = path.segments().size() == 1 && variable != null && !isTemplate(variable);
        return !direct && scalar.type() != Scalar.Type.BOOLEAN;
    }

    private static boolean isLiteral(Scalar text) {
        return text.text().matches("(?s)True|False|[\\[{].*")
                && !PythonLiteral.read(text.text(), text.origin()).equals(text);
    }

    private Converted text(Interpolation parts, Origin place) throws Kept {
        StringBuilder written = new StringBuilder(escaped(parts.literals().get(0)));
        StringBuilder result = new StringBuilder(parts.literals().get(0));
        Note.@Nullable Kind note = null;
        boolean secret = false;
        boolean refers = false;
        for (int i = 0; i < parts.paths().size() && result.length() <= LARGEST; i++) {
            Found found = find(parts.paths().get(i), place);
            Converted target = found.converted();
            String printed = target.value() instanceof Secret ? "?" : printed(target.value());
            secret |= target.value() instanceof Secret;
            if (found.path() != null && (target.value() instanceof Secret || printsSame(target.value(), printed))) {
                written.append('{').append(found.path()).append('}');
                note = target.isExact() ? note : Note.Kind.DEPENDENT;
                refers = true;
            } else if (target.isExact() && target.value() instanceof Scalar) {
                written.append(escaped(printed));
                note = note == null ? Note.Kind.EVALUATED : note;
            } else {
                throw new Kept(Note.Kind.EXPRESSION);
            }
            written.append(escaped(parts.literals().get(i + 1)));
            result.append(printed).append(parts.literals().get(i + 1));
        }
        Scalar text = Scalar.text(result.toString(), place);
        Reference reference = reference(written.toString(), place);
        if (isLiteral(text) || reference.isWhole()) {
            throw new Kept(Note.Kind.EXPRESSION);
        }
        // Only the reference is written, so the secret needs no content.
        Value value = secret ? new SecretValue(List.of(), place) : text;
        return new Converted(refers ? reference : text, value, note, result.length());
    }

    /** The text that Jinja prints for a value. */
    private static String printed(Value value) throws Kept {
        if (value instanceof Scalar scalar) {
            if (scalar.type() == Scalar.Type.BOOLEAN) {
                return scalar.isTrue() ? "True" : "False";
            } else if (scalar.type() == Scalar.Type.TEXT
                    || SAME_NUMBER.matcher(scalar.text()).matches()) {
                return scalar.text();
            }
        }
        throw new Kept(Note.Kind.EXPRESSION);
    }

    private static boolean printsSame(Value value, String printed) {
        return value instanceof Scalar scalar && scalar.text().equals(printed);
    }

    /** The result as a value that a file can contain. */
    private static Value copy(Converted target) throws Kept {
        if (!target.isExact() || !isComplete(target.value())) {
            throw new Kept(Note.Kind.EXPRESSION);
        }
        return target.value();
    }

    /** Whether {@code value} has no string into which a reference inserts a secret. */
    static boolean isComplete(Value value) {
        if (value instanceof Mapping mapping) {
            return IntStream.range(0, mapping.entries().size())
                    .allMatch(i -> isComplete(mapping.entries().value(i)));
        } else if (value instanceof Sequence list) {
            return list.items().stream().allMatch(HostValues::isComplete);
        }
        return !(value instanceof Secret secret && SecretValue.parts(secret).isEmpty());
    }

    private static String escaped(String text) {
        return text.replace("{", "{{").replace("}", "}}");
    }

    private static Reference reference(String text, Origin place) throws Kept {
        Reference reference = ReferenceReader.read(text, place, problem -> {});
        if (reference == null) {
            throw new Kept(Note.Kind.EXPRESSION);
        }
        return reference;
    }

    private Found find(KeyPath path, Origin place) throws Kept {
        List<String> keys = path.segments();
        String name = keys.get(0);
        if (name.equals("hostvars") && keys.size() > 2) {
            HostValues other = hosts.apply(keys.get(1));
            if (other == null) {
                throw new Kept(Note.Kind.UNDEFINED);
            }
            return new Found(
                    other.find(new KeyPath(keys.subList(2, keys.size())), place).converted(), null);
        }
        Value variable = variables.get(name);
        Value own = owner.variable(name, variable == null, place);
        if (own != null) {
            boolean isNode = keys.size() == 1
                    && !name.equals("inventory_hostname_short")
                    && own.toString().equals(owner.node());
            return new Found(inside(own, keys), isNode ? KeyPath.of("node") : null);
        } else if (variable == null) {
            throw new Kept(OF_ANSIBLE.contains(name) ? Note.Kind.EXPRESSION : Note.Kind.UNDEFINED);
        }
        Converted converted = inside(variable, keys);
        if (!ConnectionSettings.isSetting(name)) {
            return new Found(converted, KeyPath.of(VariableData.MODULE).join(path));
        }
        DeploymentKey key = DeploymentKey.ofAnsible(name).orElse(null);
        if (key != null && key.takes() == DeploymentKey.Takes.CREDENTIAL && converted.value() instanceof Scalar) {
            throw new Kept(Note.Kind.EXPRESSION); // a password is never written in plain text
        }
        boolean same = key != null
                && SETTINGS.contains(name)
                && converted.isExact()
                && converted.value() instanceof Scalar
                && variables.keySet().stream().noneMatch(other -> overlaps(other, name));
        return new Found(converted, same && key != null ? KeyPath.of(VariableData.DEPLOYMENT, key.key()) : null);
    }

    /** Whether the variable {@code other} may set the same key of {@code deployment} as {@code name}. */
    private boolean overlaps(String other, String name) {
        Value value = variables.get(other);
        return !other.equals(name)
                && value != null
                && ConnectionSettings.isSetting(other)
                && ConnectionSettings.of(other, value)
                        .keys()
                        .containsKey(DeploymentKey.ofAnsible(name).orElseThrow());
    }

    /** Converts the value that the keys after the first one lead to. */
    private Converted inside(Value variable, List<String> keys) throws Kept {
        Value here = variable;
        Converted through = null;
        for (String key : keys.subList(1, keys.size())) {
            if (through == null && isTemplate(here)) {
                through = converted(here);
                here = through.value();
            }
            here = child(here, key);
        }
        return through == null
                ? converted(here)
                : new Converted(here, here, through.isExact() ? null : Note.Kind.DEPENDENT, through.size());
    }

    private static Value child(Value value, String key) throws Kept {
        // Leaving a locked item out of a list moves the others.
        boolean moved = value instanceof Sequence list && list.items().stream().anyMatch(HostValues::isLocked);
        Value child = moved ? null : (Value) Contents.child(value, key);
        if (child == null) {
            throw new Kept(value instanceof Mapping ? Note.Kind.UNDEFINED : Note.Kind.EXPRESSION);
        }
        return child;
    }

    /** Whether Ansible Vault encrypted {@code value}, and no password decrypts it. */
    static boolean isLocked(Value value) {
        return value instanceof Scalar scalar && Vault.isEncrypted(scalar.text());
    }

    /** Evaluates a value that a template names. Only {@link Converted#value} of a list or mapping is converted. */
    private Converted converted(Value value) throws Kept {
        if (isLocked(value)) {
            throw new Kept(Note.Kind.UNDEFINED);
        } else if (open.contains(value) || open.size() > DEEPEST) {
            throw new Kept(Note.Kind.EXPRESSION);
        } else if (value instanceof Scalar scalar) {
            return of(scalar);
        } else if (value instanceof Secret) {
            return new Converted(value, value, null, 1);
        }
        Entries<Value> keys = value instanceof Mapping mapping ? mapping.entries() : null;
        List<Value> all = keys != null
                ? IntStream.range(0, keys.size()).mapToObj(keys::value).toList()
                : ((Sequence) value).items();
        ArrayEntries.Builder<Value> entries = new ArrayEntries.Builder<>();
        List<Value> items = new ArrayList<>();
        boolean exact = all.stream().noneMatch(HostValues::isLocked);
        long size = 1;
        for (int i = 0; i < all.size(); i++) {
            if (!isLocked(all.get(i))) {
                Converted part = converted(all.get(i));
                exact &= part.isExact();
                size += part.size();
                items.add(part.value());
                if (keys != null) {
                    exact &= !isTyped(keys.keyOrigin(i));
                    entries.add(keys.key(i), keys.keyOrigin(i), part.value());
                }
            }
        }
        Value result =
                keys != null ? new Mapping(entries.build(), value.origin()) : new Sequence(items, value.origin());
        return new Converted(value, result, exact ? null : Note.Kind.DEPENDENT, size);
    }
}
