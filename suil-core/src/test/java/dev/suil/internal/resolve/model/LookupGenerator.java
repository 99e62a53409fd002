package dev.suil.internal.resolve.model;

import static dev.suil.internal.resolve.model.Tree.Kind.NUMBER;

import dev.suil.internal.resolve.model.LookupModel.Fleet;
import dev.suil.internal.resolve.model.LookupModel.Peer;
import dev.suil.internal.resolve.model.LookupModel.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Generates small fleets with lookups, and strings that are almost IP addresses. */
record LookupGenerator(Dice dice) {

    Fleet fleet() {
        List<Peer> peers = Stream.of("db-1", "mail-1", "web-1", "web-2")
                .limit(2L + dice.below(3))
                .map(this::peer)
                .toList();
        Tree config = dice.mapping(
                List.of("alone", "listed"),
                key -> key.equals("alone") ? lookup() : dice.list(dice.several(0, 2, this::item)));
        return new Fleet(peers, dice.oneIn(2), dice.oneIn(2), config);
    }

    private Tree item() {
        return dice.oneIn(2) ? lookup() : dice.oneIn(2) ? dice.mapping(List.of("inner"), key -> lookup()) : single();
    }

    private Peer peer(String name) {
        State state = dice.oneIn(4) ? dice.pick(List.of(State.values())) : State.COMPLETE;
        String role = state == State.UNREADABLE && dice.oneIn(2) ? "" : dice.pick("front", "back");
        Tree data = dice.mapping(dice.mostOf("net", "app"), key -> key.equals("net") ? mapping() : value());
        return new Peer(name, role, state, !dice.oneIn(2), data);
    }

    private Tree mapping() {
        return dice.mapping(dice.mostOf("ip"), key -> value());
    }

    private Tree value() {
        return switch (dice.below(16)) {
            case 9, 10, 11, 12, 13 -> dice.list(dice.several(0, 3, () -> dice.oneIn(4) ? value() : single()));
            case 14 -> mapping();
            case 15 -> dice.lookup();
            default -> single();
        };
    }

    private Tree single() {
        return switch (dice.below(8)) {
            case 4 -> dice.single(NUMBER, "80");
            case 5, 6 -> dice.secret();
            case 7 -> dice.empty();
            default -> dice.string("192.0.2.1", "192.0.2.7/24", "2001:db8::1", "text", "");
        };
    }

    private Tree lookup() {
        Map<String, String> options = new HashMap<>();
        options.put(
                "field",
                dice.oneIn(2)
                        ? dice.pick(
                                "app.0", "app.1", "app.ip", "net.ip.0", "net", "netx", "net.ipx", "net.ipx", "net.appx")
                        : dice.pick("app", "net.ip"));
        maybe(options, 4, "nodes", "web*", "*-1", "???-[12]", "db-1", "db-1x");
        maybe(options, 4, "role", "front", "back", "frontx");
        maybe(options, 2, "self", "exclude", "only");
        maybe(options, 5, "ip", "v4", "v6");
        maybe(options, 3, "format", "{value}", "{node}={value};", "{role}/{node}", "{value}{value}");
        maybe(options, 4, "one", "yes");
        return dice.lookup(options);
    }

    private void maybe(Map<String, String> options, int oneIn, String key, String... choices) {
        if (dice.oneIn(oneIn)) {
            options.put(key, dice.pick(choices));
        }
    }

    String address() {
        String address = switch (dice.below(3)) {
            case 0 -> dotted();
            case 1 -> groups(6, 9);
            default -> groups(0, 4) + "::" + groups(0, 4);
        };
        return address
                + (dice.oneIn(5) ? dice.pick("%eth0", "%", "::") : "")
                + (dice.oneIn(3) ? "/" + dice.pick("0", "32", "33", "128", "129", "08", "") : "");
    }

    private String dotted() {
        int parts = dice.oneIn(6) ? 3 + dice.below(3) : 4;
        return String.join(
                ".",
                dice.several(
                        parts,
                        parts,
                        () -> dice.oneIn(12)
                                ? dice.pick("256", "01", "", "1000", "+1", "a")
                                : dice.pick("0", "9", "10", "255")));
    }

    private String groups(int least, int most) {
        List<String> groups = dice.several(
                least,
                most,
                () -> dice.oneIn(24) ? dice.pick("", "g", "12345", "192.0.2.1") : dice.pick("0", "db8", "FFFF"));
        if (!groups.isEmpty() && dice.oneIn(4)) {
            groups.set(groups.size() - 1, dotted());
        }
        return String.join(":", groups);
    }
}
