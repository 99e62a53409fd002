package dev.suil.internal.types.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.internal.types.file.FileResource.Existing;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FollowedFiles;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Uses real shells to test files that are copied, downloaded, preserved or reached through a link. */
@Tag(Tier.CI)
@Tag(Subject.TYPES)
class OtherFilesOnNodeTest {

    private static final Attributes PRIVATE = new Attributes(null, null, "go-rwx");

    @TempDir
    Path folder;

    private String path(String name) {
        return folder + "/" + name;
    }

    @OnEveryNode
    void fileIsCopiedAgainWhenItsSourceChanges(LocalNode node) throws IOException {
        Path source = Files.writeString(folder.resolve("source"), "one");
        Files.createSymbolicLink(folder.resolve("link"), Path.of("source"));
        Resource copy = FileResource.fetched(path("copy"), "file://" + path("link"), "", PRIVATE);

        applyAndCheck(node, copy);
        assertThat(folder.resolve("copy")).hasContent("one");
        assertThat(mode("copy")).isEqualTo("rw-------");

        Files.writeString(source, "two");
        applyAndCheck(node, copy);
        assertThat(folder.resolve("copy")).hasContent("two");
    }

    @OnEveryNode
    void everyKindOfDigestIsChecked(LocalNode node) throws Exception {
        Files.writeString(folder.resolve("source"), "right");
        for (String algorithm : Set.of("sha256", "sha512", "sha1", "md5")) {
            Files.writeString(folder.resolve(algorithm), "wrong");
            String right = algorithm + ":" + digest(algorithm, "right");
            String wrong = algorithm + ":" + digest(algorithm, "other");

            applyAndCheck(node, fetched(algorithm, "file://" + path("source"), right));
            assertThat(folder.resolve(algorithm)).hasContent("right");

            Resource other = fetched(algorithm, "file://" + path("source"), wrong);
            Plan plan = other.plan(node.read(other), false);
            assertThat(node.run(plan.operations().get(0)).err()).contains("the file has a different checksum");
            assertThat(folder.resolve(algorithm)).hasContent("right");
        }
    }

    @OnEveryNode
    void digestIsLookedUpInAChecksumFile(LocalNode node) throws Exception {
        String tool = digest("sha256", "tool");
        String other = digest("sha256", "other");
        try (Site site = new Site(Map.of(
                "/v1/arm/tool",
                "other",
                "/v1/x86/tool",
                "tool",
                "/v1/SUMS",
                other + "  arm/tool\n" + tool.toUpperCase(Locale.ROOT) + " *./x86/tool\r\n",
                "/v1/tool.sha256",
                tool + "\n"))) {
            applyAndCheck(node, fetched("a", site.url("/v1/x86/tool?x=/y"), "sha256:" + site.url("/v1/SUMS")));
            applyAndCheck(node, fetched("b", site.url("/v1/x86/tool"), "sha256:" + site.url("/v1/tool.sha256")));
            assertThat(folder.resolve("a")).hasContent("tool");
            assertThat(folder.resolve("b")).hasContent("tool");

            for (String list : Set.of("/v1/SUMS", "/v1/missing")) {
                Resource unlisted = fetched("a", site.url("/v1/arm"), "sha256:" + site.url(list));
                assertThat(missing(node, unlisted))
                        .contains(site.url(list) + " cannot be read, or has no sha256 of arm");
                Plan plan = unlisted.plan(node.read(unlisted), false);
                assertThat(node.run(plan.operations().get(0)).status()).isNotZero();
                assertThat(folder.resolve("a")).hasContent("tool");
            }
        }
    }

    private static Set<String> missing(LocalNode node, Resource resource) {
        Set<Fact<?, ?>> facts = new HashSet<>();
        resource.needs().forEach(need -> facts.addAll(need.reads()));
        Facts read = node.read(facts);
        Set<String> missing = new HashSet<>();
        for (Need need : resource.needs()) {
            if (!need.isMet(read, Set.of())) {
                missing.add(need.missing());
            }
        }
        return missing;
    }

