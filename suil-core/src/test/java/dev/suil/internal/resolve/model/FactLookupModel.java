package dev.suil.internal.resolve.model;

import dev.suil.internal.support.data.LookupMarker.Self;
import java.util.ArrayList;
import java.util.List;

/** The rules of lookups.md for facts, labels and environments, as one node sees them. */
final class FactLookupModel {

    static final int LOOKUP_LINE = 100;

    enum Saved {
        VALUE,
        NO_VALUE,
        NO_MODULE,
        NEVER_READ,
        LOST,
        SECRET,
        UNDECLARED,
        RANGE,
        QUOTE
    }

    /** @param number also the line of its value, and of its own lookup */
    record Peer(int number, List<String> environments, String site, Saved saved, boolean optional) {

        String name() {
            return "node-" + number;
        }

        String text() {
            return "192.0.2." + number + (saved == Saved.RANGE ? "/24" : saved == Saved.QUOTE ? "'" : "");
        }

        boolean unknown() {
            return saved == Saved.NEVER_READ || saved == Saved.LOST;
        }

        boolean supplies() {
            return saved == Saved.VALUE || unknown();
        }
    }

    /**
     * @param direct false to read the field in which each node looks up its own fact
     * @param site the label that nodes must have, if it is not empty
     */
    record Query(
            String path,
            String fact,
            boolean direct,
            String site,
            Self self,
            boolean v4,
            String format,
            boolean one,
            boolean optional) {}

    final List<Mistake> mistakes = new ArrayList<>();
    final List<Peer> excluded = new ArrayList<>();
    /** The selected nodes that can have the fact. */
    final List<Peer> read;

    private final List<Peer> selected = new ArrayList<>();
    private final Query query;
    private final Peer asking;

    FactLookupModel(List<Peer> peers, Query query, Peer asking) {
        this.query = query;
        this.asking = asking;
        for (Peer peer : peers) {
            boolean visible = (query.site().isEmpty() || query.site().equals(peer.site()))
                    && (asking.environments().isEmpty()
                            || peer.environments().isEmpty()
                            || peer.environments().stream().anyMatch(asking.environments()::contains));
            if (visible && query.self() != (peer.equals(asking) ? Self.EXCLUDE : Self.ONLY)) {
                selected.add(peer);
            } else if (!visible && query.self() != Self.ONLY) {
                excluded.add(peer);
            }
        }
        read = selected.stream().filter(peer -> peer.saved() != Saved.NO_MODULE).toList();
    }

    /** Returns the nodes whose values the lookup gives, and notes its mistakes. */
    List<Peer> sources() {
        if (query.path().equals("deployment") && (query.direct() || !read.isEmpty())) {
            report("bad-value", 0, "deployment");
            return List.of();
        }
        selected.forEach(this::check);
        List<Peer> sources = read.stream().filter(Peer::supplies).toList();
        if (!mistakes.isEmpty()) {
            sources = List.of();
        } else if (sources.isEmpty() && !query.optional()) {
            reportEmpty();
        } else if (query.one() && with(Saved.VALUE).size() > 1) {
            report("bad-value", sources.get(1).unknown() ? 0 : sources.get(1).number(), "expected one value");
        }
        List<Peer> unread = with(Saved.NEVER_READ);
        if (!unread.isEmpty()) {
            String option = unread.size() == 1 ? "--node " + names(unread) : "--all";
            report("unknown", 0, "never read here from " + names(unread) + "\n", "'suil facts " + option + "' first");
        }
        List<Peer> lost = with(Saved.LOST);
        if (!lost.isEmpty()) {
            report(
                    "unknown",
                    0,
                    "lost its value on " + names(lost) + "\n",
                    "facts/" + lost.get(0).name());
        }
        return sources;
    }

    String value(Peer peer) {
        String unknown = query.fact() + " of " + peer.name() + (query.v4() ? " (v4)" : "");
        if (query.format().equals("{node}")) {
            return peer.name() + (peer.unknown() ? "<for each " + unknown + ">" : "");
        }
        return (peer.unknown() ? "<" + unknown + ">" : peer.text())
                + query.format().replace("{value}", "");
    }

    private void check(Peer peer) {
        switch (peer.saved()) {
            case SECRET -> report("bad-value", 0, "is a secret fact");
            case UNDECLARED -> report("bad-key", 0, query.fact());
            case RANGE -> report("bad-value", 0, peer.name() + " is a network range");
            case QUOTE -> report("bad-value", 0, peer.name() + " may only have");
            default -> {
                if (!peer.supplies() && !query.direct() && !peer.optional()) {
                    report("empty", peer.number(), peer.name() + " looks up its own fact");
                }
            }
        }
    }

    private void reportEmpty() {
        List<Peer> hidden = excluded.stream().filter(Peer::supplies).toList();
        String hint;
        if (!read.isEmpty()) {
            hint = "suil apply --node " + read.get(0).name();
        } else if (query.direct()) {
            hint = "selects no host";
        } else {
            hint = hidden.isEmpty() ? "set own on" : "exclude " + names(hidden) + ";";
        }
        boolean divided = !asking.environments().isEmpty() && query.self() != Self.ONLY;
        report(
                "empty",
                0,
                hint,
                query.direct() ? "has the fact " + query.fact() : "has own",
                query.site().isEmpty() ? "" : "label site: " + query.site(),
                divided ? "environment: " + String.join(", ", asking.environments()) : "");
    }

    private List<Peer> with(Saved saved) {
        return read.stream().filter(peer -> peer.saved() == saved).toList();
    }

    private static String names(List<Peer> peers) {
        return String.join(", ", peers.stream().limit(5).map(Peer::name).toList())
                + (peers.size() > 5 ? " and " + (peers.size() - 5) + " more" : "");
    }

    private void report(String code, int otherLine, String... mentions) {
        mistakes.add(new Mistake("lookup." + code, query.path(), LOOKUP_LINE, otherLine, List.of(mentions)));
    }
}
