package dev.suil.ssh.internal.record;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.internal.support.problem.StoredFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads Java records from JSON. An apply only writes them, so it loads neither this class nor Jackson databind. */
public final class RecordReader {

    private static final ObjectMapper JSON =
            new ObjectMapper(StoredFormat.json()).disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private RecordReader() {}

    /** @throws IOException if {@code json} is not a valid {@code type} */
    public static <T> T read(byte[] json, Class<T> type) throws IOException {
        return JSON.readValue(json, type);
    }

    /** @throws dev.suil.SuilException if {@code file} has a newer format */
    public static <T> T read(Path file, Class<T> type) throws IOException {
        byte[] json = Files.readAllBytes(file);
        StoredFormat.of(json).check(file.toString());
        return read(json, type);
    }
}
