package dev.suil.internal.importer.playbook;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How the module of a role gets its values. All uses of the role share this, so that they come out as one module. It only
 * grows from one draft to the next.
 */
final class RoleInputs {

    /** The variables whose default stands in {@code module.yaml}, because the data could not hold it for all items. */
    final Set<String> inlinedDefaults = new HashSet<>();

    /** The same for the values that plays give. */
    final Set<String> inlinedValues = new HashSet<>();

    /** The variables that some hosts lack. */
    final Set<String> optional = new HashSet<>();

    /** The values that plays give with an expression, by the variable and then by the play. */
    final Map<String, Map<String, Assignment>> computed = new HashMap<>();

    /** The conditions under which plays run the role, by the play. */
    final Map<String, List<String>> conditions = new LinkedHashMap<>();

    /** The fields of the handlers of all uses in the current draft, by name. */
    final Map<String, Map<String, Object>> handlers = new HashMap<>();

    int size() {
        return inlinedDefaults.size()
                + inlinedValues.size()
                + optional.size()
                + conditions.size()
                + computed.values().stream().mapToInt(Map::size).sum();
    }
}