    @OnEveryNode
    void linkIsPreservedAndItsTargetIsWritten(LocalNode node) throws IOException {
        Files.createDirectory(folder.resolve("deep"));
        int number = 0;
        for (String name : FileOnNodeTest.HOSTILE) {
            Path target = folder.resolve("deep").resolve(name);
            if (number % 2 == 0) {
                Files.writeString(target, "old");
            }
            Files.createSymbolicLink(
                    folder.resolve("one" + number), Path.of("deep").resolve(name));
            Files.createSymbolicLink(folder.resolve("two" + number), folder.resolve("one" + number));

            applyAndCheck(node, existing("two" + number, false, true));

            assertThat(folder.resolve("two" + number)).isSymbolicLink();
            assertThat(folder.resolve("one" + number)).isSymbolicLink();
            assertThat(Files.readString(target)).isEqualTo("new");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(target)))
                    .isEqualTo("rw-------");
            number++;
        }
    }

    @OnEveryNode
    @Needs(root = true)
    void linkOwnedByAnotherUserIsNotFollowed(LocalNode node) throws IOException {
        Path home = Files.createDirectory(folder.resolve("home"));
        Files.writeString(folder.resolve("secret"), "secret");
        Files.createSymbolicLink(home.resolve("link"), folder.resolve("secret"));
        Files.createSymbolicLink(folder.resolve("to home"), home.resolve("link"));
        Files.setAttribute(home, "unix:uid", 4711);

        for (String name : Set.of("home/link", "to home")) {
            FileState state =
                    node.read(Set.of(FollowedFiles.digest(path(name)))).get(FollowedFiles.digest(path(name)));

            assertThat(state.refusal()).startsWith(home + "/link is a link in a folder of");
            assertThat(state.sha256()).isNull();
        }
        Resource copy = FileResource.fetched(path("copy"), "file://" + home + "/link", "", PRIVATE);
        Plan plan = copy.plan(node.read(copy), false);
        assertThat(node.run(plan.operations().get(0)).err()).contains(home + "/link is a link in a folder of");
        assertThat(folder.resolve("copy")).doesNotExist();
    }

    @OnEveryNode
    void linkLoopIsRefused(LocalNode node) throws IOException {
        Files.createSymbolicLink(folder.resolve("a"), Path.of("b"));
        Files.createSymbolicLink(folder.resolve("b"), Path.of("a"));

        FileState state = node.read(Set.of(FollowedFiles.digest(path("a")))).get(FollowedFiles.digest(path("a")));

        assertThat(state.refusal()).contains("too many links");
    }

    @OnEveryNode
    void existingFileKeepsItsContent(LocalNode node) throws IOException {
        Files.writeString(folder.resolve("old"), "old");

        applyAndCheck(node, existing("old", true, false));
        applyAndCheck(node, existing("missing", true, false));

        assertThat(folder.resolve("old")).hasContent("old");
        assertThat(folder.resolve("missing")).hasContent("new");
        assertThat(mode("old")).isEqualTo("rw-------");
    }

    private FileResource existing(String name, boolean keep, boolean follow) {
        return new FileResource(
                path(name), new GivenContent(Bytes.of("new")), PRIVATE, false, null, false, new Existing(keep, follow));
    }

    private FileResource fetched(String name, String url, String checksum) {
        return FileResource.fetched(path(name), url, checksum, Attributes.ANY);
    }

    private static void applyAndCheck(LocalNode node, Resource resource) {
        assertThat(node.apply(resource).operations()).isNotEmpty();
        assertThat(resource.plan(node.read(resource), false)).isEqualTo(Plan.nothing());
        node.run(resource.plan(node.read(resource), true));
        assertThat(resource.plan(node.read(resource), false)).isEqualTo(Plan.nothing());
    }

    private String mode(String name) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name)));
    }

    private static String digest(String algorithm, String text) throws NoSuchAlgorithmException {
        String name = algorithm.replace("sha", "SHA-").replace("md5", "MD5");
        return HexFormat.of().formatHex(MessageDigest.getInstance(name).digest(text.getBytes(UTF_8)));
    }

    /** A web server with a few files. */
    private static final class Site implements AutoCloseable {

        private final HttpServer server;

        Site(Map<String, String> files) throws IOException {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> {
                String file = files.get(exchange.getRequestURI().getPath());
                byte[] bytes = (file == null ? "" : file).getBytes(UTF_8);
                exchange.sendResponseHeaders(file == null ? 404 : 200, bytes.length == 0 ? -1 : bytes.length);
                try (var body = exchange.getResponseBody()) {
                    body.write(bytes);
                }
            });
            server.start();
        }

        String url(String path) {
            return "http://127.0.0.1:" + server.getAddress().getPort() + path;
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }
}
