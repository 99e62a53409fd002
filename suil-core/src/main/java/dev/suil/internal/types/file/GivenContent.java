package dev.suil.internal.types.file;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.FileBatch;
import dev.suil.internal.types.write.FileContent;
import dev.suil.internal.types.write.NewContent;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Content from the workspace.
 *
 * @param edited whether an edit reads the file too, so that the host must send it even if it is right; null for no
 */
public record GivenContent(Bytes bytes, @Nullable Boolean edited) implements FileContent {

    public GivenContent(Bytes bytes) {
        this(bytes, null);
    }

    /** Why the content cannot be started although it has a {@code #!} line; empty if it can, or is no script. */
    public Optional<String> scriptWarning() {
        String start = new String(bytes.head(), StandardCharsets.UTF_8);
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
        return FileKey.content(path, edited == null ? bytes.sha256() : null);
    }

    @Override
    public Optional<StepChange> change(String path, FileState is, Facts facts) {
        Bytes old = is.content();
        if (bytes.sha256().equals(is.sha256())) {
            return Optional.empty();
        } else if (old == null && is.sha256() != null && is.size() > 0) {
            return Optional.of(StepChange.of(
                    Aspect.CONTENT,
                    "content",
                    Message.of("GivenContent.notRead", is.size()),
                    Message.of("GivenContent.size", bytes.length(), bytes.sha256())));
        }
        return Optional.of(StepChange.content(old == null ? null : old.toArray(), bytes));
    }

    @Override
    public Operation write(Effect.PlacedFile file) {
        return FileBatch.writing(file.with(new NewContent.Sent(bytes)));
    }

    @Override
    public FileState in(FileState file, Facts facts) {
        return file.withContent(bytes);
    }
}
