package dev.suil.internal.types.system;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.edit.Anchor;
import dev.suil.internal.types.edit.EditedFile;
import dev.suil.internal.types.edit.LineResource;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.write.AllOrNothing;
import dev.suil.resource.Claim;
import dev.suil.resource.Description;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.Need;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import dev.suil.resource.Sh;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

@Description("A locale, created with `locale-gen`. On Debian this program is in the package `locales`.")
public record LocaleResource(
        String locale,

        @Description(value = "Use it as the system default (`LANG`). Default: no.", withAbsent = true, single = true)
        boolean default_,

        @Description("Remove the locale. Default: no.") boolean absent)
        implements Forecastable, ResourceType {

    private static final String LIST = "/etc/locale.gen";
    private static final String DEBIAN_DEFAULT = "/etc/default/locale";
    private static final String DEFAULT = "/etc/locale.conf";
    private static final String BUILT_IN = "C.UTF-8";

    /**
     * Keeps existing locales, since each takes time to generate. locale-gen accepts an invalid name, so the script
     * checks it.
     */
    private static final String MAKE = """
            locale-gen --keep-existing || locale-gen
            case $(LC_ALL=%s locale 2>&1 >/dev/null) in *'Cannot set'*)
              echo 'the node does not know this locale: check its name' >&2
              exit 1
            esac
            """;

    public LocaleResource {
        if (!locale.equals(BUILT_IN) && !locale.matches("[a-z]{2,3}_[A-Z]{2}\\.[A-Za-z0-9-]+(@[a-z]+)?")) {
            throw new BadResource(Messages.text("LocaleResource.invalidName", locale));
        } else if (absent && default_) {
            throw new BadResource(Messages.text("LocaleResource.absentDefault"));
        }
        locale = locale.replaceFirst("(?i)[.]utf-?8", ".UTF-8");
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        Check.family("locales", node, "debian", "arch");
        return List.of(this);
    }

    @Override
    public ResourceId id() {
        return new ResourceId("locale", locale);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>();
        if (!locale.equals(BUILT_IN)) {
            reads.add(Locales.of(locale));
            reads.add(FilesSource.content(LIST, null));
        }
        if (default_) {
            reads.add(FilesSource.content(DEBIAN_DEFAULT, null));
            reads.add(FilesSource.content(DEFAULT, null));
        }
        return reads;
    }

    @Override
    public Footprint footprint() {
        Footprint generated =
                locale.equals(BUILT_IN) ? Footprint.NONE : Footprint.of(Claim.of(id()), Claim.partOf(LIST));
        Removal removal =
                absent ? Removal.CLEARED : locale.equals(BUILT_IN) ? Removal.IMPOSSIBLE : Removal.of("locale", locale);
        return (default_ ? generated.and(Claim.partOf(DEBIAN_DEFAULT), Claim.partOf(DEFAULT)) : generated)
                .shared()
                .removed(Removal.NONE)
                .and(Claim.thing(id().type(), id().name(), removal));
    }

    @Override
    public List<Need> needs() {
        int dot = locale.indexOf('.');
        int at = locale.indexOf('@');
        if (absent || dot < 0 || locale.equals(BUILT_IN)) {
            return List.of();
        }
        String set = locale.substring(dot + 1, at < 0 ? locale.length() : at);
        String sources = "/usr/share/i18n/";
        String language = Sh.quote(sources + "locales/" + locale.substring(0, dot));
        return List.of(Need.of(
                CommandChecks.holds(
                        Messages.text("LocaleResource.available", locale),
                        "[ ! -d " + sources + "locales ] || { [ -e " + language + " ] && ls " + sources + "charmaps/"
                                + Sh.quote(set) + "*; }"),
                known -> known,
                Messages.text("LocaleResource.unsupported", locale)));
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Parts parts = new Parts(facts, force);
        if (!locale.equals(BUILT_IN)) {
            generate(facts, parts);
        }
        if (default_) {
            parts.add("LANG", lang(facts));
        }
        return AllOrNothing.of(
                absent
                        ? Messages.text("LocaleResource.remove", locale)
                        : Messages.text("LocaleResource.generate", locale),
                parts.plan(),
                List.of(LIST, DEBIAN_DEFAULT, DEFAULT),
                "");
    }

    private void generate(Facts facts, Parts parts) {
        FileState list = facts.get(FilesSource.content(LIST, null));
        boolean usable = facts.get(Locales.of(locale));
        // The locales-all package provides all locales precompiled and does not use this list.
        if (!list.exists() && (absent || usable)) {
            return;
        } else if (!list.exists()) {
            throw new PlanException(Messages.text("LocaleResource.missingPackage", LIST));
        }
        parts.add("list", entry());
        StepChange change = StepChange.of(
                usable != absent
                        ? StepChange.Aspect.OTHER
                        : absent ? StepChange.Aspect.REMOVAL : StepChange.Aspect.CREATION,
                "locale",
                Check.presence(usable),
                Check.presence(!absent));
        Operation generate = Operation.of(
                absent
                        ? Messages.text("LocaleResource.remove", locale)
                        : Messages.text("LocaleResource.generate", locale),
                absent ? "locale-gen\n" : MAKE.formatted(Sh.quote(locale)));
        parts.step(usable == absent, change, generate, Map.of(Locales.of(locale), !absent));
    }

    /** The line for the locale in the list. It repeats the character set. */
    private LineResource entry() {
        String plain = locale.replaceAll("@.*", "");
        String text = locale + " " + plain.substring(plain.indexOf('.') + 1);
        String name = locale.replace(".", "[.]");
        EditedFile file = new EditedFile(LIST, false, null, false);
        return absent
                ? new LineResource(file, null, "^[[:space:]]*" + name + "[[:space:]]", Anchor.END, true)
                : new LineResource(file, text, "^(#[[:space:]]*)?" + name + "[[:space:]]", Anchor.END, false);
    }

    /** The line that sets the default locale. Debian has its own file for it; in newer releases that file is a link. */
    private LineResource lang(Facts facts) {
        boolean debian = facts.get(FilesSource.content(DEBIAN_DEFAULT, null)).type() != Type.LINK
                && facts.get(FilesSource.content(DEFAULT, null)).type() != Type.FILE;
        EditedFile file = new EditedFile(debian ? DEBIAN_DEFAULT : DEFAULT, true, null, false);
        return new LineResource(file, "LANG=" + locale, "^LANG=", Anchor.END, false);
    }

    @Override
    public Map<Fact<?, ?>, Object> presupposed() {
        return entry().presupposed();
    }
}
