package dev.suil.internal.types.network;

import static dev.suil.internal.types.Fixtures.file;
import static dev.suil.internal.types.Fixtures.regular;

import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.network.FirewallPorts.Ports;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;

final class FirewallCases implements TypeCases {

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "firewall",
                        List.of("web"),
                        Map.of(
                                "ports",
                                List.of("443", "80", "8000-8010", "8005-8020"),
                                "protocol",
                                List.of("tcp", "udp"),
                                "from",
                                List.of("192.0.2.0/24", "2001:db8::1")),
                        List.of(new FirewallRules("web", Bytes.of("""
                                        ip saddr 192.0.2.0/24 tcp dport { 80, 443, 8000-8020 } accept
                                        ip saddr 192.0.2.0/24 udp dport { 80, 443, 8000-8020 } accept
                                        ip6 saddr 2001:db8::1 tcp dport { 80, 443, 8000-8020 } accept
                                        ip6 saddr 2001:db8::1 udp dport { 80, 443, 8000-8020 } accept
                                        """), true, false))),
                new Good(
                        "firewall",
                        List.of("ssh"),
                        Map.of("ports", "22"),
                        List.of(new FirewallRules("ssh", Bytes.of("tcp dport { 22 } accept\n"), false, false))),
                new Good(
                        "firewall",
                        List.of("office"),
                        Map.of("from", "192.0.2.1"),
                        List.of(new FirewallRules("office", Bytes.of("ip saddr 192.0.2.1 accept\n"), true, false))),
                new Good(
                        "firewall",
                        List.of("default"),
                        Map.of("policy", "reject"),
                        List.of(new FirewallDefault("reject"))),
                new Good("firewall", List.of("default"), Map.of("absent", "true"), List.of(new FirewallDefault(null))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("firewall", "web", Map.of(), "needs ports, from or both"),
                new Bad("firewall", "a/b", Map.of("ports", "1"), "is not a valid name for a firewall item"),
                new Bad("firewall", "web", Map.of("ports", "http"), "numbers from 1 to 65535"),
                new Bad("firewall", "web", Map.of("ports", "90-80"), "ranges such as"),
                new Bad("firewall", "web", Map.of("ports", "65536"), "numbers from 1 to 65535"),
                new Bad("firewall", "web", Map.of("ports", "80", "protocol", "http"), "must be tcp, udp or both"),
                new Bad("firewall", "web", Map.of("from", "192.0.2.1", "protocol", "tcp"), "protocol needs ports"),
                new Bad("firewall", "web", Map.of("ports", "80", "from", "example.com"), "addresses or networks"),
                new Bad("firewall", "web", Map.of("ports", "80", "from", "192.0.2.0/33"), "addresses or networks"),
                new Bad("firewall", "web", Map.of("ports", "80", "from", "999.0.2.1"), "addresses or networks"),
                new Bad("firewall", "web", Map.of("ports", "80", "policy", "drop"), "only for the item"),
                new Bad("firewall", "default", Map.of("ports", "80", "policy", "drop"), "takes only policy"),
                new Bad("firewall", "default", Map.of(), "needs a policy"),
                new Bad("firewall", "default", Map.of("policy", "accept"), "drop or reject"),
                new Bad("firewall", "default", Map.of("policy", "drop"), "alpine", List.of("needs systemd")));
    }

    @Override
    public List<Case> plans() {
        return List.of(
                firewall(
                        "port of a firewall that is on",
                        Map.of("/etc/suil/firewall.nft", regular(0644, "x")),
                        List.of("type: absent -> file", "mode: null -> 0644", "content: null -> tcp"),
                        List.of("write the firewall rules web")),
                firewall(
                        "port of a firewall that is off",
                        Map.of(),
                        List.of(
                                "type: absent -> file",
                                "mode: null -> 0644",
                                "content (no effect without 'firewall: default'): null -> tcp"),
                        List.of("write /etc/suil/firewall/web.nft")));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(
                new Mistake(new FirewallDefault("drop"), "nft is not installed", file("/usr/bin/nft", Attributes.ANY)),
                new Mistake(new FirewallRules("db", Bytes.of("x"), true, false), "everyone can use these ports", null));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(new Sample<>(
                FirewallPorts.ALL.source(),
                List.of("all"),
                "22/tcp\n22/tcp\nrule/db/ip saddr 192.0.2.0/24 accept\npublished/80-81/udp\nbridge/shop0\nend\n",
                Map.of(
                        "all",
                        new Ports(
                                Set.of("22/tcp"),
                                Map.of("db", "ip saddr 192.0.2.0/24 accept\n"),
                                Set.of("80-81/udp"),
                                Set.of("shop0")))));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        return fact.equals(FirewallPorts.ALL) ? Ports.NONE : null;
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        return fact.equals(FirewallPorts.ALL)
                ? Arbitraries.of(Ports.NONE, new Ports(Set.of("80/tcp"), Map.of("old", "tcp dport { 80 } accept\n")))
                : null;
    }

    @Override
    public List<Resource> resources() {
        return List.of(
                new FirewallRules("web", Bytes.of("one"), false, false),
                new FirewallRules("web", null, false, false),
                new FirewallDefault("drop"),
                new FirewallDefault(null));
    }

    /** A firewall port case. The host already has the rules folder and {@code files}. */
    private static Case firewall(
            String name, Map<String, FileState> files, List<String> changes, List<String> operations) {
        Ident root = new Ident("root", 0L);
        FileState folder = new FileState(FileState.Type.DIRECTORY, 0755, root, root, 0, null, null, null);
        Map<Fact<?, ?>, Object> facts = new HashMap<>();
        for (String path : List.of("/etc/suil/firewall", "/etc/suil/firewall.nft", "/etc/suil/firewall/web.nft")) {
            FileState none = path.endsWith("firewall") ? folder : FileState.ABSENT;
            facts.putAll(FilesSource.predict(path, files.getOrDefault(path, none)));
        }
        return new Case(name, new FirewallRules("web", Bytes.of("tcp"), false, false), facts, changes, operations);
    }
}
