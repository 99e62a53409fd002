package dev.suil.export;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.Directory;
import dev.suil.data.Value;
import java.util.Map;

/** @deprecated use {@code EvaluatedExports} in suil-ssh */
@Deprecated
public final class Exports {

    private Exports() {}

    public static ObjectNode evaluate(Directory directory, Map<String, ? extends Value> exports) {
        return dev.suil.internal.json.export.Exports.evaluate(directory, exports);
    }
}
