package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.module.Supports;
import dev.suil.problem.ProblemCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaSupportsTest {

    @TempDir
    Path folder;

    @Test
    void moduleNamesItsSystems() {
        assertThat(module("debian/13").supports()).isEqualTo(Supports.of("debian/13"));
    }

    @Test
    void invalidSystemIsAProblemOfTheModule() {
        assertThat(Workspace.problems(module("Debian 13")::supports))
                .singleElement()
                .matches(problem -> problem.code() == ProblemCode.MODULE_CODE)
                .asString()
                .contains("Own.java:7", "'Debian 13' is not a valid system");
    }

    private LoadedModule module(String system) {
        return new Workspace(folder)
                .file("modules/own/Own.java", """
                import dev.suil.module.Resources;
                import dev.suil.module.Supports;

                public final class Own implements dev.suil.module.Module<Own.Data> {
                    public record Data() {}
                    public Class<Data> configuration() { return Data.class; }
                    public Supports supports() { return Supports.of("SYSTEM"); }
                    public void declare(Data data, Resources resources) {}
                }
                """.replace("SYSTEM", system))
                .load("own");
    }
}
