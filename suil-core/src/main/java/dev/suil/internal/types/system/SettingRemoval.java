package dev.suil.internal.types.system;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives a setting of the whole host the value that suil found, unless it has been changed since.
 *
 * @param declared a host name, a time zone, an alternative or a locale
 */
public record SettingRemoval(Resource declared) implements Removable {

    public static SettingRemoval of(String kind, List<String> arguments) {
        String name = arguments.get(0);
        return new SettingRemoval(
                switch (kind) {
                    case "hostname" -> new HostnameResource(name);
                    case "timezone" -> new TimezoneResource(name);
                    case "alternative" -> new AlternativeType(name, Optional.of(arguments.get(1)));
                    default -> new LocaleResource(name, false, false);
                });
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return declared.reads();
    }

    @Override
    public Optional<String> note(Facts facts) {
        if (declared instanceof AlternativeType alternative) {
            return Optional.of(facts.get(Alternatives.of(alternative.name())))
                    .filter(Alternatives.Group::exists)
                    .map(Alternatives.Group::selected);
        } else if (declared instanceof LocaleResource locale) {
            return facts.get(Locales.of(locale.locale())) ? Optional.of("generated") : Optional.empty();
        }
        return Optional.of(
                declared instanceof HostnameResource ? facts.get(Hostnames.FACT).file() : TimezoneResource.zone(facts));
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        String found = past.found();
        if (declared instanceof LocaleResource) {
            return Verdict.keep(Messages.text("SettingRemoval.locale"));
        } else if (!BuiltInResource.workOf(declared, facts, false).operations().isEmpty()) {
            return Verdict.DONE;
        } else if (found == null) {
            return Verdict.unproven(Messages.text("FileRemoval.noOriginal"));
        }
        try {
            return Verdict.remove(restored(found, facts));
        } catch (ResourceType.BadResource e) {
            return Verdict.unproven(Messages.text("FileRemoval.noOriginal"));
        }
    }

    private Work restored(String found, Facts facts) {
        if (declared instanceof AlternativeType alternative) {
            if (!found.equals(Alternatives.AUTO)
                    && !facts.get(Alternatives.of(alternative.name())).paths().contains(found)) {
                throw new PlanException(Messages.text("FileRemoval.noOriginal"));
            }
            return new AlternativeType(alternative.name(), Optional.of(found)).work(facts, false);
        }
        return declared instanceof HostnameResource
                ? new HostnameResource(found).work(facts, false)
                : TimezoneResource.restored(found, facts);
    }

    @Override
    public Footprint footprint() {
        return declared.footprint();
    }
}
