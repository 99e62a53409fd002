package dev.suil.internal.importer.inventory;

import dev.suil.SuilException;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.NewFiles;
import dev.suil.internal.workspace.secrets.Replacement;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The files that an import writes into a workspace, and the way back. */
final class LayerChanges {

    private final Path workspace;
    private final SecretSyntax syntax;
    private final Map<String, LayerText> edited = new TreeMap<>();

    /** What each written file was; empty for a new one. */
    private final Map<String, Optional<byte[]>> before = new TreeMap<>();

    private final Set<Path> newFolders = new TreeSet<>(Comparator.reverseOrder());

    LayerChanges(Path workspace, SecretSyntax syntax) {
        this.workspace = workspace;
        this.syntax = syntax;
    }

    LayerText read(String layer) {
        String file = YamlFiles.stored(workspace, layer);
        Path path = workspace.resolve(file);
        try {
            return edited.containsKey(file)
                    ? edited.get(file)
                    : new LayerText(file, Files.exists(path) ? Files.readString(path) : "", syntax);
        } catch (IOException e) {
            throw cannotEdit(file);
        }
    }

    /** @throws SuilException if the layout of the file does not allow it */
    void edit(String layer, UnaryOperator<LayerText> change) {
        LayerText old = read(layer);
        LayerText now = change.apply(old);
        if (!now.keeps(old)) {
            throw cannotEdit(old.file());
        }
        edited.put(old.file(), now);
    }

    private static SuilException cannotEdit(String file) {
        return Rejections.failed(
                Messages.text("LayerChanges.cannotEdit", file), Messages.text("LayerChanges.cannotEditHint"));
    }

    void create(Map<String, Bytes> files) throws IOException {
        List<Path> folders = files.keySet().stream()
                .flatMap(file -> Stream.iterate(
                        workspace.resolve(file).getParent(),
                        folder -> folder != null && !Files.exists(folder),
                        Path::getParent))
                .toList();
        NewFiles.write(workspace, files);
        newFolders.addAll(folders);
        files.keySet().forEach(file -> before.put(file, Optional.empty()));
    }

    /** Writes the edits so far. */
    void write() throws IOException {
        for (LayerText layer : edited.values()) {
            Path path = workspace.resolve(layer.file());
            if (!Files.exists(path)) {
                create(Map.of(layer.file(), Bytes.of(layer.text())));
            } else if (!Files.isWritable(path)) {
                throw new AccessDeniedException(layer.file());
            } else {
                byte[] old = Files.readAllBytes(path);
                Replacement.replace(path, layer.text().getBytes(StandardCharsets.UTF_8));
                before.putIfAbsent(layer.file(), Optional.of(old));
            }
        }
        edited.clear();
    }

    List<String> written() {
        return List.copyOf(before.keySet());
    }

    void undo() throws IOException {
        for (Map.Entry<String, Optional<byte[]>> file : before.entrySet()) {
            if (file.getValue().isPresent()) {
                Replacement.replace(
                        workspace.resolve(file.getKey()), file.getValue().get());
            } else {
                Files.delete(workspace.resolve(file.getKey()));
            }
        }
        for (Path folder : newFolders) {
            Files.delete(folder);
        }
    }
}
