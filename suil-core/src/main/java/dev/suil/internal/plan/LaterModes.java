package dev.suil.internal.plan;

import dev.suil.internal.declared.Desired;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.types.base.Attributes;
import dev.suil.internal.types.base.FileKey;
import dev.suil.internal.types.base.FileState;
import dev.suil.internal.types.base.Needs;
import dev.suil.internal.types.base.PathAttributes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The modes that later modules set. A new path gets them at once, so that it is never open to more users. */
final class LaterModes {

    private final List<Desired> modules;
    private final Lazy<Map<String, List<Later>>> byPath = new Lazy<>(this::index);

    /** @param resource the declaration whose work the creation then does */
    record Later(int module, ResourceId resource, Attributes attributes) {}

    LaterModes(List<Desired> modules) {
        this.modules = modules;
    }

    /** Empty unless {@code resource} finds its path missing, and the accounts that go with the mode exist. */
    Optional<Later> of(Resource resource, Desired module, Facts facts) {
        for (Fact<?, ?> fact : modules.size() < 2 ? Set.<Fact<?, ?>>of() : resource.reads()) {
            if (fact.key() instanceof FileKey file && facts.has(fact) && FileState.ABSENT.equals(facts.get(fact))) {
                for (Later later : byPath.get().getOrDefault(file.path(), List.of())) {
                    if (later.module() > position(module) && hasAccounts(later.attributes(), facts)) {
                        return Optional.of(later);
                    }
                }
            }
        }
        return Optional.empty();
    }

    private int position(Desired module) {
        return modules.stream().map(Desired::module).toList().indexOf(module.module());
    }

    private static boolean hasAccounts(Attributes attributes, Facts facts) {
        return Needs.owners(attributes).stream()
                .allMatch(need -> need.reads().stream().allMatch(facts::has) && need.isMet(facts, Set.of()));
    }

    private Map<String, List<Later>> index() {
        Map<String, List<Later>> index = new HashMap<>();
        for (int module = 1; module < modules.size(); module++) {
            for (Desired.Item item : modules.get(module).resources()) {
                for (PathAttributes set : PathAttributes.of(item.declared().resource())) {
                    String mode = set.attributes().mode();
                    if (!set.deep() && mode != null && Character.isDigit(mode.charAt(0))) {
                        index.computeIfAbsent(set.path(), any -> new ArrayList<>())
                                .add(new Later(module, item.id(), set.attributes()));
                    }
                }
            }
        }
        return index;
    }
}
