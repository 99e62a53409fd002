package dev.suil.internal.module.declare;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.folder.SourceTree;
import dev.suil.internal.types.folder.SyncedFolder;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType.BadResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds declarations of different objects that undo each other, because one object is a part of the other. */
public final class Overlaps {

    private final List<DeclaredResource> all = new ArrayList<>();
    private final IdentityHashMap<DeclaredResource, Desired> modules = new IdentityHashMap<>();
    private final List<Problem> problems = new ArrayList<>();

    /** The files, and the directories that are absent, by path. */
    private final Map<String, DeclaredResource> leaves = new HashMap<>();

    private final Map<String, DeclaredResource> filled = new HashMap<>();
    private final Map<String, DeclaredResource> edited = new HashMap<>();

    private final List<DeclaredResource> synced = new ArrayList<>();

    private final Map<String, TextFile> texts = new HashMap<>();

    Overlaps(List<Desired> modules) {
        for (Desired module : modules) {
            for (Desired.Item item : module.resources()) {
                all.add(item.declared());
                this.modules.put(item.declared(), module);
            }
        }
    }

    List<Problem> problems() {
        for (DeclaredResource declared : all) {
            Resource resource = inner(declared);
            if (resource instanceof FileResource file) {
                leaves.merge(file.path(), declared, (first, next) -> file.wanted() == null ? first : next);
            } else if (resource instanceof DirectoryResource folder && folder.absent()) {
                leaves.put(folder.path(), declared);
            } else if (resource instanceof SyncedFolder) {
                synced.add(declared);
            }
        }
        for (DeclaredResource declared : all) {
            try {
                claims(declared);
                below(declared);
                synced.forEach(folder -> inSource(declared, folder));
            } catch (BadResource e) {
                problems.add(
                        ItemProblem.at(declared.place(), declared.resource().id() + ": " + e.getMessage()));
            }
        }
        return problems;
    }

    /** One claims a whole object that the other claims too. */
    private void claims(DeclaredResource declared) {
        if (inner(declared) instanceof EditResource edit && isInContent(edit)) {
            return;
        }
        for (Claim claim : declared.resource().footprint().claims()) {
            if (claim.isShared()) {
                continue;
            }
            String object = claim.toString();
            boolean whole = claim.isWhole();
            @Nullable DeclaredResource before = filled.getOrDefault(object, whole ? edited.get(object) : null);
            (whole ? filled : edited).putIfAbsent(object, declared);
            if (before != null
                    && !before.resource().id().equals(declared.resource().id())) {
                problems.add(undone(declared, before).withHint(hint(claim)));
            }
        }
    }

    /** Whether the edit has nothing to do in the file as another declaration writes or removes it. */
    private boolean isInContent(EditResource edit) {
        @Nullable DeclaredResource whole = leaves.get(edit.file().path());
        if (whole == null || !(inner(whole) instanceof FileResource file)) {
            return false;
        }
        @Nullable Bytes content = file.content();
        return file.absent()
                ? edit.edit().removes()
                : content != null
                        && content.isInMemory()
                        && edit.holdsIn(texts.computeIfAbsent(file.path(), path -> new TextFile(content)));
    }

    private static String hint(Claim claim) {
        return switch (claim.kind()) {
            case Claim.PATH -> Messages.text("DeclarationChecks.pathConflictHint");
            case Claim.ENTRIES -> Messages.text("DeclarationChecks.entriesConflictHint", claim.name());
            default -> Messages.text("DeclarationChecks.claimConflictHint", claim);
        };
    }

    /** One needs a path at or below the place where the other has a file, or nothing. */
    private void below(DeclaredResource declared) {
        for (String path : leaves.isEmpty() ? List.<String>of() : made(declared)) {
            for (String at = path; at.length() > 1 && at.startsWith("/"); at = Check.parent(at)) {
                @Nullable DeclaredResource leaf = leaves.get(at);
                if (leaf != null
                        && (!at.equals(path) || excludes(inner(leaf), declared))
                        && mustHold(leaf)
                        && mustHold(declared)) {
                    problems.add(undone(declared, leaf).withHint(Messages.text("Overlaps.hint", at)));
                    return;
                }
            }
        }
    }

