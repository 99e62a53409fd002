package dev.suil.internal.workspace;

import dev.suil.LayerSource;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.threads.CallerThread;
import dev.suil.internal.template.Text;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A source that the program has given. During a run, it is called on the thread that waits for the run. */
record ProgramSource(LayerSource source) implements LayerSource {

    @Override
    public Set<String> names(String folder) throws IOException {
        return call(folder, () -> source.names(folder));
    }

    @Override
    public Optional<Text> read(String path) throws IOException {
        return call(path, () -> source.read(path));
    }

    @Override
    public Optional<Map<String, Text>> readAll(String folder) throws IOException {
        return call(folder, () -> source.readAll(folder));
    }

    private static <T> T call(String path, CallerThread.Call<T> call) throws IOException {
        try {
            return CallerThread.call(call);
        } catch (RuntimeException e) {
            throw OwnCode.noting(path, e);
        }
    }
}
