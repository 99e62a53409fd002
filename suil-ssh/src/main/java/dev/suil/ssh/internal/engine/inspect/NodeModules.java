package dev.suil.ssh.internal.engine.inspect;

import dev.suil.Node;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleFacts;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.risk.PrivateFacts;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.secret.SecretException;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.prepared.PreparedResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.shell.ApplyChannel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets one node's modules declare their resources, with the facts that they ask for by name. */
public record NodeModules(NodeSession session, Declarer declarer, Revealer revealer) {

    DeclaredNode declare(Node node, Probe probe) throws NodeFailure, TransportException {
        return declare(node, probe, session.reader().facts(declarer.probes(node, probe.context(node))));
    }

    /** Returns the declarations after the host has changed. Only named facts can affect the result. */
    public DeclaredNode declareAgain(DeclaredNode before) throws NodeFailure, TransportException {
        Set<Fact<?, ?>> probes = declarer.probes(before.node(), before.probe().context(before.node()));
        return probes.isEmpty()
                ? before
                : declare(before.node(), before.probe(), session.reader().again(probes));
    }

    /** Declares the same items as with {@code start}. Their fields get the latest values of the facts that were null. */
    public List<Desired> declareLate(DeclaredNode before, Facts start) {
        NodeContext host =
                before.probe().context(before.node()).with(session.reader().known());
        return declarer.withLateFacts(start)
                .afterUpgrade(before.probe().memory().isUpgrading())
                .declare(
                        before.node(),
                        host,
                        revealer,
                        session.context().settings().force());
    }

    /** Reads the secret facts again, so that the output of the next steps cannot show a new value. */
    public void maskSecretFacts(DeclaredNode declared, ApplyChannel channel) throws TransportException {
        Node node = declared.node();
        if (declarer.touched(node).stream().map(ModuleFacts::of).anyMatch(ModuleFacts::hasSecretFacts)) {
            NodeContext host = declared.probe().context(node);
            session.reader()
                    .tryAgain(declarer.probes(node, host), channel)
                    .ifPresent(now -> declarer.maskSecretFacts(node, host.with(now), revealer));
        }
    }

    private DeclaredNode declare(Node node, Probe probe, Facts answers) throws NodeFailure {
        RunContext context = session.context();
        NodeContext host = probe.context(node).with(answers);
        declarer.maskSecretFacts(node, host, revealer);
        if (!context.factsOnly() || withCommandFacts(node).findAny().isPresent()) {
            maskAllSecrets(node);
        }
        Map<String, Map<String, @Nullable Object>> named = declarer.facts(node, host);
        List<Desired> desired = List.of();
        try {
            desired = declarer.afterUpgrade(probe.memory().isUpgrading())
                    .declare(
                            node,
                            host,
                            context.factsOnly() ? null : revealer,
                            context.settings().force());
        } finally {
            // Only now are the secrets known that a fact may contain.
            cache(new DeclaredNode(node, probe, desired, named), answers);
        }
        if (!context.factsOnly() && desired.stream().anyMatch(NodeModules::hasUnbuiltSystem)) {
            throw otherSystem();
        }
        return new DeclaredNode(node, probe, desired, named);
    }

    private Stream<LoadedModule> withCommandFacts(Node node) {
        return declarer.all(node).stream()
                .filter(module -> !module.isReady()
                        && !ModuleFacts.of(module).commandFacts().isEmpty());
    }

    /** Masks and unsaves more facts, now that the host has said which of its files are private. */
    void filesRead(DeclaredNode declared, Facts facts) throws NodeFailure {
        if (!privateFacts(declared, facts).isEmpty()) {
            cache(declared, facts);
        }
    }

    private List<PrivateFacts.Value> privateFacts(DeclaredNode declared, Facts facts) {
        return PrivateFacts.of(withCommandFacts(declared.node()).toList(), declared.named(), declared.desired(), facts);
    }

    /** The output of a command can have a secret that no mask knows. Then it is saved only for a lookup. */
    private void cache(DeclaredNode declared, Facts facts) throws NodeFailure {
        List<PrivateFacts.Value> hidden = privateFacts(declared, facts);
        session.safe().maskFacts(hidden);
        WorkspaceData data = ResolvedRun.of(session.context().directory()).workspace();
        Map<String, Map<String, @Nullable Object>> saved = new LinkedHashMap<>(declared.named());
        for (LoadedModule module : withCommandFacts(declared.node()).toList()) {
            boolean hasSecret = Declarer.hasSecret(declared.node(), module);
            List<String> unsaved = ModuleFacts.of(module).commandFacts().stream()
                    .filter(name -> hasSecret
                            || hidden.stream()
                                    .anyMatch(value -> value.module().equals(module.name())
                                            && value.name().equals(name)))
                    .filter(name -> data == null || !data.otherReaders().used().readsFact(module.name(), name))
                    .toList();
            saved.computeIfPresent(module.name(), (name, all) -> {
                Map<String, @Nullable Object> rest = new LinkedHashMap<>(all);
                rest.keySet().removeAll(unsaved);
                return rest.isEmpty() ? null : rest;
            });
        }
        session.context().cache(declared.node().name(), session.safe().withoutSecrets(saved));
    }

    /** A command can print any file of the host, whichever module has written it. */
    private void maskAllSecrets(Node node) {
        for (Secrets.Use use : declarer.allSecrets(node)) {
            try {
                revealer.mask(revealer.apply(use.secret()));
            } catch (SecretException e) {
                // The run needs no key for a module that it leaves out.
            }
        }
    }

    private static boolean hasUnbuiltSystem(Desired module) {
        return module.touched()
                && module.resources().stream()
                        .anyMatch(item -> item.applied() instanceof PreparedResource built && !built.isPrepared());
    }

    static NodeFailure otherSystem() {
        return new NodeFailure(
                FailureCode.INVALID_DATA,
                Messages.text("NodeModules.otherSystem"),
                Messages.text("NodeModules.buildAgain"));
    }
}
