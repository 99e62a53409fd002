package dev.suil.internal.workspace.secrets;

import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Replaces the content of several files. Either all are replaced or none is. */
final class Replacements {

    private Replacements() {}

    /**
     * Replaces the content of files. All new content is on the disk before the first file is replaced, so that all
     * files change at almost the same time. If one cannot be replaced, those before it are restored.
     *
     * @throws ChangedMeanwhileException if another process changed a file after it was read; then none is replaced
     * @throws IOException if a file cannot be written; then none is replaced
     */
    static void put(List<SecretFile> files, List<byte[]> contents) throws IOException {
        put(files, contents, () -> {});
    }

    /** A test hook that runs just before the files are replaced. */
    interface Before {
        void run() throws IOException;
    }

    static void put(List<SecretFile> files, List<byte[]> contents, Before before) throws IOException {
        List<Replacement> written = new ArrayList<>();
        try {
            for (int i = 0; i < files.size(); i++) {
                written.add(Replacement.write(files.get(i).path(), contents.get(i)));
            }
            for (SecretFile file : files) {
                if (file.hasChanged()) {
                    throw new IOException(Messages.text("Replacements.changedMeanwhile", file.name()));
                }
            }
            before.run();
            for (int i = 0; i < files.size(); i++) {
                try {
                    written.get(i).commit();
                } catch (IOException e) {
                    back(files.subList(0, i), e);
                    throw e;
                }
            }
        } finally {
            for (Replacement replacement : written) {
                replacement.close();
            }
        }
    }

    private static void back(List<SecretFile> files, IOException cause) {
        for (SecretFile file : files) {
            try (Replacement old = Replacement.write(file.path(), file.bytes())) {
                old.commit();
            } catch (IOException e) {
                cause.addSuppressed(e);
            }
        }
    }
}
