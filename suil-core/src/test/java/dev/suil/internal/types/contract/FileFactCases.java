package dev.suil.internal.types.contract;

import static dev.suil.internal.types.Fixtures.SUM;

import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.FollowedFiles;
import dev.suil.internal.types.paths.MountPoints;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import org.jspecify.annotations.Nullable;

final class FileFactCases implements TypeCases {

    private static final Map<String, Long> IDS = Map.of("root", 0L, "www-data", 33L, "ann", 1000L);
    private static final Set<String> FOLDERS = Set.of(
            "/etc",
            "/etc/systemd/system",
            "/etc/init.d",
            "/srv",
            "/srv/tree",
            "/dev",
            "/usr",
            "/usr/bin",
            "/opt",
            "/home");

    @Override
    public List<Sample<?, ?>> samples() {
        Ident root = new Ident("root", 0L);
        FileKey motd = FileKey.content("/etc/motd", null);
        FileKey missing = FileKey.attributes("/missing");
        FileKey link = FileKey.attributes("/link");
        return List.of(
                new Sample<>(
                        FilesSource.INSTANCE,
                        List.of(motd, missing, link),
                        "there 0 2\n81a4:0:4242:3:root:UNKNOWN\na1ff:0:0:2:root:root\nlink L3kK\nfiles 0\n" + SUM
                                + "\ncontent 0 YWJj\nend\n",
                        Map.of(
                                motd,
                                new FileState(
                                        FileState.Type.FILE,
                                        0644,
                                        root,
                                        new Ident(null, 4242L),
                                        3,
                                        SUM,
                                        Bytes.of("abc"),
                                        null),
                                missing,
                                FileState.ABSENT,
                                link,
                                new FileState(FileState.Type.LINK, 0777, root, root, 2, null, null, "/y"))),
                new Sample<>(
                        FilesSource.INSTANCE,
                        List.of(missing, link),
                        "there 0 1\na1ff:0:0:2:root:root\nagain\ngone\na1ff:0:0:2:root:root\nlink L3k=\nend\n",
                        Map.of(
                                missing,
                                FileState.ABSENT,
                                link,
                                new FileState(FileState.Type.LINK, 0777, root, root, 2, null, null, "/y"))),
                new Sample<>(
                        FollowedFiles.INSTANCE,
                        List.of(missing, motd, link),
                        "at L21pc3Npbmc=\nthere\nat L21vdGQ=\nthere 0\n81a4:0:0:3:root:root\nfiles 0\n" + SUM
                                + "\nno bm8=\nthere\nend\n",
                        Map.of(
                                missing,
                                FileState.ABSENT.at("/missing"),
                                motd,
                                new FileState(FileState.Type.FILE, 0644, root, root, 3, SUM, null, "/motd"),
                                link,
                                FileState.refused("no"))),
                new Sample<>(
                        MountPoints.INSTANCE,
                        List.of("/srv", "/mnt"),
                        "at /srv\nat /srv/a\\040b\\134\nend\nend\n",
                        Map.of("/srv", List.of("/srv", "/srv/a b\\"), "/mnt", List.of())),
                new Sample<>(
                        Trees.INSTANCE,
                        List.of(Trees.Key.all("/srv/a"), new Trees.Key("/srv/b", "ann", null, "0750")),
                        "in Li94CnkALi94AA==\nin \n",
                        Map.of(
                                Trees.Key.all("/srv/a"),
                                new Trees.Entries(List.of("/srv/a/x\ny", "/srv/a/x"), true),
                                new Trees.Key("/srv/b", "ann", null, "0750"),
                                Trees.Entries.NONE)));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        Object key = fact.key();
        if (key instanceof FileKey file) {
            return FOLDERS.contains(file.path())
                    ? state(FileState.Type.DIRECTORY)
                    : file.path().equals("/etc/locale.gen")
                            ? state(FileState.Type.FILE).withContent(Bytes.of(""))
                            : FileState.ABSENT;
        }
        return null;
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof FilesSource) {
            return files(((FileKey) fact.key()).digest());
        } else if (fact.source() instanceof FollowedFiles) {
            return files(((FileKey) fact.key()).digest()).filter(file -> file.type() != FileState.Type.LINK);
        } else if (fact.source() instanceof MountPoints) {
            return Arbitraries.of(List.of(), List.of("/srv/x/a"));
        } else if (fact.source() instanceof Trees) {
            return Arbitraries.of(
                    Trees.Entries.NONE,
                    new Trees.Entries(List.of("/srv/x/a", "/srv/x/b"), true),
                    new Trees.Entries(List.of("/srv/x/a"), false));
        }
        return null;
    }

    private static Arbitrary<FileState> files(boolean digest) {
        Arbitrary<FileState> there = Combinators.combine(
                        Arbitraries.of(FileState.Type.FILE, FileState.Type.DIRECTORY, FileState.Type.SPECIAL),
                        Arbitraries.of(0644, 0600, 0755, 04755),
                        idents(),
                        idents(),
                        Arbitraries.of("", "one", "two"))
                .as((type, mode, owner, group, text) -> {
                    Bytes content = Bytes.of(text);
                    boolean read = digest && type == FileState.Type.FILE;
                    return new FileState(
                            type,
                            mode,
                            owner,
                            group,
                            content.size(),
                            read ? content.sha256() : null,
                            read ? content : null,
                            null);
                });
        return Arbitraries.oneOf(
                there,
                Arbitraries.just(FileState.ABSENT),
                Arbitraries.of("/a", "b", "").map(FileState::link));
    }

    private static Arbitrary<Ident> idents() {
        return Arbitraries.oneOf(
                Arbitraries.of(IDS.keySet()).map(name -> new Ident(name, IDS.get(name))),
                Arbitraries.just(new Ident(null, 4242L)));
    }

    private static FileState state(FileState.Type type) {
        Ident root = new Ident("root", 0L);
        return new FileState(type, 0755, root, root, 0, null, null, null);
    }
}
