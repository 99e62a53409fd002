package dev.suil.internal.plan.shortcut;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.base.Attributes;
import dev.suil.internal.types.base.Check;
import dev.suil.internal.types.base.Effect;
import dev.suil.internal.types.base.FileState;
import dev.suil.internal.types.base.FolderScripts;
import dev.suil.internal.types.base.JoinedFiles;
import dev.suil.internal.types.base.Tar;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Change;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** New files, links and folders below one folder. They arrive as one archive, and are complete before they appear. */
final class NewPaths implements Shortcut {
    private static final int MOST_BYTES = 8 << 20;

    /** A script and its commands get the names as arguments. */
    private static final int MOST_OF_NAMES = 60_000;

    private static final List<Change> NEW =
            List.of(absent(FileState.Type.FILE), absent(FileState.Type.LINK), absent(FileState.Type.DIRECTORY));

    private final List<Effect.NewPath> paths = new ArrayList<>();
    private final Set<String> folders = new HashSet<>();
    private String top = "";
    private long bytes;
    private int names;

    private static Change absent(FileState.Type then) {
        return new Change.Attribute("type", FileState.Type.ABSENT.toString(), then.toString());
    }

    @Override
    public boolean add(Operation operation, List<PlannedResource> changes) {
        List<Effect.NewPath> more = pathsOf(operation);
        if (more.isEmpty() || operation.user() != null || !changes.stream().allMatch(NewPaths::isNew)) {
            return false;
        }
        String folder = Check.parent(more.get(0).path());
        top = paths.isEmpty() ? folder : top;
        if (bytes > MOST_BYTES
                || names > MOST_OF_NAMES
                || !folder.equals(top) && !folders.contains(folder)
                || !more.stream().allMatch(this::isPlain)) {
            return false;
        }
        for (Effect.NewPath one : more) {
            paths.add(one);
            names += name(one).length() + 1;
            if (one.content() != null) {
                bytes += one.content().length();
            } else if (one.target() == null) {
                folders.add(one.path());
            }
        }
        return true;
    }

    private static List<Effect.NewPath> pathsOf(Operation operation) {
        if (operation.batch() instanceof Effect.Known known && known.effect() instanceof Effect.NewPath path) {
            return List.of(path);
        }
        return operation.batch() instanceof JoinedFiles files ? files.asNew() : List.of();
    }

    private static boolean isNew(PlannedResource resource) {
        return !resource.changes().isEmpty()
                && NEW.contains(resource.changes().get(0).change());
    }

    /** A new owner would clear the special bits of a mode. */
    private boolean isPlain(Effect.NewPath one) {
        return Tar.fits(name(one)) && (one.target() == null ? mode(one).startsWith("0") : Tar.fits(one.target()));
    }

    private String name(Effect.NewPath one) {
        return FolderScripts.below(top.equals("/") ? "" : top, one.path());
    }

    private static String mode(Effect.NewPath one) {
        return Objects.requireNonNull(one.attributes().mode());
    }

    @Override
    public Operation operation(String summary) {
        Tar tar = new Tar();
        Map<Attributes, List<String>> alike = new LinkedHashMap<>();
        for (Effect.NewPath one : paths) {
            if (one.content() != null) {
                tar.addFile(name(one), mode(one), one.content());
            } else if (one.target() != null) {
                tar.addLink(name(one), one.target());
            } else {
                tar.addFolder(name(one), mode(one));
            }
            // A default ACL narrows the mode that tar gives a new path, so each mode is set again.
            Attributes attributes = new Attributes(
                    one.attributes().owner(), one.attributes().group(), one.target() == null ? mode(one) : null);
            alike.computeIfAbsent(attributes, any -> new ArrayList<>()).add(name(one));
        }
        alike.remove(Attributes.ANY);
        StringBuilder script = new StringBuilder(FolderScripts.STAGE)
                .append(Bundled.script(NewPaths.class, "new-paths.sh"))
                .append("suil_enter " + Sh.quote(top) + "\nsuil_unpack\n");
        alike.forEach(
                (attributes, words) -> script.append("set -- " + Sh.words(words) + "\n" + attributes.script("\"$@\"")));
        return Operation.of(summary, Shortcut.declining(script + "suil_place_all\n"))
                .withInput(tar.content());
    }
}
