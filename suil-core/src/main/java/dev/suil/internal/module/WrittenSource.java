package dev.suil.internal.module;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.yaml.YamlReader;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code source} of an item, as far as {@code module.yaml} tells it without a node.
 *
 * @param path relative to the module. Of a template, it has the folders before the first tag
 * @param templated whether the source is somewhere below {@code path}
 * @param directory whether the item is a {@code directory}
 * @param synced whether it is one with {@code sync} for every node
 */
public record WrittenSource(String path, boolean templated, boolean directory, boolean synced) {

    private static final Pattern TAG = Pattern.compile("\\{[{%#]");

    /** The sources of the items at any depth. Loading the module reports its errors. */
    public static List<WrittenSource> in(byte[] yaml) {
        return in(YamlReader.readPlain(yaml, ModuleFolder.YAML).root()).toList();
    }

    private static Stream<WrittenSource> in(@Nullable Written item) {
        if (!(item instanceof Mapping mapping)) {
            return Stream.empty();
        }
        Entries<? extends Written> fields = mapping.entries();
        Written inner = fields.get("resources");
        if (inner != null) {
            return Contents.items(inner).stream().flatMap(WrittenSource::in);
        }
        if (!(fields.get("source") instanceof Scalar source)) {
            return Stream.empty();
        }
        String text = "files/" + source.text();
        Matcher tag = TAG.matcher(text);
        boolean templated = tag.find();
        String path = templated ? FileTree.parent(text.substring(0, tag.start())) : text;
        boolean directory = fields.has("directory");
        boolean sync = fields.get("sync") instanceof Scalar word && Boolean.TRUE.equals(Truth.ofWord(word.text()));
        return Names.isFilePath(path)
                ? Stream.of(new WrittenSource(path, templated, directory, directory && sync))
                : Stream.empty();
    }
}
