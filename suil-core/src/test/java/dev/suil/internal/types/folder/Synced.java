package dev.suil.internal.types.folder;

import dev.suil.OsFacts;
import dev.suil.internal.types.contract.OwnerFields;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A source in memory. A text that starts with {@code ->} is a link, and one with {@code #!} is executable. */
public record Synced(Map<String, String> texts) implements ModuleFiles {

    /** The resource that syncs these files into {@code path}, and purges it. */
    public Resource into(String path, Optional<String> owner) {
        DirectoryType type = new DirectoryType(
                path,
                new OwnerFields(owner, owner),
                Optional.empty(),
                Optional.of("dist"),
                Optional.empty(),
                true,
                false,
                false,
                true,
                false);
        return type.resources(new NodeContext("n", "r", new OsFacts("debian", "1", null, null, null), Map.of()), this)
                .get(0);
    }

    private String text(String name) {
        return texts.get(name.substring("dist/".length()));
    }

    @Override
    public byte[] moduleFile(String name) {
        return text(name).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public boolean isExecutable(String name) {
        return text(name).startsWith("#!");
    }

    @Override
    public Optional<String> linkTarget(String name) {
        return Optional.of(text(name)).filter(text -> text.startsWith("->")).map(text -> text.substring(2));
    }

    @Override
    public List<String> moduleFiles(String folder) {
        return texts.keySet().stream().sorted().toList();
    }

    @Override
    public String template(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Path location(String name) {
        throw new UnsupportedOperationException();
    }
}
