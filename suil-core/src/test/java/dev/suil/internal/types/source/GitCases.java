package dev.suil.internal.types.source;

import dev.suil.internal.types.TypeCases;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;

final class GitCases implements TypeCases {

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "git",
                        List.of("/a"),
                        Map.of("repository", "https://x/y"),
                        List.of(new GitResource(
                                "/a",
                                "https://x/y",
                                "HEAD",
                                GitResource.Update.BRANCH,
                                false,
                                GitResource.Fetch.ALL,
                                Set.of()))),
                new Good(
                        "git",
                        List.of("/a"),
                        Map.of("repository", "https://x/y", "update", "false"),
                        List.of(new GitResource("/a", "https://x/y", "HEAD", false, false))),
                new Good(
                        "git",
                        List.of("/a"),
                        Map.of(
                                "repository",
                                "git@x:y",
                                "depth",
                                "3",
                                "submodules",
                                "false",
                                "key_file",
                                "/root/key",
                                "accept_hostkey",
                                "true"),
                        List.of(new GitResource(
                                "/a",
                                "git@x:y",
                                "HEAD",
                                GitResource.Update.BRANCH,
                                false,
                                new GitResource.Fetch(3, false, "/root/key", true),
                                Set.of()))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("git", "/a", Map.of("repository", "--upload-pack=x"), "git or file URL"),
                new Bad("git", "/a", Map.of("repository", "https://x/y", "version", "-x"), "is not a valid branch"),
                new Bad("git", "/a", Map.of("repository", "https://x/y", "depth", "0"), "at least 1"));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(new Sample<>(
                GitTrees.INSTANCE,
                List.of(
                        new GitTrees.Key(
                                "/srv/a", "v1", new GitTrees.Remote("https://x/y", "ssh", "", false), true, true),
                        new GitTrees.Key("/srv/b", "v1", null, false, true)),
                "url https://x/y\nhead 12\nlocal 12\nremote 34\nchanged IE0gYQBNICBiAA==\nurl \nhead \nlocal \nremote \nchanged \n",
                Map.of(
                        new GitTrees.Key(
                                "/srv/a", "v1", new GitTrees.Remote("https://x/y", "ssh", "", false), true, true),
                        new GitTrees.Tree("https://x/y", "12", "12", "34", List.of("a", "b")),
                        new GitTrees.Key("/srv/b", "v1", null, false, true),
                        GitTrees.Tree.ABSENT)));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(
                new Mistake(
                        new GitResource("/srv/tree", "https://x/y", "v2", false, false),
                        "files in /srv/tree were changed by hand; force: true overwrites them",
                        null),
                new Mistake(
                        new GitResource(
                                "/srv/new",
                                "git@x:y",
                                "v2",
                                GitResource.Update.NEVER,
                                true,
                                new GitResource.Fetch(0, true, "/etc/key", false),
                                Set.of()),
                        "ssh is not installed; /etc/key does not exist",
                        null));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        if (fact.source() instanceof GitTrees) {
            return new GitTrees.Tree("https://x/y", "a", "b", "", List.of("f"));
        }
        return null;
    }

    @Override
    public List<Resource> resources() {
        return List.of(
                new GitResource("/srv/x", "https://x/y", "main", false, false),
                new GitResource("/srv/x", "https://x/y", "main", true, false),
                new GitResource("/srv/x", "", "HEAD", false, false));
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof GitTrees) {
            return Arbitraries.of(
                    GitTrees.Tree.ABSENT,
                    new GitTrees.Tree("https://x/y", "a", "a", "a", List.of()),
                    new GitTrees.Tree("https://x/y", "a", "a", "a", List.of("f")),
                    new GitTrees.Tree("https://x/y", "a", "b", "b", List.of()),
                    new GitTrees.Tree("https://x/y", "a", "a", "", List.of()),
                    new GitTrees.Tree("https://x/z", "", "a", "a", List.of()));
        }
        return null;
    }
}
