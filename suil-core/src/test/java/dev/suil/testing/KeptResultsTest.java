package dev.suil.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The results that {@code .ci/run} keeps of a part are those of the commit's own files. */
@Tag(Tier.VERIFY)
@Needs(
        linux = true,
        programs = {"bash", "git"})
final class KeptResultsTest {

    @TempDir
    Path scratch;

    @Test
    void stoppedRunKeepsWhatHasPassed() {
        assertThat(afterOneTestHasPassed("mkdir target && touch target/built"))
                .isEqualTo(".ci/run all 1/1: was stopped. Test methods that have passed: 1\n");
    }

    @Test
    void editDuringTheRunDiscardsItsResultsEvenIfItIsUndone() {
        assertThat(afterOneTestHasPassed("echo other >source && git checkout -q source"))
                .contains("its results are not kept", "all 1/1: has not run");
    }

    @Test
    void failedRunIsNotCalledStopped() {
        assertThat(afterOneTestHasPassed("touch $attempt/failed && printf '1\\tSomeTest\\t\\t1\\n' >$attempt/classes"))
                .contains("all 1/1: has failed", "failed: SomeTest");
    }

    private String afterOneTestHasPassed(String then) {
        String script = """
                export SUIL_CI_RESULTS=$PWD/results
                git init -q project && cd project && echo target/ >.gitignore && echo text >source && touch -d 2020-01-01 source
                git add . && git -c user.name=test -c user.email=test@example.com commit -q -m first
                . "$1"
                folder=$(results all 1/1)
                start_attempt "$folder"
                attempt=$(last_attempt "$folder")
                echo SomeTest/one/ >"$attempt/passed"
                eval "$2"
                keep_if_unedited "$folder"
                ! missing 1
                """;
        String functions = Path.of("../.ci/results.bash").toAbsolutePath().toString();
        return HostNetwork.run(
                new ProcessBuilder("bash", "-c", script, "bash", functions, then).directory(scratch.toFile()));
    }
}
