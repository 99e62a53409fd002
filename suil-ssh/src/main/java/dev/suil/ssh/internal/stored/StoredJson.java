package dev.suil.ssh.internal.stored;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.internal.text.ChangeMask;
import java.io.IOException;

/** Binds stored JSON to Java records. An apply only writes them, so it loads neither this class nor Jackson databind. */
public final class StoredJson {

    private static final ObjectMapper JSON =
            new ObjectMapper(StoredFormat.json()).disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** An older format can have passwords that the data did not encrypt. */
    private static final ObjectMapper MASKING = JSON.copy().addMixIn(ShownChange.class, Masked.class);

    @JsonDeserialize(converter = Masked.class)
    static final class Masked extends StdConverter<ShownChange, ShownChange> {
        @Override
        public ShownChange convert(ShownChange change) {
            return ChangeMask.of(change);
        }
    }

    private StoredJson() {}

    /** @throws IOException if {@code json} is not a valid {@code type} */
    public static <T> T read(byte[] json, Class<T> type) throws IOException {
        return (StoredFormat.of(json).isOlder() ? MASKING : JSON).readValue(json, type);
    }
}
