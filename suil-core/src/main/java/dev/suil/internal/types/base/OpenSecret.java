package dev.suil.internal.types.base;

import dev.suil.internal.support.text.Message;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.List;

/** The risk of a secret in a file that every user of the host can read. */
public final class OpenSecret {

    private OpenSecret() {}

    /** A folder whose mode is not known counts as open, unless it is a home. */
    public static List<Message> in(String path, FileState file, Facts facts) {
        boolean open = (file.mode() & 04) != 0;
        for (String folder = Check.parent(path); open && !folder.equals("/"); folder = Check.parent(folder)) {
            Fact<FileKey, FileState> above = FilesSource.attributes(folder);
            open = facts.has(above) && facts.get(above).isDirectory()
                    ? (facts.get(above).mode() & 01) != 0
                    : !folder.matches("/root|/home/[^/]+|/etc/ssl/private");
        }
        return open ? List.of(Message.of("OpenSecret.readable", path, file.modeText())) : List.of();
    }
}
