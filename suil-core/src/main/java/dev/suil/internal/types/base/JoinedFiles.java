package dev.suil.internal.types.base;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Batch;
import dev.suil.resource.Bytes;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Files in the same directory that are written together. They are unpacked in a private folder inside the directory,
 * get their owners and modes there, and are then renamed to their final names.
 */
public record JoinedFiles(String folder, List<JoinedFile> files) implements Batch {

    /** The maximum total size in bytes, since the files are kept in memory. */
    private static final int BYTES = 1 << 20;

    private static final int FILES = 500;

    public JoinedFiles {
        files = List.copyOf(files);
    }

    /**
     * @param name the name in the folder
     * @param attributes the attributes of a new or existing file
     * @param fresh the attributes of a new file
     */
    record JoinedFile(String name, Bytes content, Attributes attributes, Attributes fresh) {}

    /** A file that can be written together with others; empty if not every {@code tar} accepts its name. */
    public static Optional<JoinedFiles> of(String path, Bytes content, Attributes attributes, Attributes fresh) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        return Tar.isName(name)
                ? Optional.of(
                        new JoinedFiles(Check.parent(path), List.of(new JoinedFile(name, content, attributes, fresh))))
                : Optional.empty();
    }

    @Override
    public Optional<Batch> and(Batch next) {
        if (!(next instanceof JoinedFiles other) || !other.folder.equals(folder)) {
            return Optional.empty();
        }
        List<JoinedFile> all = new ArrayList<>(files);
        all.addAll(other.files);
        Set<String> names = new HashSet<>();
        long bytes = 0;
        for (JoinedFile file : all) {
            bytes += file.content().size();
            if (!names.add(file.name())) {
                return Optional.empty();
            }
        }
        return bytes > BYTES || all.size() > FILES ? Optional.empty() : Optional.of(new JoinedFiles(folder, all));
    }

    @Override
    public Operation operation() {
        Tar tar = new Tar();
        files.forEach(file -> tar.addFile(file.name(), "0600", file.content()));
        return Operation.of(Messages.text("JoinedFiles.write", files.size(), folder), script())
                .withInput(tar.content())
                .withBatch(this);
    }

    /** What the operation leaves if none of the files exists. */
    public List<Effect.NewPath> asNew() {
        String start = folder.equals("/") ? folder : folder + "/";
        return files.stream()
                .map(file -> new Effect.NewPath(start + file.name(), file.fresh(), file.content(), null))
                .toList();
    }

    private String script() {
        return FolderScripts.STAGE + "suil_enter " + Sh.quote(folder) + "\n"
                + Bundled.script(JoinedFiles.class, "joined-unpack.sh")
                + scripts(JoinedFile::fresh)
                + """
                set --
                for file in *; do
                  if [ -f "../../$file" ] && [ ! -L "../../$file" ]; then set -- "$@" "../../$file"; fi
                done
                if [ $# -gt 0 ]; then
                  was=../was
                  ln -- "$@" "$was/" 2>/dev/null || { suil_own ../.. && was=../..; }
                  for file do
                    file=${file##*/}
                    [ ! -f "$was/$file" ] || [ -L "$was/$file" ] || suil_keep "$was/$file" "$file"
                  done
                """
                + scripts(JoinedFile::attributes).indent(2)
                + "fi\n" + Bundled.script(JoinedFiles.class, "joined-place.sh");
    }

    /** Script lines that set the attributes of the files, in one step for all files with the same attributes. */
    private String scripts(Function<JoinedFile, Attributes> of) {
        Map<Attributes, List<String>> same = new LinkedHashMap<>();
        files.forEach(file ->
                same.computeIfAbsent(of.apply(file), any -> new ArrayList<>()).add(file.name()));
        return same.entrySet().stream()
                .map(entry -> entry.getKey().script(Sh.words(entry.getValue())))
                .collect(Collectors.joining());
    }
}
