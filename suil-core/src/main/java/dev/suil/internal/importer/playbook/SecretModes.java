package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * States the mode that Ansible gives a file with a secret, unless a task does. suil would make a new file private, and
 * refuse an existing one that all users can read.
 */
final class SecretModes {

    /** It changes nothing, as an edit of Ansible keeps the mode. */
    private static final String AS_IT_IS = "u+r";

    private SecretModes() {}

    static void state(List<DraftModule> modules) {
        Set<String> stated = modules.stream()
                .flatMap(module -> module.items.stream())
                .filter(item -> !item.isGap() && item.type().equals("file") && item.fields.containsKey("mode"))
                .flatMap(SecretModes::paths)
                .collect(Collectors.toSet());
        // A whole file goes first, so that its edits get no second mode.
        for (DraftItem item :
                modules.stream().flatMap(module -> module.items.stream()).toList()) {
            if (lacksMode(item, stated)
                    && item.type().equals("file")
                    && (item.fields.containsKey("content") || item.fields.containsKey("template"))) {
                item.fields.put("mode", "0644");
                item.remark = Messages.text("SecretModes.newFile");
            }
        }
        modules.stream()
                .flatMap(module -> module.items.stream())
                .filter(item -> !item.remark.isEmpty())
                .flatMap(SecretModes::paths)
                .forEach(stated::add);
        for (DraftModule module : modules) {
            for (ListIterator<DraftItem> items = module.items.listIterator(); items.hasNext(); ) {
                DraftItem item = items.next();
                if (lacksMode(item, stated)
                        && item.type().matches("line|block|replace")
                        && !item.fields.containsKey("absent")) {
                    items.add(asItIs(item));
                }
            }
        }
    }

    private static boolean lacksMode(DraftItem item, Set<String> stated) {
        return item.hasSecret && paths(item).noneMatch(stated::contains);
    }

    private static Stream<String> paths(DraftItem item) {
        return Samples.texts(Objects.requireNonNull(item.fields.get(item.type())), item.scope).stream();
    }

    private static DraftItem asItIs(DraftItem edit) {
        Map<String, Object> fields = Plain.fields("file", Objects.requireNonNull(edit.fields.get(edit.type())));
        fields.put("mode", AS_IT_IS);
        DraftItem item = new DraftItem(edit.task, edit.scope, fields, "");
        item.resolve();
        item.remark = Messages.text("SecretModes.edit");
        return item;
    }
}
