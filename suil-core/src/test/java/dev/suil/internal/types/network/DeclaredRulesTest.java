package dev.suil.internal.types.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.step.Work;
import dev.suil.internal.types.network.FirewallPorts.Ports;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Facts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class DeclaredRulesTest {

    private static final Ports PORTS = new Ports(
            Set.of("22/tcp", "53/udp", "5432/tcp", "8005/tcp", "10000/tcp"),
            Map.of("old", "tcp dport { 10000 } accept\n"));

    private static final Map<String, String> RULES = Map.of(
            "web", "tcp dport { 22, 53, 8000-8010 } accept\n",
            "db", "ip saddr 192.0.2.1 tcp dport { 5432 } accept\n");

    @Test
    void portsThatNoRuleOpensForEveryoneAreNamed() {
        assertThat(closing(true, DeclaredRules.EVERYTHING))
                .singleElement()
                .asString()
                .endsWith(": 53/udp, 5432/tcp (except for the senders in 'from'), 10000/tcp");
    }

    @Test
    void ruleFileThatStaysKeepsItsPortOpen() {
        assertThat(closing(false, "tcp dport { 10000 } accept\n")).isEmpty();
    }

    @Test
    void portThatWasClosedBeforeIsNotNamed() {
        assertThat(closing(true, "tcp dport { 22 } accept\n")).isEmpty();
    }

    @Test
    void publishedPortsThatNoItemNamesAreReported() {
        Facts facts = containers(Map.of(), Set.of()).with(Map.of(PlannedPorts.of("53/udp"), true));

        assertThat(new DeclaredRules(RULES).warnings(facts))
                .singleElement()
                .asString()
                .contains("everyone can use them: 53/udp, 8009-8011/tcp.");
    }

    @Test
    void bridgeThatTheRulesDoNotKnowIsReported() {
        assertThat(new DeclaredRules(RULES).warnings(containers(Map.of(), Set.of("shop0"))))
                .anyMatch(warning -> warning.contains("bridge shop0"));
    }

    @Test
    void firewallClosesOnlyThePublishedPortsThatItLimits() {
        Work plan = new DeclaredRules(RULES)
                .withClosing(Work.nothing(), List.of(DeclaredRules.EVERYTHING), containers(Map.of(), Set.of()));

        assertThat(plan.view().risks())
                .singleElement()
                .asString()
                .endsWith(": 5432/tcp (except for the senders in 'from')");
    }

    @Test
    void removingTheOnlyLimitOfAPublishedPortIsARisk() {
        Facts facts = containers(RULES, Set.of());
        Work plan = new DeclaredRules(Map.of("db", "")).withClosing(Work.nothing(), RULES.values(), facts);

        assertThat(plan.view().risks()).singleElement().asString().contains("everyone can then use", "5432/tcp");
        assertThat(DeclaredRules.guardsContainer("db", facts)).isTrue();
        assertThat(DeclaredRules.guardsContainer("web", facts)).isFalse();
    }

    private static Facts containers(Map<String, String> files, Set<String> bridges) {
        Set<String> published = Set.of("5432/tcp", "8009-8011/tcp");
        return Facts.of(Map.of(FirewallPorts.ALL, new Ports(Set.of("8011/tcp"), files, published, bridges)));
    }

    private static List<String> closing(boolean purged, String before) {
        Trees.Entries left = new Trees.Entries(purged ? List.of() : List.of("/etc/suil/firewall/old.nft"), true);
        Facts facts = Facts.of(Map.of(FirewallPorts.ALL, PORTS, DeclaredRules.ENTRIES, left));
        return new DeclaredRules(RULES)
                .withClosing(Work.nothing(), List.of(before), facts)
                .view()
                .risks();
    }
}
