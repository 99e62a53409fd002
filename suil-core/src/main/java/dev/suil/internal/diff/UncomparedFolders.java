package dev.suil.internal.diff;

import dev.suil.data.Origin;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.WrittenSource;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.eval.RecordedReads;
import dev.suil.internal.validate.Rendered;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;

/** The sources that are not compared, because Git ignores them. Thread-safe. */
final class UncomparedFolders {

    private final Set<String> found = new ConcurrentSkipListSet<>();
    private final Map<ModuleCode, Boolean> expected = new ConcurrentHashMap<>();

    /** Whether the text of a module names such a source. Its build can be new although nothing else is. */
    boolean areIn(ModuleCode module) {
        return expected.computeIfAbsent(module, any -> {
            ModuleFolder folder = module.folder();
            try {
                return folder != null
                        && !folder.ready()
                        && !module.broken()
                        && folder.read(".", ModuleFolder.YAML).map(WrittenSource::in).orElse(List.of()).stream()
                                .anyMatch(source ->
                                        source.directory() && folder.files().isIgnored(source.path()));
            } catch (IOException e) {
                return false; // loading the module reports it
            }
        });
    }

    /** Notes those that a module has used. */
    void add(ModuleCode module, Rendered rendered) {
        ModuleFolder folder = module.folder();
        if (folder != null) {
            rendered.host().copies().stream()
                    .filter(copy -> folder.files().isIgnored(copy.source()))
                    .forEach(copy -> found.add(folder.shown() + "/" + copy.source()));
        }
    }

    /** Returns the edits without those in an ignored folder, unless an item has read that file all the same. */
    static List<Edits.Edit> without(List<Edits.Edit> edits, ModuleCode module, Supplier<ComparedModule> compared) {
        ModuleFolder folder = module.folder();
        if (folder == null
                || module.broken()
                || module.isBuilt()
                || edits.stream().noneMatch(edit -> path(folder, edit).startsWith("files/"))) {
            return edits;
        }
        ComparedModule both = compared.get();
        return edits.stream()
                .filter(edit -> {
                    String path = path(folder, edit);
                    String read = RecordedReads.ofFile(path);
                    return both.before().reads().all().contains(read)
                            || both.after().reads().all().contains(read)
                            || !isIn(folder, path);
                })
                .toList();
    }

    private static String path(ModuleFolder folder, Edits.Edit edit) {
        String file = edit.place().file();
        return file.startsWith(folder.shown() + "/")
                ? file.substring(folder.shown().length() + 1)
                : "";
    }

    /** Whether a file of the module lies in a folder that Git ignores. */
    static boolean isIn(ModuleFolder folder, String path) {
        int slash = path.startsWith("files/") ? path.indexOf('/') : -1;
        while (slash >= 0 && !folder.files().isIgnored(path.substring(0, slash))) {
            slash = path.indexOf('/', slash + 1);
        }
        return slash >= 0;
    }

    List<Problem> warnings() {
        return found.stream()
                .map(folder -> Problem.of(
                        ProblemCode.WORKSPACE_UNUSED_FILE,
                        Origin.file(folder),
                        Messages.text("UncomparedFolders.ignored")))
                .toList();
    }
}
