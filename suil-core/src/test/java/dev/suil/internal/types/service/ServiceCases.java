package dev.suil.internal.types.service;

import static dev.suil.internal.types.Fixtures.file;

import dev.suil.internal.types.States;
import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import org.jspecify.annotations.Nullable;

final class ServiceCases implements TypeCases {

    private static final SystemdUnit STATIC = new SystemdUnit("loaded", "active", "running", "static");
    private static final SystemdUnit OFF = new SystemdUnit("loaded", "inactive", "dead", "disabled");
    static final SystemdUnit MASKED = new SystemdUnit("masked", "inactive", "dead", "masked");
    private static final SystemdUnit FAILING = new SystemdUnit("loaded", "activating", "auto-restart", "enabled");
    /** These resources declare no desired state, so there is nothing to force. */
    private static final Set<Resource> UNASKED = Set.of(
            new SystemdServiceResource("nginx", null, null, null), new OpenRcServiceResource("nginx", null, null));

    @Override
    public List<Good> good() {
        return List.of(new Good(
                "service",
                List.of("nginx", "a.timer", "b@c"),
                Map.of("running", "true"),
                List.of(
                        new SystemdServiceResource("nginx.service", true, null, null),
                        new SystemdServiceResource("a.timer", true, null, null),
                        new SystemdServiceResource("b@c.service", true, null, null))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("service", "nginx", Map.of(), "running, enabled or masked"),
                new Bad("service", "ngi*", Map.of("running", "true"), "is not a valid service name"),
                new Bad("service", "--now", Map.of("running", "true"), "is not a valid service name"),
                new Bad("service", "getty@", Map.of("running", "true"), "template"),
                new Bad("service", "x", Map.of("running", "true", "masked", "true"), "masked unit"),
                new Bad("service", "x", Map.of("running", "true"), "openwrt", List.of("openwrt", "OpenRC")),
                new Bad("service", "x", Map.of("masked", "true"), "alpine", List.of("alpine", "enabled: no")));
    }

    @Override
    public List<Case> plans() {
        return List.of(
                service(
                        "service that is not there yet",
                        true,
                        true,
                        null,
                        SystemdUnit.NOT_FOUND,
                        List.of("running: false -> true", "enabled: false -> true"),
                        List.of("start x.service", "enable x.service")),
                new Case(
                        "service of OpenRC that is not there yet",
                        new OpenRcServiceResource("x", true, true),
                        Map.of(OpenRcServices.of("x"), OpenRcService.NOT_FOUND),
                        List.of("running: false -> true", "enabled: false -> true"),
                        List.of("start x", "enable x")),
                new Case(
                        "service of OpenRC that crashed and is in another runlevel",
                        new OpenRcServiceResource("x", true, true),
                        Map.of(OpenRcServices.of("x"), new OpenRcService("crashed", List.of("boot"))),
                        List.of("running: false -> true"),
                        List.of("start x")),
                service("static unit that cannot be enabled", true, true, null, STATIC, List.of(), List.of()),
                service(
                        "masked unit that is to run",
                        true,
                        true,
                        false,
                        MASKED,
                        List.of("masked: true -> false", "running: false -> true", "enabled: false -> true"),
                        List.of("unmask and set up x.service")),
                service(
                        "unit that a package may bring, to be off",
                        false,
                        false,
                        null,
                        SystemdUnit.TO_COME,
                        List.of("running: true -> false", "enabled: true -> false"),
                        List.of("stop x.service", "disable x.service")),
                service("masked unit that is to be off", false, false, null, MASKED, List.of(), List.of()),
                service(
                        "unit to be masked",
                        false,
                        false,
                        true,
                        STATIC,
                        List.of("running: true -> false", "masked: false -> true"),
                        List.of("stop x.service", "mask x.service")),
                service(
                        "unit that fails again and again",
                        true,
                        null,
                        null,
                        FAILING,
                        List.of("running: false -> true"),
                        List.of("start x.service")),
                service("unit that is off and should be", false, false, false, OFF, List.of(), List.of()));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(
                new Sample<>(
                        SystemdUnits.INSTANCE,
                        List.of("ssh.service", "no.service"),
                        """
                        LoadState=loaded
                        ActiveState=active
                        SubState=running
                        UnitFileState=enabled

                        LoadState=not-found
                        ActiveState=inactive
                        SubState=dead
                        UnitFileState=

                        """,
                        Map.of(
                                "ssh.service",
                                new SystemdUnit("loaded", "active", "running", "enabled"),
                                "no.service",
                                SystemdUnit.NOT_FOUND)),
                new Sample<>(
                        OpenRcServices.INSTANCE,
                        List.of("sshd", "podman", "crashes", "no"),
                        """
                         * Caching service dependencies ... [ ok ]
                         sshd                                        [  started  ]
                         podman                  [  started 15 day(s) 00:34:14 (10) ]
                         crashes                                     [  crashed  ]
                        -- runlevels
                                         podman |
                                           sshd | boot default
                        -- end
                        """,
                        Map.of(
                                "sshd",
                                new OpenRcService("started", List.of("boot", "default")),
                                "podman",
                                new OpenRcService("started", List.of()),
                                "crashes",
                                new OpenRcService("crashed", List.of()),
                                "no",
                                OpenRcService.NOT_FOUND)));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(
                new Mistake(
                        new SystemdServiceResource("nosuch", true, null, null),
                        "the unit nosuch.service does not exist",
                        file("/etc/systemd/system/nosuch.service", Attributes.ANY)),
                new Mistake(
                        new OpenRcServiceResource("nosuch", null, true),
                        "the service nosuch does not exist",
                        file("/etc/init.d/nosuch", Attributes.ANY)));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        if (fact.source() instanceof SystemdUnits) {
            return SystemdUnit.NOT_FOUND;
        } else if (fact.source() instanceof OpenRcServices) {
            return new OpenRcService("", List.of());
        }
        return null;
    }

    @Override
    public List<Arbitrary<States.Case>> generated() {
        return List.of(services());
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof SystemdUnits) {
            return units();
        } else if (fact.source() instanceof OpenRcServices) {
            return serviceStates();
        }
        return null;
    }