    /** One decides or removes a path that the other syncs. */
    private void inSource(DeclaredResource declared, DeclaredResource syncing) {
        SyncedFolder folder = (SyncedFolder) inner(syncing);
        Resource own = inner(declared);
        if (own instanceof SyncedFolder other && other.path().equals(folder.path())) {
            return; // their fields are compared
        }
        Stream<String> copied =
                own instanceof SyncedFolder other && other.path().startsWith(folder.path() + "/")
                        ? other.source().entries().entrySet().stream()
                                .filter(entry -> !entry.getValue().isFolder())
                                .map(entry -> other.path() + "/" + entry.getKey())
                                .filter(path -> folder.at(path) != null)
                        : Stream.empty();
        Stream<String> claimed = own.footprint().claims().stream()
                .filter(claim -> collides(claim, own, folder))
                .map(Claim::name);
        Stream.concat(claimed, copied)
                .findFirst()
                .filter(path -> mustHold(declared) && mustHold(syncing))
                .ifPresent(path ->
                        problems.add(undone(declared, syncing).withHint(Messages.text("Overlaps.syncedHint", path))));
    }

    private static boolean collides(Claim claim, Resource own, SyncedFolder folder) {
        SourceTree.Entry entry = folder.at(claim.name());
        if (claim.kind().equals(Claim.ENTRIES)) {
            return claim.removal().equals(Removal.CLEARED)
                    && (claim.name().equals(folder.path()) || entry != null && folder.hasBelow(claim.name()));
        } else if (entry == null || !claim.kind().equals(Claim.PATH) || claim.isShared()) {
            return false;
        }
        DirectoryResource directory = DirectoryResource.in(own);
        return !entry.isFolder() || directory == null || directory.absent();
    }

    private boolean mustHold(DeclaredResource declared) {
        return Objects.requireNonNull(modules.get(declared)).mustHold(declared);
    }

    /** The conflicts at one path that claims do not show, because one of them is shared. */
    private static boolean excludes(Resource leaf, DeclaredResource declared) {
        Resource other = inner(declared);
        if (leaf instanceof FileResource file && !file.absent()) {
            // A file without content has only attributes, which it shares with anything but a folder or a link.
            return file.wanted() == null
                    && !file.existing().follow()
                    && (other instanceof DirectoryResource || other instanceof LinkResource);
        }
        return other instanceof CommandResource
                || other instanceof FileResource file
                        && file.wanted() == null
                        && !leaf.id().equals(file.id());
    }

    private static List<String> made(DeclaredResource declared) {
        Resource resource = inner(declared);
        if (resource instanceof CommandResource command) {
            return command.created().stream().toList();
        } else if (resource instanceof EditResource edit) {
            return edit.edit().removes() ? List.of() : List.of(edit.file().path());
        }
        return resource instanceof BuiltInResource
                ? resource.footprint().claims().stream()
                        .filter(claim ->
                                claim.kind().equals(Claim.PATH) || claim.kind().equals(Claim.ENTRIES))
                        .filter(claim -> !claim.removal().equals(Removal.NONE)
                                && !claim.removal().equals(Removal.CLEARED))
                        .map(Claim::name)
                        .toList()
                : List.of();
    }

    private static Resource inner(DeclaredResource declared) {
        return BuiltInResource.innermost(declared.resource());
    }

    public static Problem undone(DeclaredResource declared, DeclaredResource before) {
        return ItemProblem.at(
                        declared.place(),
                        Messages.text(
                                "DeclarationChecks.undoEachOther",
                                declared.resource().id(),
                                before.resource().id()))
                .withOther(before.place());
    }
}
