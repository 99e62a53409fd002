package dev.suil.internal.types.system;

import dev.suil.internal.types.TypeCases;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;

final class HostnameCases implements TypeCases {

    @Override
    public List<Bad> bad() {
        return List.of(new Bad("hostname", "a_b", Map.of(), "is not a valid hostname"));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(new Sample<>(
                Hostnames.INSTANCE,
                List.of("hostname"),
                "file web-01\nkernel localhost\n",
                Map.of("hostname", new Hostnames.Names("web-01", "localhost"))));
    }

    @Override
    public List<Resource> resources() {
        return List.of(new HostnameResource("web"));
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof Hostnames) {
            return Arbitraries.of(
                    new Hostnames.Names("", "web"), new Hostnames.Names("web", "db"), new Hostnames.Names("db", "db"));
        }
        return null;
    }
}
