package dev.suil.internal.types.system;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.write.AllOrNothing;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Description;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The zone is the target of {@code /etc/localtime} and, if it exists, the content of {@code /etc/timezone}. */
@Description("The time zone, by its name in the time zone database.")
public record TimezoneResource(@Description(single = true) String zone) implements Forecastable, ResourceType {

    private static final String LOCALTIME = "/etc/localtime";
    private static final String DATABASE = "/usr/share/zoneinfo/";

    public TimezoneResource {
        if (!zone.matches("[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*")) {
            throw new BadResource(Messages.text("TimezoneResource.invalidName", zone));
        }
    }

    @Override
    public ResourceId id() {
        return new ResourceId("timezone", "of the node");
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(
                FilesSource.attributes(LOCALTIME),
                FilesSource.attributes(DATABASE + zone),
                FilesSource.content(
                        name().path(),
                        name().content() == null ? null : name().content().sha256()));
    }

    @Override
    public Footprint footprint() {
        return name().footprint()
                .and(Claim.path(LOCALTIME), Claim.uses(DATABASE + zone))
                .shared()
                .removed(Removal.NONE)
                .and(Claim.thing(id().type(), id().name(), Removal.of("timezone", zone)));
    }

    /** The host's zone; empty if {@code /etc/localtime} does not name one. */
    static String zone(Facts facts) {
        FileState localtime = facts.get(FilesSource.attributes(LOCALTIME));
        return localtime.linkTarget().orElse("").contains("/zoneinfo/") ? shown(localtime) : "";
    }

    /** Restores the old zone without checking that it exists. */
    static Work restored(String zone, Facts facts) {
        return new TimezoneResource(zone)
                .work(facts.with(Map.of(FilesSource.attributes(DATABASE + zone), FileState.link(zone))), false);
    }

    @Override
    public Work work(Facts facts, boolean force) {
        if (!facts.get(FilesSource.attributes(DATABASE + zone)).exists()) {
            throw new PlanException(Messages.text("TimezoneResource.unknownZone", zone));
        }
        FileState localtime = facts.get(FilesSource.attributes(LOCALTIME));
        // The target can be written in several ways, for example relative to /etc.
        boolean there = localtime.target() != null && localtime.target().endsWith("/zoneinfo/" + zone);
        Parts parts = new Parts(facts, force);
        if (!there || force) {
            Work link = new LinkResource(LOCALTIME, DATABASE + zone, true).work(facts, true);
            parts.step(
                    !there,
                    StepChange.of("zone", shown(localtime), zone),
                    link.operations().get(0),
                    link.predicted());
        }
        if (facts.get(FilesSource.content(name().path(), null)).type() == Type.FILE) {
            parts.add("/etc/timezone", name());
        }
        return AllOrNothing.of(
                Messages.text("TimezoneResource.set", zone), parts.plan(), List.of(LOCALTIME, name().path()), "");
    }

    private FileResource name() {
        return FileResource.of("/etc/timezone", Bytes.of(zone + "\n"), Attributes.ANY);
    }

    private static String shown(FileState localtime) {
        String target = localtime.target();
        int at = target == null ? -1 : target.indexOf("/zoneinfo/");
        return target == null || at < 0 ? localtime.type().toString() : target.substring(at + "/zoneinfo/".length());
    }

    @Override
    public Map<Fact<?, ?>, Object> presupposed() {
        return Map.of(FilesSource.attributes(DATABASE + zone), FileState.link(zone));
    }
}
