package dev.suil;

import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.validate.mistakes.MistakeSearch;
import dev.suil.internal.workspace.MemoryLayers;
import dev.suil.internal.workspace.NewWorkspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;

/** The entry point of suil. Opens a workspace, and resolves it: computes the data of its nodes from its files. */
public final class Suil {

    private Suil() {}

    /**
     * Computes the data for all nodes in a run. It checks no schema, and starts no Nix: if a Nix plan has the phases, the result
     * has a warning.
     *
     * @param workspace the folder that contains {@code data/common.yaml}, on any file system
     * @throws SuilException if the data is invalid; lists the problems in all nodes
     * @throws CancellationException if this thread is interrupted
     */
    public static Directory resolve(Path workspace, Run run) {
        return open(workspace).resolve(run);
    }

    /**
     * Opens a workspace, to resolve several runs or to use its other methods. Modules from Git repositories come from
     * the cache folder in which {@code suil install} puts them for the current user.
     *
     * @throws SuilException if {@code data/common.yaml} is missing or invalid
     */
    public static OpenWorkspace open(Path workspace) {
        return open(workspace, WorkspaceOptions.defaults());
    }

    /**
     * Opens a workspace with the program's own folders, types, threads or secrets.
     *
     * @throws SuilException if {@code data/common.yaml} is missing or invalid
     */
    public static OpenWorkspace open(Path workspace, WorkspaceOptions options) {
        return new WorkspaceFacade(
                options.addModules(new LayeredWorkspace(workspace, options.of(workspace), MistakeSearch::ofRun)));
    }

    /** Opens a workspace that has no folder, only these layers. It needs no {@code data/common.yaml}. */
    public static OpenWorkspace openLayers(LayerSource layers) {
        return openLayers(layers, WorkspaceOptions.defaults());
    }

    /** Like {@link #openLayers(LayerSource)}, with options. An apply needs {@link WorkspaceOptions#withState}. */
    public static OpenWorkspace openLayers(LayerSource layers, WorkspaceOptions options) {
        return open(MemoryLayers.noFolder(), options.withSource(layers));
    }

    /**
     * Resolves a run to show it, as {@code suil config} does. Also checks each node's data against its modules, without
     * loading Java code, and notes a successful check in the cache folder. Nodes with problems are left out; see
     * {@link Directory#problems}.
     *
     * @throws SuilException if one of the run's overrides is invalid
     */
    public static Directory preview(OpenWorkspace workspace, Run run) {
        return WorkspaceFacade.preview(workspace, run);
    }

    /**
     * Creates an empty workspace, and adds keys and records to its {@code .gitignore}.
     *
     * @return the files that were written, relative to {@code folder}
     * @throws SuilException if the folder already contains part of a workspace
     */
    public static List<String> init(Path folder) throws IOException {
        return NewWorkspace.create(folder);
    }
}
