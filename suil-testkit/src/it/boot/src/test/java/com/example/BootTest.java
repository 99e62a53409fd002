package com.example;

import dev.suil.testkit.ModuleTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class BootTest {

    @Test
    void moduleCasesPass() {
        ModuleTest.of(new Boot(), Path.of("boot")).check();
    }

    @Test
    void aModuleWithoutCodeUsesTheType() {
        ModuleTest.of(Path.of("server")).check();
    }
}
