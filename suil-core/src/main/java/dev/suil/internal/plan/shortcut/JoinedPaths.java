package dev.suil.internal.plan.shortcut;

import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.Effect.Placed;
import dev.suil.internal.types.write.Effect.PlacedFile;
import dev.suil.internal.types.write.Effect.PlacedFolder;
import dev.suil.internal.types.write.Effect.PlacedLink;
import dev.suil.internal.types.write.NewContent.Edited;
import dev.suil.internal.types.write.NewContent.Sent;
import dev.suil.internal.types.write.PathScript;
import dev.suil.internal.types.write.ShellOperation;
import dev.suil.internal.types.write.Tar;
import dev.suil.resource.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Files, links, folders and edits that one {@link PathScript} places. All are complete before the first appears, so
 * the script declines if one of them cannot be prepared. The edits of a file are written once.
 */
final class JoinedPaths implements Shortcut {

    private static final int MOST_BYTES = 8 << 20;

    /** A script and its commands get the names as arguments. */
    private static final int MOST_OF_NAMES = 60_000;

    private final Map<String, Placed> paths = new LinkedHashMap<>();
    private String top = "";
    private boolean validated;
    private long bytes;
    private int names;

    @Override
    public boolean add(Operation operation, List<PlannedResource> changes) {
        List<? extends Effect> effects = Effect.in(operation);
        if (effects.isEmpty() || operation.user() != null || !(effects.get(0) instanceof Placed first)) {
            return false;
        }
        top = paths.isEmpty() ? Check.parent(first.path()) : top;
        if (!continues(first)) {
            if (validated
                    || bytes > MOST_BYTES
                    || names > MOST_OF_NAMES
                    || !effects.stream().allMatch(effect -> effect instanceof Placed one && fits(one))) {
                return false;
            }
            effects.forEach(effect -> put((Placed) effect));
        }

        return true;
    }

    /** Takes an edit that starts from the result of the last edit of its file. */
    private boolean continues(Placed next) {
        if (next instanceof PlacedFile file
                && file.content() instanceof Edited edit
                && isReady(edit)
                && paths.get(file.path()) instanceof PlacedFile earlier
                && earlier.content() instanceof Edited last
                && Objects.equals(last.after(), edit.before())
                && Objects.equals(earlier.validate(), file.validate())) {
            Edited both = new Edited(last.edit(), last.create(), last.before(), edit.after());
            if (isReady(both)) {
                paths.put(file.path(), earlier.with(both));
                return true;
            }
        }
        return false;
    }

    private static boolean isReady(Edited edit) {
        return edit.after() != null && !edit.isDone();
    }

    private boolean fits(Placed one) {
        String folder = Check.parent(one.path());
        String name = PathScript.name(one.path());
        if (paths.containsKey(one.path()) || name.startsWith(PathScript.ASIDE) || !isPlain(one)) {
            return false;
        } else if (folder.equals(top) || paths.get(folder) instanceof PlacedFolder) {
            return one instanceof PlacedFolder
                    || paths.isEmpty() && one instanceof PlacedFile file && file.validate() != null
                    || Tar.fits(one.path().substring(top.equals("/") ? 1 : top.length() + 1));
        }
        // A new file would inherit from the wrong folder. Another tree of the root is often another file system.
        return one instanceof PlacedFile
                && !one.isNew()
                && !paths.containsKey(folder)
                && tree(folder).equals(tree(top))
                && Tar.fits(PathScript.ASIDE + paths.size() + "/" + name);
    }

    private boolean isPlain(Placed one) {
        if (one instanceof PlacedFile file) {
            return file.content() instanceof Edited edit
                    ? isReady(edit) && (file.validate() == null || paths.isEmpty())
                    : file.content() instanceof Sent sent && !sent.isStreamed() && file.validate() == null;
        }
        // The host saves a whole folder before it changes anything in it.
        return one instanceof PlacedLink link
                ? Tar.fits(link.target())
                : one instanceof PlacedFolder folder && folder.isNew() && !folder.whole();
    }

    private static String tree(String folder) {
        int end = folder.indexOf('/', 1);
        return end < 0 ? folder : folder.substring(0, end);
    }

    private void put(Placed one) {
        paths.put(one.path(), one);
        validated = one instanceof PlacedFile file && file.validate() != null;
        bytes += PathScript.bytes(one).length();
        // A path outside the new folders is named twice.
        boolean inNewFolder = paths.containsKey(Check.parent(one.path()));
        names += inNewFolder
                ? one.path().length() - top.length() + 4
                : 2 * PathScript.name(one.path()).length() + 24;
    }

    /** A file can be valid only with both of two edits. */
    @Override
    public int fewest() {
        return validated ? 2 : Shortcut.super.fewest();
    }

    @Override
    public Operation operation(String summary) {
        Operation all = PathScript.group(summary, List.copyOf(paths.values()), CUT_OFF);
        return new ShellOperation(
                summary, Shortcut.declining(all.script()), null, null, null, null, null, all.inputBytes());
    }
}
