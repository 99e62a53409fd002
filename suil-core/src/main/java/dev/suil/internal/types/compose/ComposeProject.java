package dev.suil.internal.types.compose;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.write.FolderScripts;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Where an application is on a host, and the scripts that work on it.
 *
 * @param engine empty for the one that the host has
 */
record ComposeProject(String name, String folder, String engine) {

    static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9_-]*");

    Fact<ComposeStates.Key, ComposeState> state() {
        return new Fact<>(ComposeStates.INSTANCE, new ComposeStates.Key(name, engine));
    }

    Fact<ComposeStates.Key, ComposeLimit.Program> program() {
        return new Fact<>(ComposePrograms.INSTANCE, new ComposeStates.Key(name, engine));
    }

    String file() {
        return folder + "/compose.yaml";
    }

    DirectoryResource directory() {
        return DirectoryResource.of(folder, Attributes.ANY);
    }

    String unit() {
        return "suil-compose-" + name + ".service";
    }

    String unitFile() {
        return "/etc/systemd/system/" + unit();
    }

    /** The script that the unit runs, unless {@link ComposeControls} finds another place. */
    String control() {
        return "/var/lib/suil/compose/" + name + "/control";
    }

    /** The containers, for the undo. */
    Claim containers() {
        return Claim.of("containers", name)
                .shared()
                .saved(Backup.script(functions() + Bundled.script(ComposeProject.class, "compose-backup.sh"))
                        .afterServices())
                .removed(Removal.NONE);
    }

    List<Need> needs() {
        return List.of(
                engine.isEmpty() ? Needs.program("docker", "podman") : Needs.program(engine),
                Needs.foldersAbove(folder),
                Need.of(
                        FilesSource.attributes(folder),
                        is -> is.type() != FileState.Type.DIRECTORY
                                || is.owner().is("root") && (is.mode() & 022) == 0,
                        Messages.text("ComposeProject.sharedFolder", folder)));
    }

    Operation operation(String summary, ComposeSettings settings, String script) {
        return Operation.of(summary, functions() + settings.script(folder) + script);
    }

    Operation rollback() {
        return Operation.of(
                Messages.text("ComposeProject.back", name), functions() + "rejected=yes\nsuil_back_to_previous\n");
    }

    String functions() {
        return controlFunctions() + Bundled.script(ComposeProject.class, "compose-crashing.sh");
    }

    /** The functions in the {@link #control} script. Any edit of their text is a change on each host. */
    String controlFunctions() {
        return "name=" + name + " engine=" + engine + "\n" + FolderScripts.STAGE
                + Bundled.script(ComposeProject.class, "compose-read.sh")
                + Bundled.script(ComposeProject.class, "compose-program.sh")
                + Bundled.script(ComposeProject.class, "compose-inputs.sh")
                + Bundled.script(ComposeProject.class, "compose-change.sh")
                + Bundled.script(ComposeProject.class, "compose-renew.sh")
                + Bundled.script(ComposeProject.class, "compose-back.sh");
    }

    /** The operations of a part whose details mean nothing to users. */
    static Work silently(Work plan) {
        return new Work(List.of(), plan.operations(), plan.predicted());
    }
}
