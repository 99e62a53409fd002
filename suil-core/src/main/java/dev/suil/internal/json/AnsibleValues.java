package dev.suil.internal.json;

import dev.suil.Node;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.support.data.BareWords;
import dev.suil.internal.support.data.UnknownFact;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A node's {@code vars}, with the types that Ansible gives to the same YAML. */
final class AnsibleValues {

    /** The key under which an import writes Ansible's variables. */
    static final String MODULE = "vars";

    private AnsibleValues() {}

    /** A variable with a secret or an unknown fact in it is left out whole: a part would hide Ansible's own value. */
    static Map<String, @Nullable Object> of(Node node) {
        Map<String, @Nullable Object> variables = new LinkedHashMap<>();
        Entries<Value> entries = node.config(MODULE).map(Mapping::entries).orElse(Entries.empty());
        for (int i = 0; i < entries.size(); i++) {
            Value value = entries.value(i);
            if (Secrets.find(null, value, KeyPath.ROOT).isEmpty() && !UnknownFact.isIn(value)) {
                variables.put(entries.key(i), of(value));
            }
        }
        return variables;
    }

    private static @Nullable Object of(Value value) {
        if (value instanceof Mapping mapping) {
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            for (int i = 0; i < mapping.entries().size(); i++) {
                map.put(mapping.entries().key(i), of(mapping.entries().value(i)));
            }
            return map;
        } else if (value instanceof Sequence list) {
            List<@Nullable Object> items = new ArrayList<>();
            list.items().forEach(item -> items.add(of(item)));
            return items;
        }
        Scalar scalar = (Scalar) value;
        if (scalar.type() == Scalar.Type.INTEGER && scalar.text().matches("[-+]?0[0-7]+")) {
            return new BigInteger(scalar.text(), 8);
        }
        Boolean word = BareWords.truth(scalar);
        return word != null ? word : JavaValues.of(scalar);
    }
}