    private static Case service(
            String name,
            @Nullable Boolean running,
            @Nullable Boolean enabled,
            @Nullable Boolean masked,
            SystemdUnit is,
            List<String> changes,
            List<String> operations) {
        return new Case(
                name,
                new SystemdServiceResource("x", running, enabled, masked),
                Map.of(SystemdUnits.of("x.service"), is),
                changes,
                operations);
    }

    private static Arbitrary<States.Case> services() {
        Arbitrary<Boolean> flag = States.maybe(List.of(true, false));
        Arbitrary<Boolean> off = States.maybe(List.of(false));
        Arbitrary<Resource> open = Combinators.combine(flag, flag, off)
                .as((running, enabled, masked) -> new SystemdServiceResource("nginx", running, enabled, masked));
        Arbitrary<Resource> masked = Combinators.combine(off, off)
                .as((running, enabled) -> new SystemdServiceResource("nginx", running, enabled, true));
        Arbitrary<Resource> openRc = Combinators.combine(flag, flag)
                .as((running, enabled) -> new OpenRcServiceResource("nginx", running, enabled));
        return States.ofEach(Arbitraries.oneOf(open, masked, openRc).filter(service -> !UNASKED.contains(service)));
    }

    private static Arbitrary<OpenRcService> serviceStates() {
        return Combinators.combine(
                        Arbitraries.of("", "started", "starting", "stopped", "stopping", "crashed", "inactive"),
                        Arbitraries.of("boot", "default", "sysinit")
                                .list()
                                .uniqueElements()
                                .ofMaxSize(2))
                .as(OpenRcService::new);
    }

    private static Arbitrary<SystemdUnit> units() {
        return Combinators.combine(
                        Arbitraries.of("loaded", "not-found", "masked", "bad-setting", "error"),
                        Arbitraries.of("active", "reloading", "inactive", "failed", "activating", "deactivating"),
                        Arbitraries.of("running", "dead", "exited", "auto-restart", "start-pre"),
                        Arbitraries.of(
                                "",
                                "enabled",
                                "enabled-runtime",
                                "disabled",
                                "static",
                                "indirect",
                                "generated",
                                "alias",
                                "linked",
                                "linked-runtime",
                                "masked",
                                "masked-runtime",
                                "transient",
                                "bad"))
                .as(SystemdUnit::new);
    }
}
