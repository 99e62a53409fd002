package dev.suil.json;

import dev.suil.Directory;
import java.io.IOException;
import java.io.OutputStream;

/** @deprecated use {@code WorkspaceJson.config} */
@Deprecated
public final class DirectoryJson {

    private DirectoryJson() {}

    public static void write(Directory directory, OutputStream out) throws IOException {
        dev.suil.internal.json.DirectoryJson.write(directory, out);
    }
}
