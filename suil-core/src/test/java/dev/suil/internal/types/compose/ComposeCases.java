package dev.suil.internal.types.compose;

import dev.suil.internal.types.Fixtures;
import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.compose.ComposeState.Applied;
import dev.suil.internal.types.compose.ComposeState.Engine;
import dev.suil.internal.types.compose.ComposeState.Service;
import dev.suil.internal.types.network.PlannedPorts;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import dev.suil.testing.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;

final class ComposeCases implements TypeCases {

    private static final String FILE = "services: {web: {image: shop, ports: ['8080:80']}}";

    private static final ComposeState USED = new ComposeState(
            new Engine("podman", true, true),
            new Applied("/srv/shop", "wait=1", true),
            Map.of(
                    "web",
                    new Service("stopped", "old", true, false),
                    "db",
                    new Service("undeclared", "db", true, true)),
            List.of("shop_data"),
            List.of("/srv/shop/secrets/key"));

    private static final ComposeInputs.Found EDITED =
            new ComposeInputs.Found(Set.of("build web"), Map.of("/srv/my shop/.env", "ab"), Map.of("web", "cd"));

    @Override
    public List<Good> good() {
        ComposeProject project = new ComposeProject("shop", "/opt/compose/shop", "");
        return List.of(
                new Good("compose", List.of("shop"), Map.of("absent", "true"), List.of(new ComposeAbsent(project))),
                new Good(
                        "compose",
                        List.of("shop"),
                        Map.of("absent", "true", "folder", "/srv/shop", "engine", "podman"),
                        List.of(new ComposeAbsent(new ComposeProject("shop", "/srv/shop", "podman")))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("compose", "Shop", Map.of("content", FILE), "not a valid name for a compose project"),
                new Bad("compose", "shop", Map.of(), "needs its compose file"),
                new Bad("compose", "shop", Map.of("content", "volumes: {}"), "has no services"),
                new Bad("compose", "shop", Map.of("content", "services:\n  web: {]\n"), "line 2 of the compose file"),
                new Bad("compose", "shop", Map.of("content", "services: {a b: {}}"), "a service needs a name"),
                bad("engine", "lxc", "docker or podman"),
                bad("jobs", "migrate", "starts no such service"),
                bad("healthy_within", "0", "number of seconds"),
                bad("folder", "/srv/a:b", "colon"),
                bad("secrets", Map.of("../key", "x"), "not a valid name for a secret"));
    }

    private static Bad bad(String field, Object value, String message) {
        return new Bad("compose", "shop", Map.of("content", FILE, field, value), message);
    }

    @Override
    public List<Sample<?, ?>> samples() {
        ComposeStates.Key key = new ComposeStates.Key("shop", "");
        ComposeInputs.Key inputs = new ComposeInputs.Key("shop", List.of());
        String output = """
                engine podman
                own yes
                runs yes
                applied yes
                folder /srv/shop
                settings wait=1
                service web stopped old w
                service db undeclared db wa
                data shop_data
                secret /srv/shop/secrets/key
                end
                """;
        return List.of(
                new Sample<>(ComposeStates.INSTANCE, List.of(key), output, Map.of(key, USED)),
                new Sample<>(
                        ComposeInputs.INSTANCE,
                        List.of(inputs),
                        "changed build web\nfile ab /srv/my shop/.env\nbuild web cd\nend\n",
                        Map.of(inputs, EDITED)),
                new Sample<>(
                        ComposePrograms.INSTANCE,
                        List.of(key),
                        "PODMAN_COMPOSE\n",
                        Map.of(key, ComposeLimit.Program.PODMAN_COMPOSE)),
                new Sample<>(PlannedPorts.of("80/tcp").source(), List.of("80/tcp"), "end\n", Map.of("80/tcp", true)));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        if (fact.source() instanceof PlannedPorts) {
            return true;
        }
        if (fact.source() instanceof ComposeInputs) {
            return ComposeInputs.Found.NOTHING;
        } else if (fact.source() instanceof ComposePrograms) {
            return ComposeLimit.Program.OTHER;
        } else if (fact.source() instanceof ComposeControls) {
            return new ComposeControls.Control("/var/lib/suil/compose/" + fact.key(), "");
        }
        return fact.source() instanceof ComposeStates ? ComposeState.NONE : null;
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof PlannedPorts) {
            return Arbitraries.just(true);
        } else if (fact.source() instanceof ComposeControls) {
            return Arbitraries.of("/var/lib/suil", "/srv/state")
                    .map(state -> new ComposeControls.Control(state + "/compose/" + fact.key(), ""));
        }
        if (fact.source() instanceof ComposeInputs) {
            return Arbitraries.of(ComposeInputs.Found.NOTHING, EDITED);
        } else if (fact.source() instanceof ComposePrograms) {
            return Arbitraries.of(ComposeLimit.Program.class);
        }
        return fact.source() instanceof ComposeStates ? Arbitraries.of(ComposeState.NONE, USED) : null;
    }

    @Override
    public List<Resource> resources() {
        List<Resource> all = new ArrayList<>(declare(Map.of("content", FILE, "secrets", Map.of("key", "s3cret"))));
        all.addAll(declare(Map.of("absent", "true")));
        return all;
    }

    static List<Resource> declare(Map<String, Object> fields) {
        return Fixtures.declare("compose", List.of("shop"), fields, "debian");
    }
}
