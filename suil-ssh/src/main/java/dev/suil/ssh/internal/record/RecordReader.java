package dev.suil.ssh.internal.record;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;

/** Reads Java records from JSON. An apply only writes them, so it loads neither this class nor Jackson databind. */
public final class RecordReader {

    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private RecordReader() {}

    /** @throws IOException if {@code json} is not a valid {@code type} */
    public static <T> T read(byte[] json, Class<T> type) throws IOException {
        return JSON.readValue(json, type);
    }
}
