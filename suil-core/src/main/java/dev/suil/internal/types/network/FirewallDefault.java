package dev.suil.internal.types.network;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Way;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.network.FirewallPorts.Ports;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.service.SystemdScripts;
import dev.suil.internal.types.service.SystemdServiceResource;
import dev.suil.internal.types.write.AllOrNothing;
import dev.suil.resource.Backup;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The firewall: an nftables table that accepts only what the {@link FirewallRules} allow, and a unit that loads it at
 * boot. suil does not change other tables or the nftables service's rules.
 *
 * @param policy what happens to all other packets, {@code drop} or {@code reject}; null to remove the firewall
 * @param items the other items of the node
 */
public record FirewallDefault(@Nullable String policy, DeclaredRules items)
        implements ExplainsSteps, PredictedAccess.Source, Warns {

    /** The folder that holds the {@link FirewallRules} files. */
    static final String FOLDER = "/etc/suil/firewall";

    static final String TABLE = "/etc/suil/firewall.nft";

    private static final String LOADER = "/etc/suil/firewall-load";
    private static final String UNIT = "suil-firewall.service";
    private static final String UNIT_FILE = "/etc/systemd/system/" + UNIT;
    private static final String DROP_IN_FOLDER = "/etc/systemd/system/nftables.service.d";
    private static final String DROP_IN_FILE = DROP_IN_FOLDER + "/suil-firewall.conf";
    private static final String READ_UNITS = "systemctl daemon-reload\n";

    /** A fact that only this resource reads, and only if it switches the firewall on. */
    static final Fact<?, ?> DECLARED = FilesSource.content(UNIT_FILE, null);

    /**
     * Whether the kernel has the rules that the unit last loaded. The unit's digest of them does not survive a restart.
     */
    private static final Fact<CommandCheck, Boolean> LOADED = CommandChecks.holds(
            Messages.text("FirewallDefault.rulesLoaded"),
            "[ \"$(nft -s list table inet suil | sha256sum)\" = \"$(cat /run/suil-firewall)\" ]");

    private static final String RULES = """
            # Managed by suil. The rules of each item are in %1$s.
            table inet suil
            delete table inet suil
            table inet suil {
              chain input {
                type filter hook input priority 0; policy drop;
                iifname "lo" accept
                ct state established,related accept
                # The kernel has not tracked connections that are older than this table. Only a SYN opens a new one.
                tcp flags & (fin|syn|rst|ack) != syn accept
                meta l4proto { icmp, ipv6-icmp } accept
                # Answers of DHCP servers.
                udp dport { 68, 546 } accept
                # Podman's containers ask the host for each other's addresses.
                iifname "podman*" meta l4proto { tcp, udp } th dport 53 accept
                iifname "cni-podman*" meta l4proto { tcp, udp } th dport 53 accept
                include "%1$s/*.nft"
                %2$s
              }
            }
            """;

    private static final String LOAD = "/bin/sh " + LOADER;

    private static final String SERVICE = """
            [Unit]
            Description=Firewall rules of suil
            ConditionPathExists=%1$s
            DefaultDependencies=no
            Wants=network-pre.target
            Before=network-pre.target
            After=suil-undo.service nftables.service

            [Service]
            Type=oneshot
            RemainAfterExit=yes
            ExecStart=%2$s
            ExecReload=%2$s
            ExecStop=/bin/sh -c 'rm -f /run/suil-firewall; nft delete table inet suil'

            [Install]
            WantedBy=sysinit.target
            """.formatted(TABLE, LOAD);

    /** Dependencies between the units are not enough: none reloads an active unit when another one starts. */
    private static final String DROP_IN =
            """
            # Managed by suil. This service removes all tables, so load the rules again if suil-firewall is active.
            [Service]
            ExecStartPost=%1$s
            ExecReload=%1$s
            ExecStopPost=%1$s
            """.formatted("-/bin/sh -c 'test -e /run/suil-firewall || exit 0; " + LOAD + "'");

    public FirewallDefault(@Nullable String policy) {
        this(policy, DeclaredRules.NONE);
    }

    @Override
    public ResourceId id() {
        return new ResourceId("firewall", "default");
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads =
                Parts.reads(List.of(folder(), table(), loader(), unit(), dropInFolder(), dropIn(), service()));
        reads.add(LOADED);
        reads.add(FirewallPorts.ALL);
        return reads;
    }

    @Override
    public Footprint footprint() {
        return rules().and(
                        Claim.path(TABLE),
                        Claim.path(LOADER),
                        Claim.path(UNIT_FILE),
                        Claim.path(DROP_IN_FOLDER).shared(),
                        Claim.path(DROP_IN_FILE),
                        Claim.unit(UNIT))
                .removed(Removal.NONE)
                .and(Claim.thing(
                        "firewall", "default", policy == null ? Removal.CLEARED : Removal.of("firewall", "default")));
    }

    /** What every firewall resource changes: the rules in the kernel, and the folder of their files. */
    static Footprint rules() {
        Backup backup = Backup.script(Bundled.script(FirewallDefault.class, "firewall-backup.sh"));
        return Footprint.of(
                Claim.of("firewall", "rules").shared().saved(backup.afterServices()),
                Claim.path("/run/suil-firewall").shared(),
                Claim.path(FOLDER).shared());
    }

    @Override
    public List<Need> needs() {
        return policy == null ? List.of() : List.of(Needs.program("nft"));
    }

    @Override
    public Optional<Resource> beside(Resource other) {
        return other.id().equals(id()) ? Optional.empty() : Optional.of(new FirewallDefault(policy, items.and(other)));
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Parts parts = new Parts(facts, force);
        if (policy == null) {
            return parts.add("", service())
                    .add("service", unit())
                    .add("nftables", dropIn())
                    .add("rules", table())
                    .add("loader", loader())
                    .plan();
        }
        parts.add("", makeFolder(facts))
                .add("rules", table())
                .add("", withoutDetails(loader().work(facts, force)))
                .add("service", unit())
                .add("", make(dropInFolder(), facts))
                .add("nftables", dropIn())
                .add("", service());
        if (!dropIn().work(facts, force).operations().isEmpty()) {
            Operation read = Operation.of(Messages.text("FirewallDefault.enable"), READ_UNITS);
            parts.add("", new Work(List.of(), List.of(read), Map.of()));
        }
        boolean loaded = facts.get(LOADED);
        Ports ports = facts.get(FirewallPorts.ALL);
        Map<String, String> purged = DeclaredRules.purged(facts);
        if (!purged.isEmpty()) {
            StepChange unload = StepChange.of("items", String.join(", ", purged.keySet()), null);
            Map<String, String> rest = new TreeMap<>(ports.rules());
            rest.keySet().removeAll(purged.keySet());
            parts.add("", new Work(List.of(unload), List.of(), Map.of(FirewallPorts.ALL, ports.with(rest))));
        }
        if (!loaded || !purged.isEmpty() || !parts.plan().operations().isEmpty()) {
            parts.add("", load(loaded));
        }
        String enabled = "/etc/systemd/system/sysinit.target.wants/" + UNIT;
        Work plan = AllOrNothing.of(
                Messages.text("FirewallDefault.enable"),
                parts.plan(),
                List.of(TABLE, LOADER, UNIT_FILE, DROP_IN_FILE, enabled),
                READ_UNITS);
        return items.withClosing(plan, loaded ? purged.values() : List.of(DeclaredRules.EVERYTHING), facts);
    }

    @Override
    public List<String> warnings(Facts facts) {
        return policy == null || !facts.has(FirewallPorts.ALL) ? List.of() : items.warnings(facts);
    }

    private static Work withoutDetails(Work loader) {
        List<StepChange> changes = List.of(StepChange.of("loader", null, LOADER));
        return loader.changes().isEmpty() ? loader : new Work(changes, loader.operations(), loader.predicted());
    }

    static DirectoryResource folder() {
        return DirectoryResource.of(FOLDER, Attributes.ANY);
    }

    /** Creates the folder if it is missing, without reporting a separate change. */
    static Work makeFolder(Facts facts) {
        return make(folder(), facts);
    }

    private static Work make(DirectoryResource directory, Facts facts) {
        Work folder = directory.work(facts, false);
        return new Work(List.of(), folder.operations(), folder.predicted());
    }

    /** Loads all rules in one transaction. If one of them is invalid, the kernel keeps the old rules. */
    static Work load(boolean wasLoaded) {
        return new Work(
                wasLoaded ? List.of() : List.of(StepChange.of("loaded", "false", "true")),
                List.of(Operation.of(
                        Messages.text("FirewallDefault.load"),
                        "nft -c -f " + TABLE + "\n" + SystemdScripts.again("reload-or-restart", UNIT))),
                Map.of(LOADED, true));
    }

    private FileResource table() {
        return file(TABLE, RULES.formatted(FOLDER, policy));
    }

    private FileResource loader() {
        String script = "# Managed by suil. Loads the rules, also for the ports of containers.\n"
                + "table=" + TABLE + " folder=" + FOLDER + " digest=/run/suil-firewall\n"
                + Bundled.script(FirewallDefault.class, "firewall-load.sh");
        return file(LOADER, script);
    }

    private FileResource unit() {
        return file(UNIT_FILE, SERVICE);
    }

    private static DirectoryResource dropInFolder() {
        return DirectoryResource.of(DROP_IN_FOLDER, Attributes.ANY);
    }

    private FileResource dropIn() {
        return file(DROP_IN_FILE, DROP_IN);
    }

    private FileResource file(String path, String text) {
        return policy == null ? FileResource.absent(path) : FileResource.of(path, Bytes.of(text), Attributes.ANY);
    }

    /** The unit that loads the rules at boot. It is started or reloaded only after all files are in place. */
    private SystemdServiceResource service() {
        return new SystemdServiceResource(UNIT, policy == null ? false : null, policy != null, null);
    }

    @Override
    public StepRole role() {
        return StepRole.FIREWALL;
    }

    @Override
    public boolean isCreatedBy(List<StepChange> changes) {
        return changes.stream()
                .anyMatch(change -> change.content() != null && change.content().isNew());
    }

    @Override
    public ChangeSummary describe(StepChange change, ChangeSummary usual, List<StepChange> changes) {
        return usual.with(ChangeSummary.Trait.GENERATED, change.content() != null);
    }

    @Override
    public List<AccessChange> access(Facts facts, Work work) {
        boolean on =
                table().reads().stream().anyMatch(fact -> facts.get(fact) instanceof FileState file && file.isFile());
        if (on == (policy == null)) {
            return List.of(AccessChange.of(
                    on ? AccessChange.Effect.BEGINS : AccessChange.Effect.ENDS, Way.OTHER_PORTS, "", ""));
        }
        String purged = on ? String.join("", DeclaredRules.purged(facts).values()) : "";
        return PortAccess.between(purged, "", List.of(), items.rules().values());
    }
}
