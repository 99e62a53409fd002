package dev.suil.internal.types.file;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.internal.types.base.Attributes;
import dev.suil.internal.types.base.DigestedIfSet;
import dev.suil.internal.types.base.Effect;
import dev.suil.internal.types.base.FileContent;
import dev.suil.internal.types.base.FileKey;
import dev.suil.internal.types.base.FileScripts;
import dev.suil.internal.types.base.FileState;
import dev.suil.internal.types.base.JoinedFiles;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Content from the workspace.
 *
 * @param edited whether an edit reads the file too, so that the host must send it even if it is right; null for no
 */
public record GivenContent(
        Bytes bytes, @DigestedIfSet @Nullable Boolean edited) implements FileContent {

    /** Larger content may arrive as a stream, which can break off. */
    public static final int LARGE = 1 << 20;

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
    public Operation write(String path, Attributes attributes, Attributes fresh, @Nullable Command validate) {
        String script = bytes.isInMemory() || bytes.length() <= LARGE
                ? FileScripts.write(path, attributes, fresh, validate)
                : FileScripts.replace(path, attributes, fresh, validate, counted());
        Operation alone =
                Operation.of(Messages.text("Operation.write", path), script).withInput(bytes);
        return validate != null || !bytes.isInMemory() && bytes.length() > LARGE
                ? alone
                : JoinedFiles.of(path, bytes, attributes, fresh)
                        .filter(any -> bytes.isInMemory())
                        .map(alone::withBatch)
                        .orElseGet(() -> new Effect.NewPath(path, fresh, bytes, null).of(alone));
    }

    private String counted() {
        return "cat > \"$tmp\"\n[ \"$(stat -c %s \"$tmp\")\" = " + bytes.length() + " ] || suil_fail "
                + Sh.quote(Messages.text("GivenContent.incomplete")) + "\n";
    }

    @Override
    public FileState in(FileState file, Facts facts) {
        return file.withContent(bytes);
    }
}
