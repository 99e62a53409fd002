package dev.suil.internal.workspace;

import dev.suil.data.Entries;
import dev.suil.data.Written;
import dev.suil.problem.Problem;
import java.util.List;

/**
 * A layer: the data of one file. Layers are compared by identity: the same file of the same workspace is the same
 * object, so that layers that nodes share are merged only once.
 *
 * <p>This is not a record, because two layers with equal content are still two layers.
 */
public final class Layer {

    private final String file;
    private final Entries<Written> data;
    private final List<Problem> problems;

    /**
     * @param file the file relative to the workspace, or the name of another source
     * @param data the module configurations and {@code deployment}
     * @param problems the problems in the file
     */
    public Layer(String file, Entries<Written> data, List<Problem> problems) {
        this.file = file;
        this.data = data;
        this.problems = List.copyOf(problems);
    }

    public String file() {
        return file;
    }

    public Entries<Written> data() {
        return data;
    }

    public List<Problem> problems() {
        return problems;
    }

    @Override
    public String toString() {
        return file;
    }
}
