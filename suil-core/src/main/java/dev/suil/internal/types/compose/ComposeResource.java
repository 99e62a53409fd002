package dev.suil.internal.types.compose;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.compose.ComposeState.Applied;
import dev.suil.internal.types.compose.ComposeState.Engine;
import dev.suil.internal.types.compose.ComposeState.Service;
import dev.suil.internal.types.contract.CustomRollback;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.network.PlannedPorts;
import dev.suil.internal.types.network.PortAccess;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.resource.Access;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType.BadResource;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An application of containers: its compose file, the containers that the host's compose program makes of it, and a
 * unit that starts them once at boot. Restarting a container is left to the engine.
 *
 * @param secret whether the compose file holds a secret
 */
record ComposeResource(
        ComposeProject project, ComposeFile file, ComposeSettings settings, boolean systemd, boolean secret)
        implements ExplainsSteps, Warns, CustomRollback, PredictedAccess.Source {

    /** Docker's program is often a plugin, outside the search path. */
    static final Fact<CommandCheck, Boolean> PROGRAM = CommandChecks.holds(
            Messages.text("ComposeResource.hasProgram"),
            "command -v podman-compose || command -v docker-compose"
                    + " || [ -e /usr/libexec/docker/cli-plugins/docker-compose ]"
                    + " || docker compose version || podman compose version");

    @Override
    public ResourceId id() {
        return new ResourceId("compose", project.name());
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = Parts.reads(List.of(project.directory(), composeFile()));
        reads.addAll(systemd ? boot().reads() : Set.of());
        reads.add(inputs().fact());
        if (!file.limits().isEmpty()) {
            reads.add(project.program());
        }
        reads.add(project.state());
        file.ports().forEach(port -> reads.add(PlannedPorts.of(port)));
        return reads;
    }

    @Override
    public Footprint footprint() {
        Removal removal = Removal.of("compose", project.name(), project.folder(), project.engine());
        Footprint own = project.directory()
                .footprint()
                .shared()
                .and(composeFile().footprint())
                .and(project.containers(), Claim.thing("compose", project.name(), removal));
        Footprint boot =
                Footprint.of(Claim.path(project.control()), Claim.path(project.unitFile()), Claim.unit(project.unit()));
        return systemd ? own.and(boot.removed(Removal.NONE)) : own;
    }

    @Override
    public List<Need> needs() {
        List<Need> needs = new ArrayList<>(project.needs());
        needs.add(Need.of(PROGRAM, there -> there, Messages.text("ComposeResource.noProgram"))
                .orBroughtBy(Needs.program("docker-compose", "podman-compose").mayBring()));
        for (ComposeLimit limit : file.limits()) {
            if (limit.refused()) {
                needs.add(Need.of(project.program(), is -> !limit.programs().contains(is), limit.message()));
            }
        }
        return needs;
    }

    @Override
    public Resource confidential() {
        return new ComposeResource(project, file, settings, systemd, true);
    }

    @Override
    public Operation rollback() {
        return project.rollback();
    }

    @Override
    public List<String> warnings(Facts facts) {
        Set<String> stopping = new TreeSet<>(file.unsupervised());
        settings.jobs().forEach(stopping::remove);
        List<String> warnings = new ArrayList<>();
        if (!systemd && !stopping.isEmpty()) {
            warnings.add(Messages.text("ComposeResource.notAtBoot", String.join(", ", stopping)));
        }
        file.limits().stream()
                .filter(limit ->
                        facts.has(project.program()) && limit.programs().contains(facts.get(project.program())))
                .forEach(limit -> warnings.add(limit.message()));
        return warnings;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        ComposeState state = facts.get(project.state());
        Engine engine = state.engine();
        if (engine.own() && !project.engine().isEmpty() && !project.engine().equals(engine.name())) {
            throw new PlanException(Messages.text("ComposeResource.otherEngine", engine.name(), project.engine()));
        }
        Work files = new Parts(facts, force)
                .add("folder", project.directory())
                .add("", composeFile())
                .plan();
        boolean newFile = !files.changes().isEmpty();
        List<StepChange> changes = differences(facts, newFile);
        Parts parts = new Parts(facts, force);
        boolean changing = !changes.isEmpty() || !files.operations().isEmpty();
        if (changing) {
            Map<Fact<?, ?>, Object> then =
                    Map.of(project.state(), after(state), inputs().fact(), inputs().after(facts));
            parts.add("", new Work(List.of(), List.of(prepare()), Map.of()))
                    .add("", files)
                    .add("", new Work(changes, List.of(up()), then));
        }
        Work plan = parts.add("", systemd ? boot().plan(facts, force) : Work.nothing())
                .plan();
        return plan.operations().isEmpty()
                ? plan
                : new Work(plan.changes(), plan.operations(), plan.predicted(), true, risks(facts, plan, newFile));
    }

    /** A new version of suil's own boot script changes nothing about the application. */
    @Override
    public boolean runsHandlers(List<StepChange> changes) {
        return !changes.equals(List.of(ComposeBoot.NEW_SCRIPT));
    }

    private List<StepChange> differences(Facts facts, boolean newFile) {
        ComposeState state = facts.get(project.state());
        List<StepChange> changes = new ArrayList<>();
        Set<String> names = new TreeSet<>(state.services().keySet());
        names.addAll(file.services().keySet());
        String unseen = state.engine().own() && !state.engine().runs() ? "stopped" : "missing";
        for (String name : names) {
            Service is = state.services().get(name);
            String status = is == null ? unseen : is.status();
            boolean declared = file.services().containsKey(name);
            if (is != null && newFile && hasOtherImage(name, is)) {
                changes.add(StepChange.of(
                        name + " image", is.image(), file.services().get(name)));
            } else if (newFile && !status.equals("missing") && is != null && inputs().isIdle(name, facts)) {
                changes.add(StepChange.of(StepChange.Aspect.REMOVAL, name, "present", "absent"));
            } else if (!declared && status.equals("undeclared")) {
                changes.add(StepChange.of(StepChange.Aspect.REMOVAL, name, "undeclared", "absent"));
            } else if (!status.matches("running|starting") && !status.equals(goal(name))) {
                String shown = status.equals("ended") ? "stopped" : status.replace('-', ' ');
                changes.add(StepChange.of(name, shown, goal(name)));
            }
        }
        Applied applied = state.applied();
        if (!newFile && applied.inForce()) {
            changes.addAll(inputs().changes(facts));
        }
        boolean current = applied.inForce() && applied.settings().equals(settings.line(project.folder()));
        if (!current && !newFile && changes.isEmpty()) {
            changes.add(StepChange.of("containers", "outdated", "current"));
        }
        return changes;
    }

    private String goal(String service) {
        return settings.jobs().contains(service) ? "ended" : "running";
    }

    /** Podman completes short names. */
    private boolean hasOtherImage(String name, Service is) {
        String image = file.services().getOrDefault(name, "");
        String found = "/" + is.image();
        return !image.isEmpty()
                && !found.endsWith("/" + image)
                && !found.endsWith("/" + image + ":latest")
                && !found.endsWith("/library/" + image.replaceFirst("^docker\\.io/", ""));
    }

    private List<Message> risks(Facts facts, Work plan, boolean newFile) {
        ComposeState state = facts.get(project.state());
        List<Message> risks = new ArrayList<>(plan.risks());
        Boolean irreversible = settings.irreversible();
        // Services can share a built image.
        Set<String> rebuilt = state.services().entrySet().stream()
                .filter(service -> inputs().rebuilds(service.getKey(), facts, newFile))
                .map(service -> service.getValue().image())
                .collect(Collectors.toSet());
        state.services().forEach((name, is) -> {
            if ((hasOtherImage(name, is) || is.status().equals("other-image") || rebuilt.contains(is.image()))
                    && (irreversible == null ? is.writes() : irreversible)) {
                risks.add(Message.of("ComposeResource.irreversible", project.name(), name));
            }
            if (is.unnamed() && state.engine().name().equals("podman")) {
                risks.add(Message.of("ComposeResource.unnamedVolume", project.name(), name));
            }
        });
        String before = state.applied().folder();
        if (!before.isEmpty()
                && !before.equals(project.folder())
                && !state.data().isEmpty()) {
            risks.add(Message.of("ComposeResource.otherFolder", project.name(), before));
        }
        return risks;
    }

    private ComposeState after(ComposeState before) {
        Map<String, Service> services = new HashMap<>();
        file.services().forEach((name, image) -> services.put(name, new Service(goal(name), image, false, false)));
        return new ComposeState(
                new Engine(project.engine().isEmpty() ? before.engine().name() : project.engine(), true, true),
                new Applied(project.folder(), settings.line(project.folder()), true),
                services,
                before.data(),
                before.secrets());
    }

    private Operation prepare() {
        List<String> images = file.services().values().stream()
                .filter(image -> !image.isEmpty())
                .distinct()
                .toList();
        String limits = file.limits().stream()
                .filter(ComposeLimit::refused)
                .flatMap(limit -> limit.programs().stream().sorted().map(program -> program + " " + limit.message()))
                .collect(Collectors.joining("\n"));
        return project.operation(
                Messages.text("ComposeResource.pull", project.name()),
                settings,
                "images=" + ComposeSettings.words(images) + " limits=" + Sh.quote(limits) + "\n"
                        + Bundled.script(ComposeResource.class, "compose-prepare.sh"));
    }

    /** The parts are its input, because their digests may depend on a secret. */
    private Operation up() {
        return project.operation(
                        Messages.text("ComposeResource.up", project.name()),
                        settings,
                        "parts=$(cat)\nsuil_find_program\nsuil_stop_crashing\nsuil_up\n")
                .withInput(Bytes.of(ComposePart.lines(file.parts())));
    }

    private ComposeBoot boot() {
        return new ComposeBoot(project);
    }

    private ComposeEdits inputs() {
        return new ComposeEdits(project.name(), file.parts());
    }

    /** A port that a container publishes passes the firewall. */
    @Override
    public List<AccessChange> access(Facts facts, Work work) {
        Set<String> before = composeFile().reads().stream()
                .filter(facts::has)
                .map(facts::get)
                .flatMap(found -> found instanceof FileState is && is.exists() ? Stream.of(is) : Stream.empty())
                .findFirst()
                .map(is -> is.bytes().map(this::portsIn).orElse(file.ports()))
                .orElse(Set.of());
        return PortAccess.between(open(before), open(file.ports()), Set.of(), Set.of());
    }

    private Set<String> portsIn(Bytes earlier) {
        try {
            return ComposeFile.of(project, earlier).ports();
        } catch (BadResource e) {
            return Set.of(); // such a file starts no container
        }
    }

    private static Set<Access> open(Set<String> ports) {
        Set<Access> all = new LinkedHashSet<>();
        ports.forEach(port -> all.add(Access.port(port.replace("/tcp", ""), "")));
        return all;
    }

    private FileResource composeFile() {
        return FileResource.of(project.file(), file.content(), new Attributes(null, null, secret ? "0600" : null));
    }

    @Override
    public List<Message> risks() {
        return Boolean.TRUE.equals(settings.irreversible())
                ? List.of(Message.of("ComposeResource.noWayBack"))
                : List.of();
    }
}
