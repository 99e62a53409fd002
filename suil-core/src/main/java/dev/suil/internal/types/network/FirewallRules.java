package dev.suil.internal.types.network;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.write.AllOrNothing;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The traffic that one item allows through the firewall. The rules are in a file of their own. Unless a
 * {@link FirewallDefault} drops other packets, they have no effect, and the host needs no nftables.
 *
 * @param rules lines for nftables; null to remove them
 * @param limited true if only some senders may use the ports
 * @param enforced true if one of the node's modules declares a {@link FirewallDefault}
 * @param others the other items of the node
 */
public record FirewallRules(String name, @Nullable Bytes rules, boolean limited, boolean enforced, DeclaredRules others)
        implements AdaptsToOthers, ExplainsSteps, PredictedAccess.Source {

    public FirewallRules(String name, @Nullable Bytes rules, boolean limited, boolean enforced) {
        this(name, rules, limited, enforced, DeclaredRules.NONE);
    }

    @Override
    public ResourceId id() {
        return new ResourceId("firewall", name);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(FirewallDefault.folder().reads());
        reads.addAll(file().reads());
        reads.add(FilesSource.attributes(FirewallDefault.TABLE));
        reads.add(FirewallPorts.ALL);
        return reads;
    }

    @Override
    public Footprint footprint() {
        return FirewallDefault.rules()
                .and(file().footprint())
                .and(Claim.uses(FirewallDefault.TABLE))
                .removed(Removal.NONE)
                .and(Claim.thing("firewall", name, rules == null ? Removal.CLEARED : Removal.of("firewall", name)));
    }

    @Override
    public Resource among(Set<Fact<?, ?>> asked) {
        return new FirewallRules(name, rules, limited, asked.contains(FirewallDefault.DECLARED), others);
    }

    @Override
    public Optional<Resource> beside(Resource other) {
        return other.id().equals(id())
                ? Optional.empty()
                : Optional.of(new FirewallRules(name, rules, limited, enforced, others.and(other)));
    }

    @Override
    public Map<String, Object> statedByOmission() {
        return Map.of("ports", "all", "protocol", List.of("tcp"), "from", "everyone");
    }

    @Override
    public List<Need> needs() {
        return !limited || enforced
                ? List.of()
                : List.of(Need.of(
                        FilesSource.attributes(FirewallDefault.TABLE),
                        table -> table.exists(),
                        Messages.text("FirewallRules.noDefaultPolicy")));
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Work folder = rules == null ? Work.nothing() : FirewallDefault.makeFolder(facts);
        Work file = file().work(facts, force);
        if (file.operations().isEmpty()) {
            return Work.nothing();
        }
        boolean on = facts.get(FilesSource.attributes(FirewallDefault.TABLE)).exists();
        Parts parts = new Parts(facts, force).add("", folder);
        List<StepChange> changes = file.changes().stream()
                .map(change -> on || enforced ? change : withoutEffect(change))
                .toList();
        parts.add("", new Work(changes, file.operations(), file.predicted()));
        if (on) {
            parts.add("", FirewallDefault.load(true));
        }
        Work plan = AllOrNothing.of(
                rules == null
                        ? Messages.text("FirewallRules.remove", name)
                        : Messages.text("FirewallRules.write", name),
                parts.plan(),
                List.of(file().path()),
                "");
        if (!on || !facts.has(FirewallPorts.ALL)) {
            return plan;
        }
        String before = facts.get(FirewallPorts.ALL).rules().getOrDefault(name, "");
        return others.and(this).withClosing(plan, List.of(before), facts);
    }

    private static StepChange withoutEffect(StepChange change) {
        return change.content() != null ? change.named(Message.of("FirewallRules.inactiveContent")) : change;
    }

    FileResource file() {
        String path = FirewallDefault.FOLDER + "/" + name + ".nft";
        return rules == null ? FileResource.absent(path) : FileResource.of(path, rules, Attributes.ANY);
    }

    @Override
    public StepRole role() {
        return StepRole.FIREWALL_RULE;
    }

    /** The file that holds it is suil's own. */
    @Override
    public ChangeSummary describe(StepChange change, ChangeSummary usual, List<StepChange> changes) {
        return usual.with(ChangeSummary.Trait.IMPLIED, change.isAttributeOfNewPath());
    }

    /** Without the firewall, every port is open anyway. */
    @Override
    public List<AccessChange> access(Facts facts, Work work) {
        if (!enforced
                && !facts.get(FilesSource.attributes(FirewallDefault.TABLE)).exists()) {
            return List.of();
        }
        Map<String, String> files =
                facts.has(FirewallPorts.ALL) ? facts.get(FirewallPorts.ALL).rules() : Map.of();
        Fact<FileKey, FileState> own = FilesSource.content(file().path(), null);
        String before = Optional.of(own)
                .filter(facts::has)
                .flatMap(fact -> facts.get(fact).bytes())
                .map(FirewallRules::text)
                .orElse(files.getOrDefault(name, ""));
        Map<String, String> rest = new HashMap<>(files);
        rest.remove(name);
        Map<String, String> staying = new HashMap<>(rest);
        staying.putAll(others.rules());
        staying.remove(name);
        return PortAccess.between(before, rules == null ? "" : text(rules), rest.values(), staying.values());
    }

    private static String text(Bytes rules) {
        return new String(rules.toArray(), StandardCharsets.UTF_8);
    }
}
