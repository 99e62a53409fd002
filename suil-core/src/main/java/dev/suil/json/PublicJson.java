package dev.suil.json;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.data.Value;
import java.io.IOException;

/** @deprecated use {@link Value#toJava} with any JSON library */
@Deprecated
public final class PublicJson {

    private PublicJson() {}

    public static void write(Value value, JsonGenerator generator) throws IOException {
        dev.suil.internal.json.PublicJson.write(value, generator);
    }
}
