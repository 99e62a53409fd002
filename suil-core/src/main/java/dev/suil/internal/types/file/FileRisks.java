package dev.suil.internal.types.file;

import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.contract.FilePrivacy;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.removal.Precious;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a change to a regular file destroys. */
final class FileRisks {

    /** The size in MiB up to which the host keeps the original of a file. */
    private static final long KEPT = 64;

    private FileRisks() {}

    /** The risks of overwriting or removing {@code before}. */
    static List<Message> ofLosing(String path, FileState before) {
        return before.isFile() && before.size() > KEPT << 20
                ? List.of(Message.of("FileRisks.noCopy", path, KEPT))
                : List.of();
    }

    /** The risk of writing nothing over {@code before}, as an emptied template does. */
    static List<Message> ofEmptying(String path, FileState before, @Nullable Bytes content) {
        return before.isFile() && before.size() > 0 && content != null && content.size() == 0
                ? List.of(Message.of("FileRisks.emptied", path))
                : List.of();
    }

    /** The risks of giving a file the mode of {@code after}. */
    static List<Message> ofMode(String path, FileState before, FileState after) {
        int lost = before.mode() & ~after.mode();
        List<Message> risks = new ArrayList<>();
        if ((lost & 04000) != 0) {
            risks.add(Message.of("FileRisks.lostBit", path, "setuid", before.modeText()));
        }
        if ((lost & 02000) != 0) {
            risks.add(Message.of("FileRisks.lostBit", path, "setgid", before.modeText()));
        }
        return risks;
    }

    /** The risk of a private key that the workspace has unencrypted, in a file that every user can read. */
    static List<Message> ofOpenKey(String path, FileState file, Facts facts) {
        Bytes content = file.content();
        return content != null
                        && Precious.hasKeyLine(new String(content.toArray(), StandardCharsets.ISO_8859_1))
                        && !FilePrivacy.isPrivate(path, file.mode(), facts)
                ? List.of(Message.of("OpenSecret.key", path, file.modeText()))
                : List.of();
    }
}
