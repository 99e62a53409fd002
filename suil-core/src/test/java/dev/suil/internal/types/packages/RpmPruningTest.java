package dev.suil.internal.types.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which packages pruning removes on Red Hat systems. The real rpm answers, from a database of its own. */
@Tag(Tier.VERIFY)
final class RpmPruningTest {

    private static final PackageManager DNF = PackageResource.manager("redhat");

    private static final String SPEC = """
            Name: library
            Epoch: 2
            Version: 1
            Release: 1
            Summary: a
            License: a
            BuildArch: noarch
            Provides: feature
            %description
            %files
            """;

    @TempDir
    private Path home;

    @Test
    @Needs(programs = "rpmbuild")
    void packageGoesOnlyIfNothingNeedsItAndItHoldsNoData() throws Exception {
        Files.writeString(home.resolve(".rpmmacros"), "%_dbpath " + home + "/db\n%__os_install_post %{nil}\n");
        Files.writeString(
                home.resolve("all.spec"),
                SPEC
                        + part("server", "feature", "")
                        + part("site", "server", "")
                        + part("store", "library", "%ghost " + home + "/rows"));
        sh("rpmbuild --quiet -bb all.spec && rpm -i --justdb rpmbuild/RPMS/*/*.rpm");

        assertThat(pruned("site").changes()).isTrue();
        assertThat(pruned("store").changes()).isTrue();
        assertThat(pruned("library", "package server", "package store").stays()).endsWith("need it: site");
        assertThat(pruned("server", "package site").plan().operations())
                .singleElement()
                .satisfies(removal -> assertThat(removal.script()).containsPattern("--test .*server.*site"));

        Files.writeString(home.resolve("rows"), "row");
        assertThat(pruned("store").stays()).contains(home + "/rows");
    }

    private static String part(String name, String requires, String files) {
        return "%%package -n %1$s\nSummary: a\nRequires: %2$s\n%%description -n %1$s\n%%files -n %1$s\n%3$s\n"
                .formatted(name, requires, files);
    }

    private Verdict pruned(String name, String... going) throws Exception {
        Fact<String, PackageNeeds.Others> needs = PackageNeeds.of(DNF, name).orElseThrow();
        byte[] answer = sh(needs.source().script(List.of(name)));
        Facts facts = Facts.of(Map.of(DNF.fact(name, null), new PackageStatus(true, "1-1", null, null)))
                .with(Map.of(
                        needs,
                        needs.source()
                                .parse(answer, List.of(name))
                                .values()
                                .iterator()
                                .next()));
        return new PackageRemoval(DNF, name).prune(new Past(null, "", Set.of(going), Set.of()), facts);
    }

    private byte[] sh(String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script)
                .directory(home.toFile())
                .redirectError(home.resolve("errors").toFile());
        builder.environment().put("HOME", home.toString());
        Process process = builder.start();
        byte[] output = process.getInputStream().readAllBytes();
        assertThat(process.waitFor())
                .as(new String(output, StandardCharsets.UTF_8) + Files.readString(home.resolve("errors")))
                .isZero();
        return output;
    }
}
