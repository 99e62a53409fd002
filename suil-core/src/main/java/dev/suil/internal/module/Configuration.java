package dev.suil.internal.module;

import dev.suil.data.Mapping;
import dev.suil.problem.Problem;
import java.util.List;

/** The rules for a module's configuration. */
public interface Configuration {

    /** Returns all problems in {@code configuration}, each located at the invalid value in the data. */
    List<Problem> problems(Mapping configuration);

    /** Accepts everything; for a module without a schema. */
    static Configuration any() {
        return configuration -> List.of();
    }
}
