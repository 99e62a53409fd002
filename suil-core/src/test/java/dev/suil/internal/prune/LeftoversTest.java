package dev.suil.internal.prune;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.state.ledger.Applied;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.ledger.Removables;
import dev.suil.internal.state.ledger.Revisions;
import dev.suil.internal.types.ReferenceTest;
import dev.suil.internal.types.packages.PackageNeeds;
import dev.suil.internal.types.packages.PackageStatus;
import dev.suil.internal.types.service.SystemdUnit;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Removal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a plan lists when a module leaves the node. */
final class LeftoversTest {

    @Test
    void serviceIsNotSaidToStayIfItsPackageGoes() {
        assertThat(listed(LedgerEntry.Provenance.CREATED)).containsExactly("package web");
        assertThat(listed(LedgerEntry.Provenance.FOUND)).containsExactly("unit web.service", "package web");
    }

    /** A package starts its service, so suil finds that as it is declared. */
    private static List<String> listed(LedgerEntry.Provenance ofPackage) {
        LedgerEntry installed = entry("package web", Removal.of("package", "web"), ofPackage);
        LedgerEntry unit = entry("unit web.service", Removal.of("unit", "web", "yy-"), LedgerEntry.Provenance.FOUND);
        Map<Fact<?, ?>, Object> facts = new HashMap<>();
        Removables.of(unit.removal(), ReferenceTest.DEBIAN)
                .reads()
                .forEach(fact -> facts.put(fact, new SystemdUnit("loaded", "active", "running", "enabled")));
        Removables.of(installed.removal(), ReferenceTest.DEBIAN)
                .reads()
                .forEach(fact -> facts.put(fact, new PackageStatus(true, "1", null, null)));
        Removables.of(installed.removal(), ReferenceTest.DEBIAN)
                .readsToPrune()
                .forEach(fact ->
                        facts.put(fact, new PackageNeeds.Others(List.of(), List.of(), List.of(), List.of(), Map.of())));
        return new Leftovers(new Ledger(List.of(installed, unit), Map.of()), List.of(), new Pruning())
                .judge(Facts.of(facts), List.of()).stream()
                        .map(leftover -> leftover.entry().key())
                        .toList();
    }

    private static LedgerEntry entry(String key, Removal removal, LedgerEntry.Provenance provenance) {
        Applied applied =
                new Applied("web", "ours", ReferenceTest.DEBIAN.name(), List.of(), List.of(), List.of(), false, "");
        return new LedgerEntry(key, key, key, removal, List.of(), applied, provenance);
    }

    private static class Pruning implements Circumstances {

        @Override
        public NodeContext host() {
            return ReferenceTest.DEBIAN;
        }

        @Override
        public String workspace() {
            return "ours";
        }

        @Override
        public boolean hasNode(String name) {
            return true;
        }

        @Override
        public boolean prunes() {
            return true;
        }

        @Override
        public boolean isWhole() {
            return true;
        }

        @Override
        public boolean isOverridden() {
            return false;
        }

        @Override
        public List<String> dataOnly() {
            return List.of();
        }

        @Override
        public List<String> nullFacts(String module) {
            return List.of();
        }

        @Override
        public boolean isNarrowed(String module) {
            return false;
        }

        @Override
        public boolean overrules(String name) {
            return false;
        }

        @Override
        public Optional<String> mistake(String module) {
            return Optional.empty();
        }

        @Override
        public Revisions checkout() {
            return Revisions.UNKNOWN;
        }
    }
}
