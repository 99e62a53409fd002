package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.sun.net.httpserver.HttpServer;
import dev.suil.cli.releases.BuiltSuil;
import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.resource.Bytes;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file whose {@code url} has no checksum, and is edited. Each address serves its own last word. */
@Tag(Tier.VERIFY)
@Needs(linux = true, programs = "curl")
final class MovedDownloadsTest extends PruningHost {

    private static final String STAYS = "has changed since suil downloaded it";
    private static final String COPY = "/var/lib/suil/aside/downloads";

    private HttpServer server;
    private Path file;

    @BeforeEach
    void serve() throws IOException {
        file = host.resolve("db");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String name = exchange.getRequestURI().getPath().substring(1);
            byte[] body = (name + "\n").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(name.equals("missing") ? 404 : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stopServing() {
        server.stop(0);
    }

    private String url(String name) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + name;
    }

    private String item(String name, String fields) {
        return "{file: HOST/db, url: '" + url(name) + "', " + fields + "}";
    }

    private String applied(String name, String fields) throws IOException {
        resources(item(name, fields));
        return apply();
    }

    private String dryRun() {
        return suil(0, "apply --all --dry-run");
    }

    /** The contents of the copies, the oldest first. */
    private List<String> copies() throws IOException {
        try (Stream<Path> all = Files.walk(host.resolve("var/lib/suil"))) {
            return all.filter(path -> path.toString().contains("/aside/downloads/") && Files.isRegularFile(path))
                    .sorted()
                    .map(path -> contentOf(path.toFile(), StandardCharsets.UTF_8))
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "prune: no", "follow: yes"})
    void untouchedDownloadFollowsEachNewAddress(String fields) throws IOException {
        if (fields.startsWith("follow")) {
            Files.createSymbolicLink(file, host.resolve("real"));
        }
        applied("one", fields);
        applied("one", "mode: '0640', " + fields);

        for (String next : List.of("two", "three")) {
            resources(item(next, fields));
            assertThat(dryRun() + apply()).doesNotContain("Risks", STAYS, "aside");
            assertThat(file).hasContent(next);
        }
        assertThat(apply()).contains("nothing to do");
        assertThat(copies()).isEmpty();
    }

    @Test
    void downloadOfAnEarlierReleaseIsKnownWhenTheLinkReturns() throws IOException {
        Files.createDirectory(host.resolve("r1"));
        Files.createDirectory(host.resolve("r2"));
        String output = "";
        for (String step : List.of("r1 one", "r2 two", "r1 two", "r1 three")) {
            resources(
                    "{link: HOST/current, target: " + step.substring(0, 2) + "}",
                    "{file: HOST/current/tool, url: '" + url(step.substring(3)) + "'}");
            output += apply();
        }

        assertThat(output).doesNotContain(STAYS, "Risks", "aside");
        assertThat(host.resolve("r1/tool")).hasContent("three");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "prune: no", "follow: yes"})
    void changedDownloadStaysAndEveryRunWarns(String fields) throws IOException {
        if (fields.startsWith("follow")) {
            Files.createSymbolicLink(file, host.resolve("real"));
        }
        applied("one", fields);
        Files.writeString(file, "rows");
        assertThat(apply()).doesNotContain(STAYS);
        resources(item("two", fields));

        assertThat(List.of(dryRun(), apply(), apply()))
                .allSatisfy(text -> assertThat(text).contains(STAYS, "'checksum'", "nothing to do"));
        assertThat(applied("two", "mode: '0600', " + fields)).contains(STAYS, "1 changed");
        assertThat(suil(0, "apply --all --confirm --force")).contains(STAYS);
        assertThat(file).hasContent("rows");
    }

    @ParameterizedTest
    @ValueSource(strings = {"checksum", "removal", "force: no", "old address"})
    void eachAdviceEndsTheWarning(String advice) throws IOException {
        applied("one", "");
        Files.writeString(file, "rows");
        assertThat(applied("two", "")).contains(STAYS);

        switch (advice) {
            case "checksum" ->
                resources(item("two", "checksum: 'sha256:" + Bytes.of("two\n").sha256() + "'"));
            case "removal" -> Files.delete(file);
            case "force: no" -> resources(item("two", advice));
            default -> resources(item("one", ""));
        }

        assertThat(apply() + apply()).doesNotContain(STAYS, "no effect");
        assertThat(file).hasContent(advice.matches("checksum|removal") ? "two" : "rows");
    }

    @Test
    void foundFileIsReplacedWithARiskAndACopy() throws IOException {
        Files.writeString(file, "found");
        applied("one", "mode: '0600'");
        resources(item("two", ""));

        assertThat(List.of(dryRun(), apply()))
                .allSatisfy(text -> assertThat(text).contains("Risks", COPY + "HOST/db"));
        assertThat(file).hasContent("two");
        assertThat(applied("three", "")).doesNotContain("Risks");
        assertThat(copies()).containsExactly("found");
    }

    @Test
    void secondCopyKeepsTheFirst() throws IOException {
        for (String content : List.of("first", "second")) {
            resources("{file: HOST/db, content: own}");
            apply();
            Files.writeString(file, content);
            applied("one", "");
        }

        assertThat(copies()).containsExactly("first", "second");
    }

    @Test
    void contentThatSuilWroteIsReplacedWithoutARisk() throws IOException {
        resources("{file: HOST/db, content: own}");
        apply();

        assertThat(applied("one", "")).doesNotContain("Risks", "aside");
        assertThat(file).hasContent("one");
    }

