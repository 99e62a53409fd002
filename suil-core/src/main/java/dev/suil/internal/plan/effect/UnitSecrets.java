package dev.suil.internal.plan.effect;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.OpenSecrets;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.internal.types.write.PathScript;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the secrets in systemd's units. {@code systemctl show} prints a unit to every user, whatever the mode of its file. */
final class UnitSecrets {
    private UnitSecrets() {}

    /** A flaw refuses its item if that would add a line with a secret. A stated mode that lets all read the file is consent. */
    static List<Flaw> in(Outlook<?> outlook) {
        List<Flaw> flaws = new ArrayList<>();
        for (Desired.Item item : outlook.planned()) {
            Map<String, Object> fields = item.declared().fields();
            if (item.hasSecret() && !fields.containsKey("url") && !Boolean.TRUE.equals(fields.get("absent"))) {
                Resource resource = Outlook.shown(item);
                Stream.concat(resource.fills().stream(), resource.edits().stream())
                        .distinct()
                        .filter(path -> UnitFiles.isShownToAll(path) && !isStatedOpen(outlook, path))
                        .forEach(path -> flaws.add(new Flaw(
                                item,
                                Messages.text("UnitSecrets.shown", path),
                                PathScript.name(path),
                                addsSecret(outlook, item, path))));
            }
        }
        return flaws;
    }

    private static boolean isStatedOpen(Outlook<?> outlook, String path) {
        return outlook.declared()
                .flatMap(item -> PathAttributes.of(item.declared().resource()).stream())
                .anyMatch(set -> set.path().equals(path)
                        && set.attributes().mode() != null
                        && !set.attributes().hidesFile());
    }

    private static boolean addsSecret(Outlook<?> outlook, Desired.Item item, String path) {
        Set<String> added = new HashSet<>();
        outlook.changes().stream()
                .filter(change -> change.item().id().equals(item.id()))
                .flatMap(change -> Stream.ofNullable(Outlook.written(change).get(path)))
                .forEach(after -> added.addAll(OpenSecrets.lines(after)));
        if (added.isEmpty()) {
            // An earlier step may bring the unit, so that the plan does not know its lines.
            return outlook.changes(item);
        }
        for (Fact<?, ?> fact : item.declared().resource().reads()) {
            if (outlook.now().has(fact) && outlook.now().get(fact) instanceof FileState before) {
                added.removeAll(OpenSecrets.lines(before));
            }
        }
        Stream.of("content", "text")
                .flatMap(field ->
                        UnreadFiles.text(item.declared().fields().get(field)).lines())
                .forEach(added::remove);
        return !added.isEmpty();
    }
}
