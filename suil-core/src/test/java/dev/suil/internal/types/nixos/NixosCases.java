package dev.suil.internal.types.nixos;

import dev.suil.internal.types.TypeCases;
import java.util.List;
import java.util.Map;

final class NixosCases implements TypeCases {

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(new Sample<>(
                NixosHosts.INSTANCE,
                List.of(BuiltSystem.UNKNOWN),
                "yes\nyes\n/nix/store/a\n/nix/store/b\n{  \"bus\": \"a\"}\n"
                        + "k\ni\nm\n\n2\nyes\nno\n3\n/nix/store/b\nend\n/nix/store/c\nend\n",
                Map.of(
                        BuiltSystem.UNKNOWN,
                        new NixosHosts.Systems(
                                true,
                                true,
                                "/nix/store/a",
                                "/nix/store/b",
                                new SwitchInhibitors(Map.of("bus", "a")),
                                List.of("k", "i", "m", "", "2"),
                                true,
                                false,
                                3072,
                                List.of("/nix/store/b"),
                                List.of("/nix/store/c")))));
    }
}