    @Test
    void secondDownloadIsPrunedLikeTheFirst() throws IOException {
        applied("one", "");
        applied("two", "");
        resources();

        prune();

        assertThat(file).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void addressFromAFactThatTheApplyChangesIsJudgedAlike(boolean changed) throws IOException {
        String text = """
                facts: {name: {command: [cat, HOST/name]}}
                resources: [{file: HOST/name, content: %s}, %s]""";
        Files.writeString(host.resolve("name"), "one");
        module("m", text.formatted("one", item("{{ facts.name }}", "")));
        apply();
        if (changed) {
            Files.writeString(file, "rows");
        }
        module("m", text.formatted("two", item("{{ facts.name }}", "")));

        apply();

        assertThat(file).hasContent(changed ? "rows" : "two");
        assertThat(copies()).isEmpty();
    }

    @Test
    void failedDownloadsLeaveTheFileAndOneCopy() throws IOException {
        Files.writeString(file, "found");
        applied("one", "");
        resources(item("missing", ""));

        assertThat(List.of(suil(1, "apply --all --confirm"), suil(1, "apply --all --confirm")))
                .allSatisfy(text -> assertThat(text).contains("404", "Risks"));
        assertThat(file).hasContent("found");
        assertThat(applied("two", "")).contains("Risks");
        assertThat(copies()).containsExactly("found");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedApplyRecordsTheDownloadThatStays(boolean rollsBack) throws IOException {
        applied("one", "");
        module("m", """
                resources: [%s, {command: 'false', unless: 'false'}]
                handlers: {check: {command: '! grep two HOST/db', go_back: yes}}""".formatted(item("two", rollsBack ? "notify: check}, {run_handlers: yes" : "")));
        suil(1, "apply --all --confirm");
        assertThat(file).hasContent(rollsBack ? "one" : "two");

        assertThat(applied("three", "")).doesNotContain("Risks", STAYS);
        assertThat(file).hasContent("three");
    }

    @Test
    void changeDuringTheApplyIsNoPartOfTheDownload() throws IOException {
        resources(item("one", ""), "{command: echo rows >>HOST/db, unless: grep rows HOST/db}");
        apply();

        assertThat(applied("two", "")).contains(STAYS);
        assertThat(file).hasContent("one\nrows");
    }

    @Test
    void changeAfterThePlanIsKeptAsACopy() throws IOException {
        applied("one", "");
        resources("{command: echo rows >>HOST/db, triggers: 1}", item("two", ""));

        assertThat(apply()).contains("/aside/downloads");
        assertThat(copies()).containsExactly("one\nrows\n");
    }

    @Test
    void editByAnotherItemCountsAsAChange() throws IOException {
        String edit = "{line: HOST/db, text: own}";
        applied("one", "");
        resources(item("one", ""), edit);
        apply();
        resources(item("two", ""), edit);

        assertThat(apply()).contains(STAYS);
        assertThat(file).hasContent("one\nown");
    }

    @Test
    void forceNoKeepsEvenAnUntouchedDownload() throws IOException {
        applied("one", "force: no");

        assertThat(applied("two", "force: no")).contains("nothing to do").doesNotContain(STAYS);
        assertThat(file).hasContent("one");
        assertThat(applied("three", "")).doesNotContain("Risks");
        assertThat(file).hasContent("three");
    }

    @Test
    void downloadOfAnotherReleaseIsNotTakenForAChange() throws IOException {
        for (String release : List.of("one", "two", "one")) {
            Files.createDirectories(host.resolve(release));
            resources("{link: HOST/now, target: " + release + "}", "{file: HOST/now/db, url: '" + url(release) + "'}");

            assertThat(apply() + apply()).doesNotContain(STAYS);
            assertThat(host.resolve("now/db")).hasContent(release);
        }
    }

    @Test
    @Tag(Subject.RELEASES)
    @Tag(Tier.SUBJECT)
    @Needs(programs = {"git", "mvn"})
    void hostOfTheReleaseWithoutDigestsGetsACopy() throws IOException {
        resources(item("one", ""));
        released("87e2f607", "apply --all --confirm");
        assertThat(apply()).contains("nothing to do");
        Files.writeString(file, "rows");
        resources(item("two", ""));
        assertThat(dryRun()).contains("Risks", COPY);

        apply();

        assertThat(file).hasContent("two");
        assertThat(copies()).containsExactly("rows");
    }

    @ParameterizedTest
    @ValueSource(strings = {"153c214c", "87e2f607"})
    @Tag(Subject.RELEASES)
    @Tag(Tier.SUBJECT)
    @Needs(programs = {"git", "mvn"})
    void untouchedDownloadOfAReleaseFollowsWithoutARisk(String release) throws IOException {
        resources(item("one", ""));
        released(release, "apply --all --confirm");
        assertThat(apply()).contains("nothing to do");

        assertThat(applied("two", "")).doesNotContain("Risks");
        assertThat(file).hasContent("two");
        assertThat(copies()).isEmpty();
    }

    private String released(String release, String arguments) {
        SuilCommand.Result result =
                BuiltSuil.of(release).run(SuilCommand.in(workspace(), folder), arguments.split(" ", -1));
        assertThat(result.exit()).as(result.all()).isZero();
        return result.all();
    }
}
