package dev.suil.internal.resolve.model;

import static dev.suil.internal.resolve.model.Tree.Kind.NUMBER;
import static dev.suil.internal.resolve.model.Tree.Kind.REF;

import java.util.List;
import java.util.Map;

/** Generates layers. Each key usually has the same type in all layers, so that most values merge and some clash. */
record MergeGenerator(Dice dice) {

    /** Strings that a program would get undecrypted, with the code of their warning. */
    static final Map<String, String> SUSPICIOUS = Map.of("ENC[abc]", "secret.plain");

    List<Tree> layers() {
        return dice.several(2, 4, () -> mapping(1));
    }

    private Tree mapping(int depth) {
        return dice.mapping(dice.mostOf("port", "ports", "sites", "limits"), key -> value(key, depth));
    }

    private Tree value(String key, int depth) {
        String like =
                dice.oneIn(4) ? dice.pick("port", "ports", "sites", "limits", "null", "null", "delete", "lookup") : key;
        return switch (depth < 0 ? "port" : like) {
            case "ports" -> maybeTagged(dice.list(dice.several(0, 2, () -> value("port", depth - 1))));
            case "sites" -> {
                Tree sites = dice.list(dice.several(0, 3, () -> site(depth - 1)));
                yield dice.oneIn(3) ? maybeTagged(sites) : sites.tagged("merge");
            }
            case "limits" -> maybeTagged(mapping(depth - 1));
            case "null" -> dice.empty();
            case "delete" -> dice.empty().tagged("delete");
            case "lookup" -> dice.lookup();
            default -> maybeTagged(single());
        };
    }

    private Tree site(int depth) {
        List<String> keys = dice.oneIn(12) ? List.of("port") : List.of("name", dice.pick("port", "ports"));
        return maybeTagged(dice.mapping(keys, key -> key.equals("name") ? name() : value(key, depth)));
    }

    private Tree name() {
        return switch (dice.below(6)) {
            case 4 -> dice.single(REF, "{node}", "{role}");
            case 5 -> single();
            default -> dice.string("www", "blog", "shop", "80");
        };
    }

    private Tree single() {
        return switch (dice.below(6)) {
            case 0, 1 -> dice.single(NUMBER, "80", "443");
            case 2 -> dice.string("text", "", "%{Referer}i", "{{ port }}", "a%{facts.os}", "ENC[abc]");
            case 3 -> dice.secret();
            case 4 -> dice.single(REF, "{port}", "/{node}", "plain", "{{ port }}", "{{ {port} }}");
            default -> dice.empty();
        };
    }

    private Tree maybeTagged(Tree value) {
        return dice.oneIn(5) ? value.tagged(dice.pick("replace", "replace", "append", "merge", "delete")) : value;
    }
}
