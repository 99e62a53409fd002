package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.ContentFields;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.resource.Bytes;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;

@Description("Lines of a text file, between two marker lines. The value is the path of the file.")
record BlockType(
        String path,
        ContentFields content,

        @Description(
                value = "The marker lines. `{mark}` becomes `BEGIN` and `END`. Each block in a file needs its"
                        + " own marker. Default: `# {mark} managed by suil`.",
                withAbsent = true)
        Optional<String> marker,

        @Description("An empty line before the block, unless there is one or the block is at the top. Default: no.")
        boolean prependNewline,

        @Description("An empty line after the block, unless there is one or the block is at the end. Default: no.")
        boolean appendNewline,

        EditFields edit,

        @Description("Remove the block and its markers. Default: no.")
        boolean absent)
        implements ResourceType {

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        Bytes bytes = content.bytes(files).orElse(null);
        if (bytes == null && !absent) {
            throw new BadResource(Messages.text("BlockType.missingContent"));
        }
        Anchor anchor = bytes == null
                ? edit.anchor()
                : edit.anchor().placing(path, TextLines.of(bytes).lines());
        return List.of(new BlockResource(
                edit.file(path),
                new BlockEdit(marker.orElse(BlockResource.MARKER), bytes, anchor, prependNewline, appendNewline)));
    }
}
