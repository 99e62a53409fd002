package dev.suil.json;

import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** @deprecated use {@code WorkspaceJson.problems} */
@Deprecated
public final class ProblemsJson {

    private ProblemsJson() {}

    public static void write(List<Problem> problems, OutputStream out) throws IOException {
        dev.suil.internal.json.ProblemsJson.write(problems, out);
    }
}
