package dev.suil.internal.types.file;

import static dev.suil.internal.types.Fixtures.directory;
import static dev.suil.internal.types.Fixtures.file;

import dev.suil.internal.types.States;
import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.paths.FileState;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

final class LinkCases implements TypeCases {

    @Override
    public List<Good> good() {
        return List.of(
                new Good("link", List.of("/a"), Map.of("target", "../b"), List.of(LinkResource.of("/a", "../b"))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("link", "/a", Map.of(), "needs a target"),
                new Bad("link", "/a", Map.of("absent", "true", "target", "b"), "target cannot be used"));
    }

    @Override
    public List<Case> plans() {
        return List.of(new Case(
                "link to somewhere else",
                LinkResource.of("/etc/x", "../y"),
                file("/etc/x", FileState.link("/y")),
                List.of("target: /y -> ../y"),
                List.of("link /etc/x to ../y")));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(new Mistake(
                LinkResource.of("/etc/none/l", "/x"),
                "the directory /etc/none does not exist",
                directory("/etc/none/deeper")));
    }

    @Override
    public List<Arbitrary<States.Case>> generated() {
        return List.of(links());
    }

    private static Arbitrary<States.Case> links() {
        return States.ofEach(Combinators.combine(States.maybe(List.of("/a", "b")), Arbitraries.of(true, false))
                .as((target, force) -> new LinkResource("/etc/x", target, force)));
    }
}
