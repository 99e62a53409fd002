package dev.suil.cli.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.releases.BuiltSuil;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.workspace.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A workspace that {@code suil init} created, and whose data and modules a test replaces.
 *
 * <p>The settings of {@code init} and the connection are added to {@code data/common.yaml} after any mistake. So every
 * node, whatever its name, is the host of the test.
 */
public final class InitWorkspace {

    private static final String COMMON = "data/common.yaml";

    private final SuilCommand suil;
    private final String settings;
    private final Map<String, String> words;

    /** Who agrees to a removal. */
    public enum Pruning {
        AS_INIT_WROTE,
        YES,
        /** As in a workspace that an import has made. */
        WITHOUT_ADOPTION,
        /** No name, and no other key about pruning. */
        WITHOUT_KEYS
    }

    /**
     * @param connection the settings for {@code deployment}
     * @param words what to replace in every file, which no mistake can then change
     */
    public InitWorkspace(Path scratch, Map<String, String> connection, Map<String, String> words) throws IOException {
        this.words = words;
        suil = SuilCommand.in(Files.createDirectories(scratch.resolve("workspace")), scratch);
        assertThat(BuiltSuil.newSide().run(suil, "init").exit()).isZero();
        StringBuilder deployment = new StringBuilder("\ndeployment:\n  ssh_config_file: /dev/null\n");
        new TreeMap<>(connection).forEach((key, value) -> deployment.append("  " + key + ": " + value + "\n"));
        String written = Files.readString(suil.folder().resolve(COMMON));
        assertThat(written).containsOnlyOnce("\ndeployment:\n").containsOnlyOnce("\n  prune: ");
        settings = written.replace("\ndeployment:\n", deployment);
    }

    public SuilCommand suil() {
        return suil;
    }

    public void write(WorkspaceText text, Pruning pruning) throws IOException {
        try (var top = Files.list(suil.folder())) {
            for (Path old : top.toList()) {
                if (!old.getFileName().toString().matches("\\..*|facts")) {
                    FileTrees.delete(old);
                }
            }
        }
        String own = switch (pruning) {
            case AS_INIT_WROTE -> settings;
            case YES -> settings.replaceFirst("\n  prune: \\w+", "\n  prune: yes");
            case WITHOUT_ADOPTION -> settings.replace("\ndeployment:\n", "\ndeployment:\n  adopt_access: no\n");
            case WITHOUT_KEYS -> settings.replaceAll("\n  (prune|workspace): .*", "");
        };
        WorkspaceText whole = text.with(COMMON, text.files().getOrDefault(COMMON, "") + own);
        for (Map.Entry<String, String> file : whole.files().entrySet()) {
            String content = file.getValue();
            for (Map.Entry<String, String> word : words.entrySet()) {
                content = content.replace(word.getKey(), word.getValue());
            }
            Path path = suil.folder().resolve(file.getKey());
            Files.createDirectories(Objects.requireNonNull(path.getParent()));
            Files.writeString(path, content);
        }
    }

    public JsonRun plan() throws IOException {
        return JsonRun.of(suil, "suil apply --all --dry-run --detailed-exit-code");
    }

    public JsonRun apply() throws IOException {
        return JsonRun.of(suil, "suil apply --all --confirm");
    }

    /** Writes correct data and applies it once, with consent to its removals. */
    public void converge(WorkspaceText text) throws IOException {
        write(text, Pruning.AS_INIT_WROTE);
        JsonRun.of(suil, "suil apply --all --confirm --prune").exits(0);
    }
}
