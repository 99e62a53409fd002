package dev.suil.internal.module;

import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.internal.workspace.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The names that {@code notify} can use: {@code reload SERVICE}, {@code restart SERVICE}, {@code reboot}, one of the
 * module's own handlers, and {@code module/handler} for a handler in another module.
 *
 * @param own the names of the module's own handlers
 * @param skipped those whose condition is false, so that notifying them does nothing
 */
public record Notifications(Set<String> own, Set<String> skipped) {

    private static final List<String> WITH_SERVICE = List.of("reload", "restart");

    public Notifications {
        own = Set.copyOf(own);
    }

    public Notifications(Set<String> own) {
        this(own, Set.of());
    }

    /** Returns a hint if {@code name} is not valid. Handlers in other modules are unknown here, and not checked. */
    public Optional<String> refuse(String name) {
        if (own.contains(name) || name.equals("reboot") || isOfService(name) || isOther(name)) {
            return Optional.empty();
        }
        if (UnitFiles.namesReload(name)) {
            return Optional.of(Messages.text("UnitFiles.reloadHint"));
        }
        int space = name.indexOf(' ');
        String word = space < 0 ? name : name.substring(0, space);
        Optional<String> near = Suggest.nearest(word, WITH_SERVICE);
        if (near.isPresent() && !own.contains(word)) {
            return Optional.of(
                    Messages.text("Suggest.didYouMean", near.get() + (space < 0 ? " SERVICE" : name.substring(space))));
        }
        List<String> known = new ArrayList<>(own);
        known.sort(null);
        known.addAll(List.of("reload SERVICE", "restart SERVICE", "reboot"));
        return Optional.of(Suggest.hint(name, known));
    }

    private static boolean isOfService(String name) {
        return WITH_SERVICE.stream()
                .anyMatch(word -> name.startsWith(word + " ")
                        && name.substring(word.length() + 1).chars().allMatch(c -> c > ' ' && c != '/' && c != 0x7f)
                        && name.length() > word.length() + 1);
    }

    private static boolean isOther(String name) {
        int slash = name.indexOf('/');
        return slash > 0 && slash < name.length() - 1 && Names.isModule(name.substring(0, slash));
    }
}
