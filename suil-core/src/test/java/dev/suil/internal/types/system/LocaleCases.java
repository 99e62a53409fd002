package dev.suil.internal.types.system;

import static dev.suil.internal.types.Fixtures.file;
import static dev.suil.internal.types.Fixtures.with;

import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.paths.FileState;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;

final class LocaleCases implements TypeCases {

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("locale", "german", Map.of(), "such as de_DE.UTF-8"),
                new Bad("locale", "de_DE.UTF-8", Map.of(), "alpine", List.of("alpine", "debian")));
    }

    @Override
    public List<Case> plans() {
        return List.of(new Case(
                "precompiled locale",
                new LocaleResource("de_DE.UTF-8", false, false),
                with(file("/etc/locale.gen", FileState.ABSENT), Locales.of("de_DE.UTF-8"), true),
                List.of(),
                List.of()));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(new Sample<>(
                Locales.INSTANCE,
                List.of("de_DE.UTF-8", "C.UTF-8", "ca_ES.UTF-8@valencia", "fr_FR.ISO-8859-1"),
                "C\nC.utf8\nPOSIX\nca_ES.utf8@valencia\nde_DE.utf8\nend\n",
                Map.of(
                        "de_DE.UTF-8", true,
                        "C.UTF-8", true,
                        "ca_ES.UTF-8@valencia", true,
                        "fr_FR.ISO-8859-1", false)));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(new Mistake(
                new LocaleResource("xx_XX.UTF-8", false, false),
                "the node does not support the locale xx_XX.UTF-8",
                null));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        if (fact.source() instanceof Locales) {
            return false;
        }
        return null;
    }

    @Override
    public List<Resource> resources() {
        return List.of(
                new LocaleResource("de_DE.UTF-8", false, false),
                new LocaleResource("de_DE.UTF-8", false, true),
                new LocaleResource("C.UTF-8", true, false));
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof Locales) {
            return Arbitraries.of(true, false);
        }
        return null;
    }

    @Override
    public boolean hasNothingToForce(Resource resource, Facts facts) {
        return resource instanceof LocaleResource;
    }
}
