package dev.suil.internal.workspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.SuilException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests adding commits to {@code modules.yaml}. In the examples, {@code ^} marks the added text. */
class ModulesFileEditTest {

    private static final String COMMIT = "3f1c9a7e0b2d4c6f8a1e3b5d7c9f0a2b4d6e8f10";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "modules:\n  m:\n    git: x\n    version: v1^\n    commit: C^\n    path: p\n",
                "modules:\n  m:\n    version: 'v1' # why^\n    commit: C^\n    git: x\n  n:\n",
                "modules:\r\n  m:\r\n        git: x\r\n        version: \"v1\"^\r\n        commit: C^",
                "# ü\nmodules: {m: {git: x, version: v1^, commit: C^}, n: {}}\n",
                "modules:\n  m: {\n    git: x,\n    version: 'v1'^, commit: C^,\n    path: p\n  }\n",
                "\uFEFFmodules:\n  m: { version: v1^, commit: C^ , git: x }\n"
            })
    void theCommitIsAddedAfterTheVersionAndNothingElseChanges(String example) {
        String text = example.replace("C", COMMIT);

        assertThat(pinned(text.replaceAll("(?s)\\^.*?\\^", ""))).isEqualTo(text.replace("^", ""));
    }

    @Test
    void pinnedModuleKeepsItsCommit() {
        String text = "modules:\n  m: {git: x, version: v1, commit: " + COMMIT + "}\n";

        assertThat(pinned(text)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "modules:\n  m: {git: x, version: \"\\x761\"}\n",
                "modules:\n  m:\n    git: x\n    version: >-\n      v1\n"
            })
    void fileThatCannotBeEditedIsRefused(String text) {
        assertThatThrownBy(() -> pinned(text)).isInstanceOf(SuilException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "modules:\n  m:\n    git: x\n    ^commit: {\"default\": C, \"label.ring=new\": D}\n    ^version:\n"
                        + "      default: v1\n      label.ring=new: v2\n",
                "modules: {m: {git: x, ^commit: {\"default\": C, \"db-*\": D}, ^version: {default: v1, db-*: v2}}}\n"
            })
    void nodeSpecificVersionsArePinnedTogether(String example) {
        String other = COMMIT.replace('3', '4');
        String text = example.replace("C", COMMIT).replace("D", other);
        Map<String, ModulesFileEdit.Move> pins = Map.of(
                "m", new ModulesFileEdit.Move("v1", COMMIT, true),
                "m@v2", new ModulesFileEdit.Move("v2", other, true));

        assertThat(edited(text.replaceAll("(?s)\\^.*?\\^", ""), pins)).isEqualTo(text.replace("^", ""));
    }

    @Test
    void nodeSpecificVersionIsUpdatedSeparately() {
        String text = "modules:\n  m:\n    git: x\n    version: {default: v1, \"label.ring=new\": v2, db-*: v2}\n"
                + "    commit: {default: C, \"label.ring=new\": C, db-*: C}\n";
        String other = COMMIT.replace('3', '4');

        assertThat(edited(text.replace("C", COMMIT), Map.of("m@v2", new ModulesFileEdit.Move("v3", other, false))))
                .isEqualTo(text.replace("v2", "v3")
                        .replace("default: C", "default: " + COMMIT)
                        .replace("C", other));
    }

    private static String pinned(String text) {
        return edited(text, Map.of("m", new ModulesFileEdit.Move("v1", COMMIT, true)));
    }

    private static String edited(String text, Map<String, ModulesFileEdit.Move> moves) {
        String url = "git: https://git.example.com/m.git";
        byte[] edited = ModulesFileEdit.edit(
                text.replace("git: x", url).getBytes(StandardCharsets.UTF_8), ModulesFile.FILE, moves);
        return new String(edited, StandardCharsets.UTF_8).replace(url, "git: x");
    }
}
