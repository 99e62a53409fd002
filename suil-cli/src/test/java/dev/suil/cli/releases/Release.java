package dev.suil.cli.releases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files that a release wrote. {@code src/test/releases/record} creates them. */
enum Release {
    FIRST("5ae3d9c5"),
    SECOND("325a8d5d"),
    THIRD("93f00bfb"),
    FOURTH("fa5a5e6c"),
    FIFTH("06bd0724"),
    SIXTH("153c214c"),
    SEVENTH("87e2f607"),
    EIGHTH("a7dedb5e");

    private final String commit;

    Release(String commit) {
        this.commit = commit;
    }

    static Release last() {
        return values()[values().length - 1];
    }

    String commit() {
        return commit;
    }

    Path file(String name) {
        return Path.of("src/test/releases", commit, name);
    }

    String key() throws IOException {
        return Files.readString(file("test-key.txt")).strip();
    }
}
