package dev.suil.internal.importer.inventory;

import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The names of a host, from which Ansible sets variables itself.
 *
 * @param name its name in the inventory
 * @param node its name in the workspace
 * @param groups the names of its groups
 */
record HostIdentity(String name, String node, List<String> groups) {

    /**
     * The value of a variable that Ansible sets itself; null for other variables.
     *
     * @param unset whether the inventory does not set the variable
     */
    @Nullable
    Value variable(String variable, boolean unset, Origin place) {
        return switch (variable) {
            case "inventory_hostname" -> Scalar.text(name, place);
            case "ansible_host" -> unset ? Scalar.text(name, place) : null;
            case "inventory_hostname_short" ->
                Scalar.text(name.matches("[0-9.]+") ? name : name.split("\\.", 2)[0], place);
            case "group_names" ->
                new Sequence(
                        groups.stream()
                                .sorted()
                                .<Value>map(group -> Scalar.text(group, place))
                                .toList(),
                        place);
            default -> null;
        };
    }
}
