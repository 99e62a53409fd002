package dev.suil.ssh;

import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.WorkspaceSecrets;
import dev.suil.internal.importer.Importer;
import dev.suil.internal.secret.Recipients;
import dev.suil.resource.Bytes;
import dev.suil.ssh.internal.settings.RunSetup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Drafts a module from the manual changes on a host of the Debian family. Changes nothing on the host. Each instance
 * can be used only once.
 */
public final class HostImport {

    private final Importer importer;
    private final SuilRun reading;
    private final String node;
    private final String module;
    private final boolean dryRun;
    private Optional<Importer.Drafted> draft = Optional.empty();

    private HostImport(Importer importer, SuilRun reading, String node, String module, boolean dryRun) {
        this.importer = importer;
        this.reading = reading;
        this.node = node;
        this.module = module;
        this.dryRun = dryRun;
    }

    /**
     * Creates an import, but does not start it.
     *
     * @param module the name of the new module
     * @param secrets its recipients can decrypt the secrets found on the host; without any, secrets are left out
     * @param settings with {@link RunSettings#withDryRun}, the host is read but no file is written
     * @throws SuilException if the module's name is invalid, or its folder exists
     */
    public static HostImport of(
            OpenWorkspace workspace, String node, String module, WorkspaceSecrets secrets, RunSettings settings) {
        Importer importer = new Importer(workspace.root(), Recipients.ofKeys(secrets.recipients()));
        importer.requireNewModule(module);
        SuilRun reading = SuilRun.of(workspace, Run.node(node), settings.withDryRun(false));
        return new HostImport(
                importer, reading, node, module, RunSetup.of(settings).dryRun());
    }

    /**
     * Reads the host and writes the module: all of it or nothing. The other methods then describe the module, and
     * are empty if the host was not read.
     *
     * @throws SuilException if the connection settings are invalid, or the host is not supported
     * @throws IOException if the module cannot be written
     */
    public RunResult run(RunListener listener) throws IOException {
        List<Bytes> outputs = new ArrayList<>();
        RunResult result = reading.read(Importer.hostScript(), (host, output) -> outputs.add(output), listener);
        if (!outputs.isEmpty()) {
            draft = Optional.of(importer.host(node, module, outputs.get(0), dryRun));
        }
        return result;
    }

    /** The module's files, relative to the workspace. */
    public List<String> files() {
        return draft.map(one -> List.copyOf(one.files())).orElse(List.of());
    }

    /** Those of {@link #files} that are plain text although they are private on the host. They may have secrets. */
    public List<String> unencrypted() {
        return draft.map(one -> List.copyOf(one.unencrypted())).orElse(List.of());
    }

    /** The number of resources by title, in the module's order. */
    public Map<String, Integer> groups() {
        return draft.map(one -> Collections.unmodifiableMap(one.groups())).orElse(Map.of());
    }

    /** A summary of what the module omits, by kind. */
    public Map<String, String> leftOut() {
        return draft.map(one -> Collections.unmodifiableMap(one.leftOut())).orElse(Map.of());
    }

    /** See {@link SuilRun#stop}. */
    public void stop() {
        reading.stop();
    }

    /** See {@link SuilRun#stopNow}. */
    public void stopNow() {
        reading.stopNow();
    }
}
