package dev.suil.internal.host;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.Shell;
import dev.suil.SuilException;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.plan.Desired;
import dev.suil.internal.plan.Planner;
import dev.suil.internal.plan.Remarks;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.secret.Secrets;
import dev.suil.plan.NodePlan;
import dev.suil.resource.Fact;
import dev.suil.resource.FactException;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** Plans a host through a {@link Shell} that the caller provides. */
public final class ShellPlanner {

    private final Shell shell;
    private final Map<Fact<?, ?>, Object> known = new HashMap<>();

    private ShellPlanner(Shell shell) {
        this.shell = shell;
    }

    /**
     * Reads the host and plans it.
     *
     * @param directory contains the node, resolved as far as its OS is known
     * @param load loads module code
     * @throws SuilException if the node's data is invalid, or a secret cannot be decrypted
     * @throws IOException if the host cannot be read
     */
    public static NodePlan plan(
            Directory directory,
            String name,
            Function<Collection<String>, Map<String, LoadedModule>> load,
            Identities identities,
            Shell shell)
            throws IOException {
        ShellPlanner planner = new ShellPlanner(shell);
        Machine machine = Machine.parse(planner.read(Machine.sections()));
        SuilException.throwIfAny(directory.node(name).map(machine::changes).orElse(List.of()));
        Node node = directory.probed(name, machine.os());
        Declarer declarer = new Declarer(
                load.apply(node.modules().stream().map(Node.NodeModule::code).toList()), Set.of());
        SuilException.throwIfAny(Secrets.check(declarer.secrets(node), identities));
        NodeContext context = new NodeContext(name, node.role(), machine.os(), machine.host()).labelled(node.labels());
        Facts probes = planner.facts(declarer.probes(node, context));
        List<Desired> desired = declarer.declare(node, context.with(probes), new Revealer(identities), false);
        NodePlan plan = Planner.plan(desired, planner.facts(Planner.reads(desired)), machine.pending());
        Set<Fact<?, ?>> risks = Remarks.riskReads(desired, plan);
        return risks.isEmpty() ? plan : Planner.plan(desired, planner.facts(risks), machine.pending());
    }

    private Facts facts(Set<Fact<?, ?>> asked) throws IOException {
        Set<Fact<?, ?>> wanted = new LinkedHashSet<>(asked);
        wanted.removeAll(known.keySet());
        List<FactBatch<?, ?>> batches = FactBatch.of(wanted);
        List<Answer> answers = read(batches.stream().map(FactBatch::section).toList());
        try {
            for (int i = 0; i < batches.size(); i++) {
                known.putAll(batches.get(i).parse(answers.get(i)));
            }
        } catch (FactException e) {
            throw new IOException(e.getMessage(), e);
        }
        return Facts.of(known);
    }

    private List<Answer> read(List<Section> sections) throws IOException {
        if (sections.isEmpty()) {
            return new ArrayList<>();
        }
        String mark = "suil" + UUID.randomUUID().toString().replace("-", "");
        return Sections.answers(mark, sections, shell.run(Sections.script(mark, sections)));
    }
}
