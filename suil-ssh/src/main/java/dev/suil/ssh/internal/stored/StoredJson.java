package dev.suil.ssh.internal.stored;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import dev.suil.internal.plan.show.FieldRows;
import dev.suil.internal.plan.show.SafeText;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.support.problem.StoredFormat;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Binds stored JSON to Java records. An apply only writes them, so it loads neither this class nor Jackson databind. */
public final class StoredJson {

    private static final ObjectMapper JSON =
            new ObjectMapper(StoredFormat.json()).disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** An older format can have passwords that the data did not encrypt. */
    private static final ObjectMapper MASKING = JSON.copy().addMixIn(ChangeRow.class, Masked.class);

    @JsonDeserialize(converter = Masked.class)
    static final class Masked extends StdConverter<ChangeRow, ChangeRow> {
        @Override
        public ChangeRow convert(ChangeRow change) {
            return FieldRows.masked(change);
        }
    }

    private StoredJson() {}

    /** Masks what the file of an older format can have in the names of resources, and in the texts that quote them. */
    static <T> T masked(byte[] json, Stream<String> ids, T value) {
        if (!StoredFormat.of(json).isOlder()) {
            return value;
        }
        SafeText safe = new SafeText(List.of(), null);
        safe.maskIds(ids);
        return safe.all(value);
    }

    /** @throws IOException if {@code json} is not a valid {@code type} */
    public static <T> T read(byte[] json, Class<T> type) throws IOException {
        return (StoredFormat.of(json).isOlder() ? MASKING : JSON).readValue(json, type);
    }
}
