package dev.suil.internal.types.file;

import static dev.suil.internal.types.Fixtures.directory;
import static dev.suil.internal.types.Fixtures.file;
import static dev.suil.internal.types.Fixtures.regular;
import static dev.suil.internal.types.Fixtures.with;

import dev.suil.internal.types.States;
import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.account.UserResource;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FollowedFiles;
import dev.suil.internal.types.write.FileContent;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

final class FileCases implements TypeCases {

    private static final Attributes MODE = new Attributes(null, null, "0600");

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "file",
                        List.of("/etc/motd"),
                        Map.of("content", "hi", "owner", "ann", "group", "1000", "mode", "644"),
                        List.of(FileResource.of("/etc/motd", Bytes.of("hi"), new Attributes("ann", "1000", "0644")))),
                new Good(
                        "file",
                        List.of("/etc/motd/"),
                        Map.of("template", "motd", "owner", "", "mode", ""),
                        List.of(FileResource.of("/etc/motd", Bytes.of("template motd"), Attributes.ANY))),
                new Good(
                        "file",
                        List.of("/a", "/b"),
                        Map.of("content", ""),
                        List.of(
                                FileResource.of("/a", Bytes.of(""), Attributes.ANY),
                                FileResource.of("/b", Bytes.of(""), Attributes.ANY))),
                new Good("file", List.of("/a"), Map.of("absent", "true"), List.of(FileResource.absent("/a"))),
                new Good(
                        "file",
                        List.of("/a"),
                        Map.of("url", "https://x/y", "checksum", "sha256:" + "0".repeat(64), "mode", "755"),
                        List.of(FileResource.fetched(
                                "/a", "https://x/y", "sha256:" + "0".repeat(64), new Attributes(null, null, "0755")))),
                new Good(
                        "file",
                        List.of("/a"),
                        Map.of("url", "https://x/y", "checksum", "SHA512:https://x/SUMS", "mode", "u+x"),
                        List.of(FileResource.fetched(
                                "/a", "https://x/y", "sha512:https://x/SUMS", new Attributes(null, null, "u+x")))),
                new Good(
                        "file",
                        List.of("/a"),
                        Map.of("url", "https://x/y"),
                        List.of(declared(new Fetched("https://x/y", ""), true, false))),
                new Good(
                        "file",
                        List.of("/a"),
                        Map.of("url", "file:///y", "follow", "yes"),
                        List.of(declared(new Fetched("file:///y", ""), false, true))),
                new Good(
                        "file",
                        List.of("/a"),
                        Map.of("content", "x", "force", "no"),
                        List.of(declared(new GivenContent(Bytes.of("x")), true, false))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("file", "etc/motd", Map.of(), "must start with /"),
                new Bad("file", "/etc/../motd", Map.of(), "without . and .."),
                new Bad("file", "/", Map.of(), "/ itself"),
                new Bad("file", "/a\0b", Map.of(), "NUL"),
                new Bad("file", "/a", Map.of("content", "x", "source", "y"), "use only one"),
                new Bad("file", "/a", Map.of("content", "x", "absent", "true"), "content cannot be used"),
                new Bad("file", "/a", Map.of("content", "x", "validate", "true"), "%s"),
                new Bad("file", "/a", Map.of("validate", "true %s"), "validate needs content"),
                new Bad("file", "/a", Map.of("force", "no"), "force needs content"),
                new Bad("file", "/a", Map.of("content", "x", "url", "https://x/y"), "use only one"),
                new Bad("file", "/a", Map.of("content", "x", "checksum", "md5:" + "0".repeat(32)), "needs a url"),
                new Bad("file", "/a", Map.of("url", "https://x/y", "checksum", "0".repeat(64)), "takes sha256:"),
                new Bad("file", "/a", Map.of("url", "https://x/y", "checksum", "sha1:0"), "takes sha256:"),
                new Bad("file", "/a", Map.of("follow", "yes", "absent", "true"), "follow cannot be used"),
                new Bad("file", "/a", Map.of("owner", "a:b"), "is not a valid name for a user"),
                new Bad("file", "/a", Map.of("group", "-x"), "is not a valid name for a group"));
    }

    @Override
    public List<Case> plans() {
        return List.of(
                new Case(
                        "new file",
                        FileResource.of("/etc/x", Bytes.of("new"), MODE),
                        file("/etc/x", FileState.ABSENT),
                        List.of("type: absent -> file", "mode: null -> 0600", "content: null -> new"),
                        List.of("write /etc/x")),
                new Case(
                        "file with other content and mode",
                        FileResource.of("/etc/x", Bytes.of("new"), MODE),
                        file("/etc/x", regular(0644, "old")),
                        List.of("mode: 0644 -> 0600", "content: old -> new"),
                        List.of("write /etc/x")),
                new Case(
                        "file that differs only in its mode",
                        FileResource.of("/etc/x", Bytes.of("old"), MODE),
                        file("/etc/x", regular(0644, "old")),
                        List.of("mode: 0644 -> 0600"),
                        List.of("set attributes of /etc/x")),
                new Case(
                        "owner by number that has a name",
                        FileResource.of("/etc/x", Bytes.of("old"), new Attributes("0", "root", null)),
                        file("/etc/x", regular(0644, "old")),
                        List.of(),
                        List.of()),
                new Case(
                        "link in place of a file",
                        FileResource.of("/etc/x", Bytes.of("new"), Attributes.ANY),
                        file("/etc/x", FileState.link("/y")),
                        List.of("type: link -> file", "mode: null -> 0644", "content: null -> new"),
                        List.of("write /etc/x")),
                new Case(
                        "file whose mode changes by letters",
                        FileResource.of("/etc/x", Bytes.of("old"), new Attributes(null, null, "u+x,go-r")),
                        file("/etc/x", regular(0644, "old")),
                        List.of("mode: 0644 -> 0700"),
                        List.of("set attributes of /etc/x")),
                new Case(
                        "new file with a mode in letters",
                        FileResource.of("/etc/x", Bytes.of("new"), new Attributes(null, null, "o-r")),
                        file("/etc/x", FileState.ABSENT),
                        List.of("type: absent -> file", "mode: null -> 0640", "content: null -> new"),
                        List.of("write /etc/x")),
                new Case(
                        "file that keeps its content",
                        existing(new GivenContent(Bytes.of("new")), true, false),
                        file("/etc/x", regular(0644, "old")),
                        List.of("mode: 0644 -> 0600"),
                        List.of("set attributes of /etc/x")),
                new Case(
                        "missing file that would keep its content",
                        existing(new GivenContent(Bytes.of("new")), true, false),
                        file("/etc/x", FileState.ABSENT),
                        List.of("type: absent -> file", "mode: null -> 0600", "content: null -> new"),
                        List.of("write /etc/x")),
                new Case(
                        "missing file that is downloaded once",
                        existing(new Fetched("https://x/y", ""), true, false),
                        file("/etc/x", FileState.ABSENT),
                        List.of("type: absent -> file", "mode: null -> 0600", "content: null -> https://x/y"),
                        List.of("fetch /etc/x")),
                new Case(
                        "file behind a link",
                        existing(new GivenContent(Bytes.of("new")), false, true),
                        Map.of(
                                new Fact<>(FollowedFiles.INSTANCE, FileKey.content("/etc/x", null)),
                                linkTarget("/srv/y")),
                        List.of("mode: 0644 -> 0600", "content: old -> new"),
                        List.of("write /srv/y")),
                new Case(
                        "copy of a file that has changed",
                        FileResource.fetched("/etc/x", "file:///y", "", Attributes.ANY),
                        with(file("/etc/x", regular(0644, "old")), FollowedFiles.digest("/y"), regular(0600, "new")),
                        List.of("content: sha256:" + Bytes.of("old").sha256() + " -> sha256:"
                                + Bytes.of("new").sha256()),
                        List.of("fetch /etc/x")),
                new Case(
                        "new copy of a program that not every user can run",
                        FileResource.fetched("/etc/x", "file:///y", "", Attributes.ANY),
                        with(file("/etc/x", FileState.ABSENT), FollowedFiles.digest("/y"), regular(04770, "new")),
                        List.of(
                                "type: absent -> file",
                                "mode: null -> 0750",
                                "content: null -> sha256:" + Bytes.of("new").sha256()),
                        List.of("fetch /etc/x")),
                new Case(
                        "copy of a file that is the same",
                        FileResource.fetched("/etc/x", "file:///y", "", Attributes.ANY),
                        with(file("/etc/x", regular(0644, "old")), FollowedFiles.digest("/y"), regular(0600, "old")),
                        List.of(),
                        List.of()),
                new Case(
                        "file to be removed",
                        FileResource.absent("/etc/x"),
                        file("/etc/x", regular(0644, "old")),
                        List.of("type: file -> absent"),
                        List.of("remove /etc/x")));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(
                new Mistake(
                        file("/no/such/f", Attributes.ANY),
                        "the directory /no/such does not exist",
                        directory("/no/such")),
                new Mistake(
                        file("/etc/f", new Attributes("ann", null, null)),
                        "the user 'ann' does not exist",
                        UserResource.of("ann")),
                new Mistake(
                        file("/home/ann/.profile", Attributes.ANY),
                        "the directory /home/ann does not exist",
                        UserResource.of("ann")),
                new Mistake(
                        FileResource.fetched("/etc/f", "https://x/f", "sha256:" + "0".repeat(64), Attributes.ANY),
                        "curl or wget is not installed",
                        null),
                new Mistake(
                        FileResource.fetched("/etc/f", "file:///usr/bin/f", "", Attributes.ANY),
                        "/usr/bin/f does not exist",
                        file("/usr/bin/f", Attributes.ANY)),
                new Mistake(
                        FileResource.fetched("/etc/f", "https://x/f", "sha256:https://x/SUMS", Attributes.ANY),
                        "https://x/SUMS cannot be read, or has no sha256 of f",
                        null),
                new Mistake(
                        new FileResource(
                                "/etc/f",
                                Bytes.of(""),
                                Attributes.ANY,
                                false,
                                new Command(List.of("check -c %s"), true),
                                false),
                        "check is not installed",
                        file("/usr/bin/check", Attributes.ANY)));
    }

    @Override
    public List<Arbitrary<States.Case>> generated() {
        return List.of(files(), otherFiles());
    }

    private static FileResource existing(FileContent content, boolean keep, boolean follow) {
        return new FileResource("/etc/x", content, MODE, false, null, false, new FileResource.Existing(keep, follow));
    }

    /** The state of a link's target file at {@code path}. */
    private static FileState linkTarget(String path) {
        FileState file = regular(0644, "old");
        return new FileState(
                file.type(), file.mode(), file.owner(), file.group(), 3, file.sha256(), file.content(), path);
    }

    private static FileResource declared(FileContent content, boolean keep, boolean follow) {
        return new FileResource(
                "/a", content, Attributes.ANY, false, null, false, new FileResource.Existing(keep, follow));
    }

    static Arbitrary<States.Case> files() {
        return States.ofEach(Combinators.combine(
                        States.maybe(List.of("", "one", "s3cret")),
                        attributes(),
                        Arbitraries.of(true, false, false),
                        Arbitraries.of(true, false))
                .as((content, attributes, absent, secret) -> absent
                        ? FileResource.absent("/etc/x", content == null)
                        : new FileResource(
                                "/etc/x",
                                content == null ? null : Bytes.of(content),
                                attributes,
                                false,
                                null,
                                secret)));
    }

    /** Files that are downloaded, keep their content, or are reached through a link. */
    private static Arbitrary<States.Case> otherFiles() {
        Arbitrary<FileContent> contents = States.maybe(List.of(
                new GivenContent(Bytes.of("one")),
                new Fetched("https://x/y", "sha256:" + Bytes.of("one").sha256()),
                new Fetched("https://x/y", "md5:" + "0".repeat(32)),
                new Fetched("https://x/y", "sha256:https://x/SUMS"),
                new Fetched("file:///y", "")));
        return States.ofEach(Combinators.combine(
                                contents, attributes(), Arbitraries.of(true, false), Arbitraries.of(true, false))
                        .as((content, attributes, keep, follow) -> new FileResource(
                                "/etc/x",
                                content,
                                attributes,
                                false,
                                null,
                                false,
                                new FileResource.Existing(keep && content != null, follow))))
                .filter(FileCases::hasItsSource);
    }

    /** A copy always fails if its source is missing. */
    private static boolean hasItsSource(States.Case any) {
        Fact<FileKey, FileState> source = FollowedFiles.digest("/y");
        return !any.facts().has(source) || any.facts().get(source).type() == FileState.Type.FILE;
    }

    static Arbitrary<Attributes> attributes() {
        return Combinators.combine(
                        States.maybe(List.of("root", "ann", "1000", "4242", "nobody")),
                        States.maybe(List.of("root", "33", "www-data")),
                        States.maybe(List.of("0600", "0644", "4755", "u+x,go-w", "a-s,u=rwX,go=X")))
                .as(Attributes::new);
    }
}
