package dev.suil.internal.types.file;

import static dev.suil.internal.types.Fixtures.file;
import static dev.suil.internal.types.Fixtures.group;

import dev.suil.internal.types.States;
import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.resource.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

final class DirectoryCases implements TypeCases {

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "directory",
                        List.of("/srv"),
                        Map.of("source", "www", "owner", "ann", "mode", "750"),
                        List.of(
                                DirectoryResource.of("/srv", new Attributes("ann", null, "0750")),
                                DirectoryResource.of("/srv/a", new Attributes("ann", null, "0750")),
                                DirectoryResource.of("/srv/a/b", new Attributes("ann", null, "0750")),
                                FileResource.of(
                                        "/srv/a/b/c", Bytes.of("file www/a/b/c"), new Attributes("ann", null, null)),
                                FileResource.of(
                                        "/srv/a/d", Bytes.of("file www/a/d"), new Attributes("ann", null, null)),
                                FileResource.ofExecutable(
                                        "/srv/e", Bytes.of("file www/e"), new Attributes("ann", null, "0755")),
                                new LinkResource("/srv/inside", "a/d", true, new Attributes("ann", null, null)),
                                FileResource.of(
                                        "/srv/outside",
                                        Bytes.of("file www/outside"),
                                        new Attributes("ann", null, null)))),
                new Good(
                        "directory",
                        List.of("/a/"),
                        Map.of("absent", "true", "recurse", "true"),
                        List.of(new DirectoryResource("/a", Attributes.ANY, true, true))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("directory", "/a", Map.of("recurse", "true"), "recurse needs"),
                new Bad("directory", "/a", Map.of("purge", "true", "absent", "true"), "purge cannot be used"));
    }

    @Override
    public List<Case> plans() {
        return List.of(new Case(
                "new folder with a mode in letters",
                DirectoryResource.of("/srv/x", new Attributes(null, null, "g+ws,o=")),
                file("/srv/x", FileState.ABSENT),
                List.of("type: absent -> directory", "mode: null -> 2770"),
                List.of("create /srv/x")));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(new Mistake(
                DirectoryResource.of("/srv/d", new Attributes(null, "web", null)),
                "the group 'web' does not exist",
                group("web", null)));
    }

    @Override
    public List<Arbitrary<States.Case>> generated() {
        return List.of(directories());
    }

    private static Arbitrary<States.Case> directories() {
        return States.ofEach(Combinators.combine(
                        FileCases.attributes(),
                        Arbitraries.of(true, false),
                        Arbitraries.of(true, false),
                        Arbitraries.of(true, false))
                .as((attributes, absent, recurse, purge) -> new DirectoryResource(
                        "/srv/x",
                        absent ? Attributes.ANY : attributes,
                        absent,
                        recurse && (absent || !attributes.equals(Attributes.ANY)),
                        purge && !absent,
                        Set.of("/srv/x/a"))));
    }
}
