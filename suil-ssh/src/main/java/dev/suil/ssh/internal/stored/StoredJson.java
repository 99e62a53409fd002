package dev.suil.ssh.internal.stored;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.internal.support.problem.StoredFormat;
import java.io.IOException;

/** Binds stored JSON to Java records. An apply only writes them, so it loads neither this class nor Jackson databind. */
public final class StoredJson {

    private static final ObjectMapper JSON =
            new ObjectMapper(StoredFormat.json()).disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private StoredJson() {}

    /** @throws IOException if {@code json} is not a valid {@code type} */
    public static <T> T read(byte[] json, Class<T> type) throws IOException {
        return JSON.readValue(json, type);
    }
}
