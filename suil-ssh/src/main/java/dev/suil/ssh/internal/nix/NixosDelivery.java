package dev.suil.ssh.internal.nix;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.internal.json.PublicTree;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.nixos.BuiltSystem;
import dev.suil.internal.types.nixos.NixosHosts;
import dev.suil.internal.types.nixos.NixosResource;
import dev.suil.internal.types.prepared.PreparedResource;
import dev.suil.resource.Facts;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.FactReader;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeLink;
import dev.suil.ssh.internal.engine.PreparedBuild;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.fleet.Preparation;
import dev.suil.ssh.internal.engine.fleet.Preparer;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.nix.NixProgram.NixException;
import dev.suil.ssh.internal.shell.RootShell;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Takes the NixOS system that was built for a node through the run. */
public record NixosDelivery(NixosResource resource) implements PreparedBuild {

    /** The {@link Preparer} for NixOS. Builds the run's systems. An apply also copies them to their hosts. */
    public static Preparer preparer(OpenWorkspace workspace) {
        return (context, whole, prepared) -> prepare(WorkspaceFacade.layered(workspace), context, whole, prepared);
    }

    private static void prepare(
            LayeredWorkspace workspace, RunContext context, Supplier<Directory> whole, Preparation prepared) {
        NixosSystems systems = new NixosSystems(
                context.directory(),
                context.declarer(),
                context.facts(),
                line -> context.listener().on(new Events.Notice(line, codeOf(line))));
        if (systems.isEmpty()) {
            return;
        }
        try (NixProgram nix =
                new NixProgram(context.interruption()::asked, context.source().children())) {
            Map<String, NixosDelivery> built = new HashMap<>();
            context.interruption()
                    .compute(() -> systems.build(nix, workspace, whole.get(), context.settings()))
                    .forEach((node, system) -> built.put(node, new NixosDelivery(system)));
            context.source().checkout().revision().requireCurrentModules(); // Nix has read the folder itself
            prepared.builds().putAll(built);
            if (context.applies()) {
                prepared.copy(
                        context,
                        built.keySet(),
                        (node, link) -> Objects.requireNonNull(built.get(node)).copy(context, nix, node, link));
            }
        }
    }

    private void copy(RunContext context, NixProgram nix, String node, NodeLink link)
            throws NodeFailure, TransportException {
        Duration limit = context.settings().timeout();
        NixosHosts.Systems host =
                new FactReader(link, limit).facts(resource.reads()).get(resource.host());
        Optional<String> obstacle = resource.obstacle(host);
        if (obstacle.isPresent()) {
            throw new NodeFailure(FailureCode.WOULD_FAIL, obstacle.get(), Messages.text("NixosDelivery.nothingCopied"));
        } else if (host.profile().equals(resource.system().path())) {
            return;
        }
        Consumer<String> notice = message -> context.listener().on(new Events.Notice(node, message, codeOf(message)));
        if (!host.missing().isEmpty()) {
            notice.accept(Messages.text(
                    "NixosDelivery.copying",
                    BuiltSystem.mebibytes(resource.system().size(host.missing()))));
        }
        try (RootShell shell = RootShell.open(link.connection(), link.elevation(), RootShell.Input.STREAM)) {
            new NixCopy(nix, shell, notice).copy(resource, host.missing(), limit);
        } catch (NixException | TransportException e) {
            throw new NodeFailure(
                    FailureCode.STEP_FAILED,
                    Messages.text("NixosDelivery.copyFailed", e.getMessage()),
                    Messages.text("NixosDelivery.copyAgain"));
        }
    }

    @Override
    public PreparedResource built(PreparedResource declared) {
        return declared instanceof NixosResource system
                        && system.fields().equals(resource.fields())
                        && system.source().equals(resource.source())
                ? resource
                : declared;
    }

    @Override
    public boolean fits(Node before, Node now) {
        return PublicTree.of(now.data()).equals(PublicTree.of(before.data()));
    }

    /** A pending reboot for a system that is no longer wanted is discarded. */
    @Override
    public List<Desired> toPlan(List<Desired> desired, Facts facts) {
        boolean booted = facts.has(resource.host())
                && new NixosResource.Kernel(resource.system(), resource.goal())
                        .differences(facts.get(resource.host()))
                        .isEmpty();
        return booted ? desired.stream().map(NixosDelivery::withoutKernel).toList() : desired;
    }

    private static Desired withoutKernel(Desired module) {
        List<Desired.Item> others = module.resources().stream()
                .filter(item -> !(item.applied() instanceof NixosResource.Kernel))
                .toList();
        return module.with(others, module.handlers());
    }

    @Override
    public Optional<Duration> confirm() {
        return resource.fields().confirm().map(Duration::ofSeconds);
    }

    /** Returns how much data must be copied, or that a reboot is pending. */
    @Override
    public Optional<String> notice(NodeResult result, Facts facts) {
        if (!facts.has(resource.host())) {
            return Optional.empty();
        }
        NixosHosts.Systems host = facts.get(resource.host());
        if (result == NodeResult.WOULD_CHANGE) {
            long size = BuiltSystem.mebibytes(resource.system().size(host.missing()));
            return size == 0 ? Optional.empty() : Optional.of(Messages.text("NixosDelivery.wouldCopy", size));
        }
        return resource.waitsForBoot(host)
                ? Optional.of(Messages.text("NixosDelivery.waitsForBoot"))
                : Optional.empty();
    }

    /** A warning of Nix is a warning of the run. */
    private static NoticeCode codeOf(String line) {
        return line.startsWith("warning: ") ? NoticeCode.WORKSPACE : NoticeCode.OTHER;
    }
}
