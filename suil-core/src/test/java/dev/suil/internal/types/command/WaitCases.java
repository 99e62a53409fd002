package dev.suil.internal.types.command;

import static dev.suil.internal.types.Fixtures.file;

import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Command;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Map;

final class WaitCases implements TypeCases {

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("wait_for", "nothing", Map.of(), "neither a path nor a port"),
                new Bad("wait_for", "70000", Map.of(), "neither a path nor a port"),
                new Bad("wait_for", "80", Map.of("timeout", "0"), "1 to 86400 seconds"),
                new Bad("http", "localhost:80", Map.of(), "must start with http://"),
                new Bad("http", "http://x", Map.of("status", "ok"), "numbers such as 200"),
                new Bad("http", "http://x", Map.of("timeout", "0"), "1 to 86400 seconds"));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(new Mistake(
                new WaitForResource(
                        new ResourceId("http", "http://x/"),
                        new Command(List.of("x"), true),
                        5,
                        List.of("curl", "wget")),
                "curl or wget is not installed",
                file("/usr/bin/curl", Attributes.ANY)));
    }

    @Override
    public List<Resource> resources() {
        return List.of(new WaitForResource("5432", new Command(List.of("true"), true), 5));
    }
}
