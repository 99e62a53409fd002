package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SuilExceptionTest {

    /** Test runners and remote calls send exceptions to other processes. */
    @Test
    void theProblemsSurviveSerialization() throws IOException, ClassNotFoundException {
        Problem problem = Problem.of(ProblemCode.MODULE_CONFIG, new Origin("data/nodes/a.yaml", 3, 5), "is wrong")
                .withNode("a")
                .withPath(KeyPath.of("nginx", "port"))
                .withOther(Origin.file("data/roles/web.yaml"))
                .withHint("set a number");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(new SuilException(List.of(problem)));
        }

        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            assertThat(((SuilException) in.readObject()).problems()).containsExactly(problem);
        }
    }
}
