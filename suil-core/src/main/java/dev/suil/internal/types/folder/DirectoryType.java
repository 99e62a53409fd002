package dev.suil.internal.types.folder;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.IdleFields;
import dev.suil.internal.types.contract.OwnerFields;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.fields.Validators;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.LineAccess;
import dev.suil.resource.Description;
import dev.suil.resource.Mode;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

@Description("A directory. Missing parent directories are created. Anything else at the path is never replaced.")
record DirectoryType(
        String path,
        OwnerFields owner,

        @Description("The mode. Default: unchanged; `0755` for a new directory.")
        Optional<Mode> mode,

        @Description("A folder in the module's `files/`. Its files are copied into the directory, at"
                + " any depth, with the same owner and group. Its folders also get the same mode. Links to"
                + " something in the folder stay links. Other files stay, unless `purge` is set.")
        Optional<String> source,

        @Description("The mode of the files from `source`. Default: `0755` for executable files; others"
                + " keep their mode, or get `0644` if they are new.")
        Optional<Mode> fileMode,

        @Description(
                "Treat `source` as one resource, as for a built site: add new files, replace changed ones, and then"
                        + " remove those that have left the source. The executable bit follows the source. Default: no.")
        boolean sync,

        @Description("Remove the directory. Default: no.") boolean absent,

        @Description(
                value = "Also set the owner and group of everything in the directory, and the mode of the"
                        + " folders in it. With `absent`: remove the directory with its content; without it,"
                        + " only an empty directory can be removed. Default: no.",
                withAbsent = true)
        boolean recurse,

        @Description("Remove everything in the directory, except what resources of any module declare and what is"
                + " below that. It looks into the subfolders of `source` only with `sync`. Default: no.")
        boolean purge,

        @Description("The module itself deletes old entries of the directory, such as old releases. They are not"
                + " [leftovers](pruning.md) while this item is declared. Default: no.")
        boolean rotates)
        implements ResourceType, IdleFields {

    DirectoryType {
        path = Check.pathBelowRoot(path);
        if (recurse && !absent && owner.attributes(mode).equals(Attributes.ANY)) {
            throw new BadResource(Messages.text("DirectoryType.recurseAlone"));
        } else if (sync && !absent && source.isEmpty()) {
            throw new BadResource(Messages.text("DirectoryType.syncAlone"));
        }
    }

    @Override
    public List<Idle> idleFields() {
        return fileMode.isPresent() && source.isEmpty()
                ? List.of(new Idle(Messages.text("DirectoryType.idleFileMode"), List.of("source"), "file_mode"))
                : List.of();
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        List<Resource> resources = new ArrayList<>();
        resources.add(
                sync && !absent
                        ? synced(source.orElseThrow(), files)
                        : new DirectoryResource(path, owner.attributes(mode), absent, recurse, purge, Set.of()));
        if (rotates) {
            resources.add(new Rotation(path));
        }
        source.filter(any -> !sync).ifPresent(folder -> resources.addAll(copied(folder, files)));
        return resources;
    }

    private SyncedFolder synced(String from, ModuleFiles files) {
        if (purge) {
            Check.removable(path);
        }
        SourceTree tree = SourceTree.read(files, from);
        tree.entries().forEach((name, entry) -> {
            String to = path + "/" + name;
            if (!entry.isFolder() && (LineAccess.isIn(to) || Validators.of(to, null) != null)) {
                throw new BadResource(Messages.text("DirectoryType.checkedFile", to));
            }
        });
        Attributes attributes = owner.attributes(mode);
        return new SyncedFolder(
                new DirectoryResource(path, attributes, false, recurse),
                tree,
                attributes,
                fileMode.orElse(null),
                purge,
                SyncedFolder.Around.NOTHING);
    }

    /** Each folder and file is a separate resource, so that its difference is shown separately. */
    private List<Resource> copied(String source, ModuleFiles files) {
        Map<String, Resource> copied = new LinkedHashMap<>();
        for (String file : files.moduleFiles(source)) {
            for (int slash = file.indexOf('/'); slash >= 0; slash = file.indexOf('/', slash + 1)) {
                copied.computeIfAbsent(
                        path + "/" + file.substring(0, slash),
                        folder -> DirectoryResource.of(folder, owner.attributes(mode)));
            }
            copied.put(path + "/" + file, copied(path + "/" + file, SourceTree.entry(files, source, file)));
        }
        for (String folder : files.moduleFolders(source)) {
            copied.computeIfAbsent(path + "/" + folder, at -> DirectoryResource.of(at, owner.attributes(mode)));
        }
        return List.copyOf(copied.values());
    }

    private Resource copied(String to, SourceTree.Entry from) {
        if (from.type() == FileState.Type.LINK) {
            return new LinkResource(to, from.target(), true, owner.attributes(Optional.empty()));
        }
        // A change such as go-w applies to the default mode, which is different for an executable file.
        int executable = fileMode.map(mode -> mode.of(0755, false)).orElse(0755);
        return from.executable()
                ? FileResource.ofExecutable(
                        to, from.content(), owner.attributes(Optional.of(new Mode(FileState.modeText(executable)))))
                : FileResource.of(to, from.content(), owner.attributes(fileMode));
    }
}
