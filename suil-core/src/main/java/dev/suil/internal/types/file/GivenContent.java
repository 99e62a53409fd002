package dev.suil.internal.types.file;

import dev.suil.internal.text.Messages;
import dev.suil.internal.text.TextFiles;
import dev.suil.internal.types.base.Attributes;
import dev.suil.internal.types.base.FileContent;
import dev.suil.internal.types.base.FileKey;
import dev.suil.internal.types.base.FileScripts;
import dev.suil.internal.types.base.FileState;
import dev.suil.internal.types.base.JoinedFiles;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Command;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Content from the workspace. */
public record GivenContent(Bytes bytes) implements FileContent {

    /** Larger content is not copied just to look at its first line. */
    private static final int LARGEST_SCRIPT = 4 << 20;

    /** The number of bytes in which Linux looks for the interpreter. */
    private static final int FIRST_LINE = 256;

    /** Why the content cannot be started although it has a {@code #!} line; empty if it can, or is no script. */
    public Optional<String> scriptWarning() {
        if (bytes.size() > LARGEST_SCRIPT) {
            return Optional.empty();
        }
        String start = new String(bytes.toArray(), 0, Math.min(bytes.size(), FIRST_LINE), StandardCharsets.UTF_8);
        if (start.startsWith(TextFiles.BYTE_ORDER_MARK + "#!")) {
            return Optional.of(Messages.text("GivenContent.markBeforeScript"));
        }
        int end = start.indexOf('\n');
        return start.startsWith("#!") && (end < 0 ? start : start.substring(0, end)).contains("\r")
                ? Optional.of(Messages.text("GivenContent.scriptWithCr"))
                : Optional.empty();
    }

    @Override
    public FileKey key(String path) {
        return FileKey.content(path, bytes.sha256());
    }

    @Override
    public Optional<Change> change(String path, FileState is, Facts facts) {
        Bytes old = is.content();
        if (bytes.sha256().equals(is.sha256())) {
            return Optional.empty();
        } else if (old == null && is.sha256() != null && is.size() > 0) {
            return Optional.of(new Change.Attribute(
                    "content",
                    Messages.text("GivenContent.notRead", is.size()),
                    Messages.text("GivenContent.size", bytes.size(), bytes.sha256())));
        }
        return Optional.of(new Change.Content("content", old == null ? null : old.toArray(), bytes.toArray()));
    }

    @Override
    public Operation write(String path, Attributes attributes, Attributes fresh, @Nullable Command validate) {
        Operation alone = Operation.of(
                        Messages.text("Operation.write", path), FileScripts.write(path, attributes, fresh, validate))
                .withInput(bytes.toArray());
        return validate != null
                ? alone
                : JoinedFiles.of(path, bytes, attributes, fresh)
                        .map(alone::withBatch)
                        .orElse(alone);
    }

    @Override
    public FileState in(FileState file, Facts facts) {
        return file.withContent(bytes);
    }
}
