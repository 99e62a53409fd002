package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.ssh.PastRuns;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortalTest {

    private static final String TEXT = "<b>Order #5</b> is late\n\"!ENC[x] \\";

    private final List<String> pages = new ArrayList<>();
    private final Map<String, String> stored = new HashMap<>();

    @TempDir
    Path folder;

    @Test
    void onlyAWholeAndApprovedPlanIsApplied() throws IOException {
        try (EmbeddedNode one = EmbeddedNode.confined();
                EmbeddedNode two = EmbeddedNode.confined()) {
            TestWorkspace.empty()
                    .common("hierarchy: ['modules/{module}.yaml', 'roles/{role}.yaml', 'portal/{role}/{module}.yaml', 'nodes/{node}.yaml']")
                    .role("web", "modules: [site]", "site: {banner: old, allow: [a, b]}")
                    .node("web-01", node(one))
                    .node("web-02", node(two))
                    .module("site", "schema.yaml", "properties: {root: {type: string}, banner: {type: string}, allow: {type: array}}")
                    .module("site", "module.yaml", "resources: [{file: '{{ root }}/banner', content: '{{ banner }}'},",
                            "  {file: '{{ root }}/allow', content: '{{ allow | join }}'}]")
                    .writeTo(folder);
            Path banner = one.root().resolve("banner");

            assertEquals("rejected", submit(TEXT, Optional.empty()));
            assertTrue(pages.get(0).contains("+&lt;b&gt;Order #5"), pages.get(0));
            assertFalse(Files.exists(banner));
            assertEquals(Map.of(), stored);

            assertEquals("done", submit(TEXT, Optional.of("ann")));
            assertEquals(Optional.of("ann"), PastRuns.of(folder).list().get(0).approver());
            assertEquals("nothing to do", submit(TEXT, Optional.of("ann")));

            assertEquals("a", Files.readString(one.root().resolve("allow")));
            OpenWorkspace later = portal(Optional.empty()).open(stored);
            SavedPlan plain = SuilRun.of(later, Run.all(), RunSettings.defaults()).plan();
            assertTrue(plain.ok() && !plain.changes());
            assertEquals(List.of(), later.check().warnings());

            two.changeHostKeys();
            String answer = submit("other", Optional.of("ann"));
            assertTrue(answer.startsWith("cannot plan: {web-02=") && answer.contains("host_key"), answer);
            assertEquals(TEXT, Files.readString(banner));
        }
    }

    @Test
    void aFormThatNothingReadsIsRefused() throws IOException {
        try (EmbeddedNode one = EmbeddedNode.confined()) {
            TestWorkspace.empty().role("web", "modules: []").node("web-01", node(one)).writeTo(folder);

            String answer = submit(TEXT, Optional.of("ann"));
            assertTrue(answer.contains("no pattern in the hierarchy"), answer);
            assertEquals(Map.of(), stored);
        }
    }

    private String submit(String text, Optional<String> approver) {
        return portal(approver).submit(text, List.of("a"), "OPS-7");
    }

    private Portal portal(Optional<String> approver) {
        return new Portal(folder, stored, RunSettings.defaults(), page -> {
            pages.add(page);
            return approver;
        });
    }

    private static String[] node(EmbeddedNode host) {
        List<String> node = new ArrayList<>(List.of("role: web", "site: {root: " + host.root() + "}", "deployment:"));
        host.deployment().forEach((key, value) -> node.add("  " + key + ": '" + value + "'"));
        return node.toArray(String[]::new);
    }
}
