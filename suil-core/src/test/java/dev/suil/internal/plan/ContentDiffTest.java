package dev.suil.internal.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ContentDiffTest {

    @Test
    void showsChangedLinesWithTheirContext() {
        assertThat(diff("a\nb\nc\nd\ne\nf\n", "a\nb\nc\nD\ne\nf\n"))
                .isEqualTo("@@ -1,6 +1,6 @@\n a\n b\n c\n-d\n+D\n e\n f\n");
    }

    @Test
    void showsANewFileAsAdded() {
        assertThat(diff(null, "a\nb\n")).isEqualTo("@@ -0,0 +1,2 @@\n+a\n+b\n");
    }

    @Test
    void showsAMissingNewlineAtTheEnd() {
        assertThat(diff("a\n", "a")).isEqualTo("@@ -1,1 +1,1 @@\n-a\n+a\n\\ No newline at end of file\n");
    }

    @Test
    void namesLineEndsAndMarksThatDiffer() {
        assertThat(diff("a\n", "a\r\n")).startsWith("@@ -1,1 +1,1 @@ line ends differ: LF before, CRLF now\n");
        assertThat(diff("a\r\nb\n", "a\nb\r\n")).contains("some line ends differ");
        assertThat(diff("a\n", "\uFEFFa\n")).contains("a byte order mark is added");
        assertThat(diff("\uFEFFa\r\n", "a\n")).contains("CRLF before, LF now; the byte order mark is removed");
        assertThat(diff("a\n".repeat(5000), "a\r\n".repeat(5000))).contains("line ends differ");
        assertThat(diff("a\r\n", "b\r\n")).startsWith("@@ -1,1 +1,1 @@\n");
    }

    @Test
    void equalContentHasNoDiff() {
        assertThat(diff("a\n", "a\n")).isEmpty();
    }

    @Test
    void reportsSizesAndDigestsOfBinaryContent() {
        String diff = ContentDiff.unified(new byte[] {0, 1}, new byte[] {(byte) 0xff});

        assertThat(diff)
                .startsWith("binary: 2 bytes, sha256:")
                .contains(" -> 1 bytes, sha256:")
                .hasLineCount(1);
    }

    @Test
    void showsBytesOfAnotherEncodingByTheirNumbers() {
        byte[] from = "caf\u00e9 open\n".getBytes(StandardCharsets.ISO_8859_1);

        assertThat(ContentDiff.unified(from, "caf\u00e9 open\n".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("@@ -1,1 +1,1 @@\n-caf\\xe9 open\n+caf\u00e9 open\n");
    }

    @Test
    void truncatesALongDiff() {
        String to = IntStream.range(0, 3_000).mapToObj(i -> "line " + i + "\n").collect(Collectors.joining());

        assertThat(diff(null, to))
                .contains("+line 0\n")
                .doesNotContain("line 2999")
                .contains("more lines\n");
        assertThat(ContentDiff.whole(null, to.getBytes(StandardCharsets.UTF_8)))
                .contains("+line 2999\n")
                .doesNotContain("more lines");
    }

    @Test
    void fewChangedLinesOfALongFileHaveTheirDiff() {
        String old =
                IntStream.range(0, 20_000).mapToObj(i -> "port " + i + "\n").collect(Collectors.joining());

        assertThat(diff(old, old.replace("port 7\n", "port a\n").replace("port 19990\n", "port b\n")))
                .contains("-port 7\n+port a\n", "@@ -19988,7 +19988,7 @@", "-port 19990\n+port b\n")
                .hasLineCount(18);
        assertThat(diff(old, old.lines().sorted(Comparator.reverseOrder()).collect(Collectors.joining("\n"))))
                .startsWith("too long to compare");
    }

    @Test
    void certificateShowsItsNamesAndItsExpiry() {
        String certificate = """
                -----BEGIN CERTIFICATE-----
                MIIBoTCCAUigAwIBAgIUNrPcWO6r465jGXE6rcmPWQV9IdYwCgYIKoZIzj0EAwIw
                DzENMAsGA1UEAwwEc2hvcDAeFw0yNzAxMDkxMzE5MzZaFw0yODAxMDkxMzE5MzZa
                MA8xDTALBgNVBAMMBHNob3AwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAASQP5r3
                XYc0eaqpCnxWBlGJzVQHxRoBUzYOGJMXT8zuMTITr3j+cMRFX4lc8QmPzTIAWca4
                qwxq8e0ZOUptuJ9Uo4GBMH8wHQYDVR0OBBYEFJA39ErE9CwsOJr/o+ZWuB00tyjP
                MB8GA1UdIwQYMBaAFJA39ErE9CwsOJr/o+ZWuB00tyjPMA8GA1UdEwEB/wQFMAMB
                Af8wLAYDVR0RBCUwI4IQc2hvcC5leGFtcGxlLmNvbYIPd3d3LmV4YW1wbGUuY29t
                MAoGCCqGSM49BAMCA0cAMEQCIFpn4svkdMaEb4UOn//uyEAKegKRrD30U6/Wtxwy
                k2KaAiAeBgWFAFy3s8DlCX81jc17XpkGnzYW2WMQdUVuAsoBFg==
                -----END CERTIFICATE-----
                """;

        assertThat(diff(null, certificate))
                .contains("+certificate for shop.example.com, www.example.com\n+  issued by CN=shop\n+  expires 2028-")
                .doesNotContain("BEGIN");
        assertThat(diff(certificate, certificate + "more\n")).contains("+more\n");
        assertThat(diff(certificate, certificate + "\n")).endsWith("+\n");
    }

    @Test
    void doesNotCompareHugeContent() {
        assertThat(diff("a\n".repeat(100_000), "b\n".repeat(100_000)))
                .startsWith("too long to compare: 200000 bytes")
                .hasLineCount(1);
    }

    private static String diff(@Nullable String from, String to) {
        return ContentDiff.unified(
                from == null ? null : from.getBytes(StandardCharsets.UTF_8), to.getBytes(StandardCharsets.UTF_8));
    }
}
