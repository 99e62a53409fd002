package dev.suil.internal.importer;

import dev.suil.OsFacts;
import dev.suil.internal.importer.inventory.AnsibleImport;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.internal.workspace.NewFiles;
import dev.suil.internal.workspace.NewWorkspace;
import dev.suil.internal.yaml.YamlWriter;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Checks an import as {@code validate} would, in a temporary folder.
 *
 * @param validate returns the errors of the workspace in a folder
 */
record DraftCheck(Function<Path, List<Problem>> validate) implements AnsibleImport.Check {

    @Override
    public List<Problem> errors(AnsibleImport.Result result, List<OsFacts> systems) throws IOException {
        Map<String, Bytes> files = new TreeMap<>(result.files());
        // No check reads a large file, and each draft would copy it again.
        files.replaceAll((path, content) -> content.length() > 1 << 20 && path.matches("(?s)modules/[^/]+/files/.*")
                ? Bytes.of(content.head())
                : content);
        files.put(
                CommonFile.FILE,
                Bytes.of(NewWorkspace.withLayers(NewWorkspace.common(result.connection()), result.patterns())));
        List<Problem> errors = new ArrayList<>();
        for (OsFacts os : systems) {
            result.nodes()
                    .forEach(node -> files.put("facts/" + node + "/suil.yaml", Bytes.of(YamlWriter.write(os.asMap()))));
            Path folder = Files.createTempDirectory("suil-import");
            try {
                NewFiles.write(folder, files);
                errors.addAll(validate.apply(folder));
            } finally {
                FileTrees.delete(folder);
            }
        }
        return errors;
    }
}
