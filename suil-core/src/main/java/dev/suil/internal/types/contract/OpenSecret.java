package dev.suil.internal.types.contract;

import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.paths.FileState;
import dev.suil.resource.Facts;
import java.util.List;

/** The risk of a secret in a file that every user of the host can read. */
public final class OpenSecret {

    private OpenSecret() {}

    public static List<Message> in(String path, FileState file, Facts facts) {
        return FilePrivacy.isPrivate(path, file.mode(), facts)
                ? List.of()
                : List.of(Message.of("OpenSecret.readable", path, file.modeText()));
    }
}
