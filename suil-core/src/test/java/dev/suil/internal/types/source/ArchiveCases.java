package dev.suil.internal.types.source;

import static dev.suil.internal.types.Fixtures.file;
import static dev.suil.internal.types.Fixtures.regular;

import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;

final class ArchiveCases implements TypeCases {

    private static final String OLD_FILES = "old files: not known yet -> absent";

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "archive",
                        List.of("/a"),
                        Map.of("url", "https://x/y.tgz?z=1", "strip", "1", "mode", "750", "owner", "ann"),
                        List.of(new ArchiveResource(
                                "/a",
                                "https://x/y.tgz?z=1",
                                null,
                                "",
                                new Attributes("ann", null, "0750"),
                                new Unpacking("tar.gz", 1, List.of(), List.of()),
                                null,
                                null,
                                null,
                                null,
                                null))),
                new Good(
                        "archive",
                        List.of("/a"),
                        Map.of("source", "y.zip", "include", List.of("bin/", "*.conf"), "exclude", "doc"),
                        List.of(new ArchiveResource(
                                "/a",
                                null,
                                Bytes.of("file y.zip"),
                                "sha256:" + Bytes.of("file y.zip").sha256(),
                                Attributes.ANY,
                                new Unpacking("zip", 0, List.of("bin", "*.conf"), List.of("doc")),
                                null,
                                null,
                                null,
                                null,
                                null))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("archive", "/a", Map.of("url", "y.tar.gz"), "must start with https://"),
                new Bad("archive", "/a", Map.of("source", "y.tgz", "include", "/bin"), "paths below the directory"),
                new Bad("archive", "/a", Map.of("source", "y.tgz", "mode", "4755"), "three digits"),
                new Bad("archive", "/a", Map.of("source", "y.rar"), "set format"),
                new Bad("archive", "/a", Map.of("source", "y.tgz", "checksum", "md5:1"), "sha256: and 64"));
    }

    @Override
    public List<Case> plans() {
        return List.of(
                archive(
                        "archive from an address that is not asked again",
                        "https://x/y.tar",
                        "https://x/y.tar\n",
                        List.of()),
                archive(
                        "archive from another address",
                        "https://x/z.tar",
                        "https://x/y.tar\n",
                        List.of("archive: another -> https://x/z.tar", OLD_FILES)),
                archive(
                        "archive on the node that has not changed",
                        "file:///y.tar",
                        "sha256:" + Bytes.of("new").sha256() + "\n",
                        List.of()),
                archive(
                        "archive on the node that has changed",
                        "file:///y.tar",
                        "sha256:1\n",
                        List.of("archive: sha256:1 -> sha256:" + Bytes.of("new").sha256(), OLD_FILES)),
                new Case(
                        "archive whose files should belong to another user",
                        new ArchiveResource(
                                "/srv",
                                "https://x/y",
                                null,
                                "",
                                new Attributes("ann", null, "0750"),
                                new Unpacking("tar", 0, List.of(), List.of()),
                                null,
                                null,
                                null,
                                null,
                                null),
                        unpacked("https://x/y\n"),
                        List.of("mode: 0644 -> 0640", "owner: root -> ann"),
                        List.of("unpack the archive into /srv", "remove the files of earlier archives from /srv")));
    }

    @Override
    public List<Resource> resources() {
        return List.of(
                archive("https://x/y.tar", "sha256:" + "0".repeat(64), Attributes.ANY),
                archive("https://x/y.tar", "", new Attributes("ann", "33", "0750")),
                archive("file:///srv/y.tar", "", Attributes.ANY),
                new ArchiveResource(
                        "/srv/x",
                        "https://x/y.tar",
                        null,
                        "",
                        Attributes.ANY,
                        new Unpacking("tar", 0, List.of(), List.of()),
                        true,
                        null,
                        null,
                        null,
                        null));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        return fact.source() instanceof OldFiles ? OldFiles.Found.NONE : null;
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        return fact.key() instanceof OldFiles.Key key
                ? Arbitraries.of(
                        OldFiles.Found.NONE,
                        new OldFiles.Found(false, List.of(), List.of()),
                        new OldFiles.Found(true, List.of(key.path() + "/old"), List.of()))
                : null;
    }

    private static Case archive(String name, String url, String stamp, List<String> changes) {
        return new Case(
                name,
                new ArchiveResource(
                        "/srv",
                        url,
                        null,
                        "",
                        Attributes.ANY,
                        new Unpacking("tar", 0, List.of(), List.of()),
                        null,
                        null,
                        null,
                        null,
                        null),
                unpacked(stamp),
                changes,
                changes.isEmpty()
                        ? List.of()
                        : List.of("unpack the archive into /srv", "remove the files of earlier archives from /srv"));
    }

    private static Map<Fact<?, ?>, Object> unpacked(String stamp) {
        Map<Fact<?, ?>, Object> known = new HashMap<>(file("/srv/.suil-archive", regular(0644, stamp)));
        known.putAll(file("/srv", Attributes.ANY.predict(FileState.Type.DIRECTORY, FileState.ABSENT, "0755")));
        known.putAll(file("/y.tar", regular(0644, "new")));
        known.put(
                new Fact<>(OldFiles.INSTANCE, new OldFiles.Key("/srv", Trees.STAMP, false, false)),
                OldFiles.Found.NONE);
        return known;
    }

    private static Resource archive(String url, String checksum, Attributes attributes) {
        return new ArchiveResource(
                "/srv/x",
                url,
                null,
                checksum,
                attributes,
                new Unpacking("tar", 1, List.of(), List.of()),
                null,
                null,
                null,
                null,
                null);
    }
}
