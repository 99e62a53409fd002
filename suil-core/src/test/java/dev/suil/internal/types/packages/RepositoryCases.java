package dev.suil.internal.types.packages;

import static dev.suil.internal.types.Fixtures.file;
import static dev.suil.internal.types.Fixtures.regular;
import static dev.suil.internal.types.Fixtures.with;

import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Bytes;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;

final class RepositoryCases implements TypeCases {

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("repository", "a b", Map.of("uris", "https://x"), "is not a valid repository name"),
                new Bad("repository", "a", Map.of(), "needs uris"),
                new Bad(
                        "repository",
                        "a",
                        Map.of("uris", "https://x", "key_url", "http://x/y"),
                        "https or a key_checksum"),
                new Bad("repository", "a", Map.of("uris", "https://x", "key_checksum", "x"), "needs key_url"),
                new Bad(
                        "repository",
                        "a",
                        Map.of("uris", "https://x", "suites", "y", "options", Map.of("URIs", "y")),
                        "has a field"),
                new Bad(
                        "repository",
                        "a",
                        Map.of("uris", "https://x", "suites", "y", "options", Map.of("a b", "y")),
                        "one line"),
                new Bad("repository", "a", Map.of("uris", "https://x", "key", "x"), "armored"),
                new Bad("repository", "x", Map.of("uris", "https://x"), "alpine", List.of("alpine", "debian")));
    }

    @Override
    public List<Case> plans() {
        return List.of(new Case(
                "key of a repository that came from another address",
                new RepositoryKey("/etc/k", new Fetched("https://x/key", "")),
                with(
                        file("/etc/k", regular(0644, "old")),
                        CommandChecks.holds(
                                "/etc/k is from https://x/key", "grep -qxF 'Comment: https://x/key' /etc/k"),
                        false),
                List.of("from: another -> https://x/key"),
                List.of("fetch /etc/k")));
    }

    @Override
    public List<Resource> resources() {
        return List.of(
                new RepositoryResource("x", null, FileResource.of("/etc/x", Bytes.of("one"), Attributes.ANY)),
                new RepositoryResource(
                        "x",
                        FileResource.of("/etc/keys/x", Bytes.of("two"), Attributes.ANY),
                        FileResource.of("/etc/x", Bytes.of("one"), Attributes.ANY)),
                new RepositoryResource(
                        "x",
                        new RepositoryKey("/etc/keys/x", new Fetched("https://x/key", "")),
                        FileResource.of("/etc/x", Bytes.of("one"), Attributes.ANY)),
                new RepositoryResource("x", FileResource.absent("/etc/keys/x"), FileResource.absent("/etc/x")));
    }
}
