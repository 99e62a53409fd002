package dev.suil.internal.types.compose;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.service.SystemdServiceResource;
import dev.suil.internal.types.write.Effect;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;

/** The unit that starts an application once at boot, and its script. */
record ComposeBoot(ComposeProject project) {

    /** Podman restarts only some containers at boot, and Docker only those with a restart policy. */
    private static final String UNIT = """
            # Managed by suil.
            [Unit]
            Description=Containers of %1$s
            Wants=network-online.target
            After=network-online.target docker.service podman.socket podman.service podman-restart.service

            [Service]
            Type=oneshot
            RemainAfterExit=yes
            KillMode=process
            ExecStart=/bin/sh -e %2$s start
            ExecReload=/bin/sh -e %2$s reload
            ExecStop=/bin/sh -e %2$s stop

            [Install]
            WantedBy=multi-user.target
            """;

    static final StepChange NEW_SCRIPT = StepChange.of("boot script", "outdated", "current");

    Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = Parts.reads(List.of(control(project.control()), unit(project.control()), service()));
        reads.add(place());
        return reads;
    }

    /** The unit runs its script only to start, reload or stop. So a new script needs no restart. */
    Work plan(Facts facts, boolean force) {
        String path = facts.has(place()) ? facts.get(place()).path() : project.control();
        Work script = control(path, facts, force);
        Work plan = new Parts(facts, force)
                .add("", script)
                .add("", unit(path))
                .add("", service())
                .plan();
        StepChange change = plan.changes().size() == script.changes().size()
                ? NEW_SCRIPT
                : StepChange.of("unit", null, project.unit());
        return plan.changes().isEmpty() ? plan : new Work(List.of(change), plan.operations(), plan.predicted());
    }

    private Fact<String, ComposeControls.Control> place() {
        return new Fact<>(ComposeControls.INSTANCE, project.name());
    }

    private Work control(String path, Facts facts, boolean force) {
        if (path.equals(project.control())) {
            return control(path).work(facts, force);
        }
        ComposeControls.Control wanted =
                new ComposeControls.Control(Check.parent(path), script(path).sha256());
        if (wanted.equals(facts.get(place())) && !force) {
            return Work.nothing();
        }
        Work write = control(path).work(facts.with(FilesSource.predict(path, FileState.ABSENT)), force);
        // Like all messages, the summary calls the state folder by its usual name.
        Operation moved = write.operations().get(0);
        Operation named = Operation.of(Messages.text("Operation.write", project.control()), moved.script());
        return new Work(
                write.changes(),
                List.of(new Effect.Several(List.of(moved)).of(named.withInput(script(path)))),
                Map.of(place(), wanted));
    }

    private FileResource control(String path) {
        return FileResource.of(path, script(path), Attributes.ANY);
    }

    /** A unit does not get suil's environment, so its script names the folder. */
    Bytes script(String path) {
        ComposeProject any = new ComposeProject(project.name(), project.folder(), "");
        String script = any.controlFunctions() + Bundled.script(ComposeBoot.class, "compose-control.sh");
        String state = "state=" + Sh.quote(Check.parent(Check.parent(path))) + "/$name\n";
        return Bytes.of(script.replaceFirst("(?m)^state=.*\n.*\n", Matcher.quoteReplacement(state))
                .replace("${SUIL_NODE_STATE:-/var/lib/suil}", "/var/lib/suil"));
    }

    private FileResource unit(String control) {
        return FileResource.of(
                project.unitFile(), Bytes.of(UNIT.formatted(project.name(), Sh.quote(control))), Attributes.ANY);
    }

    private SystemdServiceResource service() {
        return new SystemdServiceResource(project.unit(), true, true, null);
    }
}
