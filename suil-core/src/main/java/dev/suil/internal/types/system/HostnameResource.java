package dev.suil.internal.types.system;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.write.AllOrNothing;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.NewContent;
import dev.suil.resource.Backup;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Description;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Map;
import java.util.Set;

@Description("The host name, changed immediately and in `/etc/hostname` for the next boot.")
public record HostnameResource(@Description(single = true) String hostname) implements ResourceType, BuiltInResource {

    private static final String FILE = "/etc/hostname";

    public HostnameResource {
        if (!hostname.matches("[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*")
                || hostname.length() > 64) {
            throw new BadResource(Messages.text("HostnameResource.invalidName", hostname));
        }
    }

    @Override
    public ResourceId id() {
        return new ResourceId("hostname", "of the node");
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(Hostnames.FACT);
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(
                Claim.path(FILE).shared(),
                Claim.of(id())
                        .saved(Backup.script(Bundled.script(HostnameResource.class, "hostname-backup.sh")))
                        .removed(Removal.of("hostname", hostname)));
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Hostnames.Names is = facts.get(Hostnames.FACT);
        Map<Fact<?, ?>, Object> then = Map.of(Hostnames.FACT, new Hostnames.Names(hostname, hostname));
        Operation write = Effect.PlacedFile.of(
                        FILE, new NewContent.Sent(Bytes.of(hostname + "\n")), Attributes.ANY, Attributes.ANY.or("0644"))
                .operation(Messages.text("Operation.write", FILE));
        Work plan = new Parts(facts, force)
                .step(!is.file().equals(hostname), StepChange.of("at boot", is.file(), hostname), write, then)
                .step(
                        !is.kernel().equals(hostname),
                        StepChange.of("current", is.kernel(), hostname),
                        Operation.of(Messages.text("HostnameResource.set", hostname), script()),
                        then)
                .plan();
        return AllOrNothing.of(Messages.text("HostnameResource.set", hostname), plan, List.of(FILE), "");
    }

    private String script() {
        return "name=" + Sh.quote(hostname) + "\n" + Bundled.script(HostnameResource.class, "hostname-set.sh");
    }
}
