package dev.suil.internal.types.system;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.system.Alternatives.Group;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Description;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

@Description("The program behind a generic name such as `editor`, as `update-alternatives` selects it.")
public record AlternativeType(
        String name,

        @Description("The path of the program, or `auto` for the one with the highest priority. Default: `auto`.")
        Optional<String> path)
        implements ResourceType, BuiltInResource {

    public AlternativeType {
        if (!name.matches("(?!-)[^\\s/\\p{Cntrl}]+")) {
            throw new BadResource(Messages.text("AlternativeType.invalidName", name));
        }
        path = path.filter(given -> !given.equals(Alternatives.AUTO)).map(Check::path);
    }

    @Override
    public ResourceId id() {
        return new ResourceId("alternative", name);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(Alternatives.of(name));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.of(id())
                        .saved(Backup.script(Bundled.script(AlternativeType.class, "alternative-backup.sh"), name))
                        .removed(Removal.of("alternative", name, path.orElse(Alternatives.AUTO))))
                .and(BuiltInResource.using("/etc/alternatives/" + name));
    }

    @Override
    public List<Need> needs() {
        String wanted = path.orElse("");
        return List.of(
                Need.of(Alternatives.of(name), Group::exists, Messages.text("AlternativeType.noAlternatives", name)),
                Need.of(
                        Alternatives.of(name),
                        group -> !group.exists()
                                || path.isEmpty()
                                || group.paths().contains(wanted),
                        Messages.text("AlternativeType.unknownAlternative", wanted, name)));
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Group is = facts.get(Alternatives.of(name));
        String wanted = path.orElse(Alternatives.AUTO);
        boolean differs = !is.selected().equals(wanted);
        if (!differs && !force) {
            return Work.nothing();
        }
        List<String> words = path.isEmpty() ? List.of("--auto", name) : List.of("--set", name, wanted);
        return new Work(
                differs ? List.of(StepChange.of("path", is.selected(), wanted)) : List.of(),
                List.of(Operation.of(
                        Messages.text("AlternativeType.set", name, wanted), "update-alternatives " + Sh.words(words))),
                Map.of(Alternatives.of(name), new Group(wanted, is.paths())));
    }
}
